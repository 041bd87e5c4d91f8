"""Cards that are kept up to date in the chats of organisers while they are looked at."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

SLEEPS_AT_MOST = timedelta(days=30)


@dataclass(frozen=True)
class LiveCard:
    """A message that shows a card.

    `press` is the data of the button that shows the card as it is now, `shown` the digest of what
    the message says. A card that `is_bare` has lost its buttons.
    """

    id: int
    telegram_id: int
    message_id: int
    press: str
    shown: str
    is_bare: bool
    is_asleep: bool
    opened_at: datetime


class LiveCards(Repository):
    """Messages that show a card; a row goes when its message shows something else."""

    def open(
        self, person_id: int, message_id: int, press: str, *, shown: str, now: datetime
    ) -> None:
        """Note that a message shows a card; the person's older message with it is left alone."""
        self.leave(person_id, message_id)
        self._sql.change("close_live_card_elsewhere", person_id=person_id, press=press)
        what = {"message_id": message_id, "press": press, "shown": shown}
        self._sql.change("open_live_card", person_id=person_id, **what, opened_at=now)

    def lay_down(self, person_id: int, message_id: int, press: str, now: datetime) -> None:
        """Note that a card came by itself and sleeps; the person's older message is left alone."""
        self.open(person_id, message_id, press, shown="asleep", now=now)
        self._sql.change("lay_live_card_down", person_id=person_id, message_id=message_id)

    def wake(self, press: str, now: datetime) -> None:
        """Let everybody's sleeping card be shown again, once."""
        self._sql.change("wake_live_cards", press=press, now=now)

    def forget_old(self, now: datetime) -> None:
        """Let go of sleeping cards that nothing has changed for a month."""
        self._sql.change("forget_sleeping_cards", before=now - SLEEPS_AT_MOST)

    def leave(self, person_id: int, message_id: int) -> None:
        """Note that a message shows something else now."""
        self._sql.change("close_live_card_in", person_id=person_id, message_id=message_id)

    def strip(self, person_id: int) -> None:
        """Note that a person's cards have lost their buttons: the chat has gone on below them."""
        self._sql.change("strip_live_cards", person_id=person_id)

    def list_all(self, *, many: int) -> list[LiveCard]:
        """Return the cards that are awake, the oldest first."""
        return self._sql.list_of("list_live_cards", partial(record, LiveCard), many=many)

    def is_open(self, card: LiveCard) -> bool:
        """Tell whether a message still shows the card as it was listed."""
        where = {"message_id": card.message_id, "is_bare": card.is_bare}
        return bool(self._sql.value("is_live_card_open", **_same(card), **where))

    def note(self, card: LiveCard, shown: str) -> None:
        """Keep what a card shows now, if it is still open."""
        self._sql.change("note_live_card", **_same(card), now_shown=shown)

    def close(self, card: LiveCard) -> None:
        """Stop renewing a card, unless it was opened again."""
        self._sql.change("close_live_card", **_same(card))


def _same(card: LiveCard) -> dict[str, object]:
    return {"id": card.id, "opened_at": card.opened_at, "shown": card.shown}
