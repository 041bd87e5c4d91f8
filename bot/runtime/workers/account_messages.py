"""Sends the codes and account notices that are meant for one exact address.

They bypass the outbox, which writes to people, chooses among their addresses and keeps the text.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime, timedelta

import structlog

from bot.framework.app_context import AppContext
from bot.framework.rendered import RenderedScreen
from bot.lib.address import Address
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.retry import OutageTracker, may_repeat
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database
from storage.people.account_messages import AccountMessage

RETRY_DELAY = timedelta(minutes=1)

SendToAddress = Callable[[Address, RenderedScreen], Awaitable[object]]
"""Sends a screen to an address; raises DeliveryError on failure."""

log = structlog.get_logger("veche.accounts")


class AccountMessageWorker(SleepingWorker):
    """Sends the account messages of one channel.

    A message is deleted once it is sent, refused for good, expired or repeated too often. After a
    pause of the channel, these messages go before those of the outbox.
    """

    def __init__(
        self,
        database: Database,
        channel: str,
        send: SendToAddress,
        *,
        app_context: AppContext,
        now: Callable[[], datetime],
        outages: OutageTracker,
    ) -> None:
        self.name = f"{channel} account messages"
        super().__init__(database, now=now)
        self._channel = channel
        self._send = send
        self._app = app_context
        self._outages = outages

    async def deliver_due(self) -> None:
        await self._run_once()

    async def _run_once(self) -> datetime | None:
        while message := await self._find_next():
            if message.not_before > self._now():
                return message.not_before
            paused_until = self._outages.paused_until(self._channel, self._now())
            if paused_until and self._now() < message.expires_at:
                return min(paused_until, message.expires_at)
            self._stalls.record_progress()
            await self._attempt(message)
        return None

    async def _find_next(self) -> AccountMessage | None:
        return await self._database.read(
            lambda store: store.account_messages.find_next(self._channel, self._now())
        )

    async def _attempt(self, message: AccountMessage) -> None:
        try:
            if self._now() < message.expires_at:
                address = Address(self._channel, message.address)
                rendered = RenderedScreen.from_json(message.body)
                # Codes go by email, so what comes to a chat from here is an ordinary notice.
                is_silent = self._app.calendar.is_quiet(self._now())
                await self._send(address, replace(rendered, is_silent=is_silent))
        except DeliveryError as error:
            log.warning("account message failed", reason=error.failure.detail)
            if await self._postpone(message, error.failure):
                return
        await self._database.transaction(lambda store: store.account_messages.delete(message.id))

    async def _postpone(self, message: AccountMessage, failure: SendFailure) -> bool:
        """Plan the next attempt; return False if there is to be none."""
        may_have_arrived = failure.outcome is SendOutcome.MAYBE_SENT
        if failure.outcome in PERMANENT_OUTCOMES:
            return False
        if may_have_arrived and not may_repeat(self._channel, message.uncertain_attempts):
            return False
        pause_end = self._outages.paused_until(self._channel, self._now())
        retry_at = self._now() + RETRY_DELAY
        if pause_end:
            retry_at = min(pause_end, message.expires_at)
        await self._database.transaction(
            lambda store: store.account_messages.postpone(
                message.id, retry_at, may_have_arrived=may_have_arrived
            )
        )
        return True
