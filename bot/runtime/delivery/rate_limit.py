"""Global and per-chat rate limits for outgoing messages and edits."""

from __future__ import annotations

import asyncio
import time
from bisect import bisect_left
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from itertools import count

EMAILS_PER_SECOND = 5
"""How fast a portion of emails goes, unless MAIL_PACE is faster still."""

PRIVATE_CHAT_LIMIT = (3, 3.1)
"""The limit for one private chat, as (messages, seconds).

All limits are slightly below Telegram's, because calls can be delayed and then arrive together.
"""
GROUP_CHAT_LIMIT = (15, 60.0)
"""The limit for one group, as (messages, seconds).

The outbox counts its edits too, since in a group they share Telegram's limit of 20 with messages.
"""
GROUP_EDIT_INTERVAL_SECONDS = 10.0
"""How long the outbox leaves a group alone after editing a post there."""
PRIVATE_EDIT_LIMIT = (5, 1.1)

MIN_PROBE_INTERVAL_SECONDS = 1.0
MAX_SLEEP_SECONDS = 1.0
MAX_DEBT_SECONDS = 1.0
"""How far into the future a burst can push the next send."""
REPLY_CATCH_UP_SECONDS = 0.5
"""How much unused sending time replies may make up for in one burst."""
OUTBOX_CATCH_UP_SECONDS = 0.25

BATCH_WINDOW_SECONDS = 0.025
_EPSILON = 1e-6  # absorbs floating-point error

CHATS_BEFORE_GLOBAL_PAUSE = 3
_MIN_PRUNE_THRESHOLD = 1_000


