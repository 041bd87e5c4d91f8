"""Repositories for ballots with their rolls and votes."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from functools import partial
from typing import Any

from bot.ballots.cluster_rules.rules import RollChange
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import Ballot, BallotKind, Option, Procedure
from bot.ballots.polls.rules import ChoiceCount, PollAnswer
from bot.ballots.quorum_and_counting.majorities import ClusterRules, VotingTerms
from bot.ballots.quorum_and_counting.rules import (
    Outcome,
    Verdict,
    outcome_from_paper,
    outcome_from_votes,
    void_outcome,
)
from bot.ballots.results.rules import RollCallVote
from bot.ballots.voting.rules import Vote
from bot.meetings.overview.rules import Invitee, Seat
from bot.refusal import Refusal
from storage.ballots.secret_votes import PaperCountRepository, SecretVoteRepository
from storage.meetings.attendance import AttendanceRepository
from storage.meetings.meetings import MeetingRepository, invitee_from_row, seat_from_row
from storage.people.people import MessageRecipient, recipient_from_row
from storage.sql import Repository, from_row

_vote_from_row = partial(from_row, Vote)
_MAX_MICROS = 10**17


class BallotRepository(Repository):
    def add(self, ballot: Ballot, *, actor_ref: str) -> int | None:
        """Save an unpublished ballot and return its id; None if it duplicates a run-off."""
        columns = vars(ballot) | asdict(ballot.terms) | {"options": _options_json(ballot.options)}
        slot = {"agenda_item": ballot.item or None, "minutes_open": ballot.minutes}
        return self._sql.insert("insert_ballot", **columns, **slot, prepared_by=actor_ref)

    def find(self, ballot_id: int) -> Ballot | None:
        """Return the ballot, or None if it is unknown or discarded."""
        return self._sql.find("get_ballot", _ballot_from_row, id=ballot_id)

    def get(self, ballot_id: int) -> Ballot:
        """Return the ballot; raise Refusal if it is unknown or discarded."""
        return self._sql.get("get_ballot", _ballot_from_row, "ballot-missing", id=ballot_id)

    def is_published(self, ballot_id: int) -> bool:
        """Check this without loading the ballot; raise Refusal if it is unknown or discarded."""
        row = self._sql.one("get_ballot_visibility", id=ballot_id)
        if row is None:
            raise Refusal("ballot-missing")
        return row["called_at"] is not None

    def is_poll(self, ballot_id: int) -> bool:
        """Check this without loading the ballot; False if it is unknown or discarded."""
        return bool(self._sql.value("get_ballot_visibility", id=ballot_id) == Procedure.POLL)

    def _list(self, query: str, **params: object) -> list[Ballot]:
        """Load the ballots whose ids a query selects, in its order."""
        ids = [row["id"] for row in self._sql.all(query, **params)]
        ballots = (
            self._sql.list_of("list_ballots", _ballot_from_row, ids=json.dumps(ids)) if ids else []
        )
        by_id = {ballot.id: ballot for ballot in ballots}
        return [by_id[ballot_id] for ballot_id in ids]

    def list_for_subject(self, kind: str, subject_id: int) -> list[Ballot]:
        """Return the ballots on a subject, newest first, including unpublished ones."""
        return self._list("list_subject_ballots", kind=kind, id=subject_id)

    def find_run_off(self, ballot_id: int) -> Ballot | None:
        """Return the second round of this ballot, if any."""
        return self._sql.find("find_run_off_ballot", _ballot_from_row, id=ballot_id)

    def find_repeat(self, ballot_id: int) -> Ballot | None:
        """Return the ballot that repeats this one, if any."""
        return self._sql.find("find_repeat_ballot", _ballot_from_row, id=ballot_id)

    def extend(self, ballot_id: int, closes_at: datetime) -> bool:
        """Move the deadline; False if it is not later, or the ballot is closed or extended."""
        return self._sql.change("extend_ballot", id=ballot_id, closes_at=closes_at) > 0

    def list_published_ids(self, *, with_polls: bool = False) -> list[int]:
        """Return unclosed ballots' ids by opening time, then closed ones, newest first."""
        rows = self._sql.all("list_published_ballot_ids", with_polls=with_polls)
        return [row["id"] for row in rows]

    def list_formal(self) -> list[Ballot]:
        """Return all ballots except polls, published or not, oldest first."""
        return self._list("list_formal_ballots")

    def list_unpublished(self) -> list[Ballot]:
        """Return the unpublished formal ballots, newest first."""
        return self._sql.list_of("list_unpublished_ballots", _ballot_from_row)

    def set_options(self, ballot_id: int, options: tuple[Option, ...]) -> None:
        """Replace the options, unless the ballot is published."""
        self._sql.change("update_ballot_options", id=ballot_id, options=_options_json(options))

    def set_kind(self, ballot: Ballot) -> None:
        """Save the kind and the mark limit, unless the ballot is published."""
        params = {"kind": ballot.kind, "max_marks": ballot.max_marks}
        self._sql.change("update_ballot_kind", id=ballot.id, **params)

    def count_poll_choices(self, poll_id: int) -> list[ChoiceCount]:
        return self._sql.list_of("count_poll_choices", ChoiceCount, id=poll_id)

    def list_poll_names(self, poll_id: int, choices: Collection[str], limit: int) -> list[str]:
        """Return the first names, alphabetically, of the organisations that gave these answers."""
        params = {"id": poll_id, "choices": json.dumps(list(choices)), "limit": limit}
        return [row["name"] for row in self._sql.all("list_poll_names", **params)]

    def list_poll_answers(self, poll_id: int, ids: Collection[int]) -> list[PollAnswer]:
        """Return those of the organisations in `ids` that were asked, by name."""
        rows = self._sql.all("list_poll_answers", id=poll_id, ids=json.dumps(list(ids)))
        return [from_row(PollAnswer, row, choice=row["choice"]) for row in rows]  # "" is not None

    def set_early_closing(self, ballot_id: int, *, is_allowed: bool) -> None:
        """Changes nothing if the ballot is published or belongs to a meeting."""
        self._sql.change("update_ballot_early_closing", id=ballot_id, is_allowed=is_allowed)

    def discard(self, ballot_id: int, now: datetime) -> bool:
        """Mark an unpublished ballot as discarded; False if published or already discarded."""
        return self._sql.change("discard_ballot", id=ballot_id, at=now) > 0

    def publish(
        self,
        ballot_id: int,
        *,
        opens_at: datetime,
        closes_at: datetime | None = None,
        now: datetime,
        is_weaker: bool = False,
    ) -> bool:
        """Mark a ballot as published; False if it is already published or discarded.

        A `closes_at` of None leaves the deadline unchanged. The caller schedules the opening job.
        """
        params = {"opens_at": opens_at, "closes_at": closes_at, "called_at": now}
        return self._sql.change("publish_ballot", id=ballot_id, is_weaker=is_weaker, **params) > 0

    def unpublish(self, ballot_id: int) -> bool:
        """Undo a publication; False if the ballot has opened or is not published."""
        return self._sql.change("unpublish_ballot", id=ballot_id) > 0

    def withdraw(self, ballot: Ballot, *, actor_ref: str, now: datetime) -> bool:
        """Unpublish an opened ballot, delete its roll and retire its number.

        Returns False if it has a vote or is closed; the caller must then roll back.
        """
        params = {"id": ballot.id, "number": ballot.number}
        self._sql.change("insert_ballot_withdrawal", **params, ref=actor_ref, at=now)
        is_withdrawn = self._sql.change("withdraw_ballot", **params) > 0
        if is_withdrawn:
            self._sql.change("delete_ballot_roll", id=ballot.id)
        return is_withdrawn

    def next_number(self) -> int:
        """Return the number for the next ballot to open; withdrawn numbers are not reused."""
        return int(self._sql.value("next_ballot_number"))

    def count_voting_organisations(self) -> int:
        """Return how many organisations would be on the roll of a remote ballot frozen now."""
        return int(self._sql.value("count_ballot_eligible"))

    def list_eligible_ids(self, meeting_id: int | None = None) -> list[int]:
        """Return the ids of the organisations that would be on a roll frozen now.

        For a meeting these are the voting organisations on its own roll, so that both quorums have
        the same base. That list is empty until check-in opens.
        """
        if meeting_id is None:
            return [row["id"] for row in self._sql.all("list_ballot_eligible_ids")]
        params = {"meeting_id": meeting_id, "is_retroactive": self._is_retroactive(meeting_id)}
        return [row["id"] for row in self._sql.all("list_meeting_ballot_eligible_ids", **params)]

    def _find_retroactive_start(self, meeting_id: int | None) -> datetime | None:
        """Return the start of a meeting that is recorded afterwards; None for any other."""
        meeting = MeetingRepository(self._sql).find(meeting_id) if meeting_id else None
        return meeting.plan.starts if meeting and meeting.is_recorded_retroactively else None

    def _is_retroactive(self, meeting_id: int | None) -> int:
        return int(self._find_retroactive_start(meeting_id) is not None)

    def list_for_meeting(self, meeting_id: int) -> list[Ballot]:
        """Return the meeting's ballots, including unpublished ones, in agenda order."""
        return self._list("list_meeting_ballots", meeting_id=meeting_id)

    def detach_from_meeting(self, ballot_id: int) -> bool:
        """Detach an unpublished ballot, recording its former agenda item; False if not possible."""
        self._sql.change("upsert_detached_ballot", id=ballot_id)
        return self._sql.change("detach_ballot_from_meeting", id=ballot_id) > 0

    def count_eligible(self, ballot: Ballot) -> int:
        """Return the size of the roll or, before the opening, the size it would have now."""
        if ballot.has_opened:
            return ballot.eligible
        return len(self.list_eligible_ids(ballot.meeting_id) or self.list_eligible_ids())

    def count_checked_in(self, meeting_id: int) -> int:
        """Count the voting organisations currently checked in at the meeting."""
        params = {"meeting_id": meeting_id, "is_retroactive": self._is_retroactive(meeting_id)}
        return int(self._sql.value("count_checked_in_ballot_eligible", **params))

    def mark_opened(self, ballot: Ballot, roll: Roll) -> bool:
        """Save the number, roll and hash; False if already opened or not published."""
        values = {"number": ballot.number or None, "eligible": len(roll.organisation_ids)}
        if not self._sql.change("mark_ballot_opened", id=ballot.id, roll_hash=roll.hash, **values):
            return False
        ids_json = json.dumps(sorted(roll.organisation_ids))
        self._sql.change("insert_ballot_roll", ballot_id=ballot.id, organisations=ids_json)
        return True

    def get_roll(self, ballot: Ballot) -> Roll:
        """Return the frozen roll, which is empty before the opening."""
        rows = self._sql.all("list_ballot_roll", ballot_id=ballot.id)
        return Roll(frozenset(row["organisation_id"] for row in rows), ballot.roll_hash)

    def is_on_roll(self, ballot_id: int, organisation_id: int) -> bool:
        params = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        return bool(self._sql.value("is_on_ballot_roll", **params))

    def count_present(self, ballot: Ballot) -> int:
        """Count the organisations on the roll that are checked in; 0 without a meeting."""
        return int(self._sql.value("count_ballot_present", ballot_id=ballot.id))

    def list_seats_without_vote(self, ballot_id: int, ids: Collection[int]) -> list[Seat]:
        """Return those of the organisations in `ids` that are on the roll and have no vote."""
        params = {"ballot_id": ballot_id, "ids": json.dumps(list(ids))}
        return self._sql.list_of("list_ballot_seats_without_vote", seat_from_row, **params)

    def find_vote(self, ballot_id: int, organisation_id: int) -> Vote | None:
        """Return the organisation's current vote, if any."""
        params = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        return self._sql.find("find_vote", _vote_from_row, **params)

    def record_vote(  # noqa: PLR0913 - the columns of a vote
        self,
        ballot_id: int,
        organisation_id: int,
        choice: str,
        *,
        seen: Vote | None,
        ref: str,
        now: datetime,
        manual_source: str = "",
        tracking_code: str | None = None,
        salt: str | None = None,
    ) -> Vote | None:
        """Save and return a vote that supersedes `seen`.

        Args:
            seen: The vote believed to be current; None for a first vote.
            ref: Reference of the person who casts or enters the vote.
            manual_source: A `VoteSource` value if staff enter the vote.

        Returns:
            None if `seen` is outdated or the ballot is not open. The caller must then roll back.
        """
        params = {"ballot_id": ballot_id, "organisation_id": organisation_id, "at": now}
        if seen and not self._sql.change("supersede_vote", **params, seen=seen.id):
            return None
        content = {"choice": choice, "tracking_code": tracking_code, "salt": salt}
        row = self._sql.one("insert_vote", **params, **content, ref=ref, ground=manual_source)
        if row is None:
            return None
        if row["version"] == 1:
            self._sql.change("increment_ballot_turnout", ballot_id=ballot_id)
        return _vote_from_row(row)

    def list_roll_entries(self, ballot_id: int) -> list[RollEntry]:
        """Return the confirmed organisations on the roll with their current votes, by name.

        At a meeting, only those checked in are included.
        """
        ballot = self.find(ballot_id)
        is_retroactive = self._is_retroactive(ballot.meeting_id if ballot else None)
        params = {"ballot_id": ballot_id, "is_retroactive": is_retroactive}
        return self._sql.list_of("list_ballot_roll_entries", _roll_entry_from_row, **params)

    def list_votes(self, ballot_id: int) -> list[Vote]:
        """Return the ballot's current votes, without superseded ones."""
        return self._sql.list_of("list_votes", _vote_from_row, ballot_id=ballot_id)

    def list_roll_call(self, ballot_id: int) -> list[RollCallVote]:
        """Return the roll with each organisation's vote."""
        return self._sql.list_of("list_roll_call_votes", RollCallVote, ballot_id=ballot_id)

    def get_outcome(self, ballot: Ballot) -> Outcome:
        """Compute the outcome from the stored votes or totals, without saving it."""
        if ballot.verdict == Verdict.VOID:
            return void_outcome(ballot)
        if paper_count := PaperCountRepository(self._sql).find(ballot.id):
            return outcome_from_paper(ballot, paper_count)
        attendance = AttendanceRepository(self._sql)
        present = attendance.list_present_ids(ballot.meeting_id, ballot.closed_at)
        votes = self.list_votes(ballot.id)
        secret_choices = SecretVoteRepository(self._sql).get_choices(ballot.id).values()
        return outcome_from_votes(
            ballot, self.get_roll(ballot), votes, present=present, secret_choices=secret_choices
        )

    def close(self, ballot_id: int, *, at: datetime) -> bool:
        """Stop accepting votes and freeze the names; False if already closed or never opened."""
        self._sql.change("freeze_ballot_roll_names", id=ballot_id)
        return self._sql.change("close_ballot", id=ballot_id, closed_at=at) > 0

    def save_verdict(self, ballot_id: int, verdict: str, *, took_part: int) -> bool:
        """Save the verdict and turnout; False if the ballot is not closed or already has one."""
        params = {"verdict": verdict, "took_part": took_part}
        return self._sql.change("update_ballot_verdict", id=ballot_id, **params) > 0

    def mark_final(self, ballot_id: int, now: datetime) -> bool:
        """Make a result final; False if the ballot is not counted or already final."""
        return self._sql.change("mark_ballot_final", id=ballot_id, at=now) > 0

    def stop(self, ballot_id: int, now: datetime, *, journalled_number: int | None) -> bool:
        """Close a ballot and remove its verdict and decision; False if it has not opened."""
        self._sql.change("delete_ballot_decision", id=ballot_id)
        return self._sql.change("stop_ballot", id=ballot_id, at=now, number=journalled_number) > 0

    def list_stopped(self) -> list[Ballot]:
        return self._sql.list_of("list_stopped_ballots", _ballot_from_row)

    def void(self, ballot_id: int, reason: str, now: datetime) -> bool:
        """Give a ballot the final verdict VOID; False if it is not closed or already final."""
        return self._sql.change("void_ballot", id=ballot_id, reason=reason, at=now) > 0

    def list_all_votes(self, ballot_id: int) -> list[Vote]:
        """Return the ballot's votes, including superseded ones."""
        return self._sql.list_of("list_all_votes", _vote_from_row, ballot_id=ballot_id)

    def get_roll_names(self, ballot_id: int) -> dict[int, str]:
        """Return the names frozen at the closing, by organisation id."""
        return dict(self._sql.all("list_ballot_roll_names", ballot_id=ballot_id))

    def find_id_by_number(self, number: int) -> int | None:
        ballot_id: int | None = self._sql.value("find_ballot_id_by_number", number=number)
        return ballot_id

    def list_roll_changes(self, ballot_id: int) -> list[RollChange]:
        """Compare an opened ballot's voters with those of the previous one; [] for the first."""
        previous_id = self._sql.value("find_previous_ballot_id", id=ballot_id)
        if previous_id is None:
            return []
        ids = {"id": ballot_id, "previous_id": previous_id}
        return self._sql.list_of("list_roll_changes", RollChange, **ids)

    def list_voters(self, ballot_id: int) -> list[Invitee]:
        """Return one item per representative and confirmed organisation on the roll."""
        return self._sql.list_of("list_ballot_voters", invitee_from_row, ballot_id=ballot_id)

    def list_non_voters(self, ballot_id: int) -> list[Invitee]:
        """Return the representatives of organisations on the roll that have not voted.

        At a meeting, only organisations that are checked in are included.
        """
        return self._sql.list_of("list_ballot_non_voters", invitee_from_row, ballot_id=ballot_id)

    def list_non_voters_for_person(self, ballot_id: int, person_id: int) -> list[Invitee]:
        """Return the items of `list_non_voters` for the organisations this person represents."""
        params = {"ballot_id": ballot_id, "person_id": person_id}
        return self._sql.list_of("list_ballot_non_voters_for_person", invitee_from_row, **params)

    def list_result_recipients(self) -> list[MessageRecipient]:
        """Return each representative of a confirmed organisation once, observers included."""
        return self._sql.list_of("list_ballot_result_recipients", recipient_from_row)

    def list_pending_votes(self, person_id: int, now: datetime) -> list[tuple[Ballot, str]]:
        """Return up to 20 (ballot, organisation name) pairs awaiting the person's vote."""
        rows = self._sql.all("list_pending_votes", person_id=person_id, now=now)
        return [(_ballot_from_row(row), row["organisation"]) for row in rows]


