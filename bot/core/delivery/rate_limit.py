"""Global and per-chat rate limits for outgoing messages and edits."""

from __future__ import annotations

import asyncio
import time
from bisect import bisect_left
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from itertools import count

TO_A_PERSON = (3, 3.1)
"""(messages, seconds). Limits are slightly below Telegram's, as calls can be delayed."""
TO_A_GROUP = (15, 60.0)
EDITS = (5, 1.1)

SHORTEST_PROBE = 1.0
LOOKS_AGAIN = 1.0
LARGEST_DEBT = 1.0
"""How far into the future a burst can push the next send."""
MADE_UP_BY_ANSWERS = 0.5
"""How much unused sending time replies may make up for in one burst."""
MADE_UP_BY_THE_OUTBOX = 0.25

GATHERS_FOR = 0.025
_AT_ONCE = 1e-6  # absorbs floating-point error

REFUSALS_IN_A_ROW = 3
_FEW = 1_000


@dataclass
class Place:
    """One message in the global one-second window."""

    at: float


class RateLimiter:
    """Shares one channel's sending rate between direct replies and the outbox.

    Replies queue for a slot, longest wait first; the outbox uses the remaining capacity. Edits have
    only per-chat limits. During a global pause the outbox sends nothing, while replies probe one at
    a time whether the pause is over. All times are in seconds on `clock`.
    """

    def __init__(
        self,
        messages_per_second: float,
        *,
        clock: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], Awaitable[object]] = asyncio.sleep,
    ) -> None:
        """`messages_per_second` limits new messages across all chats."""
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
        """Wait until a reply may be sent to the chat, and count it against the limits.

        `since` is when the user began to wait (default: now); earlier values are served first.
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
        """Wait until a message in the chat may be edited, and count the edit."""
        while wait := self.edit_wait(chat_id):
            await self._sleep(min(wait, LOOKS_AGAIN))
        self.edits.take(chat_id)

    def edit_wait(self, chat_id: int) -> float:
        """Return the seconds until the chat accepts another edit; 0 if it does now."""
        return self._left(self.edits.free_at(chat_id))

    def spoke(self, chat_id: int, *, messages: int = 1) -> Place:
        """Count messages against the limits without waiting; return the last one's slot."""
        return self._count(chat_id, messages, made_up=MADE_UP_BY_THE_OUTBOX)

    def goes(self, place: Place) -> None:
        """Set a reserved slot's time to now: a busy event loop may start the send late."""
        place.at = self.clock()

    def shut_outbox(self, seconds: float) -> None:
        """Stop the outbox from sending for at least `seconds`. Replies are not affected."""
        self._outbox_shut_until = max(self._outbox_shut_until, self.clock() + seconds)

    def pause_of(self, chat_id: int) -> float:
        """Return the seconds left of a "retry after" pause on this chat or all chats, or 0."""
        return self._left(max(self.messages.silent_until, self.messages.paused_until(chat_id)))

    def gather(self) -> float:
        """Return the seconds to wait so that the outbox can send a small batch at once."""
        self._forget_old()
        few = min(max(2, int(GATHERS_FOR / self._step)), self._most)
        in_pace = self._booked(MADE_UP_BY_THE_OUTBOX) + (few - 1) * self._step
        too_many = len(self._lately) + few - self._most
        free = self._lately[too_many - 1].at + 1.0 if too_many > 0 else 0.0
        return min(self._left(max(in_pace, free)), MADE_UP_BY_THE_OUTBOX / 2)

    def outbox_wait(self) -> float:
        """Return the seconds until the outbox may send, after queued replies and pauses."""
        free = self._free_at(len(self._line), made_up=MADE_UP_BY_THE_OUTBOX)
        silent = max(self.messages.silent_until, self.edits.silent_until)
        return self._left(max(free, silent, self._outbox_shut_until))

    def places(self) -> int:
        """Return how many messages the outbox may send now, each to a different chat."""
        if self.outbox_wait():
            return 0
        late = self.clock() - self._booked(MADE_UP_BY_THE_OUTBOX)
        in_pace = int(late / self._step + _AT_ONCE) + 1
        return min(in_pace, self._most - len(self._lately)) - len(self._line)

    def resting(self) -> dict[int, float]:
        """Return {chat id: seconds left} for the chats that the outbox must skip for now."""
        rests = {chat: self._left(until) for chat, until in self.messages.rested_at().items()}
        return {chat: rest for chat, rest in rests.items() if rest}

    async def pass_time(self, seconds: float) -> None:
        """Sleep on this limiter's clock, which tests can replace."""
        await self._sleep(seconds)

    def _count(self, chat_id: int, messages: int, *, made_up: float) -> Place:
        now = self.clock()
        self._next = min(self._booked(made_up) + messages * self._step, now + LARGEST_DEBT)
        places = [Place(now) for _ in range(messages)]
        self._lately.extend(places)
        self.messages.take(chat_id, messages=messages)
        return places[-1]

    def _wait(self, chat_id: int, mine: tuple[float, int]) -> float:
        """Return the seconds left to wait. A reply leaves the queue while its chat is busy."""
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
        return self._left(self.messages.silent_until) > 0

    def _leave(self, mine: tuple[float, int]) -> None:
        at = bisect_left(self._line, mine)
        if self._line[at : at + 1] == [mine]:
            del self._line[at]

    def _free_at(self, ahead: int, *, made_up: float) -> float:
        """Return when the global limit allows a message with `ahead` others before it."""
        self._forget_old()
        in_pace = self._booked(made_up) + ahead * self._step
        too_many = len(self._lately) + ahead + 1 - self._most
        is_full = 0 < too_many <= len(self._lately)
        return max(in_pace, self._lately[too_many - 1].at + 1.0) if is_full else in_pace

    def _booked(self, made_up: float) -> float:
        """Return the next evenly spaced send time, which may be slightly in the past."""
        return max(self._next, self.clock() - max(self._step, made_up))

    def _forget_old(self) -> None:
        now = self.clock()
        while self._lately and now - self._lately[0].at > 1.0 - _AT_ONCE:
            self._lately.popleft()

    def _left(self, until: float) -> float:
        left = until - self.clock()
        return left if left > _AT_ONCE else 0.0


