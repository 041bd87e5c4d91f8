"""Commits to ballots in the journal, and compares the tables with those commitments.

A commitment is the SHA-256 of one part of a ballot, written into a journal entry. The journal
cannot be rewritten, so every later version must compute the same hash from the same rows. What is
hashed is therefore written out field by field, and never derived from a class.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, NamedTuple, get_args

from bot.features.assembly.counting.ballot_file import digest, file_sha256, write_ballot_file
from bot.features.assembly.counting.choices import list_places, winning_options
from bot.features.assembly.counting.summary import summarise_count
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    Bilingual,
    Decision,
    Outcome,
    Verdict,
    Vote,
)

if TYPE_CHECKING:
    from bot.framework.request import Context
    from storage.store import Store

Part = Literal["definition", "result", "final"]
"""What `commit` can commit to: the words, rules and roll; the count; and finality."""

GARBAGE_ERRORS = (ValueError, TypeError, LookupError, AttributeError, OverflowError)
"""What reading or counting a tampered row can raise."""
_SUFFIX = "_sha256"
"""A journal detail "<part>_sha256" commits to that part of a ballot, until a later one does."""
_FORMAT_DETAIL = "format"
"""The journal detail with the key in `FORMATS`. An entry without it is in format 1."""


@dataclass(frozen=True)
class CommitmentFormat:
    """The JSON data that is hashed for a ballot's definition and for a vote."""

    describe_definition: Callable[[Ballot, BallotBox], object]
    describe_vote: Callable[[Vote], object]


def _describe_definition_1(ballot: Ballot, box: BallotBox) -> object:
    options = [{"key": option.key, "title": option.title} for option in ballot.options]
    terms = {
        "quorum": ballot.terms.quorum,
        "threshold": ballot.terms.threshold,
        "base": ballot.terms.base,
        "legal_force": ballot.terms.legal_force,
    }
    words = [ballot.question, options, ballot.wording_version]
    rules = [ballot.kind, ballot.procedure, ballot.seats, ballot.max_marks, terms]
    effect = [ballot.is_procedural, ballot.subject_kind, ballot.subject_id]
    origin = [ballot.meeting_id, ballot.previous_id, ballot.opened_at]
    roll = sorted(
        (entry.organisation_id, entry.is_left_out, entry.representative_ids) for entry in box.roll
    )
    return [words, rules, effect, origin, roll, ballot.left_out_reason]


def _describe_definition_2(ballot: Ballot, box: BallotBox) -> object:
    """Add the resolutions and the hints to format 1."""
    options = []
    for option in ballot.options:
        options.append([_describe_words(option.hint), _describe_words(option.resolution)])
    resolutions = [ballot.resolution, _describe_words(ballot.subject_resolution)]
    return [_describe_definition_1(ballot, box), resolutions, options]


def _describe_words(words: Bilingual | None) -> object:
    if words is None:
        return None
    return {"ru": words.ru, "en": words.en}


def _describe_vote_1(vote: Vote) -> object:
    return {
        "organisation_id": vote.organisation_id,
        "choice": vote.choice,
        "source": vote.source,
        "person_id": vote.person_id,
        "at": vote.at,
        "tracking_code": vote.tracking_code,
        "salt": vote.salt,
    }


FORMATS = {
    1: CommitmentFormat(_describe_definition_1, _describe_vote_1),
    2: CommitmentFormat(_describe_definition_2, _describe_vote_1),
}
"""By number. A released format never changes: to commit to another field, add the next one.

New commitments use the highest number, and each old one is checked in the format that it names.
Format 1 stays because a cluster's journal may have such entries, and is never rewritten.
"""


class _Commitment(NamedTuple):
    sha256: str
    format_number: int


def ballot_file(store: Store, ballot: Ballot) -> str:
    """Return the file of a counted ballot. It is built from the tables, and not stored."""
    return write_ballot_file(ballot, store.votes.load_box(ballot))