@dataclass
class SendSlot:
    """One message in the global one-second window."""

    sent_at: float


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
        """Set up the limits; `messages_per_second` is for new messages across all chats."""
        self._max_per_second = max(1, int(messages_per_second))
        self._interval = 1 / messages_per_second
        self._sleep = sleep
        self.clock = clock
        self._next_send_at = clock()
        self._window: deque[SendSlot] = deque()
        """The messages of the last second, oldest first."""
        self._reply_queue: list[tuple[float, int]] = []
        """The sorted tickets of waiting replies, each (waiting since, a unique number)."""
        self._ticket_numbers = count()
        self.messages = ChatRateLimit(clock, private=PRIVATE_CHAT_LIMIT, group=GROUP_CHAT_LIMIT)
        self.edits = ChatRateLimit(clock, private=PRIVATE_EDIT_LIMIT, group=GROUP_CHAT_LIMIT)
        self._outbox_paused_until = clock()
        self._last_reply_at = clock()
        self._probe_interval = MIN_PROBE_INTERVAL_SECONDS

    async def acquire_reply_slot(self, chat_id: int, *, since: float | None = None) -> None:
        """Wait until a reply may be sent to the chat, and count it against the limits.

        `since` is when the user began to wait (default: now); earlier values are served first.
        """
        if since is None:
            since = self.clock()
        ticket = (since, next(self._ticket_numbers))
        try:
            while wait := self._enqueue_and_get_delay(chat_id, ticket):
                await self._sleep(min(wait, MAX_SLEEP_SECONDS))
        finally:
            self._dequeue(ticket)
        if self._is_globally_paused():
            self._probe_interval *= 2
        else:
            self._probe_interval = MIN_PROBE_INTERVAL_SECONDS
        self._last_reply_at = self.clock()
        self._record_sends(chat_id, 1, catch_up=REPLY_CATCH_UP_SECONDS)

    async def acquire_edit_slot(self, chat_id: int) -> None:
        """Wait until a message in the chat may be edited, and count the edit."""
        while wait := self.edit_delay(chat_id):
            await self._sleep(min(wait, MAX_SLEEP_SECONDS))
        self.edits.record_send(chat_id)

    def edit_delay(self, chat_id: int) -> float:
        """Return the seconds until the chat accepts another edit; 0 if it does now."""
        return self._seconds_until(self.edits.available_at(chat_id))

    def reserve(self, chat_id: int, *, messages: int = 1) -> SendSlot:
        """Count messages against the limits without waiting; return the last one's slot."""
        return self._record_sends(chat_id, messages, catch_up=OUTBOX_CATCH_UP_SECONDS)

    def mark_sending(self, slot: SendSlot) -> None:
        """Set a reserved slot's time to now: a busy event loop may start the send late."""
        slot.sent_at = self.clock()

    def pause_outbox(self, seconds: float) -> None:
        """Stop the outbox from sending for at least `seconds`. Replies are not affected."""
        self._outbox_paused_until = max(self._outbox_paused_until, self.clock() + seconds)

    def remaining_pause(self, chat_id: int) -> float:
        """Return the seconds left of a "retry after" pause on this chat or all chats, or 0."""
        return self._seconds_until(
            max(self.messages.all_paused_until, self.messages.paused_until(chat_id))
        )

    def batch_delay(self) -> float:
        """Return the seconds to wait so that the outbox can send a small batch at once."""
        self._prune_window()
        batch_size = min(max(2, int(BATCH_WINDOW_SECONDS / self._interval)), self._max_per_second)
        free_at = self._next_paced_at(OUTBOX_CATCH_UP_SECONDS) + (batch_size - 1) * self._interval
        excess = len(self._window) + batch_size - self._max_per_second
        if excess > 0:  # so many messages must first leave the one-second window
            free_at = max(free_at, self._window[excess - 1].sent_at + 1.0)
        return min(self._seconds_until(free_at), OUTBOX_CATCH_UP_SECONDS / 2)

    def outbox_delay(self) -> float:
        """Return the seconds until the outbox may send, after queued replies and pauses."""
        free_at = self._available_at(len(self._reply_queue), catch_up=OUTBOX_CATCH_UP_SECONDS)
        paused_until = max(self.messages.all_paused_until, self.edits.all_paused_until)
        return self._seconds_until(max(free_at, paused_until, self._outbox_paused_until))

    def outbox_capacity(self) -> int:
        """Return how many messages the outbox may send now, each to a different chat."""
        if self.outbox_delay():
            return 0
        unused_seconds = self.clock() - self._next_paced_at(OUTBOX_CATCH_UP_SECONDS)
        paced_count = int(unused_seconds / self._interval + _EPSILON) + 1
        return min(paced_count, self._max_per_second - len(self._window)) - len(self._reply_queue)

    def chat_cooldowns(self) -> dict[int, float]:
        """Return {chat id: seconds left} for the chats that the outbox must skip for now."""
        cooldowns = {}
        for chat_id, end in self.messages.cooldown_ends().items():
            seconds_left = self._seconds_until(end)
            if seconds_left:
                cooldowns[chat_id] = seconds_left
        return cooldowns

    async def sleep(self, seconds: float) -> None:
        """Sleep on this limiter's clock, which tests can replace."""
        await self._sleep(seconds)

    def _record_sends(self, chat_id: int, messages: int, *, catch_up: float) -> SendSlot:
        now = self.clock()
        self._next_send_at = min(
            self._next_paced_at(catch_up) + messages * self._interval, now + MAX_DEBT_SECONDS
        )
        slots = [SendSlot(now) for _ in range(messages)]
        self._window.extend(slots)
        self.messages.record_send(chat_id, messages=messages)
        return slots[-1]

    def _enqueue_and_get_delay(self, chat_id: int, ticket: tuple[float, int]) -> float:
        """Return the seconds left to wait. A reply leaves the queue while its chat is busy."""
        if chat_delay := self._seconds_until(self.messages.available_at(chat_id)):
            self._dequeue(ticket)
            return chat_delay
        ahead = bisect_left(self._reply_queue, ticket)
        if not self._is_queued_at(ahead, ticket):
            self._reply_queue.insert(ahead, ticket)
        if self._is_globally_paused():
            if ahead:  # only the first in the queue probes whether the pause is over
                return MIN_PROBE_INTERVAL_SECONDS
            return self._seconds_until(self._last_reply_at + self._probe_interval)
        return self._seconds_until(self._available_at(ahead, catch_up=REPLY_CATCH_UP_SECONDS))

    def _is_globally_paused(self) -> bool:
        return self._seconds_until(self.messages.all_paused_until) > 0

    def _dequeue(self, ticket: tuple[float, int]) -> None:
        index = bisect_left(self._reply_queue, ticket)
        if self._is_queued_at(index, ticket):
            del self._reply_queue[index]

    def _is_queued_at(self, index: int, ticket: tuple[float, int]) -> bool:
        return index < len(self._reply_queue) and self._reply_queue[index] == ticket

    def _available_at(self, ahead: int, *, catch_up: float) -> float:
        """Return when the global limit allows a message with `ahead` others before it."""
        self._prune_window()
        paced_at = self._next_paced_at(catch_up) + ahead * self._interval
        excess = len(self._window) + ahead + 1 - self._max_per_second
        if 0 < excess <= len(self._window):  # so many must first leave the one-second window
            return max(paced_at, self._window[excess - 1].sent_at + 1.0)
        return paced_at

    def _next_paced_at(self, catch_up: float) -> float:
        """Return the next evenly spaced send time, which may be slightly in the past."""
        return max(self._next_send_at, self.clock() - max(self._interval, catch_up))

    def _prune_window(self) -> None:
        now = self.clock()
        while self._window and now - self._window[0].sent_at > 1.0 - _EPSILON:
            self._window.popleft()

    def _seconds_until(self, deadline: float) -> float:
        seconds = deadline - self.clock()
        return seconds if seconds > _EPSILON else 0.0


