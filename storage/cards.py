"""Cards: the messages in private chats that show a record, and are redrawn when it changes."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.framework.records.models import Subject
from bot.lib.parsing.splitting import split_html
from storage.message_retention import BODY_RETENTION
from storage.sql import Repository


@dataclass(frozen=True, kw_only=True)
class NewCard:
    """What a message shows."""

    person_id: int
    message_id: int
    subject_type: str
    subject_id: int
    page: str = ""
    """The encoded read-only callback that draws it; "" for a notice that nobody has pressed."""
    outbox_id: int | None = None
    """The queued message as which it was sent; None for a reply."""
    digest: str = ""
    """The hash of its text and buttons; "" if they are unknown or secret."""
    is_permanent: bool = False
    """Whether it is drawn as a notice: without navigation, and never replaced by other screens."""
    is_whole: bool = False
    """See `MessageKind.is_whole_card`."""
    is_live: bool = False
    """Whether it shows progress or is a page of staff, and so follows everybody's answers."""
    is_watched: bool = False
    """Whether it is checked after any change to the database, without being marked as stale."""
    has_marks: bool = False
    """Whether it shows an unconfirmed choice. That may be secret, so it has no `digest`."""
    first_item: int = 0
    """Where the shown page of its list begins; see `Viewport.start`."""
    part_number: int = 1
    """Which of the `part_count` messages of a long text it is."""
    part_count: int = 1

    @property
    def has_secret_code(self) -> bool:
        """Whether it holds a secret vote's code. Nothing can draw that text again."""
        return not self.page and self.outbox_id is None


@dataclass(frozen=True, kw_only=True)
class ChatCard(NewCard):
    """A stored card, with all that is needed to draw it."""

    id: int
    version: int
    """Grows with every press and stale mark, so that a slow redrawing cannot undo them."""
    telegram_id: int
    kind: str
    """The kind of its queued message; "" for a reply."""
    outbox_key: str
    """The stored key of its queued message; "" for a reply."""
    body: str
    """The body of its queued message; "" for a reply, or once that is erased."""
    remark: str
    """The locale keys of the lines above a message that keeps its words, each before a space."""
    has_lost_buttons: bool
    is_superseded: bool
    """Whether a newer notice with the whole card stands below it."""
    shown_at: datetime
    """When it was sent or last pressed."""
    queued_at: datetime
    """When its message was queued; `shown_at` for a reply."""
    due_at: datetime | None
    """When to redraw it; None unless it is stale."""

    @property
    def key(self) -> str:
        """The `key` with which its message was queued."""
        return self.outbox_key.removeprefix(f"{self.subject.key}:")

    @property
    def subject(self) -> Subject:
        return Subject(self.subject_type, self.subject_id)

    def identify_text(self) -> ChatCard:
        """Return a value that is equal for the messages into which one long text was split."""
        return replace(self, id=0, message_id=0, part_number=0, version=0, digest="", due_at=None)


