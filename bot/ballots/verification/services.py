"""Commits to a ballot in the journal, publishes its file, and stops or voids it."""

from __future__ import annotations

from datetime import datetime
from hashlib import sha256

from bot.ballots.overview.rules import Ballot
from bot.ballots.staff_entries.views import with_review
from bot.ballots.verification import views
from bot.ballots.verification.ballot_file import BallotRecords, write_ballot_file
from bot.ballots.verification.comparison import (
    compute_commitments,
    find_mismatches,
    load_journalled_ballot,
)
from bot.ballots.verification.rules import VoidReason
from bot.refusal import Refusal
from bot.ui.problems import Problem
from bot.ui.request import Context, Recipient
from bot.ui.screen import Text


def close_and_commit(context: Context, ballot_id: int, *, at: datetime) -> str:
    """Close a ballot, commit to what is now frozen, and return the journal entry's hash.

    Returns "" if the ballot is not open.
    """
    if not context.store.ballots.close(ballot_id, at=at):
        return ""
    frozen = compute_commitments(context.store, ballot_id, "closing", "names", "choices", "teller")
    return context.audit("ballot closed", ballot=ballot_id, **frozen)


def stop_on_mismatch(context: Context, ballot_id: int) -> bool:
    """Return whether a ballot differs from the journal.

    If so, and its result is not final, it is closed without a verdict and the organisers are
    alerted. It then stays stopped until it is voided, even if the change is undone.
    """
    store = context.store
    if not (mismatches := find_mismatches(store, ballot_id)):
        return False
    state = load_journalled_ballot(store, ballot_id)
    is_journal_usable = state.opening and "journal" not in mismatches
    ballot = store.ballots.find(ballot_id)
    if ballot is None or state.is_final or (ballot.final_at and not is_journal_usable):
        return True
    number = state.opening.details["number"] if state.opening else None
    if store.ballots.stop(ballot_id, context.now, journalled_number=number):
        if not state.is_stopped:
            context.audit("ballot stopped", ballot=ballot_id, parts=", ".join(mismatches))
        notice = views.stopped_screen(store.ballots.get(ballot_id), may_void=True)
        context.notify_organisers(notice, kind="ballot stopped", key=str(ballot_id))
    return True


def void_ballot(context: Context, ballot: Ballot, reason: VoidReason) -> str:
    """End a closed ballot with the verdict VOID, after which it can be repeated.

    Notifies its voters and the organisers, except the actor. Returns the journal entry's hash.

    Raises:
        Refusal: If the ballot is not closed or its result is final.
    """
    store = context.store
    if not store.ballots.void(ballot.id, reason, context.now):
        raise Refusal("ballot-not-to-void")
    entry_hash = context.audit("ballot voided", ballot=ballot.id, reason=reason)
    people: list[Recipient] = [*store.ballots.list_voters(ballot.id), *store.organisers.list_all()]
    ballot = store.ballots.get(ballot.id)
    notice = with_review(views.void_screen(ballot), ballot, store.reviews.get(ballot))
    context.notify_all(
        people, notice, kind="ballot voided", key=str(ballot.id), exclude_id=context.actor_id
    )
    return entry_hash


def publish_ballot_file(context: Context, ballot: Ballot) -> Ballot:
    """Store the file of a final result, commit to it and to the decision, and reload the ballot."""
    store = context.store
    if ballot.is_poll:
        return ballot
    records = BallotRecords(
        store.ballots.get_roll_names(ballot.id),
        store.attendance.list_present_ids(ballot.meeting_id, ballot.closed_at),
        store.ballots.list_votes(ballot.id),
        store.secret_votes.get_choices(ballot.id),
        store.paper_counts.find(ballot.id),
        store.reviews.get(ballot),
    )
    content = write_ballot_file(ballot, records, store.ballots.get_outcome(ballot))
    file_hash = sha256(content.encode()).hexdigest()
    store.ballot_files.add(ballot.id, content, file_hash)
    commitments = compute_commitments(store, ballot.id, "decision", "final")
    context.audit("ballot file published", ballot=ballot.id, sha256=file_hash, **commitments)
    return store.ballots.get(ballot.id)


def find_altered_ballots(context: Context) -> list[Problem]:
    """Return a problem for each ballot that differs from the journal, whose chain is trusted."""
    problems = []
    for ballot_id in context.store.journal.list_ballot_ids():
        if mismatches := find_mismatches(context.store, ballot_id, check_chain=False):
            ballot = context.store.ballots.find(ballot_id)
            number, parts = (ballot and ballot.number) or 0, ", ".join(mismatches)
            text = Text.of("problem-ballot-altered", number=number, id=ballot_id, parts=parts)
            problems.append(Problem(text))
    return problems
