"""Screens for reading and editing the agenda and materials, and the change notice."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.ballots.callbacks import MoveAt
from bot.meetings import callbacks
from bot.meetings.agenda.rules import (
    MOST_AT_ONCE,
    Difference,
    Material,
    Readers,
    is_small_correction,
)
from bot.meetings.attendance.views import open_button
from bot.meetings.overview.rules import Item, Meeting, Seat
from bot.meetings.overview.views import agenda_line, agenda_lines, back_to
from bot.ui.pagination import Page, numbered
from bot.ui.screen import Button, Screen, Text, pages, screen

MOST_NAMES = 20


def agenda(
    meeting: Meeting,
    items: Sequence[Item],
    undone: Sequence[Text],
    files: Sequence[Material],
    *,
    may_change: bool,
) -> Screen:
    """Build the agenda, with open action items on top and file names under each item."""
    head = Text.of("agenda-of", title=meeting.title)
    change = [Button(Text("agenda-change"), callbacks.EditAgenda(meeting.id))] if may_change else []
    lines = tuple(line for item in items for line in (agenda_line(item), *under(item, files)))
    take = [Button(Text("materials-take"), callbacks.TakeMaterials(meeting.id))] if files else []
    said = Text.of("lines", lines=lines)
    return screen(head, *undone, said, buttons=[change, take, [back_to(meeting)]])


def editor(meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Build the agenda with buttons to edit each item and to add items."""
    callbacks_ = [callbacks.OpenItem(meeting.id, item.id) for item in items]
    _, rows = numbered([Text("agenda-change")] * len(items), callbacks_, first=1)
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_lines(items),
        Text("agenda-how-to-change"),
        buttons=[
            *rows,
            [Button(Text("agenda-add"), callbacks.AddItems(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))],
        ],
    )


