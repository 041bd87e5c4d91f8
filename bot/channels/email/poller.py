"""Reads the mailbox again and again: what people answer, and which of our letters came back."""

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
"""Seconds between two looks into the mailbox."""

log = structlog.get_logger("veche.mailbox")


class Correspondence(Worker):
    """Takes in one letter after another; each is marked as read when that is committed."""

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
        """`others` are the doors by which a letter goes on that came back."""
        super().__init__()
        self._mailbox = mailbox
        self._intake = intake
        self._database = database
        self._others = others
        self._now = now
        self._committed = committed

    async def look(self) -> None:
        """Take in everything that is unread."""
        await self._mailbox.empty(self._take)

    async def _take(self, letter: MailMessage) -> bool:
        """Take a letter; one that cannot be taken must not hold up all that come after it."""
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
        """Send what came back by another door; only an address that is gone stays closed."""
        now, posted = self._now(), store.letters.find_by_name(back.name)
        if posted is None:
            return
        has_other = store.people.has_door(posted.person_id, self._others)
        other = self._others[0] if has_other else ""
        is_new = store.letters.take_back(posted, now, other=other, is_gone=back.is_gone)
        if is_new and back.is_gone:
            store.people.mark_unreachable(posted.person_id, now, by=EMAIL)
