"""Jobs that open published ballots and detach unused ones from a finished meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.closing_and_run_offs.rules import run_off_times
from bot.ballots.cluster_rules.services import has_weaker_terms
from bot.ballots.cluster_rules.views import roll_change_lines, weaker_terms_lines
from bot.ballots.opening import views
from bot.ballots.opening.rules import (
    build_roll,
    check_may_open,
    check_run_off_schedule,
    closing_time,
)
from bot.ballots.overview.rules import CLOSING_GRACE, CLOSING_JOB, OPENING_JOB, Ballot, is_open_at
from bot.ballots.overview.views import paper_count_button
from bot.ballots.reminders.services import schedule_vote_reminders
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.voting.views import ballot_text
from bot.meetings.overview.rules import MeetingStatus, group_seats_by_person, votable_names
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.i18n import refusal_text
from bot.ui.permissions import Role
from bot.ui.request import Context, JobContext, Notification
from bot.ui.screen import Heading, Text, screen


def check_subject(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if the ballot has a subject that cannot be put to a vote now."""
    if ballot.subject_kind is None:
        return
    for other in context.store.ballots.list_for_subject(
        ballot.subject_kind, ballot.subject_id or 0
    ):
        if other.awaits_final_result:
            raise Refusal("ballot-subject-busy", title=other.title)
    context.app.features.ballot_subjects[ballot.subject_kind].check_may_open(context, ballot)


def check_run_off(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if a run-off leaves voters less time than its first round's result promised."""
    first_round = context.store.ballots.get(ballot.run_off_of) if ballot.run_off_of else None
    if first_round and first_round.final_at:
        announced_at = first_round.final_at.astimezone(context.app.zone)
        announced = run_off_times(announced_at, context.app.calendar)
        check_run_off_schedule(ballot, announced, context.now)


def publish(context: Context, ballot: Ballot) -> str:
    """Schedule a ballot's opening and return the journal entry's hash; refuse if it cannot open."""
    ballots, now = context.store.ballots, context.now
    opens_at = max(now, ballot.opens_at or now)
    scheduled = replace(ballot, opens_at=opens_at, closes_at=closing_time(ballot, opens_at))
    check_may_open(scheduled, eligible=len(ballots.list_eligible_ids(ballot.meeting_id)), now=now)
    check_subject(context, ballot)
    check_run_off(context, ballot)
    is_weaker = has_weaker_terms(context, ballot)
    if not ballots.publish(
        ballot.id, opens_at=opens_at, closes_at=scheduled.closes_at, now=now, is_weaker=is_weaker
    ):
        raise Refusal("ballot-not-draft")
    context.store.jobs.schedule(OPENING_JOB, str(ballot.id), opens_at)
    if ballot.subject_kind:
        context.app.features.ballot_subjects[ballot.subject_kind].on_published(context, ballot)
    return context.audit("ballot called", ballot=ballot.id)


def open_ballot(job: JobContext) -> None:
    """Number the ballot whose id is `job.key`, freeze its roll and notify the voters.

    Also schedules the closing and the reminders. A ballot that cannot open, for example because the
    job ran after its deadline, is unpublished and the organisers are notified.
    """
    ballot = job.store.ballots.find(int(job.key))
    if ballot is None or ballot.called_at is None or ballot.has_opened:
        return
    eligible_ids = job.store.ballots.list_eligible_ids(ballot.meeting_id)
    try:
        check_may_open(ballot, eligible=len(eligible_ids), now=job.now)
    except Refusal as refusal:
        job.store.ballots.unpublish(ballot.id)
        heading = Heading(ballot_text("ballot-not-opened", ballot))
        text = Text.of("ballot-not-opened-body", why=refusal_text(refusal))
        notice = screen(heading, text, buttons=[views.manage_ballot_button(ballot)])
        key = f"{ballot.id}:{job.due_at.isoformat()}"
        job.notify_organisers(notice, kind="ballot not opened", key=key)
        return
    open_published_ballot(job, ballot)


def open_published_ballot(context: Context, ballot: Ballot) -> None:
    """Number a ballot, freeze its roll, schedule its closing and reminders, and notify voters."""
    ballot = replace(ballot, number=context.store.ballots.next_number())
    roll = build_roll(ballot, context.store.ballots.list_eligible_ids(ballot.meeting_id))
    if not context.store.ballots.mark_opened(ballot, roll):
        return
    ballot = replace(ballot, roll_hash=roll.hash)
    agenda_item = {"meeting": ballot.meeting_id, "item": ballot.item} if ballot.meeting_id else {}
    context.audit(
        "ballot opened",
        ballot=ballot.id,
        number=ballot.number,
        eligible=len(roll.organisation_ids),
        hash=roll.hash,
        **compute_commitments(context.store, ballot.id, "review"),
        **agenda_item,
    )
    if ballot.closes_at is not None:
        closing = ballot.closes_at + CLOSING_GRACE
        context.store.jobs.schedule(CLOSING_JOB, str(ballot.id), closing)
    schedule_vote_reminders(context, ballot)
    key = f"{ballot.id}:{ballot.number}"
    changes = context.store.ballots.list_roll_changes(ballot.id)
    notes = [*weaker_terms_lines(ballot), *roll_change_lines(ballot, changes)]
    is_past = context.store.meetings.is_past(ballot.meeting_id, context.now)
    voters = group_seats_by_person([] if is_past else context.store.ballots.list_voters(ballot.id))
    context.notify_each(
        Notification(
            person,
            views.ballot_opened_notice(ballot, votable_names(seats)).append(*notes),
            kind="ballot opened",
            key=key,
        )
        for person, seats in voters.items()
    )
    if ballot.is_on_paper:
        holders = context.store.meeting_roles.list_for_meeting(ballot.meeting_id or 0)
        tellers = [holder for holder in holders if holder.role.value == Role.TELLER]
        heading = Heading(ballot_text("ballot-opened", ballot))
        notice = screen(heading, Text("paper-please-count"), buttons=[paper_count_button(ballot)])
        context.notify_all(tellers, notice, kind="ballot opened", key=f"{key}:tellers")


def is_ballot_open(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the ballot whose id starts the message key accepts votes now."""
    ballot = context.store.ballots.find(id_from_key(key))
    return ballot is not None and is_open_at(ballot, context.now)


def is_ballot_unpublished(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the ballot whose id starts the message key is still unpublished."""
    ballot = context.store.ballots.find(id_from_key(key))
    return ballot is not None and ballot.called_at is None


def detach_unused_ballots(job: JobContext) -> None:
    """Detach unpublished ballots from the closed or cancelled meeting whose id is `job.key`.

    The ballots stay unpublished, and the organisers are notified so that they can decide.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None or meeting.status not in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}:
        return
    for ballot in job.store.ballots.list_for_meeting(meeting.id):
        if job.store.ballots.detach_from_meeting(ballot.id):
            state = "cancelled" if meeting.status is MeetingStatus.CANCELLED else "closed"
            heading = Heading(ballot_text("ballot-released", ballot, state=state))
            text = Text.of("ballot-released-body", meeting=meeting.title)
            notice = screen(heading, text, buttons=[views.manage_ballot_button(ballot)])
            job.notify_organisers(notice, kind="ballot released", key=str(ballot.id))
