"""What organisers must look after before a meeting: its quorum, and the replies."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import LONGEST, Meeting, Plan, Seat, is_ahead
from bot.meetings.rsvp.rules import Answer, forecast, silent
from bot.quiet_hours import LATEST, OPENS, halfway, is_open, next_at, next_opening, open_moment

QUORUM_MATTERS = timedelta(days=7)
"""How long before a meeting a missing quorum is a danger: earlier there is time to reply."""

REPLIES_MATTER = timedelta(days=2)
"""How long before the deadline those who have not replied are named."""

MOST_TO_PHONE = 3

SILENT_ARE_REMINDED = timedelta(days=5)
"""How long before the meeting those who have not replied are reminded."""

DAY_BEFORE_AT = time(10)
"""When those who come are reminded on the day before."""

SOON = timedelta(hours=2)
"""How long before the meeting those who come are reminded on its day."""

_FRIDAY = 4


def is_quorum_in_danger(
    meeting: Meeting, seats: Sequence[Seat], replies: Mapping[int, Answer], now: datetime
) -> bool:
    """Tell whether too few have promised to come, and it is time to phone."""
    expected = forecast(seats, replies)
    is_near = meeting.plan.starts - now <= QUORUM_MATTERS or now > meeting.plan.reply_by
    return is_ahead(meeting, now) and is_near and expected.promised < expected.needed


def are_replies_due(
    meeting: Meeting, seats: Sequence[Seat], replies: Mapping[int, Answer], now: datetime
) -> bool:
    """Tell whether the deadline for replies is near and somebody is still silent."""
    left = meeting.plan.reply_by - now
    return timedelta(0) <= left <= REPLIES_MATTER and bool(silent(seats, replies))


def whom_to_phone(
    seats: Sequence[Seat], replies: Mapping[int, Answer], came: Mapping[int, int]
) -> list[int]:
    """Return the silent voters whose answers are the likeliest to give a quorum.

    Those who came to most of the earlier meetings stand first.
    """
    voters = [seat.organisation_id for seat in silent(seats, replies) if seat.votes]
    return sorted(voters, key=lambda id_: -came.get(id_, 0))[:MOST_TO_PHONE]


class Reminder(StrEnum):
    """What people are reminded of. The values are names of due work: the database keeps them."""

    TO_REPLY = "meeting: reply"
    DAY_BEFORE = "meeting: tomorrow"
    SOON = "meeting: soon"
    TO_OPEN = "meeting: to open"
    WEEK_BEFORE = "meeting: week"
    DAYS_BEFORE = "meeting: days"
    HOUR_BEFORE = "meeting: hour"
    REPLIES_OVER = "meeting: replies"


TO_COME = (
    Reminder.WEEK_BEFORE,
    Reminder.DAYS_BEFORE,
    Reminder.DAY_BEFORE,
    Reminder.SOON,
    Reminder.HOUR_BEFORE,
)
"""The reminders of those who come, the first one first; organisers choose among them."""

USUAL = frozenset({Reminder.DAY_BEFORE, Reminder.SOON, Reminder.HOUR_BEFORE})
"""Those that go unless an organiser turns them off."""

_STAYS = (Reminder.SOON, Reminder.HOUR_BEFORE, *TO_COME)
"""Which one goes where several fall on one moment."""


def is_on(which: Reminder, choices: Mapping[str, bool]) -> bool:
    return choices.get(which, which in USUAL)


def to_come(plan: Plan, zone: ZoneInfo, choices: Mapping[str, bool]) -> dict[Reminder, datetime]:
    """Return when those who come are reminded; where two reminders meet, one goes."""
    wanted = {which: come_at(which, plan, zone) for which in _STAYS if is_on(which, choices)}
    first: dict[datetime, Reminder] = {}
    for which, at in wanted.items():
        first.setdefault(at, which)
    return {which: at for at, which in first.items()}


def come_at(which: Reminder, plan: Plan, zone: ZoneInfo) -> datetime:
    """Return when a reminder of those who come is due, out of the quiet hours."""
    hours = {Reminder.SOON: SOON, Reminder.HOUR_BEFORE: LATEST}
    if which in hours:
        return open_moment(plan.starts - hours[which], plan.starts, zone)
    days = {Reminder.WEEK_BEFORE: 7, Reminder.DAYS_BEFORE: 3, Reminder.DAY_BEFORE: 1}[which]
    day = plan.day(zone) - timedelta(days=days)
    return open_moment(datetime.combine(day, DAY_BEFORE_AT, tzinfo=zone), plan.starts, zone)


def holds_until(
    which: Reminder, plan: Plan, zone: ZoneInfo, choices: Mapping[str, bool]
) -> datetime | None:
    """Return when the next reminder takes the place of this one; None where it does not go."""
    known = to_come(plan, zone, choices)
    if which not in known:
        return None
    return min((at for at in known.values() if at > known[which]), default=plan.starts)


def reminders(
    plan: Plan, now: datetime, zone: ZoneInfo, choices: Mapping[str, bool] | None = None
) -> dict[Reminder, datetime]:
    """Return the reminders that are still to come, each with its moment.

    The silent are reminded five days before the meeting. Where that moment has passed, or is not
    before the deadline for replies, they are reminded half-way to the deadline. `choices` are the
    reminders that an organiser has turned on or off.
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
    """Return when organisers hear who has replied: right after the deadline, but by day."""
    over = plan.reply_by + timedelta(seconds=1)
    opening = over if is_open(over, zone) else next_opening(over, zone)
    return opening if opening < plan.starts else over


def another_deadline(plan: Plan, now: datetime, zone: ZoneInfo) -> datetime:
    """Return until when replies may still come once the deadline has passed.

    The same hour of the next working day, or half-way to a meeting that is nearer.
    """
    wanted = next_at(plan.reply_by.astimezone(zone).time(), now, zone)
    if wanted < plan.starts:
        return wanted
    return halfway(now, plan.starts, zone)


def calls_to_open(plan: Plan, zone: ZoneInfo) -> tuple[datetime, ...]:
    """Return when organisers are reminded to open the registration, one after another.

    On the last working day before, in the morning, at the beginning, and on the next working
    morning, for what was forgotten can be entered afterwards.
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
    return next((at for at in calls_to_open(plan, zone) if at > now), None)


def _working_day_before(day: date) -> date:
    before = day - timedelta(days=1)
    return before - timedelta(days=max(0, before.weekday() - _FRIDAY))
