"""Draws the closed records before and after each change, and describes what differs."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields, replace
from datetime import UTC, date, datetime, time, timedelta
from difflib import unified_diff

from bot.features.polls.models import Poll
from bot.features.polls.rules import option_dates
from bot.framework.i18n import format_long_date
from bot.framework.records.models import Record, Subject
from bot.framework.request import Request
from bot.framework.rollback import rolled_back
from tests.support.past.changes import MARK, Change
from tests.support.past.drawing import Reader, draw, list_closed
from tests.support.past.places import Drawing, Kind, Place


def compare_changes(
    staff: Request, readers: Sequence[Reader], changes: Mapping[str, Change]
) -> list[str]:
    """Make each change by itself, and return the differences that it should not have made."""
    subjects = [Subject.of(record) for record in list_closed(staff)]
    before = draw(staff, subjects, readers)
    differences = []
    for name, change in changes.items():
        with rolled_back(staff):
            change.make(staff)
            after = draw(staff, subjects, readers)
        differences += _compare(name, before, _without_allowed(after, change))
    return differences


def compare_later_days(staff: Request, readers: Sequence[Reader]) -> list[str]:
    """Return the differences that the passing of time alone makes."""
    records = list_closed(staff)
    before = draw(staff, [Subject.of(record) for record in records], readers)
    differences = []
    for moment, subjects in _list_later_moments(staff, records).items():
        later = replace(staff, now=moment)
        days = [format_long_date(each.today, staff.language) for each in (staff, later)]
        after = _without_today(draw(later, subjects, readers), days)
        differences += _compare(f"the clock at {moment}", _without_today(before, days), after)
    return differences


def _list_later_moments(request: Request, records: list[Record]) -> dict[datetime, list[Subject]]:
    """Return the morning after each later day that a record holds, with those records.

    A year later, all are drawn. That alone would not do: a poll whose dates have all passed may
    read as it did before any had.
    """
    moments = {request.now + timedelta(days=366): [Subject.of(record) for record in records]}
    for record in records:
        for day in _list_days(request, record):
            if day >= request.today:
                morning = datetime.combine(day + timedelta(days=1), time(9), request.app.zone)
                moments.setdefault(morning.astimezone(UTC), []).append(Subject.of(record))
    return moments


def _list_days(request: Request, record: Record) -> Iterator[date]:
    for field in fields(record):
        value = getattr(record, field.name)
        if isinstance(value, datetime):
            yield value.astimezone(request.app.zone).date()
        elif isinstance(value, date):
            yield value
    if isinstance(record, Poll):
        for day in option_dates(record).values():
            yield date.fromordinal(day.toordinal())


def _without_allowed(drawing: Drawing, change: Change) -> Drawing:
    """Put the old names back where new ones may stand, and drop papers that rightly differ."""
    kept = {}
    for place, words in drawing.items():
        if place.kind is Kind.PRESENT and change.changes_present:
            continue
        kept[place] = words.replace(MARK, "") if place.kind in change.marks else words
    return kept


def _without_today(drawing: Drawing, days: list[str]) -> Drawing:
    """Drop the years, which a screen omits from a near date, and these days of drawing."""
    today = "|".join(r"\s".join(map(re.escape, day.split())) for day in days)
    kept = {}
    for place, words in drawing.items():
        if place.kind in {Kind.PAPER, Kind.MINUTES}:
            kept[place] = re.sub(today, "today", words)
        elif place.kind is not Kind.PRESENT:
            kept[place] = re.sub(r"(\s·\sсрок\sв)?\s20\d\d(\sгоду|\sг)?|\.", "", words)
    return kept


def _compare(cause: str, before: Drawing, after: Drawing) -> list[str]:
    """Describe the first difference in each kind of page, message or paper."""
    differences: dict[str, str] = {}
    for place, words in after.items():
        if place.name not in differences and words != before.get(place):
            differences[place.name] = _describe(cause, place, before.get(place, ""), words)
    return list(differences.values())


def _describe(cause: str, place: Place, old: str, new: str) -> str:
    _old_name, _new_name, *lines = unified_diff(old.split("\n"), new.split("\n"), lineterm="", n=0)
    changed = [line[:200] for line in lines if not line.startswith("@@")]
    return "\n".join([f"After {cause}: {place.name}, {place.detail}", *changed[:6]])
