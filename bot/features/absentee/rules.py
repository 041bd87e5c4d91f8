"""The deadlines of an absentee vote, and how a typed list becomes its questions."""

from __future__ import annotations

import re
from datetime import UTC, datetime, time, timedelta
from itertools import takewhile

from bot.lib.parsing.text import has_list_marker
from bot.lib.vocabulary.ballots import QUESTION_LABEL_PATTERN
from bot.lib.work_calendar import WorkCalendar

USUAL_WORKING_DAYS = 5
CLOSING_TIME = time(18)
LAST_DAY = timedelta(hours=24)
TOLERATED_DOWNTIME_MINUTES = 60
CHECK_INTERVAL = timedelta(minutes=5)
"""How often the last day is checked for an outage."""
ADVICE_LIFETIME = timedelta(hours=1)
"""How long the sender may take to follow the advice about a deadline."""

_MINUTE = timedelta(minutes=1)
_NUMBER = re.compile(rf"(?i:{QUESTION_LABEL_PATTERN})?([0-9]{{1,2}})([.):])(?![0-9]) ?")
"""Matches "1. ", "2)" or "Question 3: ". The groups are the number and the mark after it."""


def split_questions(text: str) -> tuple[list[str], list[str]]:
    """Return the items of a list that is numbered from 1, and the lines before and after it.

    Without such a list, the whole text is the only item. Unnumbered lines stay with the item above,
    and so do sub-items, which have another mark: "2)" in a list that began with "1.". After the
    last item, that holds only for a line that has a marker or goes on in lower case.
    """
    before = []
    items: list[list[str]] = []
    list_mark = None
    for line in text.splitlines():
        match = _NUMBER.match(line)
        if match and int(match[1]) == len(items) + 1 and list_mark in {None, match[2]}:
            items.append([line[match.end() :]])
            list_mark = match[2]
        elif items:
            items[-1].append(line)
        else:
            before.append(line)
    if len(items) <= 1 or "".join(before).endswith("?"):  # under a question they are options
        return [text], []
    first, *rest = items[-1]
    continuation = list(
        takewhile(lambda line: has_list_marker(line) or not line[:1].isupper(), rest)
    )
    items[-1] = [first, *continuation]
    motions = ["\n".join(lines).strip().rstrip(";") for lines in items]
    if not all(motions):
        return [text], []
    return motions, before + rest[len(continuation) :]


def earliest_deadline(calendar: WorkCalendar, sent_at: datetime, working_days: int) -> datetime:
    """Return when that many working days have passed since the notice.

    If it is sent during quiet hours, the days are counted from their end.
    """
    start = calendar.next_working_time(sent_at).astimezone(calendar.zone)
    day = calendar.add_working_days(start.date(), working_days)
    return datetime.combine(day, time(start.hour, start.minute), calendar.zone).astimezone(UTC)


def advised_deadline(calendar: WorkCalendar, sent_at: datetime, working_days: int) -> datetime:
    """Return an early deadline, on a full hour, that is still allowed if the notice goes later."""
    return _round_up_hour(
        calendar, earliest_deadline(calendar, sent_at + ADVICE_LIFETIME, working_days)
    )


def _round_up_hour(calendar: WorkCalendar, at: datetime) -> datetime:
    return at + timedelta(minutes=-at.astimezone(calendar.zone).minute % 60)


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
    return _round_up_hour(calendar, earliest_deadline(calendar, max(deadline, now), 1))


def count_down_minutes(
    deadline: datetime, due_at: datetime, up_since: datetime | None, *, is_channel_down: bool
) -> int:
    """Return how many minutes of the last day were lost to outages since the previous check.

    Args:
        due_at: When this check should have run.
        up_since: When the bot last started. If that was after `due_at`, it was off in between.
        is_channel_down: Whether a channel that voters need fails now, which counts as a whole
            CHECK_INTERVAL.
    """
    last_day_start = deadline - LAST_DAY
    off_from = max(due_at, last_day_start)
    off_until = min(up_since or due_at, deadline)
    lost = max(off_until - off_from, timedelta())
    if is_channel_down and due_at > last_day_start:
        lost += CHECK_INTERVAL
    return lost // _MINUTE
