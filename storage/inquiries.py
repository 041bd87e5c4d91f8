"""Inquiries to the organisers, their answers, and saved free messages."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from bot.home.inquiries.rules import (
    ERASED_INQUIRY_LIMIT_PERIOD,
    FREE_MESSAGE_TTL,
    NO_EMAIL,
    Inquiry,
    InquiryAnswer,
    SavedFreeMessage,
    SourceEmail,
    Topic,
    TopicKind,
)
from storage.files import NewFile
from storage.rate_limits import RateLimitRepository
from storage.sql import Repository, from_micros, from_row


class InquiryRepository(Repository):
    """Inquiries, answers and the count behind the limit on unanswered inquiries."""

    def count_unanswered(
        self, person_id: int, sender_hash: str, now: datetime, *, is_unverified: bool = False
    ) -> int:
        """Count a person's unanswered inquiries, including recent ones before an erasure.

        The latter are recognised by `sender_hash`, the hash of the person's address. Unverified
        emails are counted separately.
        """
        values = {"person_id": person_id, "sender": sender_hash, "now": now}
        return int(
            self._sql.value(
                "count_unanswered_inquiries", **values, is_unverified=int(is_unverified)
            )
        )

    def save_erased_counts(self, person_id: int, sender_hash: str, now: datetime) -> None:
        """Before an erasure, record the last day's unanswered inquiries by address hash.

        This prevents people from resetting the limit by erasing their data.
        """
        since = now - ERASED_INQUIRY_LIMIT_PERIOD
        for row in self._sql.all("list_unanswered_inquiry_times", person_id=person_id, since=since):
            expires_at = from_micros(row["asked_at"]) + ERASED_INQUIRY_LIMIT_PERIOD
            RateLimitRepository(self._sql).add("inquiry", sender_hash, expires_at)

    def add(
        self,
        topic: Topic,
        text: str,
        *,
        author_id: int,
        quoted: str,
        organisation: str,
        now: datetime,
        email: SourceEmail = NO_EMAIL,
    ) -> Inquiry:
        origin = {"kind": topic.kind, "subject_id": topic.id, "quoted": quoted}
        origin |= {"letter": email.message_id, "files": email.files}
        origin |= {"letter_subject": email.subject, "full_text_file": email.full_text_file}
        origin |= {"is_unverified": int(email.is_unverified)}
        author = {"person_id": author_id, "organisation": organisation, "asked_at": now}
        return self.get(self._sql.value("insert_inquiry", **origin, **author, text=text))

    def has_email(self, person_id: int, message_id: str) -> bool:
        """Return whether the person's email with this Message-ID became an inquiry."""
        return bool(self._sql.value("is_email_inquiry", person_id=person_id, letter=message_id))

    def lacks_file(self, file: NewFile) -> bool:
        """Return whether an inquiry of the file's owner refers to it, but it is not saved yet."""
        values = {"person_id": file.owner_id, "reference": file.reference}
        return bool(self._sql.value("is_inquiry_file_unsaved", **values))

    def update_organisation(self, inquiry_id: int, organisation_name: str) -> None:
        """Set the organisation on whose behalf an inquiry was sent."""
        self._sql.change(
            "update_inquiry_organisation", id=inquiry_id, organisation=organisation_name
        )

    def transfer(self, person_id: int, successor_id: int) -> None:
        """Give a contact's inquiries and their files to the account that replaces the contact."""
        self._sql.change("transfer_inquiries", person_id=person_id, successor_id=successor_id)
        self._sql.change("transfer_inquiry_files", person_id=person_id, successor_id=successor_id)

    def get(self, inquiry_id: int) -> Inquiry:
        """Return an inquiry with its answers; raise Refusal if there is no such inquiry."""
        inquiry = self._sql.get("get_inquiry", _inquiry_from_row, "inquiry-missing", id=inquiry_id)
        answers = self._sql.list_of("list_inquiry_answers", InquiryAnswer, inquiry_id=inquiry_id)
        return replace(inquiry, answers=tuple(answers))

    def list_by_author(self, person_id: int) -> list[Inquiry]:
        """Return a person's inquiries with their answers, newest first."""
        return [
            self.get(row["id"]) for row in self._sql.all("list_inquiry_ids", person_id=person_id)
        ]

    def list_unanswered(self) -> list[Inquiry]:
        """Return up to 20 open inquiries, oldest first."""
        return self._sql.list_of("list_unanswered_inquiries", _inquiry_from_row)

    def close(self, inquiry_id: int, now: datetime) -> bool:
        """Mark an inquiry as answered or read; return False if it already was."""
        return self._sql.change("close_inquiry", id=inquiry_id, at=now) > 0

    def add_answer(self, inquiry_id: int, text: str, *, author_id: int, now: datetime) -> int:
        """Save an answer and return its id. This does not close the inquiry."""
        values = {"inquiry_id": inquiry_id, "answered_by": author_id, "text": text, "at": now}
        return int(self._sql.value("insert_inquiry_answer", **values))


