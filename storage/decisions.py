"""The register of decisions, and dissents."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from operator import attrgetter
from typing import Any

from bot.features.assembly.models import Ballot, Decision, Dissent, RegisterEntry
from storage.ballots import ballot_from_row
from storage.sql import Repository, from_row


class DecisionRepository(Repository):
    def add(self, ballot_id: int, decided_on: date, winners: Sequence[str]) -> int:
        """Register what a ballot adopted under the next number of its year, and return its id.

        `winners` are the lines of `Decision.winners`.
        """
        decision_id = self._sql.value(
            "insert_decision",
            year=decided_on.year,
            ballot_id=ballot_id,
            decided_on=decided_on,
            winners="\n".join(winners),
        )
        return int(decision_id)

    def add_typed(self, agenda_item_id: int, decided_on: date, *, clause: str, text: str) -> int:
        """Register a resolution that was typed without a ballot, and return its id."""
        decision_id = self._sql.value(
            "insert_typed_decision",
            year=decided_on.year,
            agenda_item_id=agenda_item_id,
            decided_on=decided_on,
            clause=clause,
            text=text,
        )
        return int(decision_id)

    def save_citation(self, decision_id: int, minutes_day: date, clause: str) -> None:
        self._sql.change(
            "update_decision_citation", id=decision_id, minutes_day=minutes_day, clause=clause
        )

    def save_cited_body(self, meeting_id: int, name: str | None) -> None:
        """Note what a meeting's minutes call its body; None for the general assembly."""
        self._sql.change("update_cited_body", id=meeting_id, name=name)

    def load_cited_bodies(self) -> dict[int, str | None]:
        """Return by meeting id the name of its body: as its minutes have it, or else as it is."""
        return {row["id"]: row["name"] for row in self._sql.all("list_cited_bodies")}

    def save_correction(self, decision_id: int, correction: str | None) -> None:
        self._sql.change("update_decision_correction", id=decision_id, correction=correction)

    def save_repeal(self, decision_id: int, repealed_by_id: int | None) -> None:
        self._sql.change("update_decision_repeal", id=decision_id, repealed_by_id=repealed_by_id)

    def get(self, decision_id: int) -> Decision:
        return self._sql.get("find_decision", self._with_ballot, "button-expired", id=decision_id)

    def find_for_ballot(self, ballot_id: int) -> Decision | None:
        return self._sql.find("find_decision_of_ballot", self._with_ballot, ballot_id=ballot_id)

    def list_typed(self, meeting_id: int) -> list[Decision]:
        """Return the final resolutions that were typed at a meeting, oldest first."""
        to_decision = partial(from_row, Decision, ballot=None)
        return self._sql.list_of("list_typed_decisions", to_decision, meeting_id=meeting_id)

    def list_typed_of_all_meetings(self) -> list[Decision]:
        to_decision = partial(from_row, Decision, ballot=None)
        return self._sql.list_of("list_all_typed_decisions", to_decision)

    def list_entries(self) -> list[RegisterEntry]:
        """Return the whole register: the latest meeting first, and its decisions by clause."""
        entries = self._sql.list_of("list_register_entries", _to_entry)
        entries.sort(key=attrgetter("position", "id"))
        entries.sort(key=attrgetter("decided_on", "meeting_id"), reverse=True)
        return entries

    def get_many(self, decision_ids: Sequence[int]) -> dict[int, Decision]:
        """Return these decisions by id, in the given order."""
        ids = json.dumps(list(decision_ids))
        ballots: dict[int, Ballot] = {}
        for ballot in self._sql.list_of("list_ballots_of_decisions", ballot_from_row, ids=ids):
            ballots[ballot.id] = ballot
        decisions = {}
        for row in self._sql.all("list_decisions", ids=ids):
            decisions[row["id"]] = from_row(Decision, row, ballot=ballots.get(row["ballot_id"]))
        return {decision_id: decisions[decision_id] for decision_id in decision_ids}

    def list_all(self) -> list[Decision]:
        """Return every decision, in the order of `list_entries`. That is too slow for a page."""
        ids = [entry.id for entry in self.list_entries()]
        return list(self.get_many(ids).values())

    def list_dissents(self, decision_ids: Sequence[int]) -> dict[int, list[Dissent]]:
        """Return {decision id: its dissents, oldest first} for those that have any."""
        dissents: dict[int, list[Dissent]] = {}
        for row in self._sql.all("list_dissents_of_decisions", ids=json.dumps(list(decision_ids))):
            dissents.setdefault(row["decision_id"], []).append(from_row(Dissent, row))
        return dissents

    def list_latest(self, limit: int) -> list[Decision]:
        """Return the decisions in force that were registered last, the newest first."""
        return self._sql.list_of("list_latest_decisions", self._with_ballot, limit=limit)

    def _with_ballot(self, row: Any) -> Decision:  # noqa: ANN401 - untyped database row
        ballot = None
        if row["ballot_id"] is not None:
            ballot = self._sql.find("find_ballot", ballot_from_row, id=row["ballot_id"])
        return from_row(Decision, row, ballot=ballot)


def _to_entry(row: Any) -> RegisterEntry:  # noqa: ANN401 - untyped database row
    decision_id, meeting_id, body_id, day, clause, ballot_id = row
    decided_on = date.fromisoformat(day)
    return RegisterEntry(
        decision_id, meeting_id, body_id, decided_on, clause, ballot_id is not None
    )


class DissentRepository(Repository):
    def save(self, dissent: Dissent) -> None:
        """Add a dissent in place of the organisation's earlier one to the same thing."""
        self.delete(dissent)
        self._sql.change("insert_dissent", **asdict(dissent))

    def delete(self, dissent: Dissent) -> None:
        self._sql.change("delete_dissent", **asdict(dissent))

    def list_for_meeting(self, meeting_id: int) -> list[Dissent]:
        """Return the dissents to a meeting's ballots and typed resolutions, oldest first."""
        return self._sql.list_of("list_dissents_of_meeting", Dissent, meeting_id=meeting_id)
