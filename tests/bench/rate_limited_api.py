"""A Bot API stub that limits the rate of new messages as Telegram does."""

from __future__ import annotations

import asyncio
import time

from tests.bench.stub_api import CHAT_ID, HttpConnection, StubApi, extract

CHAT_LIMIT = (1.0, 3.0)
"""(messages per second, burst size) for one chat."""


class TokenBucket:
    """Refills at `rate` tokens per second, up to `burst`."""

    def __init__(self, rate: float, burst: float) -> None:
        self._rate = rate
        self._capacity = self._tokens = burst
        self._filled_at = time.perf_counter()

    def try_acquire(self, now: float) -> bool:
        filled = self._tokens + (now - self._filled_at) * self._rate
        self._tokens, self._filled_at = min(filled, self._capacity), now
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True


class RateLimitedApi(StubApi):
    """Applies a global and a per-chat limit to sendMessage.

    A 429 pauses the chat for a second, and a call during the pause restarts it. `all_reached` is
    set once `recipients` different chats have received a message.
    """

    def __init__(self, rate: float, *, burst: float, recipients: int) -> None:
        super().__init__()
        self.accepted_at: list[float] = []
        self.rejected_count = 0
        self.reached_chats: set[bytes] = set()
        self.all_reached = asyncio.Event()
        self._recipients = recipients
        self._global_bucket = TokenBucket(rate, burst)
        self._chat_buckets: dict[bytes, TokenBucket] = {}
        self._paused_until: dict[bytes, float] = {}

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        if method.lower() != b"sendmessage":
            super().handle_call(connection, method, body)
            return
        now, chat = time.perf_counter(), extract(CHAT_ID, body)
        bucket = self._chat_buckets.setdefault(chat, TokenBucket(*CHAT_LIMIT))
        if now < self._paused_until.get(chat, 0) or not (
            bucket.try_acquire(now) and self._global_bucket.try_acquire(now)
        ):
            self.rejected_count += 1
            self._paused_until[chat] = now + 1
            connection.send_retry_after(1)
            return
        self.accepted_at.append(now)
        super().handle_call(connection, method, body)
        self.reached_chats.add(chat)
        if len(self.reached_chats) >= self._recipients:
            self.all_reached.set()
