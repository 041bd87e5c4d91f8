"""Storage of meeting rolls, check-ins and check-in codes."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import asdict, replace
from datetime import datetime
from typing import Any

from bot.meetings.attendance.rules import (
    FAILED_ATTEMPTS_TTL,
    Attendee,
    CheckInCode,
    CheckInRecord,
    FailedCodeAttempts,
    Quorum,
    RollEntry,
)
from bot.meetings.overview.rules import Meeting
from bot.meetings.rsvp.rules import RsvpAnswer
from storage.meetings.meetings import seat_from_row
from storage.people.organisations import authority_from_row, authority_to_columns
from storage.sql import Repository, from_row


class AttendanceRepository(Repository):
    """Meeting rolls and check-ins."""

    def create_roll(self, meeting_id: int, *, as_of: datetime | None = None) -> int:
        """Copy the present participants, or those at `as_of`, to the roll; return their number."""
        if as_of is not None:
            return self._sql.change("insert_meeting_roll_as_of", meeting_id=meeting_id, at=as_of)
        return self._sql.change("insert_meeting_roll", meeting_id=meeting_id)

    def delete_roll(self, meeting_id: int) -> None:
        """Delete the roll of a meeting at which nobody has ever checked in."""
        self._sql.change("delete_meeting_roll", meeting_id=meeting_id)

    def has_check_ins(self, meeting_id: int) -> bool:
        """Return whether the meeting has any check-in, including withdrawn ones."""
        return bool(self._sql.value("has_attendance", meeting_id=meeting_id))

    def list_roll(self, meeting_id: int) -> list[RollEntry]:
        """Return the roll by name, with current check-ins; empty before check-in opens."""
        return self.list_entries(meeting_id, self.list_names(meeting_id))

    def list_names(self, meeting_id: int) -> dict[int, str]:
        """Map the ids of the organisations on the roll to their short names, by name."""
        rows = self._sql.all("list_meeting_roll_names", meeting_id=meeting_id)
        return {row["id"]: row["short_name"] for row in rows}

    def list_page(self, meeting_id: int, offset: int, limit: int) -> list[RollEntry]:
        """Return part of the roll. Those who promised to attend come first, checked in or not."""
        ids: list[int] = []
        for has_promised in (1, 0):
            params = {"meeting_id": meeting_id, "limit": offset + limit - len(ids)}
            rows = self._sql.all("list_first_on_meeting_roll", **params, has_promised=has_promised)
            ids += [row["id"] for row in rows]
        return self.list_entries(meeting_id, ids[offset:])

    def list_entries(self, meeting_id: int, organisation_ids: Collection[int]) -> list[RollEntry]:
        """Return the entries of those of the organisations that are on the roll, in that order."""
        params = {"meeting_id": meeting_id, "ids": json.dumps(list(organisation_ids))}
        entries = self._sql.list_of("list_meeting_roll_entries", _roll_entry_from_row, **params)
        by_id = {entry.seat.organisation_id: entry for entry in entries}
        return [by_id[id_] for id_ in organisation_ids if id_ in by_id]

    def count_remaining(self, meeting: Meeting) -> Quorum:
        """Count the eligible organisations and those still checked in, ignoring observers."""
        row = self._sql.one("count_meeting_quorum", meeting_id=meeting.id)
        return Quorum(row["registered"], row["eligible"], meeting.rules.terms.quorum)

    def count_quorum(self, meeting: Meeting) -> Quorum:
        """Like `count_remaining`, while the meeting runs.

        For a closed meeting, counts the most that were present together: at the closing or for one
        of its ballots.
        """
        quorum = self.count_remaining(meeting)
        if meeting.is_over and (
            departures := self._sql.all("list_counted_departures", meeting_id=meeting.id)
        ):
            ids = json.dumps([departure["id"] for departure in departures])
            most = self._sql.value("count_most_present_at_ballot", meeting_id=meeting.id, ids=ids)
            return replace(quorum, registered=max(quorum.registered, most or 0))
        return quorum

    def list_early_leavers(self, meeting_id: int) -> dict[int, RollEntry]:
        """Return, by id, the organisations that a ballot counted but that left before the closing.

        Each has its last check-in that was counted. Empty while the meeting runs.
        """
        rows = self._sql.all("list_counted_departures", meeting_id=meeting_id)
        return {
            row["organisation_id"]: _roll_entry_from_row(row)
            for row in rows
            if row["current_id"] is None
        }

    def count_roll(self, meeting_id: int) -> int:
        return int(self._sql.value("count_meeting_roll", meeting_id=meeting_id))

    def count_expected(self, meeting_id: int) -> int:
        """Return how many entries of the roll are `RollEntry.is_expected`."""
        return int(self._sql.value("count_expected_attendees", meeting_id=meeting_id))

    def check_in(
        self, meeting_id: int, organisation_id: int | None, record: CheckInRecord, *, actor_id: int
    ) -> bool:
        """Check in an organisation, or a guest if it is None; False if it already is.

        The same check-in, if withdrawn after the meeting closed, is restored with its original
        time. A known person's name and position are not copied.
        """
        attendee = record.attendee
        params = {
            "meeting_id": meeting_id,
            "organisation_id": organisation_id,
            "person_id": attendee.person_id,
            "name": None if attendee.person_id else attendee.name,
            "position": None if attendee.person_id else attendee.position,
            **authority_to_columns(attendee.authority),
        }
        if self._sql.change("restore_attendance", **params):
            return True
        params |= {"registered_by": actor_id, "mode": record.mode, "at": record.at}
        return self._sql.change("insert_attendance", **params) > 0

    def detach(self, person_id: int, name: str | None, position: str | None) -> None:
        """Copy a name and position into a person's check-ins, which then outlast the person."""
        self._sql.change("detach_attendance", person_id=person_id, name=name, position=position)

    def withdraw(self, meeting_id: int, organisation_id: int, now: datetime) -> bool:
        """Mark an organisation's check-in as withdrawn; return False if it has none."""
        params = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return self._sql.change("withdraw_attendance", **params, at=now) > 0

    def list_guests(self, meeting_id: int) -> dict[int, CheckInRecord]:
        """Return the guests' current check-ins by id, in order of arrival."""
        rows = self._sql.all("list_meeting_guests", meeting_id=meeting_id)
        return {row["id"]: _check_in_from_row(row) for row in rows}

    def withdraw_guest(self, meeting_id: int, check_in_id: int, now: datetime) -> bool:
        """Withdraw a guest's check-in and forget the name; False if there is none."""
        return self._sql.change("withdraw_guest", meeting_id=meeting_id, id=check_in_id, at=now) > 0

    def is_present(self, meeting_id: int, organisation_id: int) -> bool:
        """Return whether an organisation is currently checked in."""
        params = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_present", **params))

    def list_present_ids(self, meeting_id: int | None, at: datetime | None) -> frozenset[int]:
        """Return the organisations checked in at a time; empty if an argument is None."""
        if meeting_id is None or at is None:
            return frozenset()
        rows = self._sql.all("list_present_at", meeting_id=meeting_id, at=at)
        return frozenset(row["organisation_id"] for row in rows)

    def count_by_organisation(self) -> Mapping[int, int]:
        """Map organisation ids to the number of meetings they have attended."""
        rows = self._sql.all("count_attendance")
        return {row["organisation_id"]: row["meeting_count"] for row in rows}