def _options_json(options: tuple[Option, ...]) -> str:
    return json.dumps([[option.key, option.title] for option in options], ensure_ascii=False)


def _roll_entry_from_row(row: Any) -> RollEntry:  # noqa: ANN401 - untyped database row
    vote = None if row["id"] is None else _vote_from_row(row)
    needs_manual_entry = bool(row["needs_manual_entry"])
    return RollEntry(row["organisation_id"], row["short_name"], vote, needs_manual_entry)


def _ballot_from_row(row: Any) -> Ballot:  # noqa: ANN401 - untyped database row
    """Blank what cannot be read in a tampered row, so that the ballot can be listed and voided."""
    try:
        return _parse_ballot(row)
    except (ValueError, TypeError, OverflowError, RecursionError):
        values = {name: _readable_value(name, row[name]) for name in row.keys()}  # noqa: SIM118 - a row yields values
        blanks = {
            "kind": BallotKind.FOR_AGAINST,
            "options": "[]",
            "procedure": "open",
        }
        roll_hash = row["roll_hash"] and "unreadable"
        terms = asdict(ClusterRules().terms)
        return _parse_ballot(values | blanks | terms | {"roll_hash": roll_hash})


def _readable_value(column: str, value: object) -> object:
    is_readable = value is None or (isinstance(value, int) and 0 <= value < _MAX_MICROS)
    return value if is_readable or column in {"title", "question", "verdict", "void_reason"} else 0


def _parse_ballot(row: Any) -> Ballot:  # noqa: ANN401 - untyped database row
    return from_row(
        Ballot,
        row,
        number=row["number"] or 0,
        options=tuple(Option(key, title) for key, title in json.loads(row["options"])),
        terms=from_row(VotingTerms, row),
        item=row["agenda_item"] or 0,
        minutes=row["minutes_open"],
    )
