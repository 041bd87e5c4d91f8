"""When meeting reminders are due, and when a quorum or an RSVP deadline is at risk."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import LONGEST, Meeting, Plan, Seat, is_ahead
from bot.meetings.rsvp.rules import Answer, forecast, silent
from bot.quiet_hours import LATEST, OPENS, halfway, is_open, next_at, next_opening, open_moment

QUORUM_MATTERS = timedelta(days=7)
"""How long before a meeting staff are warned that too few have promised to come."""

REPLIES_MATTER = timedelta(days=2)
"""How long before the RSVP deadline staff are warned about non-responders."""

MOST_TO_PHONE = 3

SILENT_ARE_REMINDED = timedelta(days=5)
"""How long before the meeting non-responders are reminded."""

DAY_BEFORE_AT = time(10)
"""Local time of the reminders that are sent one or more days ahead."""

SOON = timedelta(hours=2)

_FRIDAY = 4


def is_quorum_in_danger(
    meeting: Meeting, seats: Sequence[Seat], replies: Mapping[int, Answer], now: datetime
) -> bool:
    """Return whether too few have promised to attend an upcoming meeting.

    Applies only within QUORUM_WARNING_PERIOD of the start, or after the RSVP deadline.
    """
    expected = forecast(seats, replies)
    is_near = meeting.plan.starts - now <= QUORUM_MATTERS or now > meeting.plan.reply_by
    return is_ahead(meeting, now) and is_near and expected.promised < expected.needed


def are_replies_due(
    meeting: Meeting, seats: Sequence[Seat], replies: Mapping[int, Answer], now: datetime
) -> bool:
    """Return whether RSVPs are missing and close within RSVP_WARNING_PERIOD."""
    left = meeting.plan.reply_by - now
    return timedelta(0) <= left <= REPLIES_MATTER and bool(silent(seats, replies))


def whom_to_phone(
    seats: Sequence[Seat], replies: Mapping[int, Answer], came: Mapping[int, int]
) -> list[int]:
    """Return the ids of the few voting non-responders that attended the most meetings."""
    voters = [seat.organisation_id for seat in silent(seats, replies) if seat.votes]
    return sorted(voters, key=lambda id_: -came.get(id_, 0))[:MOST_TO_PHONE]


class Reminder(StrEnum):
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


TO_COME = (
    Reminder.WEEK_BEFORE,
    Reminder.DAYS_BEFORE,
    Reminder.DAY_BEFORE,
    Reminder.SOON,
    Reminder.HOUR_BEFORE,
)
"""The reminders that staff can turn on or off per meeting, earliest first."""

USUAL = frozenset({Reminder.DAY_BEFORE, Reminder.SOON, Reminder.HOUR_BEFORE})

_STAYS = (Reminder.SOON, Reminder.HOUR_BEFORE, *TO_COME)
"""Of reminders due at the same time, only the one listed first is sent."""


def is_on(which: Reminder, choices: Mapping[str, bool]) -> bool:
    """Return the meeting's own setting for a reminder, or else the default."""
    return choices.get(which, which in USUAL)


def to_come(plan: Plan, zone: ZoneInfo, choices: Mapping[str, bool]) -> dict[Reminder, datetime]:
    """Return when each enabled attendee reminder is due, keeping one per instant."""
    wanted = {which: come_at(which, plan, zone) for which in _STAYS if is_on(which, choices)}
    first: dict[datetime, Reminder] = {}
    for which, at in wanted.items():
        first.setdefault(at, which)
    return {which: at for at, which in first.items()}


def come_at(which: Reminder, plan: Plan, zone: ZoneInfo) -> datetime:
    """Return when an attendee reminder is due, moved out of quiet hours."""
    hours = {Reminder.SOON: SOON, Reminder.HOUR_BEFORE: LATEST}
    if which in hours:
        return open_moment(plan.starts - hours[which], plan.starts, zone)
    days = {Reminder.WEEK_BEFORE: 7, Reminder.DAYS_BEFORE: 3, Reminder.DAY_BEFORE: 1}[which]
    day = plan.day(zone) - timedelta(days=days)
    return open_moment(datetime.combine(day, DAY_BEFORE_AT, tzinfo=zone), plan.starts, zone)


def holds_until(
    which: Reminder, plan: Plan, zone: ZoneInfo, choices: Mapping[str, bool]
) -> datetime | None:
    """Return when the next attendee reminder, or the start, makes this one obsolete.

    Returns None if the reminder is disabled or replaced by another that is due at the same time.
    """
    known = to_come(plan, zone, choices)
    if which not in known:
        return None
    return min((at for at in known.values() if at > known[which]), default=plan.starts)


def reminders(
    plan: Plan, now: datetime, zone: ZoneInfo, choices: Mapping[str, bool] | None = None
) -> dict[Reminder, datetime]:
    """Return the due time of every reminder of a meeting that is still in the future.

    Non-responders are reminded RSVP_REMINDER_LEAD_TIME before the start, or halfway to the RSVP
    deadline if that is not between now and the deadline. `overrides` turns attendee reminders on or
    off.
    """
    five_days = plan.starts - SILENT_ARE_REMINDED
    is_in_time = now < five_days < plan.reply_by
    to_reply = five_days if is_in_time else now + (plan.reply_by - now) / 2
    wanted = {
        Reminder.TO_REPLY: open_moment(to_reply, plan.reply_by, zone),
        Reminder.REPLIES_OVER: replies_over_at(plan, zone),
        **to_come(plan, zone, choices or {}),
    }
    to_open = next_call_to_open(plan, now, zone)
    return {
        **{which: at for which, at in wanted.items() if at > now},
        **({Reminder.TO_OPEN: to_open} if to_open else {}),
    }


def replies_over_at(plan: Plan, zone: ZoneInfo) -> datetime:
    """Return when organisers get the RSVP summary: just after the deadline.

    The summary waits for the end of quiet hours unless the meeting would start first.
    """
    over = plan.reply_by + timedelta(seconds=1)
    opening = over if is_open(over, zone) else next_opening(over, zone)
    return opening if opening < plan.starts else over


def another_deadline(plan: Plan, now: datetime, zone: ZoneInfo) -> datetime:
    """Return a new deadline: the old time of day on the next working day.

    Falls back to halfway to the start if the meeting would begin first.
    """
    wanted = next_at(plan.reply_by.astimezone(zone).time(), now, zone)
    if wanted < plan.starts:
        return wanted
    return halfway(now, plan.starts, zone)


def calls_to_open(plan: Plan, zone: ZoneInfo) -> tuple[datetime, ...]:
    """Return the four times at which staff are reminded to open check-in.

    They are the previous working day, the morning of the meeting, its start, and the next working
    morning, since attendance can be entered retroactively.
    """
    day = plan.day(zone)
    eve = datetime.combine(_working_day_before(day), DAY_BEFORE_AT, tzinfo=zone)
    morning = datetime.combine(day, OPENS, tzinfo=zone)
    return (
        eve.astimezone(UTC),
        min(morning, plan.starts - timedelta(hours=1)).astimezone(UTC),
        plan.starts,
        next_opening(plan.starts + LONGEST, zone),
    )


def next_call_to_open(plan: Plan, now: datetime, zone: ZoneInfo) -> datetime | None:
    """Return when staff are next reminded to open check-in; None after the last time."""
    return next((at for at in calls_to_open(plan, zone) if at > now), None)


def _working_day_before(day: date) -> date:
    before = day - timedelta(days=1)
    return before - timedelta(days=max(0, before.weekday() - _FRIDAY))