class ChatRateLimit:
    """A sliding-window limit for each chat, plus the pauses that the channel asks for.

    Groups (negative ids) have a different limit from private chats. Times are seconds on `clock`.
    """

    def __init__(
        self, clock: Callable[[], float], *, private: tuple[int, float], group: tuple[int, float]
    ) -> None:
        """Set up the limits `private` and `group`, each given as (messages, seconds)."""
        self._clock = clock
        self._private = private
        self._group = group
        self._send_times: dict[int, deque[float]] = {}
        self._paused_until: dict[int, float] = {}
        self._prune_threshold = _MIN_PRUNE_THRESHOLD
        self._rejected_chat_ids: set[int] = set()
        self._last_rejected_at = clock()
        self.all_paused_until = self._last_rejected_at

    def record_send(self, chat_id: int, *, messages: int = 1) -> None:
        """Count messages sent now. Several at once count as if they were evenly spaced."""
        if len(self._send_times) > self._prune_threshold:
            self._prune()
            self._prune_threshold = max(_MIN_PRUNE_THRESHOLD, 2 * len(self._send_times))
        limit, seconds = self._limit_for(chat_id)
        send_times = self._send_times.setdefault(chat_id, deque(maxlen=limit))
        now = self._clock()
        send_times.extend(now + index * seconds / limit for index in range(messages))

    def record_success(self, chat_id: int, *, started_at: float) -> None:
        """Record that a call succeeded, and count its message from now: calls take time.

        This ends a global pause, unless the call started before the latest rejection.
        """
        if send_times := self._send_times.get(chat_id):
            send_times[-1] = max(send_times[-1], self._clock())
        if started_at > self._last_rejected_at:
            self._rejected_chat_ids.clear()
            self.all_paused_until = min(self.all_paused_until, started_at)

    def pause(self, chat_id: int, seconds: float) -> None:
        """Pause a chat after a "retry after" response.

        All chats are paused once CHATS_BEFORE_GLOBAL_PAUSE different chats have been rejected with
        no success in between.
        """
        now = self._clock()
        self._last_rejected_at = now
        until = now + seconds
        self.hold(chat_id, seconds)
        self._rejected_chat_ids.add(chat_id)
        if len(self._rejected_chat_ids) >= CHATS_BEFORE_GLOBAL_PAUSE:
            self.all_paused_until = max(self.all_paused_until, until)

    def hold(self, chat_id: int, seconds: float) -> None:
        """Send nothing to this one chat for at least so long."""
        self._paused_until[chat_id] = max(self.paused_until(chat_id), self._clock() + seconds)

    def paused_until(self, chat_id: int) -> float:
        """Return the clock time at which the chat's own pause ends; 0 if none is recorded."""
        return self._paused_until.get(chat_id, 0.0)

    def available_at(self, chat_id: int) -> float:
        """Return the clock time from which the chat accepts a message, allowing bursts."""
        limit, seconds = self._limit_for(chat_id)
        send_times = self._send_times.get(chat_id)
        window_free_at = 0.0
        if send_times and len(send_times) == limit:
            window_free_at = send_times[0] + seconds
        return max(window_free_at, self.paused_until(chat_id))

    def cooldown_ends(self) -> dict[int, float]:
        """Return {chat id: clock time of its next evenly spaced message} for recent chats."""
        self._prune()
        chat_ids = self._send_times.keys() | self._paused_until.keys()
        return {chat_id: self._cooldown_end(chat_id) for chat_id in chat_ids}

    def _cooldown_end(self, chat_id: int) -> float:
        limit, seconds = self._limit_for(chat_id)
        send_times = self._send_times.get(chat_id)
        paced_at = 0.0
        if send_times:
            paced_at = send_times[-1] + seconds / limit
        return max(paced_at, self.available_at(chat_id))

    def _limit_for(self, chat_id: int) -> tuple[int, float]:
        return self._group if chat_id < 0 else self._private

    def _prune(self) -> None:
        """Forget the chats that no longer have a recent message or a pause."""
        now = self._clock()
        recent_send_times = {}
        for chat_id, send_times in self._send_times.items():
            _limit, seconds = self._limit_for(chat_id)
            if send_times[-1] + seconds > now:
                recent_send_times[chat_id] = send_times
        self._send_times = recent_send_times
        self._paused_until = {
            chat_id: until for chat_id, until in self._paused_until.items() if until > now
        }
