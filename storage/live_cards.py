"""Live cards: Telegram messages that the bot edits to keep them up to date."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from storage.message_retention import DORMANT_CARD_TTL
from storage.sql import Repository


@dataclass(frozen=True)
class LiveCard:
    """A Telegram message that shows a live card."""

    id: int
    telegram_id: int
    message_id: int
    callback_data: str
    """The encoded callback that renders the card."""
    digest: str
    """The digest of the message's current content; "" after `mark_stale`."""
    has_lost_buttons: bool
    """Whether the message has lost its buttons."""
    is_dormant: bool
    """Whether the card is dormant: sent by the outbox, refreshed only after `mark_stale`."""
    opened_at: datetime

    @property
    def source(self) -> str:
        """`callback_data` without the message's id that `add_marked` appends."""
        return self.callback_data.partition("\n")[0]


class LiveCardRepository(Repository):
    """Tracks which message shows which live card, until it shows something else."""

    def add(
        self, person_id: int, message_id: int, callback_data: str, *, digest: str, now: datetime
    ) -> None:
        """Start refreshing a message as the card that `callback_data` renders.

        `digest` identifies its current content. The person's earlier message with the same card is
        no longer refreshed.
        """
        self.delete_by_message(person_id, message_id)
        self._sql.change(
            "delete_live_card_by_callback", person_id=person_id, callback_data=callback_data
        )
        params = {"message_id": message_id, "callback_data": callback_data, "digest": digest}
        self._sql.change("insert_live_card", person_id=person_id, **params, opened_at=now)

    def add_dormant(
        self, person_id: int, message_id: int, callback_data: str, now: datetime
    ) -> None:
        """Register a card sent through the outbox, to be refreshed only after `mark_stale`.

        The person's earlier message with the same card is no longer refreshed.
        """
        self.add(person_id, message_id, callback_data, digest="dormant", now=now)
        self._sql.change("mark_live_card_dormant", person_id=person_id, message_id=message_id)

    def add_marked(
        self, person_id: int, message_id: int, callback_data: str, source: str, now: datetime
    ) -> None:
        """Remember that a message shows secret marks, until `clear_marks` is called for `source`.

        That takes the place of the digest, which would give the marks away. The message's id is
        appended to `callback_data`, since one person may have marked several copies of a card.
        """
        self.add(person_id, message_id, f"{callback_data}\n{message_id}", digest=source, now=now)
        self._sql.change("mark_live_card_dormant", person_id=person_id, message_id=message_id)

    def clear_marks(self, source: str, person_id: int) -> None:
        """Request one refresh of a person's marked messages, or of everybody's for 0."""
        self._sql.change("mark_cards_with_marks_stale", source=source, person_id=person_id)

    def mark_stale(self, callback_data: str, now: datetime) -> None:
        """Request one refresh of every dormant card that this encoded callback renders."""
        self._sql.change("mark_live_cards_stale", callback_data=callback_data, now=now)

    def delete_expired(self, now: datetime) -> None:
        """Stop tracking dormant cards that have not changed for DORMANT_CARD_TTL."""
        self._sql.change("delete_old_dormant_cards", before=now - DORMANT_CARD_TTL)

    def delete_by_message(self, person_id: int, message_id: int) -> None:
        """Stop refreshing a message, because it now shows something else."""
        self._sql.change("delete_live_card_by_message", person_id=person_id, message_id=message_id)

    def mark_buttons_removed(self, person_id: int) -> None:
        """Record that a person's cards, except dormant ones, have lost their buttons."""
        self._sql.change("mark_live_card_buttons_removed", person_id=person_id)

    def list_to_refresh(self, *, limit: int) -> list[LiveCard]:
        """Return the active cards and the dormant ones marked as stale, oldest first."""
        return self._sql.list_of("list_live_cards_to_refresh", LiveCard, limit=limit)

    def is_unchanged(self, card: LiveCard) -> bool:
        """Return whether the card's row still exists and is as it was when `card` was read."""
        params = {"message_id": card.message_id, "has_lost_buttons": card.has_lost_buttons}
        return bool(self._sql.value("is_live_card_unchanged", **_version_params(card), **params))

    def update_digest(self, card: LiveCard, digest: str) -> None:
        """Save the digest of the new content, unless the row changed since `card` was read."""
        self._sql.change("update_live_card_digest", **_version_params(card), new_digest=digest)

    def delete(self, card: LiveCard) -> None:
        """Stop refreshing a card, unless it was reopened or updated since `card` was read."""
        self._sql.change("delete_live_card", **_version_params(card))


def _version_params(card: LiveCard) -> dict[str, object]:
    return {"id": card.id, "opened_at": card.opened_at, "digest": card.digest}
