"""What stands around a screen: who looks, the menu, what they were sent, the open question."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.channels.web.form_fields import find_asked
from bot.channels.web.tables import table_of
from bot.home.callbacks import OpenDesk
from bot.home.menu.views import in_order
from bot.people.callbacks import OpenTables
from bot.ui.callbacks import UnknownCallbackError
from bot.ui.feature import always_send
from bot.ui.permissions import MEMBERS, Permission, Role
from bot.ui.rendering import Rendered
from bot.ui.screen import screen

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import datetime

    from bot.channels.web.form_fields import Asked
    from bot.ui.callbacks import Callback
    from bot.ui.feature import MenuEntry
    from bot.ui.i18n import Language
    from bot.ui.rendering import Row
    from bot.ui.request import Context, Request
    from storage.outbox import Notice

BESIDE, ON_PAGE = 6, 20
"""How many notices stand beside a page, and how many on one of their own."""

NOTICES = "notices"
"""Where somebody is who reads all of them."""

_LOOKED_THROUGH = 100

FOREMOST = 10
"""Entries of a lower place lead; all the others stand apart, below them."""

_WING = 2


@dataclass(frozen=True)
class Told:
    """A notice as it reads now; its buttons are gone where what it asked for is settled."""

    id: int
    at: datetime
    said: Rendered
    is_settled: bool = False


@dataclass(frozen=True)
class Task:
    """A row of the desk."""

    said: Rendered
    until: datetime | None
    is_late: bool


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


@dataclass(frozen=True)
class Member:
    """Who looks: the language they chose, their row once they have agreed, and their menu.

    `files` are the names of those that this page shows, by their references.
    """

    person_id: int | None
    language: Language
    ways: Sequence[Way] = ()
    notices: Sequence[Told] = ()
    asked: Asked | None = None
    has_desk: bool = False
    table: str = ""
    files: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_known(self) -> bool:
        return self.person_id is not None

    @property
    def waiting(self) -> int:
        return sum(way.waiting for way in self.ways)


def stranger(request: Request) -> Member:
    """Return only who looks."""
    return Member(request.actor.person_id, request.language)


def member(request: Request, at: str, files: Sequence[str] = ()) -> Member:
    """Return who looks, with all that stands around the page to which a press has led."""
    person = request.actor.person_id
    if person is None:
        return stranger(request)
    told = notices(request, many=BESIDE)
    return Member(
        person,
        request.language,
        ways(request, at),
        told,
        find_asked(request),
        has_desk=request.may(Permission.SEE_DESK),
        table=table_of(request, read(request, at)),
        files=named(request, [*files, *files_of(told)]),
    )


def named(request: Request, files: Sequence[str]) -> dict[str, str]:
    """Return the names of files by their references."""
    return {file: request.store.files.get_name(file) for file in files}


def files_of(told: Sequence[Told]) -> list[str]:
    return [file for each in told for file in each.said.files]


def notices(request: Request, *, many: int, skipped: int = 0) -> list[Told]:
    """Return the latest that somebody was told."""
    person = request.actor.id
    found = request.store.notices.list_to(person, request.now, many=many, skipped=skipped)
    return [_as_of_now(request, person, each) for each in found]


def find_told(request: Request, data: str) -> Rendered | None:
    """Return the latest notice with a button, which a letter shows as a link."""
    told = notices(request, many=_LOOKED_THROUGH)
    return next((each.said for each in told if label_of(each.said.buttons, data)), None)


def label_of(rows: Sequence[Row], data: str) -> str:
    """Return what a button says, or nothing where it does not stand."""
    wanted = data.lstrip("=")
    labels = (label for row in rows for label, known, _ in row if known.lstrip("=") == wanted)
    return next(labels, "") if wanted else ""


def tasks(request: Request) -> list[Task]:
    """Return what waits for whoever looks, what is due first in front."""
    rows = in_order([row for desk in request.app.features.tasks for row in desk(request)])
    return [
        Task(
            request.rendered(screen(row.text, buttons=[row.buttons]), request.language),
            row.until,
            is_late=row.until is not None and row.until < request.now,
        )
        for row in rows
    ]


def awaits_decision(request: Request) -> bool:
    """Tell whether somebody has applied, and nothing is wanted of them before it is decided."""
    is_nothing_else = not request.actor.roles & (MEMBERS | {Role.ORGANISER, Role.SECRETARY})
    is_applicant = Role.APPLICANT in request.actor.roles and is_nothing_else
    return is_applicant and not any(desk(request) for desk in request.app.features.tasks)


def _as_of_now(context: Context, person: int, notice: Notice) -> Told:
    shown = Rendered.from_kept(notice.body)
    if context.app.features.before_send.get(notice.kind, always_send)(
        context, person, notice.about
    ):
        return Told(notice.id, notice.at, shown)
    return Told(notice.id, notice.at, replace(shown, buttons=()), is_settled=bool(shown.buttons))


def ways(request: Request, at: str) -> list[Way]:
    """Return the lines that somebody may follow; `at` is the press that led to this page."""
    entries = [entry for entry in request.app.entries if entry.is_for(request.actor)]
    entries.sort(key=lambda entry: entry.place)
    here = _section(entries, read(request, at))
    found = [_way(request, entry, is_here=entry is here) for entry in entries]
    told = Way("page-notices", "", "/notices", is_here=at == "notices")
    return [*found[:1], told, *found[1:]]


def _way(request: Request, entry: MenuEntry, *, is_here: bool) -> Way:
    data = request.app.renderer.codec.encode(entry.callback)
    is_foremost = entry.place < FOREMOST
    if isinstance(entry.callback, OpenDesk):
        waiting = sum(len(desk(request)) for desk in request.app.features.tasks)
        return Way(entry.label, data, "/", is_here=is_here, waiting=waiting)
    path = "/table/participants" if isinstance(entry.callback, OpenTables) else ""
    return Way(entry.label, data, path, is_foremost, is_here)


def read(request: Request, data: str) -> Callback | None:
    try:
        return request.app.renderer.codec.decode(data)
    except UnknownCallbackError:
        return None


def _section(entries: list[MenuEntry], callback: Callback | None) -> MenuEntry | None:
    """Return the entry to which a page belongs: the one whose story is its own, or its wing's."""
    if callback is None:
        return None
    nearest = max(entries, key=lambda entry: _shared(entry.callback, callback), default=None)
    if nearest is None or _shared(nearest.callback, callback) < _WING:
        return None
    wing = [entry for entry in entries if _shared(entry.callback, callback) >= _WING]
    return nearest if len(wing) == 1 or _shared(nearest.callback, callback) > _WING else None


def _shared(one: Callback, other: Callback) -> int:
    """Count the folders that two presses share: `bot.meetings.card` and `bot.meetings.replies`."""
    rooms = zip(type(one).__module__.split("."), type(other).__module__.split("."), strict=False)
    return next((n for n, (a, b) in enumerate(rooms) if a != b), _WING + 1)
