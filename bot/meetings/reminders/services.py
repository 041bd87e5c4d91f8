"""Scheduling and sending of meeting reminders, and their before-send checks.

A job's key is the meeting id. A message's key starts with "<meeting id>:<version>".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import datetime

from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat, by_person, is_ahead
from bot.meetings.reminders.rules import (
    TO_COME,
    Reminder,
    another_deadline,
    calls_to_open,
    holds_until,
    next_call_to_open,
    reminders,
    to_come,
)
from bot.meetings.reminders.views import reminder, replies_over, to_open
from bot.meetings.rsvp.rules import COMING, Answer, silent, takes_replies
from bot.meetings.scheduling.views import promise
from bot.quiet_hours import is_open, next_opening
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def remind_to_reply(job: JobContext) -> None:
    """Remind non-responders, outside quiet hours, if RSVPs are still open."""
    meeting = job.store.meetings.find(int(job.key))
    if meeting is not None and takes_replies(meeting, job.now):
        replies = job.store.replies.of_meeting(meeting.id)
        _remind(job, Reminder.TO_REPLY, meeting, lambda s: s.organisation_id not in replies)


def remind_to_come(which: Reminder, job: JobContext) -> None:
    """Remind those who promised to attend, outside quiet hours.

    Does nothing if a later reminder is already due, or the meeting has started or is cancelled.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None or meeting.status is MeetingStatus.CANCELLED:
        return
    if _is_newest(job, which, meeting):
        replies = job.store.replies.of_meeting(meeting.id)
        _remind(job, which, meeting, lambda s: replies.get(s.organisation_id) in COMING)


def _is_newest(context: Context, which: Reminder, meeting: Meeting) -> bool:
    choices = context.store.preparation.list_reminder_choices(meeting.id)
    until = holds_until(which, meeting.plan, context.app.zone, choices)
    return until is not None and context.now < until


def set_reminders(context: Context, meeting: Meeting) -> None:
    """Replace all reminder jobs of a meeting to match its current plan."""
    drop_reminders(context, meeting, Reminder)
    choices = context.store.preparation.list_reminder_choices(meeting.id)
    wanted = reminders(meeting.plan, context.now, context.app.zone, choices)
    _schedule(context, meeting, wanted)


def set_chosen(context: Context, meeting: Meeting) -> None:
    """Replace the attendee reminder jobs to match the meeting's reminder settings."""
    drop_reminders(context, meeting, TO_COME)
    choices = context.store.preparation.list_reminder_choices(meeting.id)
    _schedule(context, meeting, to_come(meeting.plan, context.app.zone, choices))


def _schedule(context: Context, meeting: Meeting, wanted: Mapping[Reminder, datetime]) -> None:
    for which, at in wanted.items():
        if at > context.now:
            context.store.jobs.schedule(which, str(meeting.id), at)


def drop_reminders(context: Context, meeting: Meeting, among: Iterable[Reminder]) -> None:
    for which in among:
        context.store.jobs.drop(which, str(meeting.id), context.now)


def tell_who_replied(job: JobContext) -> None:
    """After the RSVP deadline, send organisers the expected turnout and non-responders."""
    meeting = job.store.meetings.find(int(job.key))
    if meeting is not None and is_ahead(meeting, job.now) and job.now > meeting.plan.reply_by:
        about = f"{meeting.id}:{meeting.edition}"
        job.notify_organisers(_who_replied(job, meeting), kind=Reminder.REPLIES_OVER, key=about)


def _who_replied(context: Context, meeting: Meeting) -> Screen:
    seats = context.store.meetings.list_seats()
    replies = context.store.replies.of_meeting(meeting.id)
    quiet = {seat.organisation_id for seat in silent(seats, replies)}
    contacts = context.store.silent.list_contacts(quiet)
    until = another_deadline(meeting.plan, context.now, context.app.zone)
    return replies_over(meeting, promise(seats, replies), contacts, until=until)


