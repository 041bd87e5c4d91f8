"""When meeting reminders are due, and when a quorum or an RSVP deadline is at risk."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import (
    MAX_MEETING_DURATION,
    Meeting,
    MeetingPlan,
    Seat,
    is_upcoming,
)
from bot.meetings.rsvp.rules import RsvpAnswer, forecast_quorum, seats_without_rsvp
from bot.quiet_hours import (
    MIN_LEAD_TIME,
    SENDING_STARTS,
    is_sending_time,
    move_out_of_quiet_hours,
    next_sending_start,
)

QUORUM_WARNING_PERIOD = timedelta(days=7)
"""How long before a meeting staff are warned that too few have promised to come."""

MAX_ORGANISATIONS_TO_PHONE = 3

RSVP_REMINDER_LEAD_TIME = timedelta(days=5)
"""How long before the meeting non-responders are reminded."""

REMINDER_TIME_OF_DAY = time(10)
"""Local time of the reminders that are sent one or more days ahead."""

SOON_REMINDER_LEAD_TIME = timedelta(hours=2)

_FRIDAY = 4


def is_quorum_at_risk(
    meeting: Meeting, seats: Sequence[Seat], rsvps: Mapping[int, RsvpAnswer], now: datetime
) -> bool:
    """Return whether too few have promised to attend an upcoming meeting.

    Applies only within QUORUM_WARNING_PERIOD of the start, or after the RSVP deadline.
    """
    turnout = forecast_quorum(seats, rsvps)
    is_near = meeting.plan.starts - now <= QUORUM_WARNING_PERIOD or now > meeting.plan.reply_by
    return is_upcoming(meeting, now) and is_near and turnout.promised < turnout.needed


def pick_organisations_to_phone(
    seats: Sequence[Seat], rsvps: Mapping[int, RsvpAnswer], attendance_counts: Mapping[int, int]
) -> list[int]:
    """Return the ids of the few voting non-responders that attended the most meetings."""
    voter_ids = [seat.organisation_id for seat in seats_without_rsvp(seats, rsvps) if seat.votes]
    ranked_ids = sorted(voter_ids, key=lambda id_: -attendance_counts.get(id_, 0))
    return ranked_ids[:MAX_ORGANISATIONS_TO_PHONE]


class MeetingReminder(StrEnum):
    """Kinds of reminder. Values are stored job and message kinds; names form locale keys."""

    TO_REPLY = "meeting: reply"
    """Asks non-responders to RSVP."""
    DAY_BEFORE = "meeting: tomorrow"
    SOON = "meeting: soon"
    """Reminds attendees two hours before the start."""
    TO_OPEN = "meeting: to open"
    """Reminds staff to open check-in."""
    WEEK_BEFORE = "meeting: week"
    DAYS_BEFORE = "meeting: days"
    """Reminds attendees three days before the meeting."""
    HOUR_BEFORE = "meeting: hour"
    REPLIES_OVER = "meeting: replies"
    """Sends organisers a summary after the RSVP deadline."""


ATTENDEE_REMINDERS = (
    MeetingReminder.WEEK_BEFORE,
    MeetingReminder.DAYS_BEFORE,
    MeetingReminder.DAY_BEFORE,
    MeetingReminder.SOON,
    MeetingReminder.HOUR_BEFORE,
)
"""The reminders that staff can turn on or off per meeting, earliest first."""

DEFAULT_REMINDERS = frozenset(
    {MeetingReminder.DAY_BEFORE, MeetingReminder.SOON, MeetingReminder.HOUR_BEFORE}
)

_REMINDER_PRIORITY = (MeetingReminder.SOON, MeetingReminder.HOUR_BEFORE, *ATTENDEE_REMINDERS)
"""Of reminders due at the same time, only the one listed first is sent."""


def is_reminder_enabled(reminder: MeetingReminder, overrides: Mapping[str, bool]) -> bool:
    """Return the meeting's own setting for a reminder, or else the default."""
    return overrides.get(reminder, reminder in DEFAULT_REMINDERS)


def attendee_reminder_times(
    plan: MeetingPlan, zone: ZoneInfo, overrides: Mapping[str, bool]
) -> dict[MeetingReminder, datetime]:
    """Return when each enabled attendee reminder is due, keeping one per instant."""
    by_time: dict[datetime, MeetingReminder] = {}
    for reminder in _REMINDER_PRIORITY:
        if is_reminder_enabled(reminder, overrides):
            by_time.setdefault(attendee_reminder_time(reminder, plan, zone), reminder)
    return {reminder: at for at, reminder in by_time.items()}


