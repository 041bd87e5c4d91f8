"""The deadlines of an absentee vote, and how a typed list becomes its questions."""

from __future__ import annotations

import re
from datetime import UTC, datetime, time, timedelta

from bot.lib.work_calendar import WorkCalendar

USUAL_WORKING_DAYS = 5
CLOSING_TIME = time(18)
LAST_DAY = timedelta(hours=24)
TOLERATED_DOWNTIME_MINUTES = 60
CHECK_INTERVAL = timedelta(minutes=5)
"""How often the last day is checked for an outage."""

_MINUTE = timedelta(minutes=1)
_NUMBER = re.compile(r"(?i:(?:вопрос|question|item) (?:№ ?)?)?([0-9]{1,2})[.):](?![0-9]) ?")
_HEADING = re.compile(r"(?i)(?:вопросы|повестка|на голосование|questions|agenda|motions)\b.{0,50}")


def split_questions(text: str) -> list[str]:
    """Return the items of a list that is numbered from 1, or else the whole text as one question.

    A list that follows words such as «Утвердить смету:» belongs to them. Unnumbered lines and
    sub-items stay with the item above.
    """
    lines = text.splitlines()
    if lines and _HEADING.fullmatch(lines[0]):
        lines = lines[1:]
    items: list[str] = []
    style = ""
    for line in lines:
        number = _NUMBER.match(line)
        if number and int(number[1]) == len(items) + 1 and number[0].rstrip().endswith(style):
            items.append(line[number.end() :])
            style = number[0].rstrip()[-1]
        elif items:
            items[-1] += f"\n{line}"
        else:
            return [text]
    items = [item.strip().rstrip(";") for item in items]
    return items if len(items) > 1 and all(items) else [text]


def earliest_deadline(calendar: WorkCalendar, sent_at: datetime, working_days: int) -> datetime:
    """Return when that many working days have passed. In quiet hours they have not yet begun."""
    start = calendar.next_sending_time(sent_at).astimezone(calendar.zone)
    day = calendar.add_working_days(start.date(), working_days)
    return datetime.combine(day, time(start.hour, start.minute), calendar.zone).astimezone(UTC)


def usual_deadline(calendar: WorkCalendar, sent_at: datetime, min_working_days: int) -> datetime:
    """Return the end of the fifth working day after the notice, or of a later one if need be."""
    usual_day = earliest_deadline(calendar, sent_at, USUAL_WORKING_DAYS).astimezone(calendar.zone)
    return max(
        datetime.combine(usual_day.date(), CLOSING_TIME, calendar.zone).astimezone(UTC),
        round_up_deadline(calendar, earliest_deadline(calendar, sent_at, min_working_days)),
    )


def round_up_deadline(calendar: WorkCalendar, at: datetime) -> datetime:
    """Return the first end of a working day that is not before `at`."""
    return calendar.next_working_day_at(CLOSING_TIME, after=at - _MINUTE)


def extended_deadline(calendar: WorkCalendar, deadline: datetime, now: datetime) -> datetime:
    """Return the full hour one working day after the deadline, or after now if that is later."""
    later = earliest_deadline(calendar, max(deadline, now), 1).astimezone(calendar.zone)
    return (later + timedelta(minutes=-later.minute % 60)).astimezone(UTC)


def count_down_minutes(
    deadline: datetime, due_at: datetime, up_since: datetime | None, *, is_telegram_down: bool
) -> int:
    """Return how much of the last day a check finds to have been lost since the one before.

    Args:
        due_at: When the check should have run.
        up_since: When the bot last came up. If that was later, it has been off in between.
    """
    last_day_start = deadline - LAST_DAY
    off_time = min(up_since or due_at, deadline) - max(due_at, last_day_start)
    outage = CHECK_INTERVAL if is_telegram_down and due_at > last_day_start else timedelta()
    return (max(off_time, timedelta()) + outage) // _MINUTE
