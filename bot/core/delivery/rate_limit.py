"""The pace of messages: one line for all that is new, answers first; edits have their own."""

from __future__ import annotations

import asyncio
import time
from bisect import bisect_left
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from itertools import count

TO_A_PERSON = (3, 3.1)
TO_A_GROUP = (15, 60.0)
EDITS = (5, 1.1)
"""What a chat takes, (messages, seconds), a little less than allowed: some calls are late."""

SHORTEST_PROBE = 1.0
LOOKS_AGAIN = 1.0
LARGEST_DEBT = 1.0
MADE_UP_BY_ANSWERS = 0.5
MADE_UP_BY_THE_OUTBOX = 0.25
"""After so many seconds of rest or delay, messages go at once that would have gone meanwhile."""

GATHERS_FOR = 0.025
_AT_ONCE = 1e-6  # less than a clock can show

REFUSALS_IN_A_ROW = 3
_FEW = 1_000


@dataclass
class Place:
    """When a message goes out, among those of the same second."""

    at: float


class RateLimiter:
    """Everybody who writes shares one bot and its limits; all waits are in seconds of `clock`.

    An answer stands in line for its turn: whoever has waited longest goes first. The outbox sends
    what the line leaves. When the messenger refuses everything, the outbox is silent for as long as
    it asks, while one answer after another tries whether that is still so.
    """

    def __init__(
        self,
        messages_per_second: float,
        *,
        clock: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], Awaitable[object]] = asyncio.sleep,
    ) -> None:
        """Keep to this pace of new messages, all chats together."""
        self._most = max(1, int(messages_per_second))
        self._step = 1 / messages_per_second
        self._sleep = sleep
        self.clock = clock
        self._next = clock()
        self._lately: deque[Place] = deque()
        self._line: list[tuple[float, int]] = []
        self._numbers = count()
        self.messages = ChatRateLimit(clock, private=TO_A_PERSON, group=TO_A_GROUP)
        self.edits = ChatRateLimit(clock, private=EDITS, group=TO_A_GROUP)
        self._outbox_shut_until = clock()
        self._tried_at, self._tries_after = clock(), SHORTEST_PROBE

    async def turn(self, chat_id: int, *, since: float | None = None) -> None:
        """Wait until a new message may go to this chat, and count it.

        `since` is when the person began to wait, if that was earlier.
        """
        mine = (self.clock() if since is None else since, next(self._numbers))
        try:
            while wait := self._wait(chat_id, mine):
                await self._sleep(min(wait, LOOKS_AGAIN))
        finally:
            self._leave(mine)
        self._tries_after = 2 * self._tries_after if self._is_silent() else SHORTEST_PROBE
        self._tried_at = self.clock()
        self._count(chat_id, 1, made_up=MADE_UP_BY_ANSWERS)

    async def turn_to_edit(self, chat_id: int) -> None:
        """Wait until a message of this chat may be edited, and count that."""
        while wait := self.edit_wait(chat_id):
            await self._sleep(min(wait, LOOKS_AGAIN))
        self.edits.take(chat_id)

    def edit_wait(self, chat_id: int) -> float:
        """Return how long an edit in this chat must wait."""
        return self._left(self.edits.free_at(chat_id))

    def spoke(self, chat_id: int, *, messages: int = 1) -> Place:
        """Count messages that go out now."""
        return self._count(chat_id, messages, made_up=MADE_UP_BY_THE_OUTBOX)

    def goes(self, place: Place) -> None:
        """Note that a message goes out only now: a busy loop may come to it late."""
        place.at = self.clock()

    def shut_outbox(self, seconds: float) -> None:
        """Let the outbox send nothing for a while; answers go on."""
        self._outbox_shut_until = max(self._outbox_shut_until, self.clock() + seconds)

    def pause_of(self, chat_id: int) -> float:
        """Return how long the messenger wants no new message for this chat."""
        return self._left(max(self.messages.silent_until, self.messages.paused_until(chat_id)))

    def gather(self) -> float:
        """Return how long to wait until the pace allows a few messages at once."""
        self._forget_old()
        few = min(max(2, int(GATHERS_FOR / self._step)), self._most)
        in_pace = self._booked(MADE_UP_BY_THE_OUTBOX) + (few - 1) * self._step
        too_many = len(self._lately) + few - self._most
        free = self._lately[too_many - 1].at + 1.0 if too_many > 0 else 0.0
        return min(self._left(max(in_pace, free)), MADE_UP_BY_THE_OUTBOX / 2)

    def outbox_wait(self) -> float:
        """Return how long the outbox must wait before any message: until the line is served."""
        free = self._free_at(len(self._line), made_up=MADE_UP_BY_THE_OUTBOX)
        silent = max(self.messages.silent_until, self.edits.silent_until)
        return self._left(max(free, silent, self._outbox_shut_until))

    def places(self) -> int:
        """Return how many messages the outbox may send now, each to another chat."""
        if self.outbox_wait():
            return 0
        late = self.clock() - self._booked(MADE_UP_BY_THE_OUTBOX)
        in_pace = int(late / self._step + _AT_ONCE) + 1
        return min(in_pace, self._most - len(self._lately)) - len(self._line)

    def resting(self) -> dict[int, float]:
        """Return the chats that the outbox must leave alone, and for how long."""
        rests = {chat: self._left(until) for chat, until in self.messages.rested_at().items()}
        return {chat: rest for chat, rest in rests.items() if rest}

    async def pass_time(self, seconds: float) -> None:
        """Sleep on the clock of this pacing."""
        await self._sleep(seconds)

    def _count(self, chat_id: int, messages: int, *, made_up: float) -> Place:
        now = self.clock()
        self._next = min(self._booked(made_up) + messages * self._step, now + LARGEST_DEBT)
        places = [Place(now) for _ in range(messages)]
        self._lately.extend(places)
        self.messages.take(chat_id, messages=messages)
        return places[-1]

    def _wait(self, chat_id: int, mine: tuple[float, int]) -> float:
        """Return how long to wait yet. Nobody stands in line whose chat takes nothing now."""
        if rest := self._left(self.messages.free_at(chat_id)):
            self._leave(mine)
            return rest
        ahead = bisect_left(self._line, mine)
        if self._line[ahead : ahead + 1] != [mine]:
            self._line.insert(ahead, mine)
        if self._is_silent():
            return SHORTEST_PROBE if ahead else self._left(self._tried_at + self._tries_after)
        return self._left(self._free_at(ahead, made_up=MADE_UP_BY_ANSWERS))

    def _is_silent(self) -> bool:
        """Tell whether the messenger refuses everything."""
        return self._left(self.messages.silent_until) > 0

    def _leave(self, mine: tuple[float, int]) -> None:
        at = bisect_left(self._line, mine)
        if self._line[at : at + 1] == [mine]:
            del self._line[at]

    def _free_at(self, ahead: int, *, made_up: float) -> float:
        """Return when the overall pace allows a message that has so many before it."""
        self._forget_old()
        in_pace = self._booked(made_up) + ahead * self._step
        too_many = len(self._lately) + ahead + 1 - self._most
        is_full = 0 < too_many <= len(self._lately)
        return max(in_pace, self._lately[too_many - 1].at + 1.0) if is_full else in_pace

    def _booked(self, made_up: float) -> float:
        """Return when the next message may go by the pace; it may lie a little in the past."""
        return max(self._next, self.clock() - max(self._step, made_up))

    def _forget_old(self) -> None:
        now = self.clock()
        while self._lately and now - self._lately[0].at > 1.0 - _AT_ONCE:
            self._lately.popleft()

    def _left(self, until: float) -> float:
        left = until - self.clock()
        return left if left > _AT_ONCE else 0.0


