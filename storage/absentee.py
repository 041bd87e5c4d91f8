"""Queries for the Ballots section: absentee votes, coming agenda items and changes of a roll."""

from __future__ import annotations

import json
from collections.abc import Collection
from datetime import datetime

from bot.features.absentee.models import ClosedBallot
from bot.features.assembly.models import AbsenteeVote, Ballot, Meeting
from bot.features.ballots.models import RollListing
from bot.framework.records.models import Subject
from storage.ballots import ballot_from_row
from storage.meetings import meeting_from_row
from storage.sql import Repository, from_micros


class AbsenteeRepository(Repository):
    def save_progress(self, vote: AbsenteeVote) -> None:
        """Store the fields that only an absentee vote has; `MeetingRepository` stores the rest."""
        self._sql.change(
            "update_absentee_progress",
            id=vote.id,
            down_minutes=vote.down_minutes,
            is_extended=int(vote.is_extended),
            announced_result=vote.announced_result,
        )

    def list_running(self) -> list[Meeting]:
        """Return the votes that were sent and are not closed, the earliest deadline first."""
        return self._sql.list_of("list_running_absentee_votes", meeting_from_row)

    def list_undecided(self) -> list[Ballot]:
        """Return the run-offs and ties without a next round, of closed meetings and votes."""
        return self._sql.list_of("list_undecided_ballots", ballot_from_row)

    def list_closed_ballots(self) -> list[ClosedBallot]:
        """Return the counted ballots and the cancelled remote ones, without the procedural."""
        return self._sql.list_of("list_closed_ballots", ClosedBallot)

    def list_coming_items(self, now: datetime) -> list[tuple[int, datetime, str]]:
        """Return (id, the meeting's start, title) of the items of meetings that have not ended."""
        rows = self._sql.all("list_coming_agenda_items", now=now)
        return [(row["id"], from_micros(row["starts_at"]), row["title"]) for row in rows]

    def list_roll(self, vote_id: int) -> dict[int, bool]:
        """Return {organisation id: whether it has a vote} for an absentee vote; {} until sent.

        An organisation has a vote if at least one question that is not cancelled includes it.
        """
        rows = self._sql.all("list_absentee_roll", id=vote_id)
        return {row["organisation_id"]: bool(row["has_vote"]) for row in rows}

    def filter_on_roll(self, vote_id: int, organisation_ids: Collection[int]) -> set[int]:
        """Return those of the organisations that `list_roll` has, without reading all of it."""
        ids = json.dumps(list(organisation_ids))
        return {row[0] for row in self._sql.all("filter_on_absentee_roll", id=vote_id, ids=ids)}

    def list_informed_ids(self, vote_id: int) -> set[int]:
        """Return the people of the organisations on a vote's roll who can vote for none of them."""
        return {row["person_id"] for row in self._sql.all("list_absentee_informed_ids", id=vote_id)}

    def mark_responses(self, vote: Subject, organisation_ids: Collection[int]) -> None:
        """Mark each of these organisations as having answered if it voted on all its questions."""
        params = {"type": vote.type, "id": vote.id, "ids": json.dumps(list(organisation_ids))}
        self._sql.change("mark_absentee_responses", **params)

    def find_last_counted_id(self, ballot_id: int) -> int | None:
        """Return the id of the ballot with which the notice of an opened one compares its roll."""
        last_id: int | None = self._sql.value("find_last_counted_ballot_id", id=ballot_id)
        return last_id

    def list_roll_listings(
        self, organisation_ids: Collection[int], *, since: datetime
    ) -> dict[int, list[RollListing]]:
        """Return all the listings that these organisations ever had, oldest first, by organisation.

        Args:
            since: Whoever stepped down after this still lists people as staff.
        """
        ids = json.dumps(list(organisation_ids))
        listings: dict[int, list[RollListing]] = {each: [] for each in organisation_ids}
        for listing in self._sql.list_of("list_roll_listings", RollListing, ids=ids, since=since):
            listings[listing.organisation_id].append(listing)
        return listings
