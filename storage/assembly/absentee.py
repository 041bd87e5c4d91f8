"""What only absentee votes have, and the comparison of a ballot's roll with the one before."""

from __future__ import annotations

import json
from collections.abc import Collection
from datetime import datetime

from bot.features.assembly.models import AbsenteeVote, Ballot, Meeting, RollChange
from bot.framework.records.models import Subject
from storage.assembly.ballots import ballot_from_row
from storage.assembly.meetings import meeting_from_row
from storage.sql import Repository, from_micros


class AbsenteeRepository(Repository):
    def save_progress(self, vote: AbsenteeVote) -> None:
        """Store the fields that a meeting lacks."""
        self._sql.change(
            "update_absentee_progress",
            id=vote.id,
            down_minutes=vote.down_minutes,
            is_extended=int(vote.is_extended),
            announced_result=vote.announced_result,
        )

    def list_running(self) -> list[Meeting]:
        """Return those that were sent and are not closed, the earliest deadline first."""
        return self._sql.list_of("list_running_absentee_votes", meeting_from_row)

    def list_undecided(self) -> list[Ballot]:
        """Return the run-offs and ties without a next round, of closed meetings and votes."""
        return self._sql.list_of("list_undecided_ballots", ballot_from_row)

    def list_coming_items(self, now: datetime) -> list[tuple[int, datetime, str]]:
        """Return (id, the meeting's start, title) of the items of meetings that have not ended."""
        rows = self._sql.all("list_coming_agenda_items", now=now)
        return [(row["id"], from_micros(row["starts_at"]), row["title"]) for row in rows]

    def list_roll(self, vote_id: int) -> dict[int, bool]:
        """Return {organisation id: whether it votes on a question that stands}; {} until sent."""
        rows = self._sql.all("list_absentee_roll", id=vote_id)
        return {row["organisation_id"]: bool(row["has_vote"]) for row in rows}

    def mark_responses(self, vote: Subject, organisation_ids: Collection[int]) -> None:
        """Count those that have voted on all their questions as having answered."""
        params = {"type": vote.type, "id": vote.id, "ids": json.dumps(list(organisation_ids))}
        self._sql.change("mark_absentee_responses", **params)

    def list_roll_changes(self, ballot_id: int) -> list[RollChange]:
        """Return [] for a body's first ballot, and before the opening."""
        previous_id = self._sql.value("find_previous_ballot_id", id=ballot_id)
        if previous_id is None:
            return []
        return self._sql.list_of(
            "list_roll_changes", RollChange, id=ballot_id, previous_id=previous_id
        )
