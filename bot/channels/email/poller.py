"""Background worker that polls the mailbox for replies and bounces."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

import structlog

from bot.address import EMAIL
from bot.channels.email.imap import FAILURES
from bot.channels.email.parser import read, returned
from bot.core.worker import Worker, pause
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from imap_tools import MailMessage

    from bot.channels.email.imap import Mailbox
    from bot.channels.email.inbound import Intake
    from bot.channels.email.parser import Returned
    from storage.database import Database
    from storage.store import Store

EVERY = 30.0

log = structlog.get_logger("veche.mailbox")


class Correspondence(Worker):
    """Processes unread emails in order, marking each as read only after its commit."""

    name = "mailbox"

    def __init__(
        self,
        mailbox: Mailbox,
        intake: Intake,
        database: Database,
        *,
        others: tuple[str, ...],
        now: Callable[[], datetime],
        committed: Callable[[], None],
    ) -> None:
        """A bounced message is sent again through the first of `fallback_channels`."""
        super().__init__()
        self._mailbox = mailbox
        self._intake = intake
        self._database = database
        self._others = others
        self._now = now
        self._committed = committed

    async def look(self) -> None:
        """Process one batch of unread emails: dispatch replies and record bounces."""
        await self._mailbox.empty(self._take)

    async def _take(self, letter: MailMessage) -> bool:
        """Log an unexpected error and return False, so that one email cannot block the rest."""
        try:
            if (back := returned(letter)) is not None:
                await self._database.transaction(partial(self._take_back, back))
            else:
                await self._intake.take(read(letter))
        except Busy:
            raise
        except Exception:
            log.exception("a letter was left in the mailbox", uid=letter.uid)
            return False
        self._committed()
        return True

    async def _turn(self) -> None:
        try:
            await self.look()
        except FAILURES as error:
            log.warning("the mailbox cannot be read", why=type(error).__name__)

    async def _rest(self) -> None:
        await pause(self._awake, EVERY)

    def _take_back(self, back: Returned, store: Store) -> None:
        """Reroute the message if possible; mark the address unreachable only if it is gone."""
        now, posted = self._now(), store.letters.find_by_name(back.name)
        if posted is None:
            return
        has_other = store.people.has_door(posted.person_id, self._others)
        other = self._others[0] if has_other else ""
        is_new = store.letters.take_back(posted, now, other=other, is_gone=back.is_gone)
        if is_new and back.is_gone:
            store.people.mark_unreachable(posted.person_id, now, by=EMAIL)
