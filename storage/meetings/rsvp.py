"""Storage of RSVPs (table `meeting_replies`)."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from datetime import datetime

from bot.meetings.attendance.quorum import meeting_quorum
from bot.meetings.overview.rules import Meeting, Seat
from bot.meetings.rsvp.rules import ATTENDING_ANSWERS, QuorumForecast, Rsvp, RsvpAnswer
from storage.meetings.meetings import seat_from_row
from storage.sql import Repository, from_row


class RsvpRepository(Repository):
    """RSVPs. An organisation's latest one counts; superseded ones remain as history."""

    def save(
        self,
        meeting_id: int,
        organisation_id: int,
        answer: RsvpAnswer,
        *,
        actor_id: int,
        now: datetime,
        source: str = "",
    ) -> bool:
        """Save an RSVP in place of the current one; return False if nothing changed.

        `source` says how staff received an answer that they enter on the organisation's behalf. The
        organisation's own RSVP replaces such an entry even if the answer is the same.
        """
        params = {"meeting_id": meeting_id, "organisation_id": organisation_id, "answer": answer}
        self._sql.change("supersede_rsvp", **params, source=source, at=now)
        return (
            self._sql.change("insert_rsvp", **params, source=source, person_id=actor_id, at=now) > 0
        )

    def invalidate(self, meeting_id: int, answers: Collection[RsvpAnswer], now: datetime) -> None:
        """Supersede a meeting's RSVPs that have these answers, so they are due again."""
        answers_json = json.dumps(sorted(answers))
        self._sql.change(
            "supersede_rsvps_by_answer", meeting_id=meeting_id, answers=answers_json, at=now
        )

    def list_current(self, meeting_id: int, ids: Iterable[int]) -> dict[int, Rsvp]:
        """Map those of the organisations that have answered to their RSVPs."""
        rows = self._sql.all("list_rsvps", meeting_id=meeting_id, ids=json.dumps(list(ids)))
        return {row["organisation_id"]: from_row(Rsvp, row) for row in rows}

    def list_answers(self, meeting_id: int, ids: Iterable[int]) -> dict[int, RsvpAnswer]:
        """Return only the answers of `list_current`."""
        return {id_: rsvp.answer for id_, rsvp in self.list_current(meeting_id, ids).items()}

    def forecast_quorum(self, meeting: Meeting) -> QuorumForecast:
        """Count the voting organisations that promised to attend; observers are ignored."""
        row = self._sql.one("count_promised_votes", meeting_id=meeting.id)
        needed = meeting_quorum(meeting.rules.terms.quorum, row["eligible"])
        return QuorumForecast(row["promised"], row["eligible"], needed)

    def count_promises(self, meeting_id: int) -> int:
        """Return how many confirmed organisations, observers included, promised to attend."""
        return int(self._sql.value("count_promises", meeting_id=meeting_id))

    def list_promises(
        self, meeting_id: int, offset: int, limit: int
    ) -> list[tuple[Seat, RsvpAnswer]]:
        """Return part of the promises to attend, by kind of answer and name."""
        rsvps: list[tuple[Seat, RsvpAnswer]] = []
        for answer in (each for each in RsvpAnswer if each in ATTENDING_ANSWERS):
            params = {"meeting_id": meeting_id, "limit": offset + limit - len(rsvps)}
            rows = self._sql.all("list_first_seats_by_answer", **params, answer=answer)
            rsvps += [(seat_from_row(row), answer) for row in rows]
        return rsvps[offset:]
