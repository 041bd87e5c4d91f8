"""Who acts, in which language, now, with which open store: all that a handler may know."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Protocol

from bot.address import Address
from bot.ui.callbacks import Callback, lasting
from bot.ui.i18n import Language
from bot.ui.permissions import Actor, Permission, is_allowed
from bot.ui.rendering import Rendered
from bot.ui.screen import Screen

if TYPE_CHECKING:
    from bot.ui.app_context import AppContext  # whose features answer requests
    from storage.store import Store  # it arrives open


RECEIPT_WAITS = timedelta(seconds=20)
CLOCK = "clock"
"""Who did it, as the journal says, when nobody did it but its time had come."""


class Recipient(Protocol):
    @property
    def person_id(self) -> int:
        """The person's row."""

    @property
    def language(self) -> str:
        """The language they chose, "ru" or "en"."""


@dataclass(frozen=True)
class Sender:
    """By which address somebody comes, and what is said of them there; it gives no rights."""

    address: Address
    name: str
    language_code: str = ""


@dataclass(frozen=True)
class ForwardedFrom:
    """Who wrote what somebody forwards, as far as the messenger tells it."""

    name: str
    address: Address | None = None


@dataclass(frozen=True)
class Context:
    """One transaction in which something happens; `now` was read right after it began."""

    now: datetime
    store: Store
    app: AppContext

    @property
    def actor_ref(self) -> str:
        """Who does what happens here, as the journal says."""
        return CLOCK

    @property
    def actor_id(self) -> int:
        """The row of the person who does it; 0 for nobody."""
        return 0

    def audit(self, action: str, **details: str | int) -> str:
        """Enter a formal act into the journal and return the entry's hash."""
        return self.store.journal.append(action, by=self.actor_ref, about=details, now=self.now)

    @property
    def today(self) -> date:
        """The day in the cluster's zone."""
        return self.local_now.date()

    @property
    def local_now(self) -> datetime:
        """The moment in the cluster's zone."""
        return self.now.astimezone(self.app.zone)

    def refresh_live_cards(self, card: Callback) -> None:
        """Let cards that came by themselves show what is true now; the press is their `live`."""
        self.store.live_cards.wake(lasting(self.app.renderer.codec.encode(card)), self.now)

    def in_each_language(self, screen: Screen) -> dict[str, str]:
        """Render once for each language what many people get, as the outbox keeps it."""
        render = self.app.renderer.render
        return {
            "russian": render(screen, Language.RU).to_json(),
            "english": render(screen, Language.EN).to_json(),
        }

    def notify(
        self,
        person: Recipient,
        screen: Screen,
        *,
        kind: str,
        key: str,
        mentions_id: int | None = None,
        not_before: datetime | None = None,
        expires_at: datetime | None = None,
    ) -> None:
        """Plan a message; one person gets each `kind` about the same thing once.

        `of` is the row of another person whom the message names: when that person is forgotten, the
        message is erased. It goes out now, or `at` a later moment. One that still waits at `until`
        is dropped; what else makes it needless is decided by `Feature.before_send`.
        """
        body = self.app.renderer.render(screen, Language(person.language)).to_json()
        self.store.deliveries.plan(
            person.person_id,
            kind=kind,
            about=key,
            body=body,
            now=self.now,
            not_before=not_before,
            expires_at=expires_at,
            of=mentions_id,
        )

    def notify_all(
        self,
        people: Iterable[Recipient],
        screen: Screen,
        *,
        kind: str,
        key: str,
        mentions_id: int | None = None,
        exclude_id: int = 0,
        expires_at: datetime | None = None,
    ) -> None:
        """Tell several people except one, usually the person who did it: `but` is their row."""
        for person in people:
            if person.person_id != exclude_id:
                self.notify(
                    person,
                    screen,
                    kind=kind,
                    key=key,
                    mentions_id=mentions_id,
                    expires_at=expires_at,
                )

    def notify_organisers(
        self,
        screen: Screen,
        *,
        kind: str,
        key: str,
        mentions_id: int | None = None,
        exclude_id: int = 0,
    ) -> None:
        organisers = self.store.organisers.list_all()
        self.notify_all(
            organisers, screen, kind=kind, key=key, mentions_id=mentions_id, exclude_id=exclude_id
        )

    def list_staff(self) -> list[Recipient]:
        """Return who does the paperwork: the organisers and the secretaries, each once."""
        organisers: list[Recipient] = [*self.store.organisers.list_all()]
        known = {organiser.person_id for organiser in organisers}
        secretaries = self.store.roles.list_secretaries()
        return [*organisers, *(each for each in secretaries if each.person_id not in known)]

    def notify_staff(
        self,
        screen: Screen,
        *,
        kind: str,
        key: str,
        mentions_id: int | None = None,
        exclude_id: int = 0,
    ) -> None:
        """Tell organisers and secretaries what needs no organiser's decision."""
        self.notify_all(
            self.list_staff(),
            screen,
            kind=kind,
            key=key,
            mentions_id=mentions_id,
            exclude_id=exclude_id,
        )

    def notify_representatives(
        self, organisation_id: int, screen: Screen, *, kind: str, key: str, exclude_id: int = 0
    ) -> None:
        people = self.store.organisations.list_representatives(organisation_id)
        self.notify_all(people, screen, kind=kind, key=key, exclude_id=exclude_id)

    def notify_representatives_and_organisers(
        self,
        organisation_id: int,
        screen: Screen,
        *,
        kind: str,
        key: str,
        mentions_id: int | None = None,
    ) -> None:
        """Tell all who act for an organisation, and all organisers, what somebody did about it."""
        people = self.store.organisations.list_representatives(organisation_id)
        everybody: list[Recipient] = [*people, *self.store.organisers.list_all()]
        self.notify_all(
            everybody, screen, kind=kind, key=key, mentions_id=mentions_id, exclude_id=self.actor_id
        )


@dataclass(frozen=True)
class JobContext(Context):
    """Work whose time has come; `about` names it, and `due_at` shows how late it is."""

    key: str
    due_at: datetime


@dataclass(frozen=True)
class Request(Context):
    """One thing that one person asks.

    `pressed_at` is when the person last pressed a button or gave a command, as far as this process
    knows.
    """

    actor: Actor
    language: Language
    sender: Sender
    pressed_at: datetime | None = None
    receipts: list[int] = field(default_factory=list)
    _given: list[tuple[Screen, Rendered]] = field(default_factory=list)

    @property
    def actor_ref(self) -> str:
        return self.actor.ref

    @property
    def actor_id(self) -> int:
        return self.actor.id

    def may(self, action: Permission, *, meeting_id: int = 0) -> bool:
        return is_allowed(self.actor, action, meeting_id=meeting_id)

    def rendered(self, screen: Screen, language: Language) -> Rendered:
        """Return a rendered screen; one that was rendered as a receipt is not rendered twice."""
        if language is self.language:
            for given, rendered in self._given:
                if given is screen:
                    return rendered
        return self.app.renderer.render(screen, language)

    def give_receipt(self, screen: Screen, *, key: str) -> Screen:
        """Return the screen, and plan it as a receipt in case the direct answer does not arrive."""
        rendered = self.app.renderer.render(screen, self.language)
        self._given.append((screen, rendered))
        row = self.store.deliveries.plan(
            self.actor.id,
            kind="receipt",
            about=key,
            body=rendered.to_json(),
            now=self.now,
            not_before=self.now + RECEIPT_WAITS,
        )
        if row is not None:
            self.receipts.append(row)
        return screen
