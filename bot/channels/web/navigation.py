"""Loads the data of the page layout: menu, notices, tasks and the unfinished form."""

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

NOTICES = "notices"
"""Passed instead of callback data to highlight the notices page in the menu."""

_LOOKED_THROUGH = 100

FOREMOST = 10
"""Menu entries from this position on are shown in a separate group below the others."""

_WING = 2


@dataclass(frozen=True)
class Told:
    """An outbox message as shown in the web interface."""

    id: int
    at: datetime
    said: Rendered
    is_settled: bool = False
    """Its buttons were removed because no action is needed any more."""


@dataclass(frozen=True)
class Task:
    """A rendered entry of the user's task list."""

    said: Rendered
    until: datetime | None
    is_late: bool


@dataclass(frozen=True)
class Way:
    label: str
    data: str
    """Callback data, used if `path` is empty."""
    path: str = ""
    is_foremost: bool = True
    is_here: bool = False
    waiting: int = 0


@dataclass(frozen=True)
class Member:
    """The current user and the data for the layout around their page."""

    person_id: int | None
    """None until the user has registered by giving consent."""
    language: Language
    ways: Sequence[Way] = ()
    notices: Sequence[Told] = ()
    asked: Asked | None = None
    has_desk: bool = False
    table: str = ""
    """Path of the table view of the current screen; empty if there is none."""
    files: Mapping[str, str] = field(default_factory=dict)
    """Names of the files on this page, by reference."""

    @property
    def is_known(self) -> bool:
        return self.person_id is not None

    @property
    def waiting(self) -> int:
        return sum(way.waiting for way in self.ways)


def stranger(request: Request) -> Member:
    """Return a Viewer with only the person id and language filled in."""
    return Member(request.actor.person_id, request.language)


def member(request: Request, at: str, files: Sequence[str] = ()) -> Member:
    """Load the user's menu, latest notices and open form; none of them if unregistered.

    `callback_data` identifies the current screen and selects the highlighted menu item.
    `file_references` are that screen's files, whose names are loaded too.
    """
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
    """Return {reference: file name}."""
    return {file: request.store.files.get_name(file) for file in files}


def files_of(told: Sequence[Told]) -> list[str]:
    return [file for each in told for file in each.said.files]


def notices(request: Request, *, many: int, skipped: int = 0) -> list[Told]:
    """Return the user's notices, newest first, without buttons that no longer apply."""
    person = request.actor.id
    found = request.store.notices.list_to(person, request.now, many=many, skipped=skipped)
    return [_as_of_now(request, person, each) for each in found]


def find_told(request: Request, data: str) -> Rendered | None:
    """Return the newest of the user's last 100 notices that still has this button."""
    told = notices(request, many=_LOOKED_THROUGH)
    return next((each.said for each in told if label_of(each.said.buttons, data)), None)


def label_of(rows: Sequence[Row], data: str) -> str:
    """Return the label of the button with this data, ignoring a leading "="; "" if absent."""
    wanted = data.lstrip("=")
    labels = (label for row in rows for label, known, _ in row if known.lstrip("=") == wanted)
    return next(labels, "") if wanted else ""


def tasks(request: Request) -> list[Task]:
    """Return the user's tasks from all features, rendered, with the earliest due first."""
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
    """Return whether the user is an applicant, not a member or staff, and has no tasks."""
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
    """Return the user's menu items, marking the section that `callback_data` belongs to."""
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
    """Decode callback data; None if it is not recognised."""
    try:
        return request.app.renderer.codec.decode(data)
    except UnknownCallbackError:
        return None


def _section(entries: list[MenuEntry], callback: Callback | None) -> MenuEntry | None:
    """Return the entry from the callback's package, or else the only entry of its domain."""
    if callback is None:
        return None
    nearest = max(entries, key=lambda entry: _shared(entry.callback, callback), default=None)
    if nearest is None or _shared(nearest.callback, callback) < _WING:
        return None
    wing = [entry for entry in entries if _shared(entry.callback, callback) >= _WING]
    return nearest if len(wing) == 1 or _shared(nearest.callback, callback) > _WING else None


def _shared(one: Callback, other: Callback) -> int:
    """Count the leading components that the module names of two callbacks share."""
    rooms = zip(type(one).__module__.split("."), type(other).__module__.split("."), strict=False)
    return next((n for n, (a, b) in enumerate(rooms) if a != b), _WING + 1)