class CardRepository(Repository):
    """Tracks which message shows which record, until it shows something else."""

    def save(self, card: NewCard, now: datetime) -> None:
        """Note what a message shows. Of a person's copies of a page, only the last is watched."""
        if card.is_watched:
            self._sql.change("unwatch_cards_of_page", person_id=card.person_id, page=card.page)
        self._sql.change("save_card", **vars(card), now=now)
        if card.is_whole:
            self._sql.change(
                "mark_superseded_cards_stale",
                subject_type=card.subject_type,
                subject_id=card.subject_id,
                now=now,
                person_id=card.person_id,
                message_id=card.message_id,
            )

    def save_sent(
        self, card: NewCard, html: str, message_ids: Sequence[int], now: datetime
    ) -> None:
        """Note each message with a part of a card's text. They are the last of `message_ids`."""
        text_ids = message_ids[-len(split_html(html)) :]
        if len(text_ids) > 1:
            card = replace(card, part_count=len(text_ids), digest="", is_whole=False)
        for number, message_id in enumerate(text_ids, 1):
            self.save(replace(card, message_id=message_id, part_number=number), now)

    def watch_pages(self, subject: Subject, now: datetime) -> None:
        """Let a record's pages follow its progress, as if they had just been opened."""
        self._sql.change("watch_pages", **_about(subject), now=now)

    def pause(self, person_id: int, message_id: int) -> None:
        """Keep a card from following progress, which would close its "More"."""
        self._sql.change("pause_card", person_id=person_id, message_id=message_id)

    def mark_stale(
        self, subject: Subject, now: datetime, *, only_pages: bool, keeps_marks: bool
    ) -> None:
        """See `Context.redraw_cards`."""
        self._sql.change(
            "mark_cards_stale",
            **_about(subject),
            now=now,
            only_pages=only_pages,
            keeps_marks=keeps_marks,
        )

    def mark_stale_for_organisations(
        self, subject: Subject, ids: Collection[int], now: datetime
    ) -> None:
        """See `Context.redraw_answers`."""
        self._sql.change(
            "mark_cards_of_organisations_stale",
            **_about(subject),
            now=now,
            ids=json.dumps(list(ids)),
        )

    def mark_stale_for_people(self, subject: Subject, ids: Collection[int], now: datetime) -> None:
        """Ask for these people's cards to be redrawn, except those with unconfirmed marks."""
        self._sql.change(
            "mark_cards_of_people_stale", **_about(subject), now=now, ids=json.dumps(list(ids))
        )

    def mark_business_stale(
        self, meeting_id: int, runner_ids: Collection[int], now: datetime
    ) -> None:
        """Ask for the pages of a meeting's items and ballots to be redrawn, unless they have marks.

        A counted ballot's notice has become its page too, with more buttons for `runner_ids`.
        """
        ids = json.dumps(list(runner_ids))
        self._sql.change("mark_cards_of_business_stale", meeting_id=meeting_id, ids=ids, now=now)

    def move_pages(self, subject: Subject, new_id: int, page: str, now: datetime) -> None:
        """Have the pages of a record redrawn as this `page` of the record that has replaced it."""
        self._sql.change("move_card_pages", **_about(subject), new_id=new_id, page=page, now=now)

    def mark_stale_many(self, subject_type: str, ids: Sequence[int], now: datetime) -> None:
        self._sql.change(
            "mark_cards_of_records_stale", subject_type=subject_type, ids=json.dumps(ids), now=now
        )

    def mark_stale_of_type(self, subject_type: str, now: datetime) -> None:
        self._sql.change("mark_cards_of_type_stale", subject_type=subject_type, now=now)

    def mark_stale_for_rights(
        self, person_id: int | None, organisation_id: int | None, now: datetime
    ) -> None:
        """Ask for the cards to be redrawn whose buttons rest on these people's rights."""
        self.mark_stale_for_many_rights([(person_id, organisation_id)], now)

    def mark_stale_for_many_rights(
        self, changes: Collection[tuple[int | None, int | None]], now: datetime
    ) -> None:
        """Mark the cards for all these pairs of a person and an organisation, in one pass."""
        self._sql.change(
            "mark_cards_stale_for_rights",
            person_ids=json.dumps([person_id for person_id, _ in changes]),
            organisation_ids=json.dumps([organisation_id for _, organisation_id in changes]),
            now=now,
        )

    def mark_stale_in_inbox(self, now: datetime, *, organisation_id: int = 0) -> None:
        """Ask for members' messages to be redrawn, since they offer to be filed as answers."""
        self._sql.change("mark_inbox_cards_stale", organisation_id=organisation_id, now=now)

    def set_remark(
        self, subject: Subject, kinds: Collection[str], remark: str, outdated: str, now: datetime
    ) -> None:
        """See `Context.remark_on_cards`."""
        self._sql.change(
            "set_card_remarks",
            **_about(subject),
            now=now,
            remark=f"{remark} ",
            outdated=f"{outdated} ",
            kinds=json.dumps(list(kinds)),
        )

    def mark_buttons_removed(self, person_id: int) -> None:
        """Record that a person's watched cards have lost their buttons."""
        self._sql.change("mark_card_buttons_removed", person_id=person_id)

    def list_to_draw(self, now: datetime, *, limit: int) -> list[ChatCard]:
        """Return the watched cards and, unless a message waits to go, up to `limit` stale ones."""
        if self._sql.value("is_chat_message_due", now=now):
            limit = 0
        return self._sql.list_of("list_cards_to_draw", ChatCard, now=now, limit=limit)

    def find_queued(self, person_id: int | None, message_id: int | None) -> ChatCard | None:
        """Return the card of a message that came through the outbox; None for any other."""
        return self._sql.find(
            "find_queued_card", ChatCard, person_id=person_id, message_id=message_id
        )

    def is_any_stale(self) -> bool:
        return bool(self._sql.value("is_any_card_stale"))

    def is_unchanged(self, card: ChatCard) -> bool:
        """Return whether the card's row still exists and is as it was when `card` was read."""
        return bool(self._sql.value("is_card_unchanged", id=card.id, version=card.version))

    def save_drawing(self, card: ChatCard) -> None:
        """Save `digest`, `due_at`, `is_watched` and `is_live` after a card has been redrawn.

        `is_watched` can only be switched off here, and `is_live` only on. A card that was marked
        again meanwhile stays stale.
        """
        self._sql.change(
            "save_card_drawing",
            id=card.id,
            version=card.version,
            digest=card.digest,
            due_at=card.due_at,
            is_watched=card.is_watched,
            is_live=card.is_live,
        )

    def delete(self, card: ChatCard) -> None:
        """Forget a card, unless it has changed since `card` was read."""
        self._sql.change("delete_card", id=card.id, version=card.version)

    def delete_by_message(self, person_id: int, message_id: int) -> None:
        self._sql.change("delete_card_by_message", person_id=person_id, message_id=message_id)

    def delete_by_outbox_ids(self, outbox_ids: Collection[int]) -> None:
        self._sql.change("delete_cards_of_deliveries", ids=json.dumps(list(outbox_ids)))

    def delete_expired(self, now: datetime) -> None:
        """Forget the cards that have not been pressed for BODY_RETENTION, except notices."""
        self._sql.change("delete_old_cards", before=now - BODY_RETENTION)


def _about(subject: Subject) -> dict[str, object]:
    return {"subject_type": subject.type, "subject_id": subject.id}
