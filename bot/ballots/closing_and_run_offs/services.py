"""The job that closes and counts a ballot, and the list of recent decisions."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.ballots.closing_and_run_offs.rules import (
    combine_winners,
    may_have_ended,
    run_off_options,
    run_off_times,
)
from bot.ballots.closing_and_run_offs.views import with_follow_up_buttons
from bot.ballots.dissents.services import with_dissent_buttons
from bot.ballots.opening.services import open_published_ballot
from bot.ballots.overview.rules import CLOSING_GRACE, OPENING_JOB, Ballot
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict
from bot.ballots.results import views
from bot.ballots.staff_entries.services import hold_if_provisional
from bot.ballots.staff_entries.views import with_review
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.verification.rules import VoidReason
from bot.ballots.verification.services import (
    close_and_commit,
    publish_ballot_file,
    stop_on_mismatch,
    void_ballot,
)
from bot.ballots.verification.views import with_ballot_file
from bot.meetings.overview.rules import group_seats_by_person, votable_names
from bot.ui.feature import id_from_key
from bot.ui.request import SYSTEM_ACTOR_REF, Context, JobContext, Notification, Recipient
from bot.ui.screen import Screen, Text


def close_and_count_ballot(job: JobContext) -> None:
    """Close the ballot whose id is `job.key` if its deadline has passed, and count it.

    Saves the verdict, registers the decision or schedules a run-off, and notifies all organisers
    and representatives. A manually closed ballot is only counted. Safe to run late or twice.
    """
    ballot = job.store.ballots.find(int(job.key))
    if ballot is None or not ballot.has_opened:
        return
    is_due = ballot.closes_at is not None and job.now >= ballot.closes_at + CLOSING_GRACE
    if ballot.verdict or not (ballot.closed_at or is_due):
        stop_on_mismatch(job, ballot.id)  # a forged verdict or deadline must not skip the check
        return
    if ballot.closed_at is None and ballot.closes_at is not None:
        close_and_commit(job, ballot.id, at=ballot.closes_at)
        ballot = replace(ballot, closed_at=ballot.closes_at)
    count_and_notify(job, ballot)


def count_and_notify(context: Context, ballot: Ballot) -> None:
    """Save the verdict of a closed ballot that agrees with the journal; finalise or hold it."""
    if stop_on_mismatch(context, ballot.id):
        return
    outcome = context.store.ballots.get_outcome(ballot)
    if not context.store.ballots.save_verdict(
        ballot.id, outcome.verdict, took_part=outcome.took_part
    ):
        return
    tally = compute_commitments(context.store, ballot.id, "names", "choices", "tally")
    context.audit("ballot counted", ballot=ballot.id, verdict=outcome.verdict, **tally)
    if not hold_if_provisional(context, ballot.id):
        finalise(context, ballot.id)


def finalise(context: Context, ballot_id: int) -> None:
    """Let a counted result take effect, once: register its decision or run-off, and send it."""
    if stop_on_mismatch(context, ballot_id):
        return
    if not context.store.ballots.mark_final(ballot_id, context.now):
        return
    ballot = context.store.ballots.get(ballot_id)
    outcome = context.store.ballots.get_outcome(ballot)
    _register_decision(context, ballot, outcome)
    _schedule_run_off(context, ballot, outcome)
    notice = _build_result_notice(context, publish_ballot_file(context, ballot), outcome)
    organiser_notice = _with_organiser_buttons(context, ballot, notice)
    _send_result(context, ballot, context.store.organisers.list_all(), organiser_notice)
    _send_result(context, ballot, context.store.ballots.list_result_recipients(), notice)
    if ballot.subject_kind:
        context.app.features.ballot_subjects[ballot.subject_kind].on_final(context, ballot, outcome)


def _build_result_notice(context: Context, ballot: Ballot, outcome: Outcome) -> Screen:
    store = context.store
    decision = store.decisions.find_for_ballot(ballot.id)
    run_off = store.ballots.find_run_off(ballot.id)
    notice = views.result_screen(ballot, outcome, decision, run_off, context.app.calendar)
    return with_review(with_ballot_file(notice, ballot, outcome), ballot, store.reviews.get(ballot))


def _with_organiser_buttons(context: Context, ballot: Ballot, notice: Screen) -> Screen:
    during_meeting = context.store.meetings.is_in_progress(ballot.meeting_id)
    return with_follow_up_buttons(notice, ballot, ballot.verdict, during_meeting=during_meeting)


def refresh_result_notice(context: Context, person_id: int, key: str) -> bool | Screen:
    """Rebuild a queued result, provisional or final, if its recipient disputes an entry.

    Everybody else gets it as it was queued, because a recount for each message would be slow.
    """
    store = context.store
    if not any(entry.is_disputed for entry in store.staff_entries.list_for_person(person_id)):
        return True
    ballot = store.ballots.get(id_from_key(key))
    notice = _build_result_notice(context, ballot, store.ballots.get_outcome(ballot))
    if any(organiser.person_id == person_id for organiser in store.organisers.list_all()):
        notice = _with_organiser_buttons(context, ballot, notice)
    names = _list_possible_dissents(context, ballot).get(person_id, {})
    return with_dissent_buttons(notice, ballot, names)


def void_ballots_ended_since_backup(context: Context) -> None:
    """After a restore, void every ballot that may have got its final result since the backup.

    Later votes and disputes are lost, so a new result could contradict the one that members have.
    """
    ballots = context.store.ballots
    for ballot in map(ballots.get, ballots.list_published_ids()):
        if not may_have_ended(ballot, context.now):
            continue
        if not ballot.has_opened:  # only a ballot with a number and a roll can be void
            if not ballots.list_eligible_ids(ballot.meeting_id):
                continue  # its opening job will unpublish it
            open_published_ballot(context, ballot)
        if not stop_on_mismatch(context, ballot.id):
            closed_at = min(ballot.closes_at or context.now, context.now)
            close_and_commit(context, ballot.id, at=closed_at)
            void_ballot(context, ballot, VoidReason.RESTORE)


def _list_possible_dissents(context: Context, ballot: Ballot) -> dict[int, dict[int, str]]:
    """Map person ids to their organisations (id to name) that opposed an adopted decision."""
    decision = context.store.decisions.find_for_ballot(ballot.id)
    opponents = context.store.dissents.list_voters_against(ballot.id) if decision else []
    seats_by_person = group_seats_by_person(opponents)
    return {person.person_id: votable_names(seats) for person, seats in seats_by_person.items()}


def _send_result(
    context: Context, ballot: Ballot, people: Iterable[Recipient], notice: Screen
) -> None:
    """Send the result, with a dissent button for those who opposed an adopted decision."""
    names = _list_possible_dissents(context, ballot)
    replied_id = 0 if context.store.reviews.get(ballot).state else context.actor_id
    context.notify_each(
        Notification(
            person,
            with_dissent_buttons(notice, ballot, names.get(person.person_id, {})),
            kind="ballot result",
            key=str(ballot.id),
        )
        for person in people
        if person.person_id != replied_id or person.person_id in names  # else the reply has it
    )


def _register_decision(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    if not outcome.winners:
        return
    winner = combine_winners(ballot, outcome.winners)
    if ballot.meeting_id:  # its votes may have been entered days later
        decided_on = context.store.meetings.get(ballot.meeting_id).plan.local_date(context.app.zone)
    else:
        decided_on = (ballot.closed_at or context.now).astimezone(context.app.zone).date()
    decision = context.store.decisions.add(ballot, winner, decided_on=decided_on)
    if decision:
        context.audit(
            "decision adopted", ballot=ballot.id, year=decision.year, number=decision.number
        )


def _schedule_run_off(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Create and publish a run-off if the verdict requires one.

    It has no meeting, because that of the first round will be over.
    """
    if outcome.verdict is not Verdict.RUN_OFF:
        return
    opens_at, closes_at = run_off_times(context.local_now, context.app.calendar)
    run_off = replace(
        ballot,
        title=context.app.in_default_language(Text.of("ballot-second-round", title=ballot.title)),
        options=run_off_options(ballot, outcome.leaders),
        opens_at=opens_at,
        closes_at=closes_at,
        run_off_of=ballot.id,
        repeats=None,
        procedure=ballot.remote_procedure,
        meeting_id=None,
        item=0,
        minutes=0,
    )
    run_off_id = context.store.ballots.add(run_off, actor_ref=SYSTEM_ACTOR_REF)
    if run_off_id is None or not context.store.ballots.publish(
        run_off_id, opens_at=opens_at, now=context.now, is_weaker=ballot.has_weaker_terms
    ):
        return
    context.store.jobs.schedule(OPENING_JOB, str(run_off_id), opens_at)
    context.audit("ballot called", ballot=run_off_id, run_off_of=ballot.id)
