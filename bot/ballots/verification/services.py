"""Commits to a ballot in the journal, publishes its file, and stops or voids it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from hashlib import sha256

from bot.ballots.overview.rules import Ballot
from bot.ballots.quorum_and_counting.rules import PaperCount
from bot.ballots.staff_entries.views import with_review
from bot.ballots.verification import views
from bot.ballots.verification.ballot_file import BallotRecords, write_ballot_file
from bot.ballots.verification.comparison import (
    GARBAGE_ERRORS,
    compute_commitments,
    find_mismatches,
    load_journalled_ballot,
)
from bot.ballots.verification.rules import VoidReason
from bot.ballots.voting.rules import make_tracking_code, vote_commitment
from bot.refusal import Refusal
from bot.ui.problems import Problem
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Text

UPGRADE_JOB = "ballot commitment"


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
    _commit_to_old_ballot(context, ballot_id)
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
    totals = store.paper_counts.find(ballot.id)
    if hands := store.headcounts.find(ballot.id):
        totals = PaperCount(hands.present, 0, hands.totals)
    records = BallotRecords(
        store.ballots.get_roll_names(ballot.id),
        store.attendance.list_present_ids(ballot.meeting_id, ballot.closed_at),
        store.ballots.list_votes(ballot.id),
        store.secret_votes.get_choices(ballot.id),
        totals,
        store.reviews.get(ballot),
    )
    content = write_ballot_file(ballot, records, store.ballots.get_outcome(ballot))
    file_hash = sha256(content.encode()).hexdigest()
    store.ballot_files.add(ballot.id, content, file_hash)
    commitments = compute_commitments(store, ballot.id, "decision", "final")
    context.audit("ballot file published", ballot=ballot.id, sha256=file_hash, **commitments)
    return store.ballots.get(ballot.id)


def commit_to_old_ballots(job: JobContext) -> None:
    """Commit to what earlier releases did not journal. Migrations schedule this job."""
    store = job.store
    for entry in store.staff_entries.list_unjournalled():
        job.audit("entry made", **entry.journal_details, commitment=entry.commitment)
    for ballot_id in store.journal.list_ballot_ids():
        _commit_to_old_ballot(job, ballot_id)
        state = load_journalled_ballot(store, ballot_id)
        if state.opening and "review" not in state.commitments and store.ballots.find(ballot_id):
            review = compute_commitments(store, ballot_id, "review", "teller")
            job.audit("review committed", ballot=ballot_id, **review)


def _commit_to_old_ballot(context: Context, ballot_id: int) -> None:
    """Only the journal says whether this is still due, so no edit of a table can repeat it."""
    store, new_ref = context.store, context.app.new_ref
    if not load_journalled_ballot(store, ballot_id).awaits_upgrade:
        return
    if (ballot := store.ballots.find(ballot_id)) is None:
        context.audit("ballot committed", ballot=ballot_id)
        return
    parts = ["closing", "headcount", "decision", "wording", "final"]
    parts += ["names"] if ballot.closed_at else []
    parts += ["tally"] if ballot.verdict else []
    store.ballots.mark_verifiable(ballot_id, context.now)
    context.audit(
        "ballot committed", ballot=ballot_id, **compute_commitments(store, ballot_id, *parts)
    )
    with suppress(*GARBAGE_ERRORS):  # what is left out shows as a mismatch
        for old_vote in store.ballots.list_all_votes(ballot_id):
            code, salt = make_tracking_code(new_ref()), new_ref() + new_ref()
            vote = replace(old_vote, tracking_code=code, salt=salt)
            store.ballots.set_tracking_code(vote)
            context.audit(
                "vote committed",
                ballot=ballot_id,
                organisation=vote.organisation_id,
                version=vote.version,
                commitment=vote_commitment(ballot_id, vote),
                ground=vote.manual_source,
            )
        if ballot.final_at:
            publish_ballot_file(context, store.ballots.get(ballot_id))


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
