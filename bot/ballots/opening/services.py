"""Jobs that open published ballots and detach unused ones from a finished meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.opening import views
from bot.ballots.opening.rules import Roll, build_roll, check_may_open
from bot.ballots.overview.rules import CLOSING_GRACE, CLOSING_JOB, Ballot, is_open_at
from bot.ballots.reminders.services import schedule_vote_reminders
from bot.meetings.overview.rules import MeetingStatus, group_seats_by_person, seat_names_by_id
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.i18n import refusal_text
from bot.ui.request import Context, JobContext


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
        notice = views.opening_failed_notice(ballot, refusal_text(refusal))
        key = f"{ballot.id}:{job.due_at.isoformat()}"
        job.notify_organisers(notice, kind="ballot not opened", key=key)
        return
    numbered = replace(ballot, number=job.store.ballots.next_number())
    roll = build_roll(numbered, eligible_ids)
    if job.store.ballots.mark_opened(numbered, roll):
        _finish_opening(job, replace(numbered, roll_hash=roll.hash), roll)


def _finish_opening(job: JobContext, ballot: Ballot, roll: Roll) -> None:
    """Write the journal entry, schedule the closing and reminders, and notify the voters."""
    agenda_item = {"meeting": ballot.meeting_id, "item": ballot.item} if ballot.meeting_id else {}
    job.audit(
        "ballot opened",
        ballot=ballot.id,
        number=ballot.number,
        eligible=len(roll.organisation_ids),
        hash=roll.hash,
        **agenda_item,
    )
    if ballot.closes_at is not None:
        closing = ballot.closes_at + CLOSING_GRACE
        job.store.jobs.schedule(CLOSING_JOB, str(ballot.id), closing)
    schedule_vote_reminders(job, ballot)
    key = f"{ballot.id}:{ballot.number}"
    for person, seats in group_seats_by_person(job.store.ballots.list_voters(ballot.id)).items():
        notice = views.ballot_opened_notice(ballot, seat_names_by_id(seats))
        job.notify(person, notice, kind="ballot opened", key=key)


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
            notice = views.ballot_detached_notice(ballot, meeting)
            job.notify_organisers(notice, kind="ballot released", key=str(ballot.id))
