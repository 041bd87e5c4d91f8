"""Messages to the organisers, and the answers."""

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
    """What people write to the organisers."""

    def has_got(self, announcement_id: int, person_id: int) -> bool:
        """Tell whether an announcement went to a person, or may have."""
        values = {"about": str(announcement_id), "person_id": person_id}
        return bool(self._sql.value("has_got_announcement", **values))

    def find_told(self, person_id: int, message_id: int) -> int | None:
        """Return of which announcement a message to a person is, 0 for another one of the outbox.

        None when it was no message of the outbox, but an answer to what they did.
        """
        found = self._sql.value("find_told", person_id=person_id, message_id=message_id)
        return None if found is None else int(found)

    def count_unanswered_of(self, person_id: int, sender: str, now: datetime) -> int:
        """Return how many messages wait; `sender` knows a person after an erasure."""
        values = {"person_id": person_id, "sender": sender, "now": now}
        return int(self._sql.value("count_unanswered_of", **values))

    def keep_count(self, person_id: int, sender: str, now: datetime) -> None:
        """Let the unanswered messages of a day count after the erasure of whoever wrote them."""
        since = now - LIMIT_COUNTS
        for row in self._sql.all("list_unanswered_since", person_id=person_id, since=since):
            until = instant(row["asked_at"]) + LIMIT_COUNTS
            self._sql.change("keep_forgotten_inquiry", sender=sender, counts_until=until)

    def forget_counts(self, now: datetime) -> None:
        """Forget whose day is over."""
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
        """Keep a message and return its id, which is its number."""
        about = {"kind": subject.kind, "subject_id": subject.id, "quoted": quoted}
        about |= {"letter": by_letter.name, "files": by_letter.files}
        about |= {"letter_subject": by_letter.subject}
        who = {"person_id": by, "organisation": organisation, "asked_at": now}
        return int(self._sql.value("ask_organisers", **about, **who, text=text))

    def speak_for(self, inquiry_id: int, organisation: str) -> None:
        """Keep for which one of several organisations a message is."""
        self._sql.change("speak_for", id=inquiry_id, organisation=organisation)

    def get(self, inquiry_id: int) -> Inquiry:
        """Return a message with its answers."""
        inquiry = self._sql.get("get_inquiry", _inquiry, "questions-none-such", id=inquiry_id)
        answer = partial(record, Answer)
        answers = self._sql.list_of("list_inquiry_answers", answer, inquiry_id=inquiry_id)
        return replace(inquiry, answers=tuple(answers))

    def list_own(self, person_id: int, *, many: int, skipped: int) -> list[Inquiry]:
        """Return what a person wrote, the newest first, each with its answers."""
        values = {"person_id": person_id, "many": many, "skipped": skipped}
        found = self._sql.list_of("list_own_inquiries", _inquiry, **values)
        return [self.get(inquiry.id) for inquiry in found]

    def list_unanswered(self) -> list[Inquiry]:
        """Return the messages that wait for any organiser, the oldest first."""
        return self._sql.list_of("list_unanswered_inquiries", _inquiry)

    def settle(self, inquiry_id: int, now: datetime) -> bool:
        """Mark a message as answered; False when somebody got there first."""
        return self._sql.change("settle_inquiry", id=inquiry_id, at=now) > 0

    def answer(self, inquiry_id: int, text: str, *, by: int, now: datetime) -> int:
        """Keep an answer and return its id."""
        values = {"inquiry_id": inquiry_id, "answered_by": by, "text": text, "at": now}
        return int(self._sql.value("answer_inquiry", **values))

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person wrote and was answered, and the answers that they gave."""
        asked = self._sql.list_of("list_inquiries_of", dated, person_id=person_id)
        return asked + self._sql.list_of("list_answers_by", dated, person_id=person_id)


def _inquiry(row: Any) -> Inquiry:  # noqa: ANN401 - a row of the driver
    subject = Subject(Kind(row["kind"]), row["subject_id"])
    letter = ByLetter(row["letter"], row["letter_subject"], row["files"])
    is_erased = row["erased_at"] is not None
    return record(Inquiry, row, subject=subject, is_erased=is_erased, by_letter=letter)


class UnaddressedTexts(Repository):
    """Texts to nobody in particular, each with the messages of which it is made."""

    def find_fresh(self, person_id: int, since: datetime) -> Unaddressed | None:
        """Return what a person wrote last, if it was lately and nothing has become of it."""
        values = {"person_id": person_id, "since": since}
        return self._sql.find("find_fresh_unaddressed", _unaddressed, **values)

    def find_of_message(self, person_id: int, message_id: int) -> Unaddressed | None:
        """Return the text of which a message is a part, as long as nothing has become of it."""
        found = self._sql.list_of("list_loose", _unaddressed, person_id=person_id)
        return next((each for each in found if str(message_id) in each.messages), None)

    def keep(
        self, text: str, messages: Mapping[str, str], *, by: int, now: datetime
    ) -> Unaddressed:
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("keep_unaddressed", person_id=by, **values))

    def rewrite(
        self, id_: int, text: str, messages: Mapping[str, str], *, now: datetime
    ) -> Unaddressed:
        """Let it say something else, or more."""
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("rewrite_unaddressed", id=id_, **values))

    def name_speakers(self, id_: int, speakers: Mapping[str, str]) -> None:
        """Keep who wrote what was forwarded, by the ids of the messages."""
        self._sql.change("name_speakers", id=id_, speakers=_written(speakers))

    def get(self, id_: int, person_id: int) -> Unaddressed:
        """Return what a person wrote; refuse what is another's or is no longer kept."""
        refusal = "questions-offer-is-old"
        return self._sql.get("get_unaddressed", _unaddressed, refusal, id=id_, person_id=person_id)

    def settle(
        self, id_: int, *, inquiry_id: int | None = None, announcement_id: int | None = None
    ) -> None:
        """Note what it became; the words are kept there."""
        became = {"inquiry_id": inquiry_id, "announcement_id": announcement_id}
        self._sql.change("settle_unaddressed", id=id_, **became)

    def drop(self, id_: int) -> None:
        """Forget it: its words are kept elsewhere."""
        self._sql.change("drop_unaddressed", id=id_)

    def forget_old(self, now: datetime) -> None:
        """Forget what nobody wanted to pass on."""
        self._sql.change("forget_unaddressed", before=now - IS_KEPT)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person wrote and has not passed on."""
        return self._sql.list_of("list_unaddressed", dated, person_id=person_id)


def _written(messages: Mapping[str, str]) -> str:
    return json.dumps(dict(messages), ensure_ascii=False)


def _unaddressed(row: Any) -> Unaddressed:  # noqa: ANN401 - a row of the driver
    read = {name: json.loads(row[name]) for name in ("messages", "speakers")}
    return record(Unaddressed, row, **read)
