"""Prevents replies and live card refreshes from editing a message at the same time."""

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
    """Tracks the chats being replied to and the messages being refreshed.

    Concurrent edits can reach Telegram in either order. So no refresh starts during a reply in its
    chat, and a reply either waits for a running refresh or is sent as a new message.
    """

    def __init__(self, *, patience: float = PATIENCE) -> None:
        self._patience = patience
        self._answering: Counter[int] = Counter()
        self._renewing: dict[tuple[int, int], asyncio.Event] = {}

    @contextmanager
    def answering(self, chat_id: int) -> Iterator[None]:
        """Mark the chat as being replied to within the block, so that no refresh starts."""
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
        """Mark the message as being refreshed within the block, so that replies wait."""
        ended = self._renewing[chat_id, message_id] = asyncio.Event()
        try:
            yield
        finally:
            del self._renewing[chat_id, message_id]
            ended.set()

    async def is_free(self, chat_id: int, message_id: int) -> bool:
        """Wait for a running refresh of the message to end; return False on time-out."""
        ended = self._renewing.get((chat_id, message_id))
        if ended is None:
            return True
        await pause(ended, self._patience)
        return ended.is_set()
