"""A Bot API that refuses new messages as Telegram does, when there are too many of them."""

from __future__ import annotations

import asyncio
import time

from tests.bench.stub import CHAT, Line, Stub, found

TO_A_CHAT = (1.0, 3.0)
"""One message a second, three at once."""


class Bucket:
    """So many a second, and some at once after a rest."""

    def __init__(self, rate: float, at_once: float) -> None:
        self._rate = rate
        self._most = self._room = at_once
        self._filled_at = time.perf_counter()

    def takes(self, now: float) -> bool:
        filled = self._room + (now - self._filled_at) * self._rate
        self._room, self._filled_at = min(filled, self._most), now
        if self._room < 1:
            return False
        self._room -= 1
        return True


class Limited(Stub):
    """Takes so many messages a second, and one a second for each chat.

    A refusal asks for a pause of a second; a call before its end is refused too and begins it
    again.
    """

    def __init__(self, rate: float, *, at_once: float, people: int) -> None:
        """Wait for messages to so many people."""
        super().__init__()
        self.taken: list[float] = []
        self.refused = 0
        self.reached: set[bytes] = set()
        self.is_through = asyncio.Event()
        self._people = people
        self._all = Bucket(rate, at_once)
        self._chats: dict[bytes, Bucket] = {}
        self._paused_until: dict[bytes, float] = {}

    def reply(self, line: Line, method: bytes, body: bytes) -> None:
        if method.lower() != b"sendmessage":
            super().reply(line, method, body)
            return
        now, chat = time.perf_counter(), found(CHAT, body)
        bucket = self._chats.setdefault(chat, Bucket(*TO_A_CHAT))
        if now < self._paused_until.get(chat, 0) or not (
            bucket.takes(now) and self._all.takes(now)
        ):
            self.refused += 1
            self._paused_until[chat] = now + 1
            line.refuse_for(1)
            return
        self.taken.append(now)
        super().reply(line, method, body)
        self.reached.add(chat)
        if len(self.reached) >= self._people:
            self.is_through.set()
