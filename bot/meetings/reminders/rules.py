"""When meeting reminders are due, and when a quorum or an RSVP deadline is at risk."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, time, timedelta
from enum import StrEnum

from bot.meetings.overview.rules import (
    MAX_MEETING_DURATION,
    Meeting,
    MeetingPlan,
    Seat,
    is_upcoming,
)
from bot.meetings.rsvp.rules import QuorumForecast
from bot.work_calendar import QUIET_HOURS_END, WorkCalendar

QUORUM_WARNING_PERIOD = timedelta(days=7)
"""How long before a meeting staff are warned that too few have promised to come."""

MAX_ORGANISATIONS_TO_PHONE = 3

REMINDER_TIME_OF_DAY = time(10)
"""Local time of the reminders that are sent on the previous working day."""

SOON_REMINDER_LEAD_TIME = timedelta(hours=2)


def is_quorum_at_risk(meeting: Meeting, forecast: QuorumForecast, now: datetime) -> bool:
    """Return whether too few have promised to attend an upcoming meeting.

    Applies only within QUORUM_WARNING_PERIOD of the start, or after the RSVP deadline.
    """
    plan = meeting.plan
    is_near = plan.starts - now <= QUORUM_WARNING_PERIOD or plan.is_past_reply_by(now)
    return is_upcoming(meeting, now) and is_near and forecast.promised < forecast.needed


def pick_organisations_to_phone(
    non_responders: Sequence[Seat], attendance_counts: Mapping[int, int]
) -> list[int]:
    """Return the ids of the few voting non-responders that attended the most meetings."""
    voter_ids = [seat.organisation_id for seat in non_responders if seat.votes]
    ranked_ids = sorted(voter_ids, key=lambda id_: -attendance_counts.get(id_, 0))
    return ranked_ids[:MAX_ORGANISATIONS_TO_PHONE]


class MeetingReminder(StrEnum):
    """Kinds of reminder. The values are stored job and message kinds."""

    TO_REPLY = "meeting: reply"
    """Asks non-responders to RSVP, on the previous working day."""
    SOON = "meeting: soon"
    """The only reminder for attendees: two hours ahead, or when check-in opens if that is first."""
    TO_OPEN = "meeting: to open"
    """Reminds staff to open check-in."""
    REPLIES_OVER = "meeting: replies"
    """Sends organisers a summary after the reply-by date, if they set one."""


def day_before_reminder_time(plan: MeetingPlan, calendar: WorkCalendar) -> datetime:
    """Return, in UTC, REMINDER_TIME_OF_DAY on the last working day before the meeting."""
    day = calendar.add_working_days(plan.local_date(calendar.zone), -1)
    return datetime.combine(day, REMINDER_TIME_OF_DAY, tzinfo=calendar.zone).astimezone(UTC)


def attendee_reminder_time(plan: MeetingPlan, calendar: WorkCalendar) -> datetime:
    return calendar.reminder_time(plan.starts - SOON_REMINDER_LEAD_TIME, plan.starts)


def upcoming_reminder_times(
    plan: MeetingPlan, now: datetime, calendar: WorkCalendar
) -> dict[MeetingReminder, datetime]:
    """Return the due times of the reminders for a plan that is announced `now`.

    Those already past are left out, and nobody is asked to RSVP twice on the day of the notice.
    """
    day_before = day_before_reminder_time(plan, calendar)
    is_short_notice = (
        day_before.astimezone(calendar.zone).date() == now.astimezone(calendar.zone).date()
    )
    times = {
        MeetingReminder.TO_REPLY: None if is_short_notice else day_before,
        MeetingReminder.SOON: attendee_reminder_time(plan, calendar),
        MeetingReminder.TO_OPEN: next_check_in_reminder_time(plan, now, calendar),
        MeetingReminder.REPLIES_OVER: _rsvp_summary_time(plan, calendar),
    }
    return {reminder: at for reminder, at in times.items() if at and at > now}


def _rsvp_summary_time(plan: MeetingPlan, calendar: WorkCalendar) -> datetime | None:
    """The summary waits for the end of quiet hours unless the meeting would start first."""
    if plan.reply_by is None:
        return None
    after_deadline = plan.reply_by + timedelta(seconds=1)
    send_at = calendar.next_sending_time(after_deadline)
    return send_at if send_at < plan.starts else after_deadline


def check_in_reminder_times(plan: MeetingPlan, calendar: WorkCalendar) -> tuple[datetime, ...]:
    """Return the four times at which staff are reminded to open check-in.

    They are the previous working day, the morning of the meeting, its start, and the next working
    morning, since attendance can be entered retroactively.
    """
    morning = calendar.start_of_day(plan.local_date(calendar.zone))
    return (
        day_before_reminder_time(plan, calendar),
        min(morning, plan.starts - timedelta(hours=1)).astimezone(UTC),
        plan.starts,
        calendar.next_working_day_at(QUIET_HOURS_END, after=plan.starts + MAX_MEETING_DURATION),
    )


def next_check_in_reminder_time(
    plan: MeetingPlan, now: datetime, calendar: WorkCalendar
) -> datetime | None:
    """Return when staff are next reminded to open check-in; None after the last time."""
    return next((at for at in check_in_reminder_times(plan, calendar) if at > now), None)
