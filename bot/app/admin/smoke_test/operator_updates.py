"""Reads what the operator sends during the smoke test, and leaves all other updates for the bot.

An offset in getUpdates confirms every earlier update, whoever sent it, and a negative one drops
them. So the queue is read without an offset, from its beginning each time.
Source: Bot API, "getUpdates".
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress

from bot.app.admin.smoke_test.findings import StepFailedError
from bot.channels.telegram.decode import decode_update
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import POLL_SECONDS, get_updates
from bot.runtime.inbound.events import IncomingUpdate

WAIT_SECONDS = 120
REREAD_DELAY_SECONDS = 1
"""A long poll does not wait while the queue has an update, so the reader must."""
MAX_VISIBLE_UPDATES = 100


class OperatorUpdates:
    """The updates that the test asks for. The bot must be stopped, and have no webhook."""

    def __init__(self, sender: TelegramSender) -> None:
        self._sender = sender
        self._own_ids: set[int] = set()

    async def wait_for(self, is_expected: Callable[[IncomingUpdate], bool]) -> IncomingUpdate:
        """Return the first matching update after the one returned last, without confirming it.

        Raises:
            StepFailedError: If none comes in time, or the queue is too long to see its end.
        """
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                while (incoming := await self._find(is_expected)) is None:  # noqa: ASYNC110
                    await asyncio.sleep(REREAD_DELAY_SECONDS)
        except TimeoutError:
            raise StepFailedError(
                f"it did not come in {WAIT_SECONDS} seconds; run the test again and do what it "
                "asks, and stop any other program that uses this token"
            ) from None
        self._own_ids.add(incoming.update_id)
        return incoming

    async def _find(self, is_expected: Callable[[IncomingUpdate], bool]) -> IncomingUpdate | None:
        last_own_id = max(self._own_ids, default=-1)
        updates = await get_updates(self._sender, None, POLL_SECONDS)
        for update in updates:
            incoming = None
            with suppress(Exception):  # a malformed update can raise anything; the bot will log it
                incoming = decode_update(update)
            if incoming and incoming.update_id > last_own_id and is_expected(incoming):
                return incoming
        if len(updates) >= MAX_VISIBLE_UPDATES:
            raise StepFailedError(
                "too many updates are waiting for the bot; let it run for a minute, and try again"
            )
        return None

    async def confirm_own(self) -> str:
        """Confirm the test's updates as far as the first other one, and say what is left."""
        offset = None
        for update in await get_updates(self._sender, None, 0):
            if update.update_id not in self._own_ids:
                break
            offset = update.update_id + 1
        waiting = await get_updates(self._sender, offset, 0)
        if not waiting:
            return "the test's own are confirmed; no others are waiting"
        return (
            f"{len(waiting)} left for the bot, because not all were the test's; "
            "at its start it may answer what you sent for the test"
        )