class ChatRateLimit:
    """A sliding-window limit for each chat, plus the pauses that the channel asks for.

    Groups (negative ids) have a different limit from private chats. Times are seconds on `clock`.
    """

    def __init__(
        self,
        clock: Callable[[], float],
        *,
        private: tuple[int, float],
        group: tuple[int, float],
    ) -> None:
        """`private` and `group` are limits in the form (messages, seconds)."""
        self._clock = clock
        self._private = private
        self._group = group
        self._taken: dict[int, deque[float]] = {}
        self._paused: dict[int, float] = {}
        self._many = _FEW
        self._refused: set[int] = set()
        self._refused_at = self.silent_until = clock()

    def take(self, chat_id: int, *, messages: int = 1) -> None:
        """Count messages sent now. Several at once count as if they were evenly spaced."""
        if len(self._taken) > self._many:
            self._forget_old()
            self._many = max(_FEW, 2 * len(self._taken))
        most, seconds = self._of(chat_id)
        taken = self._taken.setdefault(chat_id, deque(maxlen=most))
        now = self._clock()
        taken.extend(now + number * seconds / most for number in range(messages))

    def arrived(self, chat_id: int, *, began: float) -> None:
        """Record that a call succeeded, and count its message from now: calls take time.

        This ends a global pause, unless the call started before the latest rejection.
        """
        if taken := self._taken.get(chat_id):
            taken[-1] = max(taken[-1], self._clock())
        if began > self._refused_at:
            self._refused.clear()
            self.silent_until = min(self.silent_until, began)

    def refuse(self, chat_id: int, seconds: float) -> None:
        """Pause a chat after a "retry after" response.

        All chats are paused once CHATS_BEFORE_GLOBAL_PAUSE different chats have been rejected with
        no success in between.
        """
        self._refused_at = now = self._clock()
        until = now + seconds
        self._paused[chat_id] = max(self._paused.get(chat_id, until), until)
        self._refused.add(chat_id)
        if len(self._refused) >= REFUSALS_IN_A_ROW:
            self.silent_until = max(self.silent_until, until)

    def paused_until(self, chat_id: int) -> float:
        """Return the clock time at which the chat's own pause ends; 0 if none is recorded."""
        return self._paused.get(chat_id, 0.0)

    def free_at(self, chat_id: int) -> float:
        """Return the clock time from which the chat accepts a message, allowing bursts."""
        most, seconds = self._of(chat_id)
        taken = self._taken.get(chat_id)
        full = taken[0] + seconds if taken and len(taken) == most else 0.0
        return max(full, self.paused_until(chat_id))

    def rested_at(self) -> dict[int, float]:
        """Return {chat id: clock time of its next evenly spaced message} for recent chats."""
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
