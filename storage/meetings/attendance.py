"""Storage of meeting rolls, check-ins and check-in codes."""

from __future__ import annotations

from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.meetings.attendance.rules import FORGOTTEN_AFTER, HallCode, Presence, RollLine, WrongCodes
from storage.meetings.meetings import seat
from storage.people.organisations import authority_of, columns_of
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.meetings.attendance.rules import Mode
    from bot.people.organisations.rules import Representative

_code = partial(record, HallCode)


class Attendance(Repository):
    """Meeting rolls and check-ins."""

    def fix_roll(self, meeting_id: int) -> int:
        """Copy the currently confirmed organisations to the roll; return their number."""
        return self._sql.change("fix_roll", meeting_id=meeting_id)

    def drop_roll(self, meeting_id: int) -> None:
        """Delete the roll of a meeting at which nobody has ever checked in."""
        self._sql.change("drop_roll", meeting_id=meeting_id)

    def has_any(self, meeting_id: int) -> bool:
        """Return whether the meeting has any check-in, including withdrawn ones."""
        return bool(self._sql.value("has_attendance", meeting_id=meeting_id))

    def list_roll(self, meeting_id: int) -> list[RollLine]:
        """Return the roll by name, with current check-ins; empty before check-in opens."""
        return self._sql.list_of("list_roll", _line, meeting_id=meeting_id)

    def is_on_roll(self, meeting_id: int, organisation_id: int) -> bool:
        which = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_on_roll", **which))

    def check_in(
        self, meeting_id: int, acting: Representative, mode: Mode, *, by: int, now: datetime
    ) -> bool:
        """Check in the representative's organisation; return False if it already is."""
        registered = self._sql.change(
            "check_in",
            meeting_id=meeting_id,
            organisation_id=acting.organisation_id,
            person_id=acting.person_id,
            registered_by=by,
            mode=mode,
            **columns_of(acting.authority),
            at=now,
        )
        return registered > 0

    def withdraw(self, meeting_id: int, organisation_id: int, now: datetime) -> bool:
        """Mark an organisation's check-in as withdrawn; return False if it has none."""
        which = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return self._sql.change("withdraw_attendance", **which, at=now) > 0

    def restore(self, meeting_id: int, acting: Representative, *, since: datetime) -> bool:
        """Restore the representative's last check-in withdrawn at or after `since`.

        Returns False if there is none, or the organisation is already checked in.
        """
        who = {"organisation_id": acting.organisation_id, "person_id": acting.person_id}
        done = self._sql.change("restore_attendance", meeting_id=meeting_id, **who, since=since)
        return done > 0

    def is_present(self, meeting_id: int, organisation_id: int) -> bool:
        """Return whether an organisation is currently checked in."""
        which = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_present", **which))

    def list_present(self, meeting_id: int | None, at: datetime | None) -> frozenset[int]:
        """Return the organisations checked in at a time; empty if an argument is None."""
        if meeting_id is None or at is None:
            return frozenset()
        rows = self._sql.all("list_present_at", meeting_id=meeting_id, moment=at)
        return frozenset(row["organisation_id"] for row in rows)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return `title`, `organisation`, `mode` and `at` of each check-in, for `/mydata`."""
        return self._sql.list_of("list_attendance_of", dated, person_id=person_id)


def _line(row: Any) -> RollLine:  # noqa: ANN401 - untyped database row
    is_there = row["mode"] is not None
    if not is_there:
        return RollLine(seat(row), None)
    held = authority_of(row, legal_form=row["legal_form"])
    return RollLine(seat(row), record(Presence, row, authority=held))


class HallCodes(Repository):
    """Check-in codes and failed attempts to enter them."""

    def list_open(self) -> list[HallCode]:
        """Return the codes of the meetings whose check-in is open."""
        return self._sql.list_of("list_hall_codes", _code)

    def keep(self, code: HallCode) -> None:
        """Replace the meeting's code and reset everyone's failed attempts."""
        self._sql.change("drop_wrong_codes")
        self._sql.change("drop_hall_code", meeting_id=code.meeting_id)
        self._sql.change("keep_hall_code", **asdict(code))

    def find_wrong(self, person_id: int, now: datetime) -> WrongCodes | None:
        """Return a person's wrong codes, unless the last is older than FAILED_ATTEMPTS_TTL."""
        since = now - FORGOTTEN_AFTER
        made = partial(record, WrongCodes)
        return self._sql.find("find_wrong_codes", made, person_id=person_id, since=since)

    def note_wrong(self, person_id: int, many: int, now: datetime) -> None:
        self._sql.change("note_wrong_codes", person_id=person_id, many=many, at=now)

    def forget_wrong(self, person_id: int) -> None:
        self._sql.change("erase_wrong_codes_of", person_id=person_id)
