"""Keeps answers and renewals of one message apart: the answer goes first."""

from __future__ import annotations

import asyncio
from collections import Counter
from contextlib import contextmanager
from typing import TYPE_CHECKING

from bot.core.worker import pause

if TYPE_CHECKING:
    from collections.abc import Iterator

PATIENCE = 1.0


class Turns:
    """Notes which chats are being answered and which messages are being renewed.

    Two edits of one message may reach Telegram in either order. So no renewal begins while its chat
    is answered, and an answer waits for a renewal of its message, or goes as a new message.
    """

    def __init__(self, *, patience: float = PATIENCE) -> None:
        """`patience` is how many seconds an answer waits for a renewal."""
        self._patience = patience
        self._answering: Counter[int] = Counter()
        self._renewing: dict[tuple[int, int], asyncio.Event] = {}

    @contextmanager
    def answering(self, chat_id: int) -> Iterator[None]:
        """Keep renewals away from a chat inside this block."""
        self._answering[chat_id] += 1
        try:
            yield
        finally:
            self._answering[chat_id] -= 1
            if not self._answering[chat_id]:
                del self._answering[chat_id]

    def is_answering(self, chat_id: int) -> bool:
        return chat_id in self._answering

    @contextmanager
    def renewing(self, chat_id: int, message_id: int) -> Iterator[None]:
        """Keep answers away from a message inside this block."""
        ended = self._renewing[chat_id, message_id] = asyncio.Event()
        try:
            yield
        finally:
            del self._renewing[chat_id, message_id]
            ended.set()

    async def is_free(self, chat_id: int, message_id: int) -> bool:
        """Wait a moment for a renewal; False when the answer must go as a new message."""
        ended = self._renewing.get((chat_id, message_id))
        if ended is None:
            return True
        await pause(ended, self._patience)
        return ended.is_set()
