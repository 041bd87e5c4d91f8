"""Who came to a meeting, beyond its seats: totals, guests, and the names of attendees."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import Meeting, Rsvp
from storage.sql import Repository, from_row


@dataclass(frozen=True)
class VoterCounts:
    """Numbers of the organisations that vote at a meeting."""

    eligible: int
    promised: int
    """Those whose RSVP says that somebody will attend."""
    promised_online: int
    """Those of them that will join online."""
    in_hall: int
    """Those that came and have not left."""
    present: int
    """Those that came, including any that have left since."""


class AttendanceRepository(Repository):
    def count_voters(self, meeting: Meeting, promises: Collection[Rsvp]) -> VoterCounts:
        """Count a meeting's voting organisations. `promises` are the RSVPs that mean attending."""
        row = self._sql.one(
            "count_voting_seats",
            meeting_id=meeting.id,
            body_id=meeting.body_id,
            is_closed=int(meeting.closed_at is not None),
            promises=json.dumps(list(promises)),
        )
        return from_row(VoterCounts, row)

    def list_rsvps(
        self, meeting_ids: Collection[int], organisation_ids: Collection[int]
    ) -> dict[int, set[Rsvp]]:
        """Return the answers that these organisations have given, by meeting id."""
        rows = self._sql.all(
            "list_rsvps_among",
            meeting_ids=json.dumps(list(meeting_ids)),
            organisation_ids=json.dumps(list(organisation_ids)),
        )
        answers: dict[int, set[Rsvp]] = {}
        for row in rows:
            answers.setdefault(row["meeting_id"], set()).add(Rsvp(row["rsvp"]))
        return answers

    def set_guests_present(
        self, meeting_id: int, person_ids: Sequence[int], *, is_present: bool
    ) -> bool:
        """Mark these guests as present or absent, and return whether anything changed."""
        params = {"ids": json.dumps(list(person_ids)), "is_present": int(is_present)}
        return bool(self._sql.change("set_guests_present", meeting_id=meeting_id, **params))

    def save_guest_rsvp(
        self, meeting_id: int, person_id: int, answer: Rsvp, now: datetime, *, is_entered: bool
    ) -> None:
        self._sql.change(
            "update_guest_rsvp",
            meeting_id=meeting_id,
            person_id=person_id,
            rsvp=answer.value,
            now=now,
            is_entered=int(is_entered),
        )

    def clear_guest_rsvps(self, meeting_id: int, person_ids: Sequence[int]) -> None:
        self._sql.change("clear_guest_rsvps", meeting_id=meeting_id, ids=json.dumps(person_ids))

    def list_attendee_names(self, meeting_id: int) -> dict[int, str | None]:
        """Return the names of the attendees who are known people, by organisation id."""
        rows = self._sql.all("list_attendee_names", meeting_id=meeting_id)
        return {row["organisation_id"]: row["name"] for row in rows}

    def list_hall_order(self, meeting_id: int) -> list[int]:
        """Return the keys of the invitees whose numbers are fixed, from number 1 on."""
        row = self._sql.one("find_hall_order", meeting_id=meeting_id)
        return list(json.loads(row["hall_order"]))

    def save_hall_order(self, meeting_id: int, keys: Sequence[int]) -> None:
        self._sql.change("update_hall_order", meeting_id=meeting_id, keys=json.dumps(keys))
