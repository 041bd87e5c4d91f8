"""Repository for the decision register."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.ballots.results.rules import Decision
from storage.sql import Repository, instant, maybe_instant, record

if TYPE_CHECKING:
    from datetime import tzinfo

    from bot.ballots.overview.rules import Ballot, Option


class Decisions(Repository):
    """Adopted decisions: at most one per ballot, numbered within each year."""

    def record(self, ballot: Ballot, winner: Option | None, *, on: date) -> Decision | None:
        """Register a decision under the year's next number; None if the ballot has one.

        `winner` is None for a motion, which has no options.
        """
        number = self._sql.value("next_decision_number", year=on.year)
        is_new = self._sql.change(
            "record_decision",
            year=on.year,
            number=number,
            ballot_id=ballot.id,
            decided_on=on,
            title=ballot.title,
            text=ballot.question,
            option_key=winner.key if winner else "",
            option_title=winner.title if winner else "",
        )
        return self.find_of(ballot.id) if is_new else None

    def find_of(self, ballot_id: int) -> Decision | None:
        return self._sql.find("find_decision_of", _decision, ballot_id=ballot_id)

    def get_of(self, ballot_id: int) -> Decision:
        """Return the ballot's decision; raise Refusal if it adopted none."""
        return self._sql.get(
            "find_decision_of", _decision, "decision-none-such", ballot_id=ballot_id
        )

    def word(self, ballot_id: int, resolution: str) -> None:
        """Save an organiser's wording of the ballot's decision."""
        self._sql.change("word_decision", ballot_id=ballot_id, resolution=resolution)

    def list_page(self, *, many: int, skipped: int = 0) -> list[Decision]:
        """Return a page of the decisions adopted by ballot, newest first."""
        return self._sql.list_of("list_decisions", _decision, many=many, skipped=skipped)

    def list_in_minutes(self, zone: tzinfo, *, many: int) -> list[Decision]:
        """Return the resolutions in approved minutes that had no ballot, newest first."""
        made = partial(_minuted, zone=zone)
        return self._sql.list_of("list_decisions_in_minutes", made, many=many)


def _minuted(row: Any, *, zone: tzinfo) -> Decision:  # noqa: ANN401 - untyped database row
    starts, text = instant(row["starts_at"]), " ".join(row["text"].split())
    of = {"on": starts.astimezone(zone).date(), "meeting": starts, "resolution": text}
    return record(Decision, row, number=0, ballot_id=0, option_key="", option_title="", **of)


def _decision(row: Any) -> Decision:  # noqa: ANN401 - untyped database row
    day, item = date.fromisoformat(row["decided_on"]), row["agenda_item"] or 0
    return record(Decision, row, on=day, meeting=maybe_instant(row["starts_at"]), item=item)