def _hash_part(
    part: Part, ballot: Ballot, box: BallotBox, format_number: int, *, file_hash: str = ""
) -> str:
    """Return the hash of a part; that of None for a stage which the ballot has not reached.

    `file_hash` is that of the ballot's file, if the caller has just written it from this box.
    """
    if part == "definition":
        return digest(FORMATS[format_number].describe_definition(ballot, box))
    if part == "result" and (ballot.verdict or ballot.closed_at):
        return digest([ballot.verdict, file_hash or file_sha256(write_ballot_file(ballot, box))])
    if part == "final":
        return _hash_finality(ballot)
    return digest(None)


def _hash_finality(ballot: Ballot) -> str:
    if ballot.final_at or ballot.file_sha256:
        return digest([ballot.final_at, ballot.file_sha256])
    return digest(None)


def _hash_vote(vote: Vote, format_number: int) -> str:
    return digest(FORMATS[format_number].describe_vote(vote))


def _hash_decision(store: Store, ballot_id: int) -> str:
    """Return the hash of a ballot's entry in the register; that of None if it has none."""
    entry = store.decisions.find_for_ballot(ballot_id)
    if entry is None:
        return digest(None)
    return digest([entry.year, entry.number, entry.decided_on.isoformat(), entry.winners])


def commit(context: Context, action: str, ballot: Ballot, part: Part) -> None:
    """Journal an action with the present state of one part of a ballot."""
    format_number = max(FORMATS)
    if part == "final":  # no vote has to be read for it
        sha256 = _hash_finality(ballot)
    else:
        sha256 = _hash_part(part, ballot, context.store.votes.load_box(ballot), format_number)
    details: dict[str, str | int] = {part + _SUFFIX: sha256, _FORMAT_DETAIL: format_number}
    context.audit(action, ballot=ballot.id, **details)


def commit_votes(
    context: Context, ballot: Ballot, saved: Iterable[Vote], removed_ids: Iterable[int] = ()
) -> None:
    """Journal votes in one entry. An open one is salted, and a secret one has no choice."""
    format_number = max(FORMATS)
    hashes: dict[int, str | None] = dict.fromkeys(removed_ids)
    for vote in saved:
        hashes[vote.organisation_id] = _hash_vote(vote, format_number)
    details: dict[str, str | int] = {"votes": json.dumps(hashes), _FORMAT_DETAIL: format_number}
    context.audit("votes saved", ballot=ballot.id, **details)


def commit_decision(context: Context, ballot: Ballot) -> None:
    """Journal the number, date and words under which a ballot's decision was registered."""
    sha256 = _hash_decision(context.store, ballot.id)
    context.audit("decision registered", ballot=ballot.id, decision_sha256=sha256)


def commit_typed_decision(context: Context, decision: Decision) -> None:
    """Journal the clause, date and words under which a typed resolution was registered."""
    sha256 = _hash_typed_decision(decision)
    context.audit("typed decision registered", decision=decision.id, sha256=sha256)


def _hash_typed_decision(decision: Decision) -> str:
    place = [decision.agenda_item_id, decision.clause]
    return digest([place, decision.decided_on.isoformat(), decision.text])


def list_altered_typed_ids(store: Store) -> list[int]:
    """Return the ids of the typed decisions that differ from the journal, or are missing."""
    committed = {}
    for entry in store.journal.list_typed_decisions():
        committed[entry.details["decision"]] = entry.details["sha256"]
    stored = {}
    for decision in store.decisions.list_typed_of_all_meetings():
        stored[decision.id] = _hash_typed_decision(decision)
    differing = committed.items() ^ stored.items()
    return sorted({decision_id for decision_id, _sha256 in differing})


def verify(context: Context, ballot_id: int) -> list[str]:
    """Return `find_mismatches`, and have `VerificationWorker` store them if they are news.

    The caller could not: it may be a read, and its refusal would roll a write back.
    """
    mismatches = find_mismatches(context.store, ballot_id)
    if context.store.ballots.is_check_outdated(ballot_id, mismatches):
        context.app.unsaved_ballot_checks.add(ballot_id)
    return mismatches


