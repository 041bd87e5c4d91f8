"""Prevents replies and live card refreshes from editing a message at the same time."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from bot.lib.threads import wait_for_event

REFRESH_WAIT_SECONDS = 1.0


class EditLocks:
    """Tracks the chats being replied to and the messages being refreshed.

    Concurrent edits can reach Telegram in either order. So no refresh starts during a reply in its
    chat, and a reply either waits for a running refresh or is sent as a new message.
    """

    def __init__(self) -> None:
        self._replying: Counter[int] = Counter()
        self._refreshing: dict[tuple[int, int], asyncio.Event] = {}

    @contextmanager
    def replying(self, chat_id: int) -> Iterator[None]:
        """Mark the chat as being replied to within the block, so that no refresh starts."""
        self._replying[chat_id] += 1
        try:
            yield
        finally:
            self._replying[chat_id] -= 1
            if not self._replying[chat_id]:
                del self._replying[chat_id]

    def is_replying(self, chat_id: int) -> bool:
        return chat_id in self._replying

    @contextmanager
    def refreshing(self, chat_id: int, message_id: int) -> Iterator[None]:
        """Mark the message as being refreshed within the block, so that replies wait."""
        finished = asyncio.Event()
        self._refreshing[chat_id, message_id] = finished
        try:
            yield
        finally:
            del self._refreshing[chat_id, message_id]
            finished.set()

    async def wait_until_editable(self, chat_id: int, message_id: int) -> bool:
        """Wait for a running refresh of the message to end; return False on time-out."""
        finished = self._refreshing.get((chat_id, message_id))
        if finished is None:
            return True
        await wait_for_event(finished, REFRESH_WAIT_SECONDS)
        return finished.is_set()
