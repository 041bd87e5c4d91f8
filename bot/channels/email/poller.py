"""Background worker that polls the mailbox for replies and bounces."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from functools import partial

import structlog
from imap_tools import MailMessage

from bot.address import EMAIL
from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from bot.channels.email.inbound import EmailReceiver
from bot.channels.email.parser import Bounce, parse_bounce, parse_email
from bot.core.workers.base import Worker, wait_for_event
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

POLL_INTERVAL_SECONDS = 30.0

log = structlog.get_logger("veche.mailbox")


class MailboxPoller(Worker):
    """Processes unread emails in order, marking each as read only after its commit."""

    name = "mailbox"

    def __init__(
        self,
        imap: ImapClient,
        receiver: EmailReceiver,
        database: Database,
        *,
        fallback_channels: tuple[str, ...],
        now: Callable[[], datetime],
        on_commit: Callable[[], None],
    ) -> None:
        """A bounced message is sent again through the first of `fallback_channels`."""
        super().__init__()
        self._imap = imap
        self._receiver = receiver
        self._database = database
        self._fallback_channels = fallback_channels
        self._now = now
        self._on_commit = on_commit

    async def poll_once(self) -> None:
        """Process one batch of unread emails: dispatch replies and record bounces."""
        await self._imap.process_unread(self._process_message)

    async def _process_message(self, message: MailMessage) -> bool:
        """Log an unexpected error and return False, so that one email cannot block the rest."""
        try:
            if (bounce := parse_bounce(message)) is not None:
                await self._database.transaction(partial(self._handle_bounce, bounce))
            else:
                await self._receiver.receive(parse_email(message))
        except DatabaseUnavailableError:
            raise
        except Exception:
            log.exception("email processing failed; left unread", uid=message.uid)
            return False
        self._on_commit()
        return True

    async def _run_once(self) -> None:
        try:
            await self.poll_once()
        except IMAP_ERRORS as error:
            log.warning("the mailbox cannot be read", why=type(error).__name__)

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, POLL_INTERVAL_SECONDS)

    def _handle_bounce(self, bounce: Bounce, store: Store) -> None:
        """Reroute the message if possible; mark the address unreachable only if it is gone."""
        now, delivery = self._now(), store.emails.find_by_message_id(bounce.message_id)
        if delivery is None:
            return
        has_fallback = store.people.is_reachable(delivery.person_id, self._fallback_channels)
        fallback = self._fallback_channels[0] if has_fallback else ""
        is_new = store.emails.mark_bounced(
            delivery, now, fallback_channel=fallback, is_address_gone=bounce.is_recipient_gone
        )
        if is_new and bounce.is_recipient_gone:
            store.people.mark_unreachable(delivery.person_id, now, channel=EMAIL)
