"""The register of decisions, and dissents."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from datetime import date

from bot.features.assembly.models import Decision, Dissent
from storage.sql import Repository


class DecisionRepository(Repository):
    def add(self, ballot_id: int, decided_on: date, winners: Sequence[str]) -> int:
        """Register a decision under the next number of its year, and return its id.

        `winners` are the titles of the options that won.
        """
        decision_id = self._sql.value(
            "insert_decision",
            year=decided_on.year,
            ballot_id=ballot_id,
            decided_on=decided_on,
            winners="\n".join(winners),
        )
        return int(decision_id)

    def save_repeal(self, decision_id: int, repealed_by_id: int | None) -> None:
        self._sql.change("update_decision_repeal", id=decision_id, repealed_by_id=repealed_by_id)

    def get(self, decision_id: int) -> Decision:
        return self._sql.get("find_decision", Decision, "button-expired", id=decision_id)

    def find_for_ballot(self, ballot_id: int) -> Decision | None:
        return self._sql.find("find_decision_of_ballot", Decision, ballot_id=ballot_id)

    def list_all(self) -> list[Decision]:
        """Return the whole register, the latest first."""
        return self._sql.list_of("list_decisions", Decision)


class DissentRepository(Repository):
    def save(self, dissent: Dissent) -> None:
        self._sql.change("upsert_dissent", **asdict(dissent))

    def delete(self, ballot_id: int, organisation_id: int) -> None:
        self._sql.change("delete_dissent", ballot_id=ballot_id, organisation_id=organisation_id)

    def list_all(self) -> list[Dissent]:
        """Return the dissents to all ballots, oldest first."""
        return self._sql.list_of("list_all_dissents", Dissent)

    def list_for_meeting(self, meeting_id: int) -> list[Dissent]:
        """Return the dissents to any of a meeting's ballots, oldest first."""
        return self._sql.list_of("list_dissents_of_meeting", Dissent, meeting_id=meeting_id)