def _roll_entry_from_row(row: Any) -> RollEntry:  # noqa: ANN401 - untyped database row
    check_in = _check_in_from_row(row) if row["mode"] else None
    return RollEntry(seat_from_row(row), check_in, row["answer"] and RsvpAnswer(row["answer"]))


def _check_in_from_row(row: Any) -> CheckInRecord:  # noqa: ANN401 - untyped database row
    authority = authority_from_row(row, legal_form=row["legal_form"])
    return from_row(CheckInRecord, row, attendee=from_row(Attendee, row, authority=authority))


class CheckInCodeRepository(Repository):
    """Check-in codes and failed attempts to enter them."""

    def list_active(self) -> list[CheckInCode]:
        """Return the codes of the meetings whose check-in is open."""
        return self._sql.list_of("list_active_check_in_codes", CheckInCode)

    def save(self, code: CheckInCode) -> None:
        """Replace the meeting's code and reset everyone's failed attempts."""
        self._sql.change("delete_all_failed_code_attempts")
        self._sql.change("delete_check_in_code", meeting_id=code.meeting_id)
        self._sql.change("insert_check_in_code", **asdict(code))

    def find_failed_attempts(self, person_id: int, now: datetime) -> FailedCodeAttempts | None:
        """Return a person's wrong codes, unless the last is older than FAILED_ATTEMPTS_TTL."""
        since = now - FAILED_ATTEMPTS_TTL
        return self._sql.find(
            "find_failed_code_attempts", FailedCodeAttempts, person_id=person_id, since=since
        )

    def save_failed_attempts(self, person_id: int, count: int, now: datetime) -> None:
        self._sql.change("upsert_failed_code_attempts", person_id=person_id, count=count, at=now)

    def delete_failed_attempts(self, person_id: int) -> None:
        self._sql.change("delete_failed_code_attempts", person_id=person_id)
