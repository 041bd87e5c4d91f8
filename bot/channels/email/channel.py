"""The email implementation of the outbox's Channel protocol."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Protocol

from bot.address import EMAIL
from bot.announcements.callbacks import OpenNotifications
from bot.channels.email.rendering import Letter, letter_of
from bot.core.delivery.channel import Failure, NotDelivered, Outcome
from bot.ui.i18n import Language
from bot.ui.screen import Text

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.address import Address
    from bot.channels.email.attachments import Enclosures
    from bot.ui.app_context import AppContext
    from bot.ui.rendering import Rendered
    from storage.database import Database
    from storage.store import Store


class Office(Protocol):
    """An SMTP client or a fake of one."""

    async def send(self, to: Address, letter: Letter) -> None:
        """Send one email; raises DeliveryError on failure."""


@dataclass(frozen=True)
class Place:
    """The language and threading headers of an outgoing email."""

    language: Language
    name: str = ""
    """Local part of the Message-ID; "" to generate one."""
    follows: str = ""
    """Id of the email being continued; "" starts a thread."""
    answers: str = ""
    """If not empty, the subject is this text prefixed with "Re: "."""


class EmailChannel:
    """Delivers screens as emails whose buttons are web links. Emails cannot be edited."""

    name = EMAIL

    def __init__(
        self,
        office: Office,
        database: Database,
        app_context: AppContext,
        enclosures: Enclosures,
        *,
        is_answered: bool,
    ) -> None:
        """`accepts_replies` selects the footer that invites the reader to reply by email."""
        self._office = office
        self._database = database
        self._house = app_context
        self._enclosures = enclosures
        self._is_answered = is_answered

    async def send_all(
        self, to: Address, rendered: Rendered, *, repeat_mark: str = "", notice: int = 0
    ) -> tuple[int, ...]:
        place = await self._database.read(lambda store: self._place(store, notice))
        await self.write(to, rendered, place, mark=repeat_mark)
        return ()

    async def write(self, to: Address, rendered: Rendered, place: Place, *, mark: str = "") -> None:
        """Send a screen as an email with attachments, below an optional HTML `preface`.

        If the server rejects the content, retries once without attachments. Raises DeliveryError on
        failure.
        """
        files, left = await self._enclosures.of(rendered, to, is_first=not place.follows)
        write = partial(self._letter, rendered, place, mark)
        try:
            await self._office.send(to, replace(write(left), files=tuple(files)))
        except NotDelivered as refused:
            if not files or refused.failure.outcome is not Outcome.PAYLOAD_BAD:
                raise
            await self._office.send(to, write([*left, *(each.name for each in files)]))

    def _letter(self, rendered: Rendered, place: Place, mark: str, left: Sequence[str]) -> Letter:
        letter = letter_of(
            rendered,
            pages=self._house.public_url,
            ending=self._ending(place.language),
            mark=mark,
            missing=[self._left(name, place.language) for name in left],
        )
        return replace(
            letter,
            subject=f"Re: {place.answers}" if place.answers else letter.subject,
            name=place.name,
            follows=place.follows,
            settings=f"{self._house.public_url}/p/{self._house.renderer.codec.encode(OpenNotifications())}",
        )

    async def turn_away(self, to: Address, letter: str) -> None:
        """Send a fixed reply that explains how to sign in; raises DeliveryError on failure."""
        said = self._house.plain(Text.of("letter-from-stranger", address=self._house.public_url))
        subject = self._house.plain(Text("letter-from-stranger-subject"))
        await self._office.send(to, Letter(subject, said, follows=letter))

    async def replace(self, _to: Address, _message_id: int, _rendered: Rendered) -> int:
        raise NotDelivered(Failure(Outcome.PAYLOAD_BAD, detail="a letter stays as it is"))

    take_back = replace

    def _place(self, store: Store, notice: int) -> Place:
        posted = store.letters.find(notice)
        if posted is None:
            return Place(self._house.default_language)
        return Place(Language(posted.language), posted.name, *store.letters.find_before(posted))

    def _ending(self, language: Language) -> str:
        key = "letter-ending-reply" if self._is_answered else "letter-ending"
        return self._house.renderer.texts.plain(Text(key), language)

    def _left(self, name: str, language: Language) -> str:
        where = Text.of("letter-file-left", name=name, address=self._house.public_url)
        return self._house.renderer.texts.plain(where, language)
