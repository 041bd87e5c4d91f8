"""Keeps to the pace of email what does not pass through the outbox: codes and direct replies."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from bot.channels.email.channel import Mailer
from bot.channels.email.rendering import OutgoingEmail
from bot.framework import email_pace
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.delivery.email_pace import OVER_PACE, refund_if_unsent
from storage.database import Database
from storage.store import Store


@dataclass
class PacedMailer:
    """A `Mailer` that never waits: an email for which the pace has no room fails as OVER_PACE."""

    mailer: Mailer
    database: Database
    app: AppContext
    now: Callable[[], datetime]

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        if not await self.database.transaction(
            lambda store: email_pace.charge(self._context(store), to), is_quiet=True
        ):
            raise DeliveryError(OVER_PACE)
        try:
            await self.mailer.send(to, email)
        except DeliveryError as error:
            outcome = error.failure.outcome
            await self.database.transaction(
                lambda store: refund_if_unsent(self._context(store), to, outcome), is_quiet=True
            )
            raise

    def _context(self, store: Store) -> Context:
        return Context(self.now(), store, self.app)
