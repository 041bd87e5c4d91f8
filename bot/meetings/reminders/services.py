"""Scheduling and sending of meeting reminders, and their before-send checks.

A job's key is the meeting id. A message's key starts with "<meeting id>:<version>".
"""

from __future__ import annotations

from datetime import datetime

from bot.meetings.callbacks import ShowMeeting
from bot.meetings.overview.rules import (
    Invitee,
    Meeting,
    MeetingStatus,
    group_seats_by_person,
    is_before_start,
    is_check_in_open,
    is_upcoming,
)
from bot.meetings.overview.services import (
    list_person_seats,
    load_rsvps,
    seats_without_rsvp,
)
from bot.meetings.reminders import rules, views
from bot.meetings.reminders.rules import MeetingReminder
from bot.meetings.rsvp.rules import ATTENDING_ANSWERS
from bot.ui.pending_responses import Reminders
from bot.ui.request import Context, JobContext, Notification
from bot.ui.screen import Screen


def reschedule_reminders(context: Context, meeting: Meeting) -> None:
    """Replace all reminder jobs of a meeting to match its current plan."""
    cancel_reminders(context, meeting)
    times = rules.upcoming_reminder_times(meeting.plan, context.now, context.app.calendar)
    for reminder, at in times.items():
        context.store.jobs.schedule(reminder, str(meeting.id), at)


def cancel_reminders(context: Context, meeting: Meeting) -> None:
    for reminder in MeetingReminder:
        context.store.jobs.cancel(reminder, str(meeting.id), context.now)


def _postpone_if_needed(job: JobContext, reminder: MeetingReminder, due_at: datetime) -> bool:
    """Reschedule a job that runs early (the calendar changed) or in quiet hours (downtime)."""
    if job.now >= due_at:
        if not job.app.calendar.is_quiet(job.now):
            return False
        due_at = job.app.calendar.next_sending_time(job.now)
    job.store.jobs.schedule(reminder, job.key, due_at)
    return True


def send_rsvp_reminder(job: JobContext) -> None:
    """Remind non-responders, outside quiet hours, if the meeting is still upcoming."""
    meeting = job.store.meetings.get(int(job.key))
    if not is_upcoming(meeting, job.now):
        return
    due_at = rules.day_before_reminder_time(meeting.plan, job.app.calendar)
    if not _postpone_if_needed(job, MeetingReminder.TO_REPLY, due_at):
        key = f"{_message_key(meeting)}:{due_at:%Y%m%d}"
        job.notify_each(
            Notification(person, notice, MeetingReminder.TO_REPLY, key)
            for person, notice in build_rsvp_reminders(job, meeting.id)
        )


def build_rsvp_reminders(context: Context, meeting_id: int) -> Reminders:
    """Return (person, notice) for everyone who owes an RSVP to an upcoming meeting."""
    meeting = context.store.meetings.get(meeting_id)
    if not is_upcoming(meeting, context.now):
        return ()
    invitees = context.store.meetings.list_invitees()
    rsvps = load_rsvps(context, meeting.id, (invitee.seat for invitee in invitees))
    pending = [invitee for invitee in invitees if invitee.seat.organisation_id not in rsvps]
    return [
        (person, views.rsvp_reminder_notice(meeting, seats, now=context.now))
        for person, seats in group_seats_by_person(pending).items()
    ]


def is_rsvp_pending(context: Context, meeting_id: int, person_id: int) -> bool:
    missing = seats_without_rsvp(context, meeting_id, list_person_seats(context, person_id))
    return bool(missing) and is_upcoming(context.store.meetings.get(meeting_id), context.now)


def is_rsvp_reminder_relevant(context: Context, person_id: int, key: str) -> bool:
    meeting = _find_unchanged_meeting(context, key)
    return meeting is not None and is_rsvp_pending(context, meeting.id, person_id)


def send_attendee_reminder(job: JobContext) -> None:
    """Remind those who promised to attend, outside quiet hours, unless the meeting has started."""
    meeting = job.store.meetings.get(int(job.key))
    if not is_before_start(meeting, job.now):
        return
    due_at = rules.attendee_reminder_time(meeting.plan, job.app.calendar)
    if not _postpone_if_needed(job, MeetingReminder.SOON, due_at):
        _remind_attendees(job, meeting)


def announce_check_in(context: Context, meeting: Meeting, *, key: str) -> None:
    """Tell role holders and everyone who has not declined that check-in is open.

    For attendees this is their one reminder. If they already have it, it is edited instead and gets
    the check-in buttons. `key` identifies the message for everybody else, and for those whose
    reminder cannot be edited.
    """
    invitees = _remind_attendees(context, meeting, opening_key=key)
    invitee_ids = {person.person_id for person in invitees}
    notice = views.attendee_notice(meeting, (), now=context.now)
    holders = context.store.meeting_roles.list_for_meeting(meeting.id)
    others = [holder for holder in holders if holder.person_id not in invitee_ids]
    context.notify_all(others, notice, kind="meeting registration", key=key)
    context.refresh_live_cards(ShowMeeting(meeting.id))