def say_who_replied(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued summary; False if the meeting changed or is no longer upcoming."""
    meeting = _as_planned(context, key)
    if meeting is None or not is_ahead(meeting, context.now):
        return False
    return _who_replied(context, meeting)


def remind_to_open(job: JobContext) -> None:
    """Remind staff to open check-in and schedule the next such reminder.

    Does nothing once check-in has been opened or the meeting is cancelled.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None or meeting.status is not MeetingStatus.ANNOUNCED:
        return
    if passed := _calls_so_far(job, meeting):
        about = f"{meeting.id}:{meeting.edition}:{passed}"
        job.notify_staff(_to_open(job, meeting), kind=Reminder.TO_OPEN, key=about)
    set_next_call(job, meeting)


def set_next_call(context: Context, meeting: Meeting) -> None:
    """Schedule the next reminder for staff to open check-in, if one is left."""
    following = next_call_to_open(meeting.plan, context.now, context.app.zone)
    if following is not None:
        context.store.jobs.schedule(Reminder.TO_OPEN, str(meeting.id), following)


def remind_still_to_open(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder to open check-in, or return False to drop it.

    It is dropped if the meeting's plan or status has changed, or a later reminder is due.
    """
    meeting = _as_planned(context, key)
    if meeting is None or meeting.status is not MeetingStatus.ANNOUNCED:
        return False
    is_last = key.endswith(f":{_calls_so_far(context, meeting)}")
    return is_last and _to_open(context, meeting)


def _calls_so_far(context: Context, meeting: Meeting) -> int:
    return sum(at <= context.now for at in calls_to_open(meeting.plan, context.app.zone))


def _to_open(context: Context, meeting: Meeting) -> Screen:
    is_day = context.today >= meeting.plan.day(context.app.zone)
    return to_open(meeting, context.now, is_day=is_day)


def _remind(
    job: JobContext, which: Reminder, meeting: Meeting, concerns: Callable[[Seat], bool]
) -> None:
    """Send now, or after quiet hours. Skip the reminder if that would be too late."""
    if is_open(job.now, job.app.zone):
        _remind_now(job, which, meeting, concerns)
        return
    event = meeting.plan.reply_by if which is Reminder.TO_REPLY else meeting.plan.starts
    opening = next_opening(job.now, job.app.zone)
    if opening < event:
        job.store.jobs.schedule(which, job.key, opening)


def _remind_now(
    job: JobContext, which: Reminder, meeting: Meeting, concerns: Callable[[Seat], bool]
) -> None:
    members = [m for m in job.store.meetings.list_members() if concerns(m.seat)]
    about, replies = f"{meeting.id}:{meeting.edition}", job.store.replies.of_meeting(meeting.id)
    for person, seats in by_person(members).items():
        job.notify(
            person, reminder(which, meeting, seats, replies, now=job.now), kind=which, key=about
        )


def is_reply_awaited(context: Context, person_id: int, key: str) -> bool:
    """Return whether the plan is unchanged, RSVPs are open and the person still owes one."""
    meeting = _as_planned(context, key)
    if meeting is None or not takes_replies(meeting, context.now):
        return False
    return None in _answers(context, person_id, meeting)


def is_expected(which: Reminder, context: Context, person_id: int, about: str) -> bool:
    """Return whether a queued attendee reminder should still be sent.

    The meeting must be upcoming and unchanged, one of the person's organisations must be attending,
    and no later reminder may be due.
    """
    meeting = _as_planned(context, about)
    if meeting is None or not is_ahead(meeting, context.now):
        return False
    is_coming = not COMING.isdisjoint(_answers(context, person_id, meeting))
    return is_coming and _is_newest(context, which, meeting)


def _as_planned(context: Context, about: str) -> Meeting | None:
    """Return None if the meeting changed: the change notice supersedes the reminder."""
    meeting_id, edition, *_ = about.split(":")
    meeting = context.store.meetings.get(int(meeting_id))
    return meeting if edition == str(meeting.edition) else None


def _answers(context: Context, person_id: int, meeting: Meeting) -> set[Answer | None]:
    """Return the RSVPs of a person's organisations, with None for a missing one."""
    replies = context.store.replies.of_meeting(meeting.id)
    mine = context.store.organisations.list_of(person_id)
    return {replies.get(organisation.id) for organisation in mine if organisation.is_confirmed}