def at_meeting(meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Build the agenda of a running meeting, with buttons to start a motion or add items."""
    callbacks_ = [MoveAt(meeting.id, item.number) for item in items]
    _, rows = numbered([Text("motion-button")] * len(items), callbacks_, first=1)
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_lines(items),
        Text("agenda-how-to-decide"),
        buttons=[
            *rows,
            [Button(Text("agenda-add"), callbacks.AddItems(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))],
        ],
    )


def to_open(meeting: Meeting, items: Sequence[Item], *, now: datetime) -> Screen:
    """Build the agenda of a meeting that is due, asking staff to open check-in first."""
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_lines(items),
        Text("agenda-open-first"),
        buttons=[
            [open_button(meeting, now)],
            [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))],
        ],
    )


def one_item(meeting: Meeting, items: Sequence[Item], item: Item) -> Screen:
    """Build the screen of one item with buttons to edit, move and remove it."""
    which = (meeting.id, item.id)
    up = [Button(Text("agenda-up"), callbacks.RaiseItem(*which))] if item.number > 1 else []
    down = (
        [Button(Text("agenda-down"), callbacks.LowerItem(*which))]
        if item.number < len(items)
        else []
    )
    return screen(
        agenda_line(item),
        *([Text("agenda-reworded-how")] if item.noticed else []),
        buttons=[
            [Button(Text("agenda-rewrite"), callbacks.RewriteItem(*which))],
            _slip(meeting, item),
            [*up, *down],
            [Button(Text("agenda-files"), callbacks.AddItemFiles(*which))],
            [Button(Text("agenda-take-out"), callbacks.TakeItemOut(*which))],
            [Button(Text("agenda-back"), callbacks.EditAgenda(meeting.id))],
        ],
    )


def _slip(meeting: Meeting, item: Item) -> list[Button]:
    callback = callbacks.CallCorrection(meeting.id, item.id)
    return [Button(Text("agenda-slip"), callback)] if is_small_correction(item) else []


def reworded(shown: Screen, meeting: Meeting, item: Item) -> Screen:
    """Add a warning that the item's title now differs from the meeting notice.

    If the difference is small, also adds a button to declare it a typo fix.
    """
    what, *rest = shown.paragraphs
    slip = _slip(meeting, item)
    return replace(
        shown,
        paragraphs=(what, Text("agenda-reworded-how"), *rest),
        buttons=(*([tuple(slip)] if slip else []), *shown.buttons),
    )


def has_notes(meeting: Meeting, item: Item) -> Screen:
    """Explain that an item with notes for the minutes cannot be removed."""
    look = Button(Text("course-item"), callbacks.OpenItemCourse(meeting.id, item.number))
    back = Button(Text("form-back"), callbacks.OpenItem(meeting.id, item.id))
    return screen(Text.of("agenda-has-notes", title=item.title), buttons=[[look], [back]])


def done(what: str, at: datetime) -> Text:
    """Confirm a change ("added", "moved", ...) and say when invitees will be notified."""
    return Text.of("agenda-done", what=Text(f"agenda-done-{what}"), at=at)


def changed(meeting: Meeting, found: Difference, files: Sequence[Material]) -> Screen:
    """Build one notice of the agenda changes and the new or updated materials."""
    agenda = Button(Text("meeting-agenda"), callbacks.OpenAgenda(meeting.id))
    take = [Button(Text("materials-take"), callbacks.TakeMaterials(meeting.id))] if files else []
    return screen(
        Text.of("agenda-changed", title=meeting.title, at=meeting.plan.starts),
        *_section("agenda-added-lines", [agenda_line(item) for item in found.added]),
        *_section("agenda-changed-lines", [_rewritten(*pair) for pair in found.changed]),
        *_section("agenda-taken-out-lines", [agenda_line(item) for item in found.taken_out]),
        *_section("agenda-order-lines", [agenda_line(item) for item in found.order]),
        *_section("materials-new", [file_line(file) for file in files]),
        buttons=[[agenda, *take], [back_to(meeting)]],
    )


def _section(key: str, lines: Sequence[Text]) -> list[Text]:
    return [Text.of(key, lines=tuple(lines))] if lines else []


def _rewritten(was: Item, now: Item) -> Text:
    lines = [agenda_line(replace(item, is_added=False)) for item in (now, was)]
    return Text.of("agenda-rewritten", now=lines[0], was=lines[1])


def files(meeting: Meeting, found: Sequence[Material], *, page: int) -> Screen:
    """Build a message that carries one page of the files and lists their names."""
    shown = found[page * MOST_AT_ONCE : (page + 1) * MOST_AT_ONCE]
    is_more = len(found) > (page + 1) * MOST_AT_ONCE
    turn = pages(page, is_more=is_more, to=lambda at: callbacks.TakeMore(meeting.id, at))
    lines = tuple(file_line(file) for file in shown)
    return Screen(
        (Text.of("materials-of", title=meeting.title, lines=lines),),
        tuple(tuple(row) for row in (turn, [back_to(meeting)]) if row),
        document=" ".join(file.reference for file in shown),
    )


def none_yet(meeting: Meeting) -> Screen:
    return screen(Text.of("materials-none", title=meeting.title), buttons=[[back_to(meeting)]])


def file_line(file: Material) -> Text:
    """Return the file name with its agenda item, version and comment, where present."""
    item = Text.of("materials-item", number=file.item) if file.item else ""
    edition = Text.of("materials-edition", number=file.edition) if file.edition > 1 else ""
    note = Text.of("materials-note", note=file.note) if file.note else ""
    return Text.of("materials-line", name=_name(file), item=item, edition=edition, note=note)


def named(files: Sequence[Material]) -> tuple[Text, ...]:
    """Return a paragraph naming the first files and counting the rest, if there are any."""
    lines = [file_line(file) for file in files[:MOST_AT_ONCE]]
    if left := len(files) - len(lines):
        lines.append(Text.of("materials-more", count=left))
    return (Text.of("materials-named", lines=tuple(lines)),) if lines else ()


def under(item: Item, files: Sequence[Material]) -> list[Text]:
    """Return a line with the name of each file attached to an agenda item."""
    own = [file for file in files if file.item == item.number]
    return [Text.of("materials-under-item", name=_name(file)) for file in own]


def _name(file: Material) -> str | Text:
    return file.name or Text("materials-photo")


def kept(meeting: Meeting, found: Sequence[Material], place: Page, taken: Readers) -> Screen:
    """Build the staff list of materials, showing which organisations downloaded them."""
    shown = [file for file in found if file.id in place.ids]
    callbacks_ = [callbacks.OpenFile(meeting.id, file.id) for file in shown]
    lines, rows = numbered([file_line(file) for file in shown], callbacks_, first=place.first)
    turn = pages(
        place.number, is_more=place.is_more, to=lambda at: callbacks.KeepPage(meeting.id, at)
    )
    said = [lines, *_readers(taken)] if found else [Text("materials-none-kept")]
    return screen(
        Text.of("materials-kept", title=meeting.title),
        *said,
        buttons=[
            *rows,
            turn,
            [Button(Text("materials-add"), callbacks.AddFiles(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))],
        ],
    )


def _readers(taken: Readers) -> list[Text]:
    groups = {"newest": taken.newest, "earlier": taken.earlier, "none": taken.none}
    return [
        Text.of(f"materials-took-{which}", count=len(seats), names=_names(seats))
        for which, seats in groups.items()
        if seats
    ]


def _names(seats: Sequence[Seat]) -> str:
    names = ", ".join(seat.name for seat in seats[:MOST_NAMES])
    return f"{names}…" if len(seats) > MOST_NAMES else names


def one_file(file: Material) -> Screen:
    """Build the screen of one material with buttons to replace and remove it."""
    which = (file.meeting_id, file.id)
    return screen(
        file_line(file),
        Text.of("materials-sent", at=file.sent_at),
        buttons=[
            [Button(Text("materials-again"), callbacks.SendAgain(*which))],
            [Button(Text("materials-remove"), callbacks.RemoveFile(*which))],
            [Button(Text("materials-back"), callbacks.KeepMaterials(file.meeting_id))],
        ],
    )


def with_renewed(said: Text, names: Sequence[str]) -> Text:
    """Extend an upload receipt with a line for each file that replaced an older version."""
    lines = (Text.of("materials-renewed", name=name) for name in names)
    return Text.of("lines", lines=(said, *lines)) if names else said


def added(many: int, told_at: datetime | None) -> Text:
    """Confirm an upload and, unless `notify_at` is None, say when it will be announced."""
    told = Text.of("materials-told-at", at=told_at) if told_at else ""
    return Text.of("materials-added", count=many, told=told)
