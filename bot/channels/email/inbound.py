"""Dispatches incoming emails to handlers and replies in the same thread."""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

import structlog

from bot.channels.email.channel import Place
from bot.channels.email.rendering import Enclosure
from bot.core.delivery.channel import NotDelivered
from bot.core.file_store import LARGEST
from bot.core.inbound.events import Incoming, Mailed, RepliedTo
from bot.home.inquiries.forms import LONGEST
from bot.ui.parsing.rich_text import words
from bot.ui.rendering import Rendered
from bot.ui.request import Sender
from bot.ui.screen import Text

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from datetime import datetime

    from bot.channels.email.channel import EmailChannel
    from bot.channels.email.parser import Received
    from bot.core.file_store import FileStore
    from bot.core.inbound.dispatch import Dispatch
    from bot.core.inbound.reply import Reply
    from bot.people.privacy.rules import Person
    from bot.ui.app_context import AppContext
    from storage.database import Database
    from storage.store import Store

MOST_FILES = 10
"""The size of a Telegram album."""

MOST_STRANGERS = 50
"""How many unknown senders get an automatic reply within 24 hours."""

ROOM = 500
"""Space left in the text for notes, such as the names of rejected attachments."""

BY_LETTER = -1
"""Pseudo bot id under which incoming emails are recorded for deduplication."""

log = structlog.get_logger("veche.mailbox")


class Intake:
    """Handles incoming emails like chat messages.

    Each is recorded in the transaction that handles it, so a duplicate changes nothing.
    """

    def __init__(
        self,
        dispatch: Dispatch,
        database: Database,
        file_store: FileStore,
        door: EmailChannel,
        *,
        now: Callable[[], datetime],
        app_context: AppContext,
        served: Callable[[tuple[int, ...]], None],
    ) -> None:
        """`cancel_receipts` gets the outbox ids of receipts made redundant by a sent reply."""
        self._dispatch = dispatch
        self._database = database
        self._shelf = file_store
        self._door = door
        self._now = now
        self._house = app_context
        self._served = served
        self._turned_away: list[datetime] = []

    async def take(self, received: Received) -> None:
        """Save an email's attachments, dispatch it to the handlers and email their reply.

        Automatic emails and duplicates are ignored. An unknown sender only gets sign-in
        instructions, at most once a day.
        """
        if received.is_automatic or not received.sender.value:
            return
        number = _number(received.name)

        def known(store: Store) -> tuple[Person | None, bool]:
            standing = store.people.find_standing(received.sender)
            return standing.person if standing else None, store.inbox.has(BY_LETTER, number)

        person, was_taken = await self._database.read(known)
        if person is None:
            await self._turn_away(received)
        elif not was_taken:
            said = await self._said(received, person.id)
            incoming = Incoming(number, 0, Sender(received.sender, person.name), said)
            if reply := await self._dispatch.decide(incoming):
                await self._answer(received, reply)

    async def _said(self, received: Received, person_id: int) -> Mailed:
        """Save the attachments; an overlong text is truncated and attached in full."""
        text, files = received.text, [*received.files]
        if len(text) > LONGEST - ROOM:
            files.insert(0, Enclosure("letter.txt", text.encode()))
            text = f"{text[: LONGEST - ROOM].rsplit(maxsplit=1)[0]}…"
        fitting = [each for each in files if len(each.content) <= LARGEST][:MOST_FILES]
        put = self._shelf.put
        kept = [await put(each.name, each.content, owner=person_id) for each in fitting]
        replied_to = await self._database.read(lambda s: _replied_to(s, received, person_id))
        if len(fitting) < len(files):
            names = _names(each for each in files if each not in fitting)[: ROOM // 2]
            text = f"{text}\n\n{self._house.plain(Text.of('letter-files-refused', names=names))}"
        if received.is_doubtful:
            text = f"{text}\n\n{self._house.plain(Text('letter-doubtful'))}"
        said = text.strip() or _names(fitting)
        return Mailed(said, received.name, received.subject, tuple(kept), replied_to)

    async def _answer(self, received: Received, reply: Reply) -> None:
        """Reply in the same thread; if that fails, the outbox delivers the receipts later.

        A sender gets one refusal a day, which prevents loops with autoresponders.
        """
        if reply.refused and not await self._is_first_today(received):
            return
        place = Place(reply.language, follows=received.name, answers=received.subject)
        try:
            await self._door.write(received.sender, reply.rendered, place)
        except NotDelivered as failed:
            log.warning("an answer to a letter was not sent", why=failed.failure.detail)
        else:
            self._served(reply.receipts)

    async def _turn_away(self, received: Received) -> None:
        """Send sign-in instructions without saving the email.

        The fixed text and the daily limits make forged senders useless for relaying spam.
        """
        self._turned_away = [at for at in self._turned_away if self._now() - at < timedelta(days=1)]
        if len(self._turned_away) < MOST_STRANGERS and await self._is_first_today(received):
            self._turned_away.append(self._now())
            try:
                await self._door.turn_away(received.sender, received.name)
            except NotDelivered as failed:
                log.warning("a stranger was not answered", why=failed.failure.detail)

    async def _is_first_today(self, received: Received) -> bool:
        """Record today's reply under a keyed hash of the address; False if there was one."""
        now = self._now()
        number = _number(
            self._house.hash_address(f"{received.sender.value} {now.date().isoformat()}")
        )
        take = self._database.transaction
        return await take(lambda store: store.inbox.take(BY_LETTER, number, now))


def _names(files: Iterable[Enclosure]) -> str:
    return ", ".join(each.name for each in files)


def _number(name: str) -> int:
    return int.from_bytes(sha256(name.encode()).digest()[:7])


def _replied_to(store: Store, received: Received, person_id: int) -> RepliedTo:
    """Return the email being answered; an empty RepliedTo unless we sent it to this person."""
    for posted in map(store.letters.find_by_name, received.answers):
        if posted and posted.person_id == person_id and posted.body:
            told = Rendered.from_kept(posted.body)
            callbacks = tuple(data for row in told.buttons for _, data, _ in row if data)
            return RepliedTo(0, words(told.html), callbacks)
    return RepliedTo(0, "")
