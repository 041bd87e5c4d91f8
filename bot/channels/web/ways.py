"""The menu of the pages: it is always there, and says where one is and how much waits."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.home.callbacks import OpenDesk
from bot.people.callbacks import OpenTables
from bot.ui.presses import UnknownPress

if TYPE_CHECKING:
    from bot.ui.feature import MenuEntry
    from bot.ui.presses import Press
    from bot.ui.request import Request

FOREMOST = 10
"""Entries of a lower place lead; all the others stand apart, below them."""

_WING = 2


@dataclass(frozen=True)
class Way:
    """A line of the menu: a `path` of its own, or else the button that opens it.

    `waiting` counts what is to be done there.
    """

    label: str
    data: str
    path: str = ""
    is_foremost: bool = True
    is_here: bool = False
    waiting: int = 0


def ways(request: Request, at: str) -> list[Way]:
    """Return the lines that somebody may follow; `at` is the press that led to this page."""
    entries = [entry for entry in request.house.entries if entry.is_for(request.actor)]
    entries.sort(key=lambda entry: entry.place)
    here = _section(entries, read(request, at))
    found = [_way(request, entry, is_here=entry is here) for entry in entries]
    told = Way("page-notices", "", "/notices", is_here=at == "notices")
    return [*found[:1], told, *found[1:]]


def _way(request: Request, entry: MenuEntry, *, is_here: bool) -> Way:
    data = request.house.voice.codec.write(entry.press)
    is_foremost = entry.place < FOREMOST
    if isinstance(entry.press, OpenDesk):
        waiting = sum(len(desk(request)) for desk in request.house.features.tasks)
        return Way(entry.label, data, "/", is_here=is_here, waiting=waiting)
    path = "/table/participants" if isinstance(entry.press, OpenTables) else ""
    return Way(entry.label, data, path, is_foremost, is_here)


def read(request: Request, data: str) -> Press | None:
    try:
        return request.house.voice.codec.read(data)
    except UnknownPress:
        return None


def _section(entries: list[MenuEntry], press: Press | None) -> MenuEntry | None:
    """Return the entry to which a page belongs: the one whose story is its own, or its wing's."""
    if press is None:
        return None
    nearest = max(entries, key=lambda entry: _shared(entry.press, press), default=None)
    if nearest is None or _shared(nearest.press, press) < _WING:
        return None
    wing = [entry for entry in entries if _shared(entry.press, press) >= _WING]
    return nearest if len(wing) == 1 or _shared(nearest.press, press) > _WING else None


def _shared(one: Press, other: Press) -> int:
    """Count the folders that two presses share: `bot.meetings.card` and `bot.meetings.replies`."""
    rooms = zip(type(one).__module__.split("."), type(other).__module__.split("."), strict=False)
    return next((n for n, (a, b) in enumerate(rooms) if a != b), _WING + 1)
