"""Compares a ballot's tables with the journal, and computes what the journal commits to."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.ballots.opening.rules import definition_hash
from bot.ballots.overview.rules import Ballot
from bot.ballots.quorum_and_counting.rules import Verdict, effective_votes
from bot.ballots.verification import rules
from bot.ballots.verification.ballot_file import describe_result
from bot.ballots.verification.rules import JournalEntry, JournalledBallot, digest
from bot.ballots.voting.rules import UNDISCLOSED_CHOICE, check_is_valid_choice, vote_commitment
from bot.refusal import Refusal

if TYPE_CHECKING:
    from storage.store import Store

GARBAGE_ERRORS = (ValueError, TypeError, LookupError, AttributeError, OverflowError, RecursionError)
"""What reading or counting a tampered row can raise."""

_END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)


def _read_decision(store: Store, ballot: Ballot) -> object:
    if (decision := store.decisions.find_for_ballot(ballot.id)) is None:
        return None
    reference = [decision.year, decision.number, decision.on.isoformat()]
    return [*reference, decision.title, decision.text, decision.option_key, decision.option_title]


def _read_final(store: Store, ballot: Ballot) -> object:
    content = store.ballot_files.find(ballot.id)
    values = [ballot.final_at, ballot.file_sha256, content and sha256(content.encode()).hexdigest()]
    return values if any(values) else None


def _read_paper(store: Store, ballot: Ballot) -> object:
    count = store.paper_counts.find(ballot.id)
    return count and [count.issued, count.invalid, count.totals]


def _read_wording(store: Store, ballot: Ballot) -> object:
    decision = store.decisions.find_for_ballot(ballot.id)
    return (decision and decision.resolution) or None


def _list_present_ids(store: Store, ballot: Ballot) -> list[int]:
    present = store.attendance.list_present_ids(ballot.meeting_id, ballot.closed_at or _END_OF_TIME)
    return sorted(present & store.ballots.get_roll(ballot).organisation_ids)


_PARTS: dict[str, Callable[[Store, Ballot], object]] = {
    "closing": lambda _store, ballot: ballot.closed_at,
    "names": lambda store, ballot: store.ballots.get_roll_names(ballot.id),
    "choices": lambda store, ballot: store.secret_votes.get_choices(ballot.id),
    "paper": _read_paper,
    "teller": lambda store, ballot: store.reviews.find_teller_id(ballot.id),
    "tally": lambda store, ballot: [
        ballot.took_part,
        describe_result(store.ballots.get_outcome(ballot)),
    ],
    "review": lambda store, ballot: store.reviews.find_stored(ballot.id),
    "decision": _read_decision,
    "wording": _read_wording,
    "final": _read_final,
}
"""The data behind each commitment. Changing it would invalidate the commitments already made."""


def compute_commitments(store: Store, ballot_id: int, *parts: str) -> dict[str, str]:
    """Return the journal details that commit to the current state of these parts of a ballot."""
    ballot, details = store.ballots.get(ballot_id), {}
    for part in parts:
        try:
            value = digest(_PARTS[part](store, ballot))
        except GARBAGE_ERRORS:
            value = "unreadable"
        details[part + rules.COMMITMENT_SUFFIX] = value
    return details


def load_journalled_ballot(store: Store, ballot_id: int) -> JournalledBallot:
    """Replay the ballot's entries. Unreadable ones are left to `find_mismatches`."""
    try:
        return rules.replay_ballot(store.journal.list_for_ballot(ballot_id))
    except GARBAGE_ERRORS:
        return rules.replay_ballot([])


