"""Ballots, their frozen rolls, and the votes: one that counts for each organisation."""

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
    """Ballots of the cluster."""

    def prepare(self, ballot: Ballot, *, by: str) -> int | None:
        """Keep a ballot that is not called yet and return its id.

        None for a second run-off of the same ballot. `by` is the ref of whoever prepared it.
        """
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
        """Return a ballot, or None for one that was discarded."""
        return self._sql.find("get_ballot", _ballot, id=ballot_id)

    def get(self, ballot_id: int) -> Ballot:
        """Return a ballot; refuse one that was discarded."""
        return self._sql.get("get_ballot", _ballot, "ballot-none-such", id=ballot_id)

    def find_run_off(self, ballot_id: int) -> Ballot | None:
        """Return the second round between the two leaders of a ballot."""
        return self._sql.find("find_run_off", _ballot, id=ballot_id)

    def find_repeat(self, ballot_id: int) -> Ballot | None:
        """Return the ballot that puts this one again."""
        return self._sql.find("find_repeat", _ballot, id=ballot_id)

    def extend(self, ballot_id: int, closes_at: datetime) -> bool:
        """Let a ballot close later; False the second time, and once it is closed."""
        return self._sql.change("extend_ballot", id=ballot_id, closes_at=closes_at) > 0

    def list_order(self) -> list[int]:
        """Return the ids of all called ballots: those not over first, then the latest."""
        return [row["id"] for row in self._sql.all("order_ballots")]

    def list_prepared(self) -> list[Ballot]:
        """Return the latest ballots that wait for an organiser to call or discard them."""
        return self._sql.list_of("list_prepared_ballots", _ballot)

    def discard(self, ballot_id: int, now: datetime) -> bool:
        """Discard a prepared ballot; False when it was called or discarded before."""
        return self._sql.change("discard_ballot", id=ballot_id, at=now) > 0

    def call(
        self,
        ballot_id: int,
        *,
        opens_at: datetime,
        closes_at: datetime | None = None,
        now: datetime,
    ) -> bool:
        """Let a ballot open at a moment; False when somebody got there first.

        Without `closes_at` it closes as it was prepared.
        """
        moments = {"opens_at": opens_at, "closes_at": closes_at, "called_at": now}
        return self._sql.change("call_ballot", id=ballot_id, **moments) > 0

    def call_off(self, ballot_id: int) -> bool:
        """Let a called ballot not open; False when it has opened or was not called."""
        return self._sql.change("call_off_ballot", id=ballot_id) > 0

    def take_back(self, ballot: Ballot, *, by: str, now: datetime) -> bool:
        """Let an opened ballot be prepared again; False when it has a vote or is closed.

        `by` is the ref of whoever does it.
        """
        which = {"id": ballot.id, "number": ballot.number}
        self._sql.change("note_taken_back", **which, by=by, at=now)
        is_back = self._sql.change("take_ballot_back", **which) > 0
        if is_back:
            self._sql.change("forget_ballot_roll", id=ballot.id)
        return is_back

    def next_number(self) -> int:
        """Return the number of the ballot that opens next."""
        return int(self._sql.value("next_ballot_number"))

    def list_eligible(self, meeting_id: int | None = None) -> list[int]:
        """Return the ids of the organisations that would enter a roll now.

        At a meeting these are the voting ones that may register there, so that the quorum and the
        roll count the same organisations; none before its registration opens.
        """
        if meeting_id is None:
            return [row["id"] for row in self._sql.all("list_ballot_eligible")]
        rows = self._sql.all("list_eligible_at_meeting", meeting_id=meeting_id)
        return [row["id"] for row in rows]

    def list_of_meeting(self, meeting_id: int) -> list[Ballot]:
        """Return the ballots of a meeting in the order of its agenda."""
        return self._sql.list_of("list_ballots_of_meeting", _ballot, meeting_id=meeting_id)

    def release(self, ballot_id: int) -> bool:
        """Let a ballot wait for its meeting no longer; False when it did not, or is called."""
        self._sql.change("note_given_back", id=ballot_id)
        return self._sql.change("release_ballot", id=ballot_id) > 0

    def count_eligible(self, ballot: Ballot) -> int:
        """Return how many organisations may vote; before the opening as it would be today."""
        if ballot.is_opened:
            return ballot.eligible
        return len(self.list_eligible(ballot.meeting_id) or self.list_eligible())

    def count_registered(self, meeting_id: int) -> int:
        """Return how many organisations with a vote are registered at a meeting now."""
        return int(self._sql.value("count_registered", meeting_id=meeting_id))

    def open(self, ballot: Ballot, roll: Roll) -> bool:
        """Fix number, roll and hash; False, and nothing is kept, when it is open or called off."""
        values = {"number": ballot.number, "eligible": len(roll.organisations)}
        if not self._sql.change("open_ballot", id=ballot.id, roll_hash=roll.hash, **values):
            return False
        organisations = json.dumps(sorted(roll.organisations))
        self._sql.change("freeze_ballot_roll", ballot_id=ballot.id, organisations=organisations)
        return True

    def get_roll(self, ballot: Ballot) -> Roll:
        """Return the organisations that may vote; none before the opening."""
        rows = self._sql.all("list_ballot_roll", ballot_id=ballot.id)
        return Roll(frozenset(row["organisation_id"] for row in rows), ballot.roll_hash)

    def is_on_roll(self, ballot_id: int, organisation_id: int) -> bool:
        """Tell whether an organisation may vote."""
        on = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_on_ballot_roll", **on))

    def count_present(self, ballot: Ballot) -> int:
        """Return how many of the roll are registered at its meeting; 0 without a meeting."""
        return int(self._sql.value("count_ballot_present", ballot_id=ballot.id))

    def find_vote(self, ballot_id: int, organisation_id: int) -> Vote | None:
        """Return the vote of an organisation that counts, or None."""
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
        """Keep a vote that replaces the one its voter has seen.

        None when another vote came first, or the ballot is not open; the caller must then undo
        what was changed. `ground` is that of a vote which an organiser enters.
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
        """Return the organisations of the roll whose votes may be entered, with those they have."""
        return self._sql.list_of("list_hands", _hand, ballot_id=ballot_id)

    def list_votes(self, ballot_id: int) -> list[Vote]:
        """Return the votes that count."""
        return self._sql.list_of("list_votes", _vote, ballot_id=ballot_id)

    def list_votes_of(self, organisation_id: int, *, many: int) -> list[tuple[Ballot, Vote]]:
        """Return the latest votes of an organisation with their ballots, replaced ones too."""
        rows = self._sql.all(
            "list_votes_of_organisation", organisation_id=organisation_id, many=many
        )
        return [(self.get(row["ballot_id"]), _vote(row)) for row in rows]

    def list_votes_by_name(self, ballot_id: int, *, many: int, skipped: int) -> list[ByName]:
        """Return a page of the roll with what each organisation voted."""
        page = {"ballot_id": ballot_id, "many": many, "skipped": skipped}
        return self._sql.list_of("list_votes_by_name", _by_name, **page)

    def get_outcome(self, ballot: Ballot) -> Outcome:
        """Count the votes by the rules of the ballot."""
        hands = Headcounts(self._sql).find(ballot.id)
        if hands is not None:
            return outcome_of_hands(ballot, hands)
        present = Attendance(self._sql).list_present(ballot.meeting_id, ballot.closed_at)
        return outcome(ballot, self.get_roll(ballot), self.list_votes(ballot.id), present=present)

    def close(self, ballot_id: int, *, at: datetime) -> bool:
        """Take no more votes; False when it is closed already or was never open."""
        return self._sql.change("close_ballot", id=ballot_id, closed_at=at) > 0

    def settle(self, ballot_id: int, verdict: str, *, took_part: int) -> bool:
        """Keep the result and how many took part; False when it was kept before."""
        drawn = {"verdict": verdict, "took_part": took_part}
        return self._sql.change("settle_ballot", id=ballot_id, **drawn) > 0

    def list_voters(self, ballot_id: int) -> list[Member]:
        """Return the people who act for the organisations of the roll."""
        return self._sql.list_of("list_voters", member, ballot_id=ballot_id)

    def list_silent_voters(self, ballot_id: int) -> list[Member]:
        """Return the people who act for organisations of the roll that have not voted."""
        return self._sql.list_of("list_silent_voters", member, ballot_id=ballot_id)

    def list_silent_of(self, ballot_id: int, person_id: int) -> list[Member]:
        """Return the same for one person."""
        asked = {"ballot_id": ballot_id, "person_id": person_id}
        return self._sql.list_of("list_silent_of", member, **asked)

    def list_members(self) -> list[Reader]:
        """Return the people who act for a participant or an observer."""
        return self._sql.list_of("list_ballot_members", reader)

    def list_unvoted_of(
        self, person_id: int, now: datetime, *, today: date
    ) -> list[tuple[Ballot, str]]:
        """Return the open ballots in which a person may still vote, each with the organisation."""
        rows = self._sql.all("list_unvoted_of", person_id=person_id, now=now, today=today)
        return [(_ballot(row), row["organisation"]) for row in rows]


def _hand(row: Any) -> Hand:  # noqa: ANN401 - a row of the driver
    vote = None if row["id"] is None else _vote(row)
    return Hand(row["organisation_id"], row["short_name"], vote, is_ticked=bool(row["is_ticked"]))


def _by_name(row: Any) -> ByName:  # noqa: ANN401 - a row of the driver
    return record(ByName, row, name=row["short_name"])


def _ballot(row: Any) -> Ballot:  # noqa: ANN401 - a row of the driver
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
    """Shows of hands, by their ballots."""

    def record(self, ballot_id: int, hands: Headcount, *, ref: str, now: datetime) -> None:
        """Keep them once; `ref` is the organiser who entered them."""
        self._sql.change("record_headcount", ballot_id=ballot_id, **asdict(hands), ref=ref, at=now)

    def find(self, ballot_id: int) -> Headcount | None:
        """Return the hands of a ballot; None where organisations voted one by one."""
        return self._sql.find("find_headcount", partial(record, Headcount), ballot_id=ballot_id)