def find_mismatches(store: Store, ballot_id: int) -> list[str]:
    """Return the parts of a ballot that differ from the journal, or ["data"] if it is unreadable.

    The parts are "definition", "votes", "result", "final" and "decision", or else "summary" if only
    the stored `CountSummary` is wrong. This reads and hashes every vote, so no screen may call it.
    The journal's own hash chain is not verified here.
    """
    try:
        return _compare(store, ballot_id)
    except GARBAGE_ERRORS:
        return ["data"]


def _compare(store: Store, ballot_id: int) -> list[str]:
    committed_parts, committed_votes = _read_commitments(store, ballot_id)
    ballot = store.ballots.find(ballot_id)
    if ballot is None:  # only a ballot without votes may be deleted
        return ["votes"] if committed_votes else []
    is_counted = "result" in committed_parts or ballot.verdict is not None
    if ballot.cancel_reason and not is_counted:
        return []
    if ballot.opened_at is None and not committed_parts:
        return []
    return _compare_box(store, ballot, committed_parts, committed_votes)


def _compare_box(
    store: Store,
    ballot: Ballot,
    committed_parts: dict[str, _Commitment],
    committed_votes: dict[int, _Commitment],
) -> list[str]:
    box = store.votes.load_box(ballot)
    summary = None
    file_hash = ""
    if ballot.verdict:
        summary = summarise_count(ballot, box)
        file_hash = summary.file_sha256
    no_commitment = _Commitment(digest(None), max(FORMATS))
    mismatches: list[str] = []
    for part in get_args(Part):
        commitment = committed_parts.get(part, no_commitment)
        sha256 = _hash_part(part, ballot, box, commitment.format_number, file_hash=file_hash)
        if sha256 != commitment.sha256:
            mismatches.append(part)
    if not _has_committed_votes(ballot, box, committed_votes):
        mismatches.append("votes")
    if _hash_decision(store, ballot.id) != committed_parts.get("decision", no_commitment).sha256:
        mismatches.append("decision")
    if mismatches or summary is None:
        return mismatches
    if store.ballots.has_other_summary(ballot.id, summary):
        return ["summary"]
    return []


def _read_commitments(
    store: Store, ballot_id: int
) -> tuple[dict[str, _Commitment], dict[int, _Commitment]]:
    """Return the latest commitments to the parts, by name, and to the votes, by organisation id."""
    parts = {}
    votes: dict[int, _Commitment] = {}
    for entry in store.journal.list_for_ballot(ballot_id):
        format_number = entry.details.get(_FORMAT_DETAIL, 1)
        for name, sha256 in entry.details.items():
            if name.endswith(_SUFFIX):
                parts[name.removesuffix(_SUFFIX)] = _Commitment(sha256, format_number)
        vote_hashes = json.loads(entry.details.get("votes", "{}"))
        for organisation_id, sha256 in vote_hashes.items():
            if sha256 is None:  # the vote was removed
                votes.pop(int(organisation_id), None)
            else:
                votes[int(organisation_id)] = _Commitment(sha256, format_number)
    return parts, votes


def _has_committed_votes(ballot: Ballot, box: BallotBox, committed: dict[int, _Commitment]) -> bool:
    """Return whether the box holds exactly these votes, and nothing else that would be counted."""
    if box.votes.keys() != committed.keys():
        return False
    for organisation_id, commitment in committed.items():
        if _hash_vote(box.votes[organisation_id], commitment.format_number) != commitment.sha256:
            return False
    secret_count = len(box.votes) if ballot.is_secret else 0
    if len(box.secret_choices) != secret_count:
        return False
    may_have_totals = ballot.verdict is not None and not box.votes
    return may_have_totals or ballot.paper_count is None


def list_registered_titles(ballot: Ballot, outcome: Outcome) -> list[str] | None:
    """Return the lines of `Decision.winners`, or None if nothing enters the register."""
    if ballot.is_procedural:
        return None
    if outcome.verdict is Verdict.ORDERED:
        return list_places(ballot, outcome)
    if not outcome.winners:
        return None
    return [option.title for option in winning_options(ballot, outcome)]
