"""The outbox as seen from a record: who is to get it, who has it and who may still have it."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import datetime

from bot.features.people.organisations.rules import name_sort_key
from bot.framework.records.models import (
    Addressee,
    Audience,
    Copy,
    Delivered,
    Holder,
    Progress,
    Subject,
)
from storage.sql import Repository, from_micros, from_optional_micros, from_row


class CopyRepository(Repository):
    def list_addressees(self, audience: Audience) -> list[Addressee]:
        """Return everybody in an audience once. Organisations that take no part are left out."""
        return self._sql.list_of(
            "list_addressees",
            Addressee,
            organisation_ids=json.dumps([*audience.organisation_ids]),
            person_ids=json.dumps([*audience.person_ids]),
        )

    def list_current(self, subject: Subject, *, only_groups: bool = False) -> list[Copy]:
        """Return the messages about a record that have not been recalled, oldest first."""
        part_ids = defaultdict(list)
        for row in self._sql.all("list_copy_parts", **subject._asdict()):
            part_ids[row["outbox_id"]].append(row["message_id"])
        rows = self._sql.all("list_copies", **subject._asdict(), only_groups=only_groups)
        return [from_row(Copy, row, part_ids=tuple(part_ids[row["id"]])) for row in rows]

    def save_bodies(self, copies: Sequence[Copy]) -> None:
        """Store the bodies of these messages, with one statement for each distinct body."""
        ids_by_body = defaultdict(list)
        for copy in copies:
            ids_by_body[copy.body].append(copy.id)
        for body, ids in ids_by_body.items():
            self._sql.change("update_copy_bodies", body=body, ids=json.dumps(ids))

    def save_emailed_title(self, ids: Sequence[int], title: str) -> None:
        self._sql.change("update_emailed_title", title=title, ids=json.dumps(ids))

    def erase_emailed_titles(self, subject: Subject) -> None:
        self._sql.change("erase_emailed_titles", **subject._asdict())

    def mark_outdated(self, subject: Subject, ids: Sequence[int]) -> None:
        """Mark these of a record's messages as outdated, and clear the mark on its others.

        The outbox does not retry an outdated message until it has been brought up to date.
        """
        self._sql.change("mark_copies_outdated", **subject._asdict(), ids=json.dumps(ids))

    def is_outdated(self, message_id: int) -> bool:
        """Return whether the outbox message with this id went out of date while being sent."""
        return bool(self._sql.value("is_copy_outdated", id=message_id))

    def move_recalled(self, part: Subject, whole: Subject) -> None:
        """Reassign the recalled messages about a removed part to the record that it belonged to."""
        self._sql.change(
            "move_recalled_copies", **part._asdict(), new_type=whole.type, new_id=whole.id
        )

    def mark_listed(self, ids: Sequence[int], now: datetime) -> None:
        """Count these queued notices as sent, because one message lists their records instead."""
        self._sql.change("mark_copies_listed", ids=json.dumps(ids), now=now)

    def mark_recalled(self, ids: Sequence[int], now: datetime) -> None:
        """Erase the texts of these messages, and cancel those that are queued."""
        self._sql.change("mark_copies_recalled", ids=json.dumps(ids), now=now)

    def cancel_replacements(self, subject: Subject, copies: Sequence[Copy], now: datetime) -> None:
        """Cancel and erase the earlier edits of these messages."""
        chat_copies = [copy for copy in copies if copy.message_id]
        self._sql.change(
            "cancel_replacements",
            **subject._asdict(),
            person_ids=json.dumps([copy.person_id for copy in chat_copies]),
            message_ids=json.dumps([copy.message_id for copy in chat_copies]),
            now=now,
        )

    def find_notice_time(self, subject: Subject, queued_at: datetime) -> datetime:
        """Return when the notice that was queued at this time went out.

        The two differ after an outage, or if the notice was queued for a later time.
        """
        sent_at = self._sql.value(
            "find_notice_sent_time", type=subject.type, id=subject.id, queued_at=queued_at
        )
        return from_optional_micros(sent_at) or queued_at

    def list_correction_times(self, subject: Subject) -> list[tuple[datetime, datetime]]:
        """Return when each sent correction was queued and when it went out, oldest first."""
        rows = self._sql.all("list_sent_corrections", type=subject.type, id=subject.id)
        return [(from_micros(row["created_at"]), from_micros(row["sent_at"])) for row in rows]

    def list_replaced_ids(self, subject: Subject, since: datetime) -> set[int]:
        """Return the people who may have read a notice that has been taken back since then."""
        rows = self._sql.all("list_recalled_notice_holder_ids", **subject._asdict(), since=since)
        return {row["person_id"] for row in rows}

    def list_holders(self, subject: Subject) -> list[Holder]:
        """Return those who had a copy or file that was recalled, by organisation and name."""
        holders = self._sql.list_of("list_recalled_copy_holders", Holder, **subject._asdict())
        return sorted(holders, key=lambda holder: name_sort_key(holder.organisation or ""))

    def list_delivered(
        self, subject: Subject, organisation_ids: Collection[int]
    ) -> list[Delivered]:
        """Return how far a record's notice has got to each of these participants."""
        ids = json.dumps([*organisation_ids])
        return self._sql.list_of("list_delivered", Delivered, **subject._asdict(), ids=ids)

    def count_progress(self, subject: Subject, organisation_ids: Collection[int]) -> Progress:
        """Count how many of these participants have a record's notice, and have responded."""
        ids = json.dumps([*organisation_ids])
        return from_row(Progress, self._sql.one("count_progress", **subject._asdict(), ids=ids))

    def find_subject(self, person_id: int, message_id: int) -> Subject | None:
        """Return what a chat message of the outbox is about.

        None if the outbox did not send it; `Subject("", 0)` if it is about no record.
        """
        row = self._sql.one("find_message_subject", person_id=person_id, message_id=message_id)
        if row is None:
            return None
        if row["subject_id"] is None:
            return Subject(row["subject_type"] or "", 0)
        return Subject(row["subject_type"], row["subject_id"])
