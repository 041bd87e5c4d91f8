"""The times of a meeting, its guest list, and what an edit of its agenda keeps."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple

from bot.features.assembly.models import AgendaItem, AgendaLine, Meeting
from bot.lib.parsing.edited_lines import match_lines
from bot.lib.parsing.text_folding import fold_spelling
from bot.lib.work_calendar import WorkCalendar

DEFAULT_DURATION = timedelta(hours=2)
URL = re.compile(r"((?i:https?)://\w[^\s<>\"«»]*[^\s<>\"«».,;:!)])")
"""Finds a URL among words, without the punctuation after it."""


class GuestLine(NamedTuple):
    """A guest as the form has them. As a string it is their line in the answer."""

    name: str
    email: str | None

    def __str__(self) -> str:
        return f"{self.name}, {self.email}" if self.email else self.name


def default_end(starts_at: datetime, agenda: Sequence[AgendaLine]) -> datetime:
    """Add up the items' durations; unless every item has one, allow at least two hours."""
    durations = [line.duration_minutes for line in agenda if line.duration_minutes]
    total = timedelta(minutes=sum(durations))
    if not agenda or len(durations) < len(agenda):
        total = max(total, DEFAULT_DURATION)
    return starts_at + total


def move_end(old_start: datetime, old_end: datetime, new_start: datetime) -> datetime:
    """Return the end of a meeting whose start has changed. All are in the cluster's time zone.

    A meeting keeps its length. One of several days keeps its end, if that is still after the start.
    """
    if old_start.date() != old_end.date() and new_start < old_end:
        return old_end
    return new_start + (old_end - old_start)


def settle_reply_date(
    old: Meeting, edited: Meeting, local_now: datetime, calendar: WorkCalendar
) -> datetime | None:
    """Return a meeting's own reply date after an edit; None if the usual one applies.

    Unless the edit gives a new one, it moves by as many days as the meeting, and from a day off
    back to a working day. For example, a meeting moves from 16 to 20 March, and its reply date from
    9 to 13 March. It is dropped if it had passed, or would now be in the past or after the start.
    """
    reply_by = edited.reply_by
    if reply_by is None or (edited.starts_at, reply_by) == (old.starts_at, old.reply_by):
        return reply_by
    if reply_by <= local_now:
        return None
    zone = local_now.tzinfo
    shift = edited.starts_at.astimezone(zone).date() - old.starts_at.astimezone(zone).date()
    if shift and reply_by == old.reply_by:
        moved = reply_by.astimezone(zone) + shift
        day = moved.date()
        if not calendar.is_working_day(day):
            day = calendar.add_working_days(day, -1)
        reply_by = datetime.combine(day, moved.time(), zone)
    return reply_by if local_now < reply_by <= edited.starts_at else None


def to_lines(items: Iterable[AgendaItem]) -> list[AgendaLine]:
    return [AgendaLine(item.title, item.speaker, item.duration_minutes) for item in items]


def merge_agenda(
    items: Sequence[AgendaItem], lines: Sequence[AgendaLine], *, is_late: bool
) -> list[AgendaItem]:
    """Return the agenda that `lines` describe. New items have the id 0.

    A line continues the item with the same title or else the one that it was written over, with
    that item's id, notes and files. If `is_late`, new and retitled items are marked so.
    """
    old_titles = [fold_spelling(item.title) for item in items]
    new_titles = [fold_spelling(line.title) for line in lines]
    matches = match_lines(old_titles, new_titles, only_equal_runs=True)
    continued = {index: items[old_index] for index, old_index in matches.items()}
    merged = []
    for index, line in enumerate(lines):
        item = continued.get(index) or AgendaItem(number=0, title=line.title, is_late=is_late)
        if is_late and new_titles[index] not in old_titles:
            item = replace(item, is_late=True)
        if _without_em_dashes(item) != _without_em_dashes(line):
            item = replace(
                item, title=line.title, speaker=line.speaker, duration_minutes=line.duration_minutes
            )
        merged.append(replace(item, number=index + 1))
    return merged


def _without_em_dashes(line: AgendaItem | AgendaLine) -> tuple[str, str, int | None]:
    """Return the fields for comparing. The form may have turned their em dashes into en dashes."""
    title = line.title.replace("—", "–")
    speaker = (line.speaker or "").replace("—", "–")
    return title, speaker, line.duration_minutes