def find_mismatches(store: Store, ballot_id: int, *, check_chain: bool = True) -> list[str]:
    """Return the names of the parts of a ballot that differ from the journal or cannot be read.

    Polls are exempt.

    Args:
        check_chain: Also verify the hash chain from the first entry relied on: to the last one if
            the result is final, otherwise to the head. False if the caller verifies all of it.
    """
    ballot = store.ballots.find(ballot_id)
    try:
        entries = store.journal.list_for_ballot(ballot_id)
        state = rules.replay_ballot(entries)
        meeting_id = ballot.meeting_id if ballot and state.opening else None
        attendance = rules.select_attendance(store.journal.list_for_meeting(meeting_id or 0))
    except GARBAGE_ERRORS:
        return ["journal"]
    if ballot is None:
        return ["definition"] if state.opening else []
    checks = _list_checks(store, ballot, state, attendance)
    if state.opening and not state.is_void:
        checks["entries"] = lambda: rules.match_staff_entries(
            store.staff_entries.list_stored(ballot), [*entries, *attendance]
        )
    if check_chain and state.opening:
        numbers = [entry.number for entry in (*entries, *attendance)]
        first, last = min(numbers), max(numbers) + 1 if state.is_final else None
        checks["journal"] = lambda: store.journal.verify(first, last).first_broken is None
    return [name for name, check in checks.items() if not _passes(check)]


def _passes(check: Callable[[], bool]) -> bool:
    try:
        return check()
    except (*GARBAGE_ERRORS, Refusal):
        return False


def _list_checks(
    store: Store, ballot: Ballot, state: JournalledBallot, attendance: Sequence[JournalEntry]
) -> dict[str, Callable[[], bool]]:
    def is_as_committed(part: str) -> bool:
        return digest(_PARTS[part](store, ballot)) == state.commitments[part]

    checks: dict[str, Callable[[], bool]] = {"decision": partial(is_as_committed, "decision")}
    if state.opening is None:
        has_no_trace = not (ballot.has_opened or state.votes)
        return checks | {"definition": lambda: ballot.is_poll or has_no_trace}
    if state.is_void:
        return checks | {"verdict": lambda: ballot.verdict == Verdict.VOID}
    opening, voter_ids = state.opening.details, {id_ for id_, _version in state.votes}

    def has_same_definition() -> bool:
        roll = store.ballots.get_roll(ballot).organisation_ids
        is_same = definition_hash(ballot, roll) == ballot.roll_hash == opening["hash"]
        return is_same and ballot.eligible == len(roll)

    def has_same_attendance() -> bool:
        present = rules.replay_attendance(attendance, ballot.closed_at or _END_OF_TIME)
        roll = store.ballots.get_roll(ballot).organisation_ids
        return sorted(present & roll) == _list_present_ids(store, ballot)

    def has_same_verdict() -> bool:
        recounted = ballot.verdict and store.ballots.get_outcome(ballot).verdict
        return ballot.verdict == state.verdict == recounted

    return {
        "definition": has_same_definition,
        "deadline": lambda: (ballot.first_closes_at and ballot.closes_at) == state.extended_until,
        "votes": partial(_has_same_votes, store, ballot, state),
        "turnout": lambda: bool(state.verdict) or ballot.took_part == len(voter_ids),
        "attendance": has_same_attendance,
        "verdict": has_same_verdict,
        **{part: partial(is_as_committed, part) for part in _PARTS if part in state.commitments},
        "stopped": lambda: not (state.is_stopped or ballot.stopped_at),
    }


def _has_same_votes(store: Store, ballot: Ballot, state: JournalledBallot) -> bool:
    """Compare every version of every vote, and require that exactly the last ones count."""
    stored = {
        (vote.organisation_id, vote.version): (
            None if ballot.is_secret else vote_commitment(ballot.id, vote),
            vote.manual_source,
        )
        for vote in store.ballots.list_all_votes(ballot.id)
    }
    last_versions = dict(sorted(state.votes.keys()))
    current = store.ballots.list_votes(ballot.id)
    counted = {id_: vote.version for id_, vote in effective_votes(ballot, current).items()}
    secret_choices = store.secret_votes.get_choices(ballot.id)
    choices = Counter(vote.choice for vote in current)
    if ballot.is_secret:
        if choices != Counter({UNDISCLOSED_CHOICE: len(secret_choices)}):
            return False
        choices = Counter(secret_choices.values())
    elif secret_choices:
        return False
    for choice in choices:
        check_is_valid_choice(ballot, choice)
    return stored == state.votes and counted == last_versions and len(current) == len(counted)
