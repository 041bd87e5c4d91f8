"""The times of a meeting, its guest list, and what an edit of its agenda keeps."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from difflib import SequenceMatcher
from typing import NamedTuple

from bot.features.assembly.models import AgendaItem, AgendaLine
from bot.lib.parsing.text_folding import fold_case

DEFAULT_DURATION = timedelta(hours=2)
_MIN_SIMILARITY = 0.75
"""Titles at least this alike, by `SequenceMatcher.ratio`, are wordings of one item."""


class GuestLine(NamedTuple):
    name: str
    email: str | None

    def __str__(self) -> str:
        return f"{self.name}, {self.email}" if self.email else self.name


def default_end(starts_at: datetime, agenda: Sequence[AgendaLine]) -> datetime:
    """Add up the items' durations; unless every item has one, allow at least two hours."""
    total = timedelta(minutes=sum(line.duration_minutes or 0 for line in agenda))
    is_timed = bool(agenda) and all(line.duration_minutes for line in agenda)
    return starts_at + (total if is_timed else max(total, DEFAULT_DURATION))


def move_end(old_start: datetime, old_end: datetime, new_start: datetime) -> datetime:
    """Return the end of a meeting whose start has changed. All are in the cluster's time zone.

    A meeting of one day keeps the hour of its end, and a longer one the end itself. If that is no
    longer after the start, it keeps its length.
    """
    is_one_day = old_start.date() == old_end.date()
    end = datetime.combine(new_start.date(), old_end.timetz()) if is_one_day else old_end
    return end if end > new_start else new_start + (old_end - old_start)


def to_lines(items: Iterable[AgendaItem]) -> list[AgendaLine]:
    return [AgendaLine(item.title, item.speaker, item.duration_minutes) for item in items]


def merge_agenda(
    items: Sequence[AgendaItem], lines: Sequence[AgendaLine], *, is_late: bool
) -> list[AgendaItem]:
    """Return the agenda that `lines` describe. New items have the id 0.

    A line continues the item with the most similar title or else the one in its place, with that
    item's id, notes and files. If `is_late`, new items and new subjects are marked so.
    """
    similarities = {
        (index, item): _similarity(item.title, line.title)
        for index, line in enumerate(lines)
        for item in items
    }
    continued: dict[int, AgendaItem] = {}
    taken_ids: set[int] = set()
    for index, item in sorted(similarities, key=lambda pair: -similarities[pair]):
        is_alike = similarities[index, item] >= _MIN_SIMILARITY
        is_free = index not in continued and item.id not in taken_ids
        if is_free and (is_alike or item.number == index + 1):
            continued[index] = replace(item, is_late=item.is_late or (is_late and not is_alike))
            taken_ids.add(item.id)

    merged = []
    for index, line in enumerate(lines):
        item = continued.get(index) or AgendaItem(number=0, title=line.title, is_late=is_late)
        if _without_em_dashes(item) != _without_em_dashes(line):
            item = replace(item, **vars(line))
        merged.append(replace(item, number=index + 1))
    return merged


def _without_em_dashes(line: AgendaItem | AgendaLine) -> tuple[str, str, int | None]:
    """A form may have replaced them, because they separate the fields of its lines."""
    title, speaker = (text.replace("—", "–") for text in (line.title, line.speaker or ""))
    return title, speaker, line.duration_minutes


def _similarity(first: str, second: str) -> float:
    return SequenceMatcher(None, fold_case(first), fold_case(second)).ratio()
