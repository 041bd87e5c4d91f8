"""Inquiries to the organisers, their answers, and saved free messages."""

from __future__ import annotations

import json
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.home.inquiries.rules import (
    IS_KEPT,
    LIMIT_COUNTS,
    NO_LETTER,
    Answer,
    ByLetter,
    Inquiry,
    Kind,
    Subject,
    Unaddressed,
)
from storage.sql import Repository, dated, instant, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime


class Questions(Repository):
    """Inquiries, answers and the count behind the limit on unanswered inquiries."""

    def has_got(self, announcement_id: int, person_id: int) -> bool:
        """Return whether an announcement was, or may have been, delivered to a person."""
        values = {"about": str(announcement_id), "person_id": person_id}
        return bool(self._sql.value("has_got_announcement", **values))

    def find_told(self, person_id: int, message_id: int) -> int | None:
        """Return the id of the announcement delivered to a person as this chat message.

        Returns 0 for any other outbox message, and None if it did not come through the outbox.
        """
        found = self._sql.value("find_told", person_id=person_id, message_id=message_id)
        return None if found is None else int(found)

    def count_unanswered_of(self, person_id: int, sender: str, now: datetime) -> int:
        """Count a person's unanswered inquiries, including recent ones before an erasure.

        The latter are recognised by `sender_hash`, the hash of the person's address.
        """
        values = {"person_id": person_id, "sender": sender, "now": now}
        return int(self._sql.value("count_unanswered_of", **values))

    def keep_count(self, person_id: int, sender: str, now: datetime) -> None:
        """Before an erasure, record the last day's unanswered inquiries by address hash.

        This prevents people from resetting the limit by erasing their data.
        """
        since = now - LIMIT_COUNTS
        for row in self._sql.all("list_unanswered_since", person_id=person_id, since=since):
            until = instant(row["asked_at"]) + LIMIT_COUNTS
            self._sql.change("keep_forgotten_inquiry", sender=sender, counts_until=until)

    def forget_counts(self, now: datetime) -> None:
        """Delete records of erased people's inquiries that no longer count for the limit."""
        self._sql.change("forget_who_asked", now=now)

    def ask(
        self,
        subject: Subject,
        text: str,
        *,
        by: int,
        quoted: str,
        organisation: str,
        now: datetime,
        by_letter: ByLetter = NO_LETTER,
    ) -> int:
        """Save an inquiry and return its id."""
        about = {"kind": subject.kind, "subject_id": subject.id, "quoted": quoted}
        about |= {"letter": by_letter.name, "files": by_letter.files}
        about |= {"letter_subject": by_letter.subject}
        who = {"person_id": by, "organisation": organisation, "asked_at": now}
        return int(self._sql.value("ask_organisers", **about, **who, text=text))

    def speak_for(self, inquiry_id: int, organisation: str) -> None:
        """Set the organisation on whose behalf an inquiry was sent."""
        self._sql.change("speak_for", id=inquiry_id, organisation=organisation)

    def get(self, inquiry_id: int) -> Inquiry:
        """Return an inquiry with its answers; raise Refusal if there is no such inquiry."""
        inquiry = self._sql.get("get_inquiry", _inquiry, "questions-none-such", id=inquiry_id)
        answer = partial(record, Answer)
        answers = self._sql.list_of("list_inquiry_answers", answer, inquiry_id=inquiry_id)
        return replace(inquiry, answers=tuple(answers))

    def list_own(self, person_id: int, *, many: int, skipped: int) -> list[Inquiry]:
        """Return a person's inquiries with their answers, newest first."""
        values = {"person_id": person_id, "many": many, "skipped": skipped}
        found = self._sql.list_of("list_own_inquiries", _inquiry, **values)
        return [self.get(inquiry.id) for inquiry in found]

    def list_unanswered(self) -> list[Inquiry]:
        """Return up to 20 open inquiries, oldest first."""
        return self._sql.list_of("list_unanswered_inquiries", _inquiry)

    def settle(self, inquiry_id: int, now: datetime) -> bool:
        """Mark an inquiry as answered or read; return False if it already was."""
        return self._sql.change("settle_inquiry", id=inquiry_id, at=now) > 0

    def answer(self, inquiry_id: int, text: str, *, by: int, now: datetime) -> int:
        """Save an answer and return its id. This does not close the inquiry."""
        values = {"inquiry_id": inquiry_id, "answered_by": by, "text": text, "at": now}
        return int(self._sql.value("answer_inquiry", **values))

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return `{text, asked_at, answer}` for inquiries a person sent, then answered."""
        asked = self._sql.list_of("list_inquiries_of", dated, person_id=person_id)
        return asked + self._sql.list_of("list_answers_by", dated, person_id=person_id)


def _inquiry(row: Any) -> Inquiry:  # noqa: ANN401 - untyped database row
    subject = Subject(Kind(row["kind"]), row["subject_id"])
    letter = ByLetter(row["letter"], row["letter_subject"], row["files"])
    is_erased = row["erased_at"] is not None
    return record(Inquiry, row, subject=subject, is_erased=is_erased, by_letter=letter)


class UnaddressedTexts(Repository):
    """Texts sent outside any form, each merged from one or more chat messages."""

    def find_fresh(self, person_id: int, since: datetime) -> Unaddressed | None:
        """Return a person's latest free message since a time, unless it has been used."""
        values = {"person_id": person_id, "since": since}
        return self._sql.find("find_fresh_unaddressed", _unaddressed, **values)

    def find_of_message(self, person_id: int, message_id: int) -> Unaddressed | None:
        """Return the person's unused free message that includes this chat message."""
        found = self._sql.list_of("list_loose", _unaddressed, person_id=person_id)
        return next((each for each in found if str(message_id) in each.messages), None)

    def keep(
        self, text: str, messages: Mapping[str, str], *, by: int, now: datetime
    ) -> Unaddressed:
        """Save a free message as plain `text` and as HTML `messages` by chat message id."""
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("keep_unaddressed", person_id=by, **values))

    def rewrite(
        self, id_: int, text: str, messages: Mapping[str, str], *, now: datetime
    ) -> Unaddressed:
        """Replace a free message's content and timestamp, and return the result."""
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("rewrite_unaddressed", id=id_, **values))

    def name_speakers(self, id_: int, speakers: Mapping[str, str]) -> None:
        """Save the names of the original authors of forwarded parts, by chat message id."""
        self._sql.change("name_speakers", id=id_, speakers=_written(speakers))

    def get(self, id_: int, person_id: int) -> Unaddressed:
        """Return a free message; raise Refusal if it is deleted or someone else's."""
        refusal = "questions-offer-is-old"
        return self._sql.get("get_unaddressed", _unaddressed, refusal, id=id_, person_id=person_id)

    def settle(
        self, id_: int, *, inquiry_id: int | None = None, announcement_id: int | None = None
    ) -> None:
        """Link a free message to the inquiry or announcement it became; clear its text."""
        became = {"inquiry_id": inquiry_id, "announcement_id": announcement_id}
        self._sql.change("settle_unaddressed", id=id_, **became)

    def drop(self, id_: int) -> None:
        self._sql.change("drop_unaddressed", id=id_)

    def forget_old(self, now: datetime) -> None:
        """Delete free messages older than FREE_MESSAGE_TTL, used or not."""
        self._sql.change("forget_unaddressed", before=now - IS_KEPT)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's unused free messages as `{text, asked_at, answer: ""}`."""
        return self._sql.list_of("list_unaddressed", dated, person_id=person_id)


def _written(messages: Mapping[str, str]) -> str:
    return json.dumps(dict(messages), ensure_ascii=False)


def _unaddressed(row: Any) -> Unaddressed:  # noqa: ANN401 - untyped database row
    read = {name: json.loads(row[name]) for name in ("messages", "speakers")}
    return record(Unaddressed, row, **read)
