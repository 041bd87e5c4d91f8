"""Live cards: Telegram messages that the bot edits to keep them up to date."""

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
    """A Telegram message that shows a live card."""

    id: int
    telegram_id: int
    message_id: int
    press: str
    """The encoded callback that renders the card."""
    shown: str
    """The digest of the message's current content; "" after `mark_stale`."""
    is_bare: bool
    """Whether the message has lost its buttons."""
    is_asleep: bool
    """Whether the card is dormant: sent by the outbox, refreshed only after `mark_stale`."""
    opened_at: datetime


class LiveCards(Repository):
    """Tracks which message shows which live card, until it shows something else."""

    def open(
        self, person_id: int, message_id: int, press: str, *, shown: str, now: datetime
    ) -> None:
        """Start refreshing a message as the card that `callback_data` renders.

        `digest` identifies its current content. The person's earlier message with the same card is
        no longer refreshed.
        """
        self.leave(person_id, message_id)
        self._sql.change("close_live_card_elsewhere", person_id=person_id, press=press)
        what = {"message_id": message_id, "press": press, "shown": shown}
        self._sql.change("open_live_card", person_id=person_id, **what, opened_at=now)

    def lay_down(self, person_id: int, message_id: int, press: str, now: datetime) -> None:
        """Register a card sent through the outbox, to be refreshed only after `mark_stale`.

        The person's earlier message with the same card is no longer refreshed.
        """
        self.open(person_id, message_id, press, shown="asleep", now=now)
        self._sql.change("lay_live_card_down", person_id=person_id, message_id=message_id)

    def wake(self, press: str, now: datetime) -> None:
        """Request one refresh of every dormant card that this encoded callback renders."""
        self._sql.change("wake_live_cards", press=press, now=now)

    def forget_old(self, now: datetime) -> None:
        """Stop tracking dormant cards that have not changed for DORMANT_CARD_TTL."""
        self._sql.change("forget_sleeping_cards", before=now - SLEEPS_AT_MOST)

    def leave(self, person_id: int, message_id: int) -> None:
        """Stop refreshing a message, because it now shows something else."""
        self._sql.change("close_live_card_in", person_id=person_id, message_id=message_id)

    def strip(self, person_id: int) -> None:
        """Record that a person's cards, except dormant ones, have lost their buttons."""
        self._sql.change("strip_live_cards", person_id=person_id)

    def list_all(self, *, many: int) -> list[LiveCard]:
        """Return the active cards and the dormant ones marked as stale, oldest first."""
        return self._sql.list_of("list_live_cards", partial(record, LiveCard), many=many)

    def is_open(self, card: LiveCard) -> bool:
        """Return whether the card's row still exists and is as it was when `card` was read."""
        where = {"message_id": card.message_id, "is_bare": card.is_bare}
        return bool(self._sql.value("is_live_card_open", **_same(card), **where))

    def note(self, card: LiveCard, shown: str) -> None:
        """Save the digest of the new content, unless the row changed since `card` was read."""
        self._sql.change("note_live_card", **_same(card), now_shown=shown)

    def close(self, card: LiveCard) -> None:
        """Stop refreshing a card, unless it was reopened or updated since `card` was read."""
        self._sql.change("close_live_card", **_same(card))


def _same(card: LiveCard) -> dict[str, object]:
    return {"id": card.id, "opened_at": card.opened_at, "shown": card.shown}
