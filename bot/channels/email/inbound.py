"""Takes in what somebody wrote to the cluster by letter, once, and answers in the same thread."""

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
"""As many as a chat shows together."""

MOST_STRANGERS = 50
"""People unknown to us who are answered within a day."""

ROOM = 500
"""Characters that are kept for the names of files that do not fit."""

BY_LETTER = -1
"""Stands for the bot in the list of facts that were taken in: no bot has this number."""

log = structlog.get_logger("veche.mailbox")


class Intake:
    """Hands letters to the house, as if each had been said in a chat.

    A letter is noted in the transaction that takes it in: one that comes again changes nothing.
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
        """`served` is told which receipts an answer has made needless."""
        self._dispatch = dispatch
        self._database = database
        self._shelf = file_store
        self._door = door
        self._now = now
        self._house = app_context
        self._served = served
        self._turned_away: list[datetime] = []

    async def take(self, received: Received) -> None:
        """Bring a letter to the organisers; a program's letter is for nobody."""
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
        """Keep the files, a text that is too long for a message among them."""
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
        """Answer in the same thread; a receipt that does not get through comes by the outbox.

        A refusal is told once a day: two programs would go on for ever.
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
        """Tell somebody unknown, once a day, how to come in; nothing of theirs is kept.

        Whoever forges senders reaches few people through us, and with no word of their own.
        """
        self._turned_away = [at for at in self._turned_away if self._now() - at < timedelta(days=1)]
        if len(self._turned_away) < MOST_STRANGERS and await self._is_first_today(received):
            self._turned_away.append(self._now())
            try:
                await self._door.turn_away(received.sender, received.name)
            except NotDelivered as failed:
                log.warning("a stranger was not answered", why=failed.failure.detail)

    async def _is_first_today(self, received: Received) -> bool:
        """Note, under a name that nobody can turn back, that an address is answered today."""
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
    """Return the letter of ours to which somebody replies, if it went to them."""
    for posted in map(store.letters.find_by_name, received.answers):
        if posted and posted.person_id == person_id and posted.body:
            told = Rendered.from_kept(posted.body)
            callbacks = tuple(data for row in told.buttons for _, data, _ in row if data)
            return RepliedTo(0, words(told.html), callbacks)
    return RepliedTo(0, "")
