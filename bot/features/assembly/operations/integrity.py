"""Commits to ballots in the journal, and compares the tables with those commitments."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from dataclasses import asdict
from typing import TYPE_CHECKING

from bot.features.assembly.counting.ballot_file import digest, file_sha256, write_ballot_file
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import Ballot, BallotBox, Vote

if TYPE_CHECKING:
    from bot.framework.request import Context
    from storage.store import Store

_GARBAGE_ERRORS = (ValueError, TypeError, LookupError, AttributeError, OverflowError)
"""What reading or counting a tampered row can raise."""
_SUFFIX = "_sha256"
"""A journal detail "<part>_sha256" commits to that part of a ballot, until a later one does."""


def ballot_file(store: Store, ballot: Ballot) -> str:
    """Return the file of a counted ballot. It is built from the tables, and not stored."""
    return write_ballot_file(ballot, store.votes.load_box(ballot))


def _definition(ballot: Ballot, box: BallotBox) -> object:
    roll = sorted((e.organisation_id, e.is_left_out, e.representative_ids) for e in box.roll)
    rules = [ballot.kind, ballot.procedure, ballot.seats, ballot.max_marks, asdict(ballot.terms)]
    options = [asdict(option) for option in ballot.options]
    effect = [ballot.is_procedural, ballot.subject_kind, ballot.subject_id]
    origin = [ballot.meeting_id, ballot.previous_id, ballot.opened_at]
    words = [ballot.question, options, ballot.wording_version]
    return [words, rules, effect, origin, roll, ballot.left_out_reason]


def _result(ballot: Ballot, box: BallotBox) -> object:
    if not (ballot.verdict or ballot.closed_at):
        return None
    return [ballot.verdict, file_sha256(write_ballot_file(ballot, box))]


_PARTS: dict[str, Callable[[Ballot, BallotBox], object]] = {
    "definition": _definition,
    "result": _result,
    "final": lambda ballot, _box: (
        (ballot.final_at or ballot.file_sha256) and [ballot.final_at, ballot.file_sha256]
    ),
}


def commit(context: Context, action: str, ballot: Ballot, part: str) -> None:
    """Journal an action with the present state of one part: "definition", "result" or "final"."""
    box = context.store.votes.load_box(ballot)
    details = {part + _SUFFIX: digest(_PARTS[part](ballot, box))}
    context.audit(action, ballot=ballot.id, **details)


def commit_votes(
    context: Context, ballot: Ballot, saved: Iterable[Vote], removed_ids: Iterable[int] = ()
) -> None:
    """Journal votes in one entry. An open one is salted, and a secret one has no choice."""
    commitments: dict[int, str | None] = dict.fromkeys(removed_ids)
    commitments |= {vote.organisation_id: digest(asdict(vote)) for vote in saved}
    context.audit("votes saved", ballot=ballot.id, votes=json.dumps(commitments))


def commit_decision(context: Context, ballot: Ballot) -> None:
    """Journal the number, date and words under which a ballot's decision was registered."""
    commitment = digest(_read_decision(context.store, ballot.id))
    context.audit("decision registered", ballot=ballot.id, decision_sha256=commitment)


def _read_decision(store: Store, ballot_id: int) -> object:
    entry = store.decisions.find_for_ballot(ballot_id)
    return entry and [entry.year, entry.number, entry.decided_on.isoformat(), entry.winners]


def find_mismatches(store: Store, ballot_id: int) -> list[str]:
    """Return the parts of a ballot that differ from the journal, or ["data"] if it is unreadable.

    The parts are "definition", "votes", "result", "final" and "decision". The journal's own hash
    chain is not verified here.
    """
    try:
        return _compare(store, ballot_id)
    except _GARBAGE_ERRORS:
        return ["data"]


def _compare(store: Store, ballot_id: int) -> list[str]:
    committed: dict[str, str] = {}
    votes: dict[str, str | None] = {}
    for entry in store.journal.list_for_ballot(ballot_id):
        votes |= json.loads(entry.details.get("votes", "{}"))
        committed |= {
            name.removesuffix(_SUFFIX): value
            for name, value in entry.details.items()
            if name.endswith(_SUFFIX)
        }
    committed_votes = {int(id_): value for id_, value in votes.items() if value}
    ballot = store.ballots.find(ballot_id)
    if ballot is None:
        return ["votes"] if committed_votes else []
    is_counted = "result" in committed or ballot.verdict is not None
    if (ballot.cancel_reason and not is_counted) or not (ballot.opened_at or committed):
        return []

    box = store.votes.load_box(ballot)
    mismatches = [
        part
        for part, read in _PARTS.items()
        if digest(read(ballot, box)) != committed.get(part, digest(None))
    ]
    stored_votes = {id_: digest(asdict(vote)) for id_, vote in box.votes.items()}
    secret_count = len(box.votes) if ballot.is_secret else 0
    has_stray_totals = ballot.paper_count and not (ballot.is_on_paper and ballot.verdict)
    if (
        stored_votes != committed_votes
        or len(box.secret_choices) != secret_count
        or has_stray_totals
    ):
        mismatches.append("votes")
    if digest(_read_decision(store, ballot_id)) != committed.get("decision", digest(None)):
        mismatches.append("decision")
    return mismatches


def list_registered_titles(ballot: Ballot, box: BallotBox) -> list[str] | None:
    """Return the winners' titles ([] for a motion), or None if nothing enters the register."""
    outcome = count_box(ballot, box)
    if ballot.is_procedural or not outcome.winners:
        return None
    return [option.title for option in winning_options(ballot, outcome)]
