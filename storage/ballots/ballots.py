"""Repositories for ballots with their rolls and votes, and for anonymous head counts."""

from __future__ import annotations

import json
from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.ballots.counting.rules import Outcome, outcome
from bot.ballots.manual_votes.rules import Hand, Headcount, outcome_of_hands
from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import Ballot, Option, Terms
from bot.ballots.results.rules import ByName
from bot.ballots.voting.rules import Vote
from bot.meetings.overview.rules import Member
from storage.meetings.attendance import Attendance
from storage.meetings.meetings import member
from storage.people.people import Reader, reader
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import date, datetime


_vote = partial(record, Vote)


class Ballots(Repository):
    def prepare(self, ballot: Ballot, *, by: str) -> int | None:
        """Save an unpublished ballot and return its id; None if it duplicates a run-off."""
        return self._sql.insert(
            "prepare_ballot",
            title=ballot.title,
            question=ballot.question,
            kind=ballot.kind,
            options=json.dumps([[o.key, o.title] for o in ballot.options], ensure_ascii=False),
            **asdict(ballot.terms),
            may_change=ballot.may_change,
            opens_at=ballot.opens_at,
            closes_at=ballot.closes_at,
            run_off_of=ballot.run_off_of,
            repeats=ballot.repeats,
            meeting_id=ballot.meeting_id,
            agenda_item=ballot.item or None,
            minutes_open=ballot.minutes,
            prepared_by=by,
        )

    def find(self, ballot_id: int) -> Ballot | None:
        """Return the ballot, or None if it is unknown or discarded."""
        return self._sql.find("get_ballot", _ballot, id=ballot_id)

    def get(self, ballot_id: int) -> Ballot:
        """Return the ballot; raise Refusal if it is unknown or discarded."""
        return self._sql.get("get_ballot", _ballot, "ballot-none-such", id=ballot_id)

    def find_run_off(self, ballot_id: int) -> Ballot | None:
        """Return the second round of this ballot, if any."""
        return self._sql.find("find_run_off", _ballot, id=ballot_id)

    def find_repeat(self, ballot_id: int) -> Ballot | None:
        """Return the ballot that repeats this one, if any."""
        return self._sql.find("find_repeat", _ballot, id=ballot_id)

    def extend(self, ballot_id: int, closes_at: datetime) -> bool:
        """Move the deadline; False if it is not later, or the ballot is closed or extended."""
        return self._sql.change("extend_ballot", id=ballot_id, closes_at=closes_at) > 0

    def list_order(self) -> list[int]:
        """Return unclosed ballots' ids by opening time, then closed ones, newest first."""
        return [row["id"] for row in self._sql.all("order_ballots")]

    def list_prepared(self) -> list[Ballot]:
        """Return the eight newest unpublished ballots."""
        return self._sql.list_of("list_prepared_ballots", _ballot)

    def discard(self, ballot_id: int, now: datetime) -> bool:
        """Mark an unpublished ballot as discarded; False if published or already discarded."""
        return self._sql.change("discard_ballot", id=ballot_id, at=now) > 0

    def call(
        self,
        ballot_id: int,
        *,
        opens_at: datetime,
        closes_at: datetime | None = None,
        now: datetime,
    ) -> bool:
        """Mark a ballot as published; False if it is already published or discarded.

        A `closes_at` of None leaves the deadline unchanged. The caller schedules the opening job.
        """
        moments = {"opens_at": opens_at, "closes_at": closes_at, "called_at": now}
        return self._sql.change("call_ballot", id=ballot_id, **moments) > 0

    def call_off(self, ballot_id: int) -> bool:
        """Undo a publication; False if the ballot has opened or is not published."""
        return self._sql.change("call_off_ballot", id=ballot_id) > 0

    def take_back(self, ballot: Ballot, *, by: str, now: datetime) -> bool:
        """Unpublish an opened ballot, delete its roll and retire its number.

        Returns False if it has a vote or is closed; the caller must then roll back.
        """
        which = {"id": ballot.id, "number": ballot.number}
        self._sql.change("note_taken_back", **which, by=by, at=now)
        is_back = self._sql.change("take_ballot_back", **which) > 0
        if is_back:
            self._sql.change("forget_ballot_roll", id=ballot.id)
        return is_back

    def next_number(self) -> int:
        """Return the number for the next ballot to open; withdrawn numbers are not reused."""
        return int(self._sql.value("next_ballot_number"))

    def list_eligible(self, meeting_id: int | None = None) -> list[int]:
        """Return the ids of the organisations that would be on a roll frozen now.

        For a meeting these are the voting organisations on its own roll, so that both quorums have
        the same base. That list is empty until check-in opens.
        """
        if meeting_id is None:
            return [row["id"] for row in self._sql.all("list_ballot_eligible")]
        rows = self._sql.all("list_eligible_at_meeting", meeting_id=meeting_id)
        return [row["id"] for row in rows]

    def list_of_meeting(self, meeting_id: int) -> list[Ballot]:
        """Return the meeting's ballots, including unpublished ones, in agenda order."""
        return self._sql.list_of("list_ballots_of_meeting", _ballot, meeting_id=meeting_id)

    def release(self, ballot_id: int) -> bool:
        """Detach an unpublished ballot, recording its former agenda item; False if not possible."""
        self._sql.change("note_given_back", id=ballot_id)
        return self._sql.change("release_ballot", id=ballot_id) > 0

    def count_eligible(self, ballot: Ballot) -> int:
        """Return the size of the roll or, before the opening, the size it would have now."""
        if ballot.is_opened:
            return ballot.eligible
        return len(self.list_eligible(ballot.meeting_id) or self.list_eligible())

    def count_registered(self, meeting_id: int) -> int:
        """Count the voting organisations currently checked in at the meeting."""
        return int(self._sql.value("count_registered", meeting_id=meeting_id))

    def open(self, ballot: Ballot, roll: Roll) -> bool:
        """Save the number, roll and hash; False if already opened or not published."""
        values = {"number": ballot.number, "eligible": len(roll.organisations)}
        if not self._sql.change("open_ballot", id=ballot.id, roll_hash=roll.hash, **values):
            return False
        organisations = json.dumps(sorted(roll.organisations))
        self._sql.change("freeze_ballot_roll", ballot_id=ballot.id, organisations=organisations)
        return True

    def get_roll(self, ballot: Ballot) -> Roll:
        """Return the frozen roll, which is empty before the opening."""
        rows = self._sql.all("list_ballot_roll", ballot_id=ballot.id)
        return Roll(frozenset(row["organisation_id"] for row in rows), ballot.roll_hash)

    def is_on_roll(self, ballot_id: int, organisation_id: int) -> bool:
        on = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_on_ballot_roll", **on))

    def count_present(self, ballot: Ballot) -> int:
        """Count the organisations on the roll that are checked in; 0 without a meeting."""
        return int(self._sql.value("count_ballot_present", ballot_id=ballot.id))

    def find_vote(self, ballot_id: int, organisation_id: int) -> Vote | None:
        """Return the organisation's current vote, if any."""
        on = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        return self._sql.find("find_vote", _vote, **on)

    def record_vote(
        self,
        ballot_id: int,
        organisation_id: int,
        choice: str,
        *,
        seen: Vote | None,
        ref: str,
        now: datetime,
        ground: str = "",
    ) -> Vote | None:
        """Save and return a vote that supersedes `seen`.

        Args:
            seen: The vote believed to be current; None for a first vote.
            ref: Reference of the person who casts or enters the vote.
            ground: A `VoteSource` value if staff enter the vote.

        Returns:
            None if `seen` is outdated or the ballot is not open. The caller must then roll back.
        """
        on = {"ballot_id": ballot_id, "organisation_id": organisation_id, "at": now}
        if seen and not self._sql.change("supersede_vote", **on, seen=seen.id):
            return None
        row = self._sql.one("record_vote", **on, choice=choice, ref=ref, ground=ground)
        if row is None:
            return None
        if row["version"] == 1:
            self._sql.change("count_in", ballot_id=ballot_id)
        return _vote(row)

    def list_hands(self, ballot_id: int) -> list[Hand]:
        """Return the confirmed organisations on the roll with their current votes, by name.

        At a meeting, only those checked in are included.
        """
        return self._sql.list_of("list_hands", _hand, ballot_id=ballot_id)

    def list_votes(self, ballot_id: int) -> list[Vote]:
        """Return the ballot's current votes, without superseded ones."""
        return self._sql.list_of("list_votes", _vote, ballot_id=ballot_id)

    def list_votes_of(self, organisation_id: int, *, many: int) -> list[tuple[Ballot, Vote]]:
        """Return the organisation's votes, newest first, including superseded ones."""
        rows = self._sql.all(
            "list_votes_of_organisation", organisation_id=organisation_id, many=many
        )
        return [(self.get(row["ballot_id"]), _vote(row)) for row in rows]

    def list_votes_by_name(self, ballot_id: int, *, many: int, skipped: int) -> list[ByName]:
        """Return a page of the roll with each organisation's vote; empty for a head count."""
        page = {"ballot_id": ballot_id, "many": many, "skipped": skipped}
        return self._sql.list_of("list_votes_by_name", _by_name, **page)

    def get_outcome(self, ballot: Ballot) -> Outcome:
        """Compute the outcome from the stored votes or head count, without saving it."""
        hands = Headcounts(self._sql).find(ballot.id)
        if hands is not None:
            return outcome_of_hands(ballot, hands)
        present = Attendance(self._sql).list_present(ballot.meeting_id, ballot.closed_at)
        return outcome(ballot, self.get_roll(ballot), self.list_votes(ballot.id), present=present)

    def close(self, ballot_id: int, *, at: datetime) -> bool:
        """Stop accepting votes; False if the ballot is already closed or never opened."""
        return self._sql.change("close_ballot", id=ballot_id, closed_at=at) > 0

    def settle(self, ballot_id: int, verdict: str, *, took_part: int) -> bool:
        """Save the verdict and turnout; False if the ballot is not closed or already has one."""
        drawn = {"verdict": verdict, "took_part": took_part}
        return self._sql.change("settle_ballot", id=ballot_id, **drawn) > 0

    def list_voters(self, ballot_id: int) -> list[Member]:
        """Return one item per representative and confirmed organisation on the roll."""
        return self._sql.list_of("list_voters", member, ballot_id=ballot_id)

    def list_silent_voters(self, ballot_id: int) -> list[Member]:
        """Return the representatives of organisations on the roll that have not voted.

        At a meeting, only organisations that are checked in are included.
        """
        return self._sql.list_of("list_silent_voters", member, ballot_id=ballot_id)

    def list_silent_of(self, ballot_id: int, person_id: int) -> list[Member]:
        """Return the items of `list_non_voters` for the organisations this person represents."""
        asked = {"ballot_id": ballot_id, "person_id": person_id}
        return self._sql.list_of("list_silent_of", member, **asked)

    def list_members(self) -> list[Reader]:
        """Return each representative of a confirmed organisation once, observers included."""
        return self._sql.list_of("list_ballot_members", reader)

    def list_unvoted_of(
        self, person_id: int, now: datetime, *, today: date
    ) -> list[tuple[Ballot, str]]:
        """Return up to 20 (ballot, organisation name) pairs awaiting the person's vote."""
        rows = self._sql.all("list_unvoted_of", person_id=person_id, now=now, today=today)
        return [(_ballot(row), row["organisation"]) for row in rows]