def _remind_attendees(
    context: Context, meeting: Meeting, *, opening_key: str = ""
) -> list[Invitee]:
    """Notify those who promised to attend and, given a key, non-responders. Return all invitees."""
    invitees, key = context.store.meetings.list_invitees(), _message_key(meeting)
    rsvps = load_rsvps(context, meeting.id, (invitee.seat for invitee in invitees))
    emailed_ids = context.store.outbox.list_uneditable_recipients(MeetingReminder.SOON, key)
    notifications = []
    for person, seats in group_seats_by_person(invitees).items():
        answers = {rsvps.get(seat.organisation_id) for seat in seats}
        notice = views.attendee_notice(meeting, seats, now=context.now)
        is_coming = bool(answers & ATTENDING_ANSWERS)
        if is_coming and person.person_id not in emailed_ids:
            notifications.append(Notification(person, notice, MeetingReminder.SOON, key))
        elif (is_coming or None in answers) and opening_key:
            notifications.append(Notification(person, notice, "meeting registration", opening_key))
    context.notify_each(notifications)
    return invitees


def refresh_attendee_reminder(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder; False if it is too late or the plan or the RSVP has changed."""
    meeting, now = _find_unchanged_meeting(context, key), context.now
    if meeting is None or not (is_before_start(meeting, now) or is_check_in_open(meeting, now)):
        return False
    seats = list_person_seats(context, person_id)
    is_coming = not ATTENDING_ANSWERS.isdisjoint(load_rsvps(context, meeting.id, seats).values())
    return is_coming and views.attendee_notice(meeting, seats, now=now)


def send_rsvp_summary(job: JobContext) -> None:
    """After the RSVP deadline, send organisers the expected turnout and non-responders."""
    meeting = job.store.meetings.get(int(job.key))
    if is_upcoming(meeting, job.now) and meeting.plan.is_past_reply_by(job.now):
        notice = _build_rsvp_summary(job, meeting)
        job.notify_organisers(notice, kind=MeetingReminder.REPLIES_OVER, key=_message_key(meeting))


def _build_rsvp_summary(context: Context, meeting: Meeting) -> Screen:
    missing = seats_without_rsvp(context, meeting.id, context.store.meetings.list_seats())
    forecast = context.store.rsvps.forecast_quorum(meeting)
    return views.rsvp_summary_notice(meeting, forecast, len(missing))


def refresh_rsvp_summary(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued summary; False if the meeting changed or is no longer upcoming."""
    meeting = _find_unchanged_meeting(context, key)
    if meeting is None or not is_upcoming(meeting, context.now):
        return False
    return _build_rsvp_summary(context, meeting)


def send_check_in_reminder(job: JobContext) -> None:
    """Remind staff to open check-in and schedule the next such reminder.

    Does nothing once check-in has been opened or the meeting is cancelled.
    """
    meeting = job.store.meetings.get(int(job.key))
    if meeting.status is not MeetingStatus.ANNOUNCED:
        return
    if due_count := _count_due_check_in_reminders(job, meeting):
        key = f"{_message_key(meeting)}:{due_count}"
        notice = _build_check_in_reminder(job, meeting)
        job.notify_organisers(notice, kind=MeetingReminder.TO_OPEN, key=key)
    schedule_check_in_reminder(job, meeting)


def schedule_check_in_reminder(context: Context, meeting: Meeting) -> None:
    """Schedule the next reminder for staff to open check-in, if one is left."""
    due_at = rules.next_check_in_reminder_time(meeting.plan, context.now, context.app.calendar)
    if due_at is not None:
        context.store.jobs.schedule(MeetingReminder.TO_OPEN, str(meeting.id), due_at)


def refresh_check_in_reminder(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder to open check-in, or return False to drop it.

    It is dropped if the meeting's plan or status has changed, or a later reminder is due.
    """
    meeting = _find_unchanged_meeting(context, key)
    if meeting is None or meeting.status is not MeetingStatus.ANNOUNCED:
        return False
    is_latest = key.endswith(f":{_count_due_check_in_reminders(context, meeting)}")
    return is_latest and _build_check_in_reminder(context, meeting)


def _count_due_check_in_reminders(context: Context, meeting: Meeting) -> int:
    times = rules.check_in_reminder_times(meeting.plan, context.app.calendar)
    return sum(at <= context.now for at in times)


def _build_check_in_reminder(context: Context, meeting: Meeting) -> Screen:
    has_day_come = context.today >= meeting.plan.local_date(context.app.zone)
    return views.open_check_in_reminder_notice(meeting, context.now, has_day_come=has_day_come)


def _message_key(meeting: Meeting) -> str:
    return f"{meeting.id}:{meeting.edition}"


def _find_unchanged_meeting(context: Context, key: str) -> Meeting | None:
    """Return None if the meeting changed: the change notice supersedes the reminder."""
    meeting_id, version, *_ = key.split(":")
    meeting = context.store.meetings.get(int(meeting_id))
    return meeting if version == str(meeting.edition) else None
