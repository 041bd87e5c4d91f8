"""Repository for the decision register."""

from __future__ import annotations

from datetime import date, tzinfo
from functools import partial
from typing import Any

from bot.ballots.overview.rules import Ballot, Option
from bot.ballots.results.rules import Decision
from storage.sql import Repository, from_micros, from_optional_micros, from_row


class DecisionRepository(Repository):
    """Adopted decisions: at most one per ballot, numbered within each year."""

    def add(self, ballot: Ballot, winner: Option | None, *, decided_on: date) -> Decision | None:
        """Register a decision under the year's next number; None if the ballot has one.

        `winner` is None for a motion, which has no options.
        """
        number = self._sql.value("next_decision_number", year=decided_on.year)
        is_new = self._sql.change(
            "insert_decision",
            year=decided_on.year,
            number=number,
            ballot_id=ballot.id,
            decided_on=decided_on,
            title=ballot.title,
            text=ballot.question,
            option_key=winner.key if winner else "",
            option_title=winner.title if winner else "",
        )
        return self.find_for_ballot(ballot.id) if is_new else None

    def find_for_ballot(self, ballot_id: int) -> Decision | None:
        return self._sql.find("find_ballot_decision", _decision_from_row, ballot_id=ballot_id)

    def get_for_ballot(self, ballot_id: int) -> Decision:
        """Return the ballot's decision; raise Refusal if it adopted none."""
        return self._sql.get(
            "find_ballot_decision", _decision_from_row, "decision-missing", ballot_id=ballot_id
        )

    def update_resolution(self, ballot_id: int, resolution: str) -> None:
        """Save an organiser's wording of the ballot's decision."""
        self._sql.change("update_decision_resolution", ballot_id=ballot_id, resolution=resolution)

    def list_recent(self, zone: tzinfo, *, limit: int) -> list[Decision]:
        """Return decisions newest first, including those minuted without a ballot."""
        decisions = self._sql.list_of("list_decisions", _decision_from_row, limit=limit)
        decisions += self.list_without_ballot(zone, limit=limit)
        decisions.sort(key=lambda decision: (decision.on, decision.number), reverse=True)
        return decisions[:limit]

    def list_without_ballot(self, zone: tzinfo, *, limit: int) -> list[Decision]:
        """Return the resolutions in approved minutes that had no ballot, newest first."""
        convert = partial(_decision_from_minutes_row, zone=zone)
        return self._sql.list_of("list_decisions_without_ballot", convert, limit=limit)


def _decision_from_minutes_row(row: Any, *, zone: tzinfo) -> Decision:  # noqa: ANN401 - untyped database row
    starts_at, text = from_micros(row["starts_at"]), " ".join(row["text"].split())
    fields = {"on": starts_at.astimezone(zone).date(), "meeting": starts_at, "resolution": text}
    return from_row(
        Decision,
        row,
        number=0,
        ballot_id=0,
        option_key="",
        option_title="",
        item_title="",
        is_election=False,
        **fields,
    )


def _decision_from_row(row: Any) -> Decision:  # noqa: ANN401 - untyped database row
    day, item = date.fromisoformat(row["decided_on"]), row["agenda_item"] or 0
    return from_row(
        Decision, row, on=day, meeting=from_optional_micros(row["starts_at"]), item=item
    )