def _hand(row: Any) -> Hand:  # noqa: ANN401 - untyped database row
    vote = None if row["id"] is None else _vote(row)
    return Hand(row["organisation_id"], row["short_name"], vote, is_ticked=bool(row["is_ticked"]))


def _by_name(row: Any) -> ByName:  # noqa: ANN401 - untyped database row
    return record(ByName, row, name=row["short_name"])


def _ballot(row: Any) -> Ballot:  # noqa: ANN401 - untyped database row
    return record(
        Ballot,
        row,
        number=row["number"] or 0,
        options=tuple(Option(key, title) for key, title in json.loads(row["options"])),
        terms=record(Terms, row),
        item=row["agenda_item"] or 0,
        minutes=row["minutes_open"],
    )


class Headcounts(Repository):
    """Anonymous vote totals, at most one set per ballot."""

    def record(self, ballot_id: int, hands: Headcount, *, ref: str, now: datetime) -> None:
        """Save a ballot's totals; `ref` identifies the person who entered them."""
        self._sql.change("record_headcount", ballot_id=ballot_id, **asdict(hands), ref=ref, at=now)

    def find(self, ballot_id: int) -> Headcount | None:
        """Return the ballot's totals; None if its votes are recorded by organisation."""
        return self._sql.find("find_headcount", partial(record, Headcount), ballot_id=ballot_id)
