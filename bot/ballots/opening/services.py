"""Jobs that open published ballots and detach unused ones from a finished meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.opening.rules import Roll, check_may_open, frozen_roll
from bot.ballots.opening.views import not_opened, opened, released
from bot.ballots.overview.rules import CLOSING_SECOND, Ballot, is_open_at
from bot.ballots.reminders.services import set_reminders
from bot.meetings.overview.rules import MeetingStatus, by_person, names_of
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.i18n import refused
from bot.ui.request import Context, JobContext


def open_ballot(job: JobContext) -> None:
    """Number the ballot whose id is `job.key`, freeze its roll and notify the voters.

    Also schedules the closing and the reminders. A ballot that cannot open, for example because the
    job ran after its deadline, is unpublished and the organisers are notified.
    """
    ballot = job.store.ballots.find(int(job.key))
    if ballot is None or ballot.called_at is None or ballot.is_opened:
        return
    organisations = job.store.ballots.list_eligible(ballot.meeting_id)
    try:
        check_may_open(ballot, eligible=len(organisations), now=job.now)
    except Refusal as refusal:
        _give_back(job, ballot, refusal)
        return
    numbered = replace(ballot, number=job.store.ballots.next_number())
    roll = frozen_roll(numbered, organisations)
    if job.store.ballots.open(numbered, roll):
        _follow(job, replace(numbered, roll_hash=roll.hash), roll)


def _follow(job: JobContext, ballot: Ballot, roll: Roll) -> None:
    """Write the journal entry, schedule the closing and reminders, and notify the voters."""
    where = {"meeting": ballot.meeting_id, "item": ballot.item} if ballot.meeting_id else {}
    job.audit(
        "ballot opened",
        ballot=ballot.id,
        number=ballot.number,
        eligible=len(roll.organisations),
        hash=roll.hash,
        **where,
    )
    if ballot.closes_at is not None:
        closing = ballot.closes_at + CLOSING_SECOND
        job.store.jobs.schedule("ballot closing", str(ballot.id), closing)
    set_reminders(job, ballot)
    about = f"{ballot.id}:{ballot.number}"
    for person, seats in by_person(job.store.ballots.list_voters(ballot.id)).items():
        job.notify(person, opened(ballot, names_of(seats)), kind="ballot opened", key=about)


def is_taking_votes(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the ballot whose id starts the message key accepts votes now."""
    ballot = context.store.ballots.find(id_from_key(key))
    return ballot is not None and is_open_at(ballot, context.now)


def is_being_prepared(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the ballot whose id starts the message key is still unpublished."""
    ballot = context.store.ballots.find(id_from_key(key))
    return ballot is not None and ballot.called_at is None


def _give_back(job: JobContext, ballot: Ballot, refusal: Refusal) -> None:
    job.store.ballots.call_off(ballot.id)
    about = f"{ballot.id}:{job.due_at.isoformat()}"
    job.notify_organisers(not_opened(ballot, refused(refusal)), kind="ballot not opened", key=about)


def release(job: JobContext) -> None:
    """Detach unpublished ballots from the closed or cancelled meeting whose id is `job.key`.

    The ballots stay unpublished, and the organisers are notified so that they can decide.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None or meeting.status not in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}:
        return
    for ballot in job.store.ballots.list_of_meeting(meeting.id):
        if job.store.ballots.release(ballot.id):
            said = released(ballot, meeting)
            job.notify_organisers(said, kind="ballot released", key=str(ballot.id))