class ChatRateLimit:
    """So many messages in so many seconds for each chat, and none while it is paused.

    A refusal pauses the chat that it concerns. Only when several chats were refused in a row, and
    nothing got through in between, is everything refused, until `silent_until`. Groups, whose
    numbers are negative, have an allowance of their own.
    """

    def __init__(
        self,
        clock: Callable[[], float],
        *,
        private: tuple[int, float],
        group: tuple[int, float],
    ) -> None:
        """`private` and `group` are (messages, seconds)."""
        self._clock = clock
        self._private = private
        self._group = group
        self._taken: dict[int, deque[float]] = {}
        self._paused: dict[int, float] = {}
        self._many = _FEW
        self._refused: set[int] = set()
        self._refused_at = self.silent_until = clock()

    def take(self, chat_id: int, *, messages: int = 1) -> None:
        """Count messages that go now; those that go together count as if they went one by one."""
        if len(self._taken) > self._many:
            self._forget_old()
            self._many = max(_FEW, 2 * len(self._taken))
        most, seconds = self._of(chat_id)
        taken = self._taken.setdefault(chat_id, deque(maxlen=most))
        now = self._clock()
        taken.extend(now + number * seconds / most for number in range(messages))

    def arrived(self, chat_id: int, *, began: float) -> None:
        """Note that a message got through whose call began then.

        It counts from now, for it took a while. Not everything is refused, unless it left before.
        """
        if taken := self._taken.get(chat_id):
            taken[-1] = max(taken[-1], self._clock())
        if began > self._refused_at:
            self._refused.clear()
            self.silent_until = min(self.silent_until, began)

    def refuse(self, chat_id: int, seconds: float) -> None:
        """Leave a chat alone for a while, as the messenger asked, or all when all are refused."""
        self._refused_at = now = self._clock()
        until = now + seconds
        self._paused[chat_id] = max(self._paused.get(chat_id, until), until)
        self._refused.add(chat_id)
        if len(self._refused) >= REFUSALS_IN_A_ROW:
            self.silent_until = max(self.silent_until, until)

    def paused_until(self, chat_id: int) -> float:
        return self._paused.get(chat_id, 0.0)

    def free_at(self, chat_id: int) -> float:
        """Return when the chat takes one more message, right after others if it was quiet."""
        most, seconds = self._of(chat_id)
        taken = self._taken.get(chat_id)
        full = taken[0] + seconds if taken and len(taken) == most else 0.0
        return max(full, self.paused_until(chat_id))

    def rested_at(self) -> dict[int, float]:
        """Return when each chat has had its rest: the same messages, evenly spread."""
        self._forget_old()
        return {chat: self._rested_at(chat) for chat in self._taken.keys() | self._paused.keys()}

    def _rested_at(self, chat_id: int) -> float:
        most, seconds = self._of(chat_id)
        taken = self._taken.get(chat_id)
        rested = taken[-1] + seconds / most if taken else 0.0
        return max(rested, self.free_at(chat_id))

    def _of(self, chat_id: int) -> tuple[int, float]:
        return self._group if chat_id < 0 else self._private

    def _forget_old(self) -> None:
        now = self._clock()
        self._taken = {c: t for c, t in self._taken.items() if t[-1] + self._of(c)[1] > now}
        self._paused = {c: until for c, until in self._paused.items() if until > now}