def _inquiry_from_row(row: Any) -> Inquiry:  # noqa: ANN401 - untyped database row
    topic = Topic(TopicKind(row["kind"]), row["subject_id"])
    email = from_row(
        SourceEmail, row, message_id=row["letter"], subject=row["letter_subject"], file_names=()
    )
    is_erased = row["erased_at"] is not None
    return from_row(Inquiry, row, topic=topic, is_erased=is_erased, email=email, answers=())


class FreeMessageRepository(Repository):
    """Texts sent outside any form, each merged from one or more chat messages."""

    def find_recent_unused(self, person_id: int, since: datetime) -> SavedFreeMessage | None:
        """Return a person's latest free message since a time, unless it has been used."""
        values = {"person_id": person_id, "since": since}
        return self._sql.find("find_recent_unused_free_message", _free_message_from_row, **values)

    def list_unused(self, person_id: int) -> list[SavedFreeMessage]:
        """Return those that did not become an inquiry, oldest first."""
        return self._sql.list_of(
            "list_unused_free_messages", _free_message_from_row, person_id=person_id
        )

    def find_by_message_id(self, person_id: int, message_id: int) -> SavedFreeMessage | None:
        """Return the person's unused free message that includes this chat message."""
        unused = self.list_unused(person_id)
        return next((saved for saved in unused if str(message_id) in saved.messages), None)

    def add(
        self, text: str, messages: Mapping[str, str], *, author_id: int, now: datetime
    ) -> SavedFreeMessage:
        """Save a free message as plain `text` and as HTML `messages` by chat message id."""
        values = {"text": text, "messages": _to_json(messages), "now": now}
        return _free_message_from_row(
            self._sql.one("insert_free_message", person_id=author_id, **values)
        )

    def update(
        self, free_message_id: int, text: str, messages: Mapping[str, str], *, now: datetime
    ) -> SavedFreeMessage:
        """Replace a free message's content and timestamp, and return the result."""
        values = {"text": text, "messages": _to_json(messages), "now": now}
        return _free_message_from_row(
            self._sql.one("update_free_message", id=free_message_id, **values)
        )

    def find_owner_id(self, free_message_id: int) -> int | None:
        owner_id: int | None = self._sql.value("find_free_message_owner", id=free_message_id)
        return owner_id

    def get(self, free_message_id: int) -> SavedFreeMessage:
        """Return a free message; raise Refusal if it is deleted."""
        return self._sql.get(
            "get_free_message", _free_message_from_row, "inquiry-offer-is-old", id=free_message_id
        )

    def mark_used(self, free_message_id: int, *, inquiry_id: int) -> None:
        """Link a free message to the inquiry it became; clear its text."""
        self._sql.change("mark_free_message_used", id=free_message_id, inquiry_id=inquiry_id)

    def delete(self, free_message_id: int) -> None:
        self._sql.change("delete_free_message", id=free_message_id)

    def delete_expired(self, now: datetime) -> None:
        """Delete free messages older than FREE_MESSAGE_TTL, used or not."""
        self._sql.change("delete_expired_free_messages", before=now - FREE_MESSAGE_TTL)


def _to_json(messages: Mapping[str, str]) -> str:
    return json.dumps(dict(messages), ensure_ascii=False)


def _free_message_from_row(row: Any) -> SavedFreeMessage:  # noqa: ANN401 - untyped database row
    return from_row(SavedFreeMessage, row, messages=json.loads(row["messages"]))
