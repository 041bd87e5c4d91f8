"""Scheduled and manual reminders to vote, and quorum warnings to organisers."""

from __future__ import annotations

from collections.abc import Sequence

from bot.ballots import callbacks
from bot.ballots.closing.rules import missing_for_quorum
from bot.ballots.closing.views import in_danger
from bot.ballots.manual_votes.rules import silent_ids
from bot.ballots.overview.rules import Ballot, check_is_open, is_open_at
from bot.ballots.overview.views import hands_button
from bot.ballots.reminders.rules import is_reminder_due, reminders
from bot.ballots.reminders.views import reminder, several
from bot.meetings.overview.rules import by_person, names_of
from bot.quiet_hours import is_open, next_opening
from bot.ui.feature import Feature, id_from_key
from bot.ui.pending_responses import Awaited, Awaits, Matter, Owed, Reminders
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Button, Screen, Text


def set_reminders(context: Context, ballot: Ballot) -> None:
    """Schedule the ballot's future reminder jobs, moving those that already exist."""
    for hours, at in reminders(ballot, context.now, context.app.zone).items():
        context.store.jobs.schedule("ballot reminder", f"{ballot.id}:{hours}", at)


def remind_silent(job: JobContext) -> None:
    """Remind non-voters, and warn the organisers if the quorum is not reached.

    `job.key` is "<ballot id>:<hours before the deadline>". A late job does nothing if the next
    reminder is due. In quiet hours it is postponed, provided the ballot will still be open.
    """
    ballot_id, _, hours = job.key.partition(":")
    ballot = job.store.ballots.find(int(ballot_id))
    if ballot is None or not is_reminder_due(ballot, int(hours), job.now):
        return
    if not is_open(job.now, job.app.zone):
        opening = next_opening(job.now, job.app.zone)
        if is_open_at(ballot, opening):
            job.store.jobs.schedule("ballot reminder", job.key, opening)
        return
    about = f"{job.key}:{ballot.number}:{ballot.closes_at:%Y%m%d%H%M}"
    for person, seats in by_person(job.store.ballots.list_silent_voters(ballot.id)).items():
        job.notify(person, reminder(ballot, names_of(seats)), kind="ballot reminder", key=about)
    if missing_for_quorum(ballot):
        job.notify_organisers(_danger(job, ballot), kind="ballot quorum", key=about)


def _danger(context: Context, ballot: Ballot) -> Screen:
    silent = silent_ids(context.store.ballots.list_hands(ballot.id))
    return in_danger(ballot, context.store.silent.list_contacts(silent))


def danger_still(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued warning; return False if the quorum is met or voting has ended."""
    ballot = context.store.ballots.get(id_from_key(key))
    is_missing = is_open_at(ballot, context.now) and missing_for_quorum(ballot) > 0
    return _danger(context, ballot) if is_missing else False


def remind_still(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder for the person's organisations that still have no vote.

    Returns False if there are none, voting has ended or a later reminder is due.
    """
    ballot_id, hours, *_ = key.split(":")
    ballot = context.store.ballots.get(int(ballot_id))
    silent = context.store.ballots.list_silent_of(ballot.id, person_id)
    if not silent or not is_reminder_due(ballot, int(hours), context.now):
        return False
    return reminder(ballot, names_of([member.seat for member in silent]))


def remind_together(context: Context, _person_id: int, abouts: Sequence[str]) -> Screen:
    """Merge a person's queued reminders, given by their message keys, into one message."""
    numbers = [id_from_key(about) for about in abouts]
    return several([context.store.ballots.get(number) for number in numbers])


def _look(context: Context, ballot_id: int) -> Awaited:
    """Describe who has not voted; at a meeting, only among those checked in."""
    ballot = context.store.ballots.get(ballot_id)
    check_is_open(ballot, context.now)
    silent = silent_ids(context.store.ballots.list_hands(ballot.id))
    since = ballot.opens_at or context.now
    return Awaited(
        Text.of("ballot-silent", number=ballot.number, title=ballot.title),
        Button(Text("ballot-progress"), callbacks.OpenBallot(ballot.id)),
        [Owed(id_, id_, since) for id_ in silent],
        instead=hands_button(ballot),
    )


def _remind(context: Context, ballot_id: int) -> Reminders:
    ballot = context.store.ballots.get(ballot_id)
    voters = by_person(context.store.ballots.list_silent_voters(ballot.id))
    reached = context.store.silent.reached(voters)
    return [(person, reminder(ballot, names_of(voters[person]))) for person in reached]


def _is_silent(context: Context, ballot_id: int, person_id: int) -> bool:
    ballot = context.store.ballots.get(ballot_id)
    is_open_ = is_open_at(ballot, context.now)
    return is_open_ and bool(context.store.ballots.list_silent_of(ballot.id, person_id))


def _may_see(request: Request, ballot_id: int) -> bool:
    meeting_id = request.store.ballots.get(ballot_id).meeting_id or 0
    return request.may(Permission.SEE_TURNOUT, meeting_id=meeting_id)


FEATURE = Feature(
    pending_responses={Matter.BALLOT: Awaits(_may_see, _look, _remind, _is_silent)},
    jobs={"ballot reminder": remind_silent},
    before_send={"ballot reminder": remind_still, "ballot quorum": danger_still},
    digests={"ballot reminder": remind_together},
)