def attendee_reminder_time(
    reminder: MeetingReminder, plan: MeetingPlan, zone: ZoneInfo
) -> datetime:
    """Return when an attendee reminder is due, moved out of quiet hours."""
    lead_times = {
        MeetingReminder.SOON: SOON_REMINDER_LEAD_TIME,
        MeetingReminder.HOUR_BEFORE: MIN_LEAD_TIME,
    }
    if reminder in lead_times:
        return move_out_of_quiet_hours(plan.starts - lead_times[reminder], plan.starts, zone)
    days = {
        MeetingReminder.WEEK_BEFORE: 7,
        MeetingReminder.DAYS_BEFORE: 3,
        MeetingReminder.DAY_BEFORE: 1,
    }[reminder]
    day = plan.local_date(zone) - timedelta(days=days)
    due_at = datetime.combine(day, REMINDER_TIME_OF_DAY, tzinfo=zone)
    return move_out_of_quiet_hours(due_at, plan.starts, zone)


def reminder_expiry_time(
    reminder: MeetingReminder, plan: MeetingPlan, zone: ZoneInfo, overrides: Mapping[str, bool]
) -> datetime | None:
    """Return when the next attendee reminder, or the start, makes this one obsolete.

    Returns None if the reminder is disabled or replaced by another that is due at the same time.
    """
    times = attendee_reminder_times(plan, zone, overrides)
    if reminder not in times:
        return None
    return min((at for at in times.values() if at > times[reminder]), default=plan.starts)


def upcoming_reminder_times(
    plan: MeetingPlan, now: datetime, zone: ZoneInfo, overrides: Mapping[str, bool] | None = None
) -> dict[MeetingReminder, datetime]:
    """Return the due time of every reminder of a meeting that is still in the future.

    Non-responders are reminded RSVP_REMINDER_LEAD_TIME before the start, or halfway to the RSVP
    deadline if that is not between now and the deadline. `overrides` turns attendee reminders on or
    off.
    """
    preferred = plan.starts - RSVP_REMINDER_LEAD_TIME
    is_in_time = now < preferred < plan.reply_by
    rsvp_at = preferred if is_in_time else now + (plan.reply_by - now) / 2
    times = {
        MeetingReminder.TO_REPLY: move_out_of_quiet_hours(rsvp_at, plan.reply_by, zone),
        MeetingReminder.REPLIES_OVER: rsvp_summary_time(plan, zone),
        **attendee_reminder_times(plan, zone, overrides or {}),
    }
    if check_in_at := next_check_in_reminder_time(plan, now, zone):
        times[MeetingReminder.TO_OPEN] = check_in_at
    return {reminder: at for reminder, at in times.items() if at > now}


def rsvp_summary_time(plan: MeetingPlan, zone: ZoneInfo) -> datetime:
    """Return when organisers get the RSVP summary: just after the deadline.

    The summary waits for the end of quiet hours unless the meeting would start first.
    """
    after_deadline = plan.reply_by + timedelta(seconds=1)
    if is_sending_time(after_deadline, zone):
        return after_deadline
    send_at = next_sending_start(after_deadline, zone)
    return send_at if send_at < plan.starts else after_deadline


def check_in_reminder_times(plan: MeetingPlan, zone: ZoneInfo) -> tuple[datetime, ...]:
    """Return the four times at which staff are reminded to open check-in.

    They are the previous working day, the morning of the meeting, its start, and the next working
    morning, since attendance can be entered retroactively.
    """
    day = plan.local_date(zone)
    eve = datetime.combine(_working_day_before(day), REMINDER_TIME_OF_DAY, tzinfo=zone)
    morning = datetime.combine(day, SENDING_STARTS, tzinfo=zone)
    return (
        eve.astimezone(UTC),
        min(morning, plan.starts - timedelta(hours=1)).astimezone(UTC),
        plan.starts,
        next_sending_start(plan.starts + MAX_MEETING_DURATION, zone),
    )


def next_check_in_reminder_time(
    plan: MeetingPlan, now: datetime, zone: ZoneInfo
) -> datetime | None:
    """Return when staff are next reminded to open check-in; None after the last time."""
    return next((at for at in check_in_reminder_times(plan, zone) if at > now), None)


def _working_day_before(day: date) -> date:
    before = day - timedelta(days=1)
    return before - timedelta(days=max(0, before.weekday() - _FRIDAY))
