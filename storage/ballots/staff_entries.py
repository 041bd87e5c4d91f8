"""Repositories for what staff enter for organisations, and for provisional results."""

from __future__ import annotations

import json
from collections.abc import Collection
from datetime import datetime

from bot.ballots.overview.rules import Ballot
from bot.ballots.staff_entries.rules import (
    EntryKind,
    EntryState,
    Review,
    ReviewState,
    StaffEntry,
    attendance_entries_for,
)
from bot.ballots.verification.rules import StoredEntry
from storage.meetings.attendance import AttendanceRepository
from storage.meetings.meetings import MeetingRepository
from storage.sql import Repository, from_row


class StaffEntryRepository(Repository):
    """Votes, check-ins and removals entered by staff.

    A replaced vote is left out, unless it is disputed and the organisation has neither cast nor
    confirmed a later one.
    """

    def add(
        self,
        organisation_id: int,
        kind: EntryKind,
        *,
        meeting_id: int | None,
        vote_id: int | None,
        author_id: int,
        was_notified: bool,
        now: datetime,
    ) -> StaffEntry:
        subject = {"organisation_id": organisation_id, "meeting_id": meeting_id, "vote_id": vote_id}
        details = {"kind": kind, "author_id": author_id, "was_notified": was_notified, "at": now}
        return self.get(self._sql.value("insert_staff_entry", **subject, **details))

    def get(self, entry_id: int) -> StaffEntry:
        """Return an entry; raise Refusal if it is a vote that has been replaced."""
        return self._sql.get("get_staff_entry", StaffEntry, "entry-replaced", id=entry_id)

    def find(self, entry_id: int) -> StaffEntry | None:
        return self._sql.find("get_staff_entry", StaffEntry, id=entry_id)

    def find_organisation_id(self, entry_id: int) -> int | None:
        organisation_id: int | None = self._sql.value("find_staff_entry_organisation", id=entry_id)
        return organisation_id

    def list_open(self, organisation_id: int) -> list[StaffEntry]:
        """Return the organisation's unanswered entries, oldest first."""
        return self._sql.list_of(
            "list_open_staff_entries", StaffEntry, organisation_id=organisation_id
        )

    def list_missed(self, organisation_id: int) -> list[StaffEntry]:
        """Return the unanswered entries that reached nobody and can still affect a result."""
        return self._sql.list_of("list_missed_staff_entries", StaffEntry, id=organisation_id)

    def list_attendance(self, meeting_id: int | None) -> list[StaffEntry]:
        """Return a meeting's check-ins and removals, oldest first."""
        return self._sql.list_of("list_attendance_entries", StaffEntry, meeting_id=meeting_id)

    def list_for_ballot(self, ballot: Ballot) -> list[StaffEntry]:
        """Return the entered votes, and the check-ins and removals that bear on the ballot."""
        if attendance := self.list_attendance(ballot.meeting_id):
            check_ins = AttendanceRepository(self._sql)
            present = check_ins.list_present_ids(ballot.meeting_id, ballot.opens_at)
            attendance = attendance_entries_for(ballot, attendance, present)
        return attendance + self._sql.list_of("list_vote_entries", StaffEntry, ballot_id=ballot.id)

    def list_for_person(self, person_id: int) -> list[StaffEntry]:
        """Return the entries that the person made or answered."""
        return self._sql.list_of("list_staff_entries_for_person", StaffEntry, person_id=person_id)

    def get_stored(self, entry_id: int) -> StoredEntry:
        return self._sql.get("get_stored_staff_entry", StoredEntry, "entry-replaced", id=entry_id)

    def list_stored(self, ballot: Ballot) -> list[StoredEntry]:
        """Return every entry of the ballot and of its meeting's attendance, in no order."""
        ids = {"ballot_id": ballot.id, "meeting_id": ballot.meeting_id}
        return self._sql.list_of("list_stored_staff_entries", StoredEntry, **ids)

    def answer(self, entry_id: int, state: EntryState, person_id: int) -> None:
        self._sql.change("answer_staff_entry", id=entry_id, state=state, person_id=person_id)

    def was_received(self, entry: StaffEntry) -> bool:
        """Return whether the organisation was told of the entry at once."""
        return entry.was_notified and bool(self._sql.value("was_staff_entry_received", id=entry.id))


class ReviewRepository(Repository):
    """Results that are or were provisional."""

    def save(
        self,
        ballot_id: int,
        state: ReviewState,
        *,
        author_ids: Collection[int],
        due_at: datetime | None = None,
        not_notified_ids: Collection[int] = (),
        reviewer_id: int | None = None,
        reason: str | None = None,
    ) -> None:
        """Save the state with the names of its people. A name, once saved, never changes."""
        people = self._sql.all("list_review_names", ids=json.dumps([*author_ids, reviewer_id]))
        names = {str(person_id): name for person_id, name in people}
        if saved := self._sql.one("find_result_review", ballot_id=ballot_id):
            names |= json.loads(saved["names"])
        self._sql.change(
            "upsert_result_review",
            ballot_id=ballot_id,
            state=state,
            due_at=due_at,
            authors=json.dumps(sorted(author_ids)),
            not_notified=json.dumps(sorted(not_notified_ids)),
            reviewer_id=reviewer_id,
            reason=reason,
            names=json.dumps(names, ensure_ascii=False),
        )

    def get(self, ballot: Ballot) -> Review:
        """Return how a counted result was checked, with its disputes."""
        entries = StaffEntryRepository(self._sql).list_for_ballot(ballot)
        disputes = tuple(entry for entry in entries if entry.is_disputed)
        row = self._sql.one("find_result_review", ballot_id=ballot.id)
        if row is None:
            return Review(disputes=disputes)
        names = json.loads(row["names"])
        not_notified = self._sql.all("list_not_notified_names", ids=row["not_notified"])
        has_late_entries = False
        if ballot.meeting_id and row["state"] == ReviewState.WAITING:
            plan = MeetingRepository(self._sql).get(ballot.meeting_id).plan
            has_late_entries = any(plan.is_past(entry.at) for entry in entries)
        return from_row(
            Review,
            row,
            has_late_entries=has_late_entries,
            disputes=disputes,
            authors=tuple(names.get(str(person_id)) for person_id in json.loads(row["authors"])),
            not_notified=tuple(name for (name,) in not_notified),
            reviewer=names.get(str(row["reviewer_id"])),
        )

    def find_stored(self, ballot_id: int) -> list[object] | None:
        """Return the values of the review to which the journal commits."""
        return self._sql.find("find_stored_result_review", list, ballot_id=ballot_id)

    def list_provisional_ids(self) -> list[int]:
        """Return the ids of the ballots whose results are provisional, in order of closing."""
        return [row["id"] for row in self._sql.all("list_provisional_ballot_ids")]

    def find_teller_id(self, ballot_id: int) -> int | None:
        """Return who entered the totals of a ballot held on paper."""
        person_id: int | None = self._sql.value("find_paper_count_author", ballot_id=ballot_id)
        return person_id
