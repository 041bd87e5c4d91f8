"""Screens for reading and editing the agenda and materials, and the change notice."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import starmap

from bot.meetings import callbacks
from bot.meetings.agenda_and_materials.formatting import agenda_item_line, agenda_table
from bot.meetings.agenda_and_materials.rules import (
    MAX_FILES_PER_MESSAGE,
    AgendaDiff,
    Material,
    is_typo_fix,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingStatus, Seat
from bot.meetings.overview.views import (
    agenda_button,
    manage_button,
    materials_button,
    meeting_card_button,
    optional_list,
)
from bot.ui.callbacks import Callback
from bot.ui.screen import (
    Attachments,
    Block,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

MAX_LISTED_NAMES = 20


def agenda_screen(
    meeting: Meeting,
    items: Sequence[AgendaItem],
    preface: Sequence[Block],
    *,
    can_edit: bool,
    can_add: bool,
) -> Screen:
    def open_item(item: AgendaItem) -> Callback:
        return callbacks.ShowAgendaItem(meeting.id, item.id)

    add = Button(Text("agenda-add"), callbacks.StartAddAgendaItems(meeting.id))
    is_running = can_add and meeting.status is MeetingStatus.REGISTRATION
    back = manage_button(meeting) if is_running else meeting_card_button(meeting)
    return screen(
        Heading(Text("meeting-agenda")),
        *preface,
        agenda_table(items, open_item if can_edit else None),
        buttons=[add if can_add else None, back.as_back()],
        source=callbacks.ShowAgenda(meeting.id),
    )


def agenda_item_screen(meeting: Meeting, items: Sequence[AgendaItem], item: AgendaItem) -> Screen:
    """Build the screen of one item with buttons to edit, move and remove it."""
    ids = (meeting.id, item.id)
    up = Button(Text("agenda-up"), callbacks.MoveAgendaItemUp(*ids))
    down = Button(Text("agenda-down"), callbacks.MoveAgendaItemDown(*ids))
    remove = Button(Text("agenda-remove"), callbacks.RemoveAgendaItem(*ids))
    return screen(
        Heading(agenda_item_line(item)),
        Text("agenda-reworded-how") if item.noticed else None,
        buttons=[
            Button(Text("agenda-rewrite"), callbacks.StartEditAgendaItem(*ids)).as_primary(),
            *typo_fix_buttons(meeting, item),
            up if item.number > 1 else None,
            down if item.number < len(items) else None,
            Button(Text("agenda-files"), callbacks.StartAddItemMaterials(*ids)),
            remove.as_destructive() if len(items) > 1 else None,
            Button(Text("agenda-back"), callbacks.ShowAgenda(meeting.id)).as_back(),
        ],
        source=callbacks.ShowAgendaItem(*ids),
    )


def typo_fix_buttons(meeting: Meeting, item: AgendaItem) -> list[Button]:
    callback = callbacks.MarkAsTypoFix(meeting.id, item.id)
    return [Button(Text("agenda-typo"), callback)] if is_typo_fix(item) else []


def item_has_notes_screen(meeting: Meeting, item: AgendaItem) -> Screen:
    """Explain that an item with notes for the minutes cannot be removed."""
    show_notes = Button(Text("notes-item"), callbacks.ShowItemNotes(meeting.id, item.number))
    back = Button(Text("form-back"), callbacks.ShowAgendaItem(meeting.id, item.id))
    return screen(
        Text.of("agenda-has-notes", title=item.title), buttons=[show_notes, back.as_back()]
    )


def agenda_changed_notice(
    meeting: Meeting, diff: AgendaDiff, materials: Sequence[Material]
) -> Screen:
    """Build one notice of the agenda changes and the new or updated materials."""
    return screen(
        Heading(Text.of("agenda-changed", title=meeting.title)),
        Facts({"meeting-when": meeting.plan.starts}),
        *optional_list("agenda-added-lines", map(agenda_item_line, diff.added)),
        *optional_list("agenda-changed-lines", starmap(_edited_item_text, diff.changed)),
        *optional_list("agenda-removed-lines", map(agenda_item_line, diff.removed)),
        *optional_list("agenda-order-lines", map(agenda_item_line, diff.new_order)),
        *optional_list("materials-new", map(material_line, materials)),
        buttons=[
            agenda_button(meeting),
            materials_button(meeting) if materials else None,
            meeting_card_button(meeting),
        ],
    )


def _edited_item_text(old: AgendaItem, new: AgendaItem) -> Text:
    lines = [agenda_item_line(replace(item, is_added=False)) for item in (new, old)]
    return Text.of("agenda-rewritten", now=lines[0], was=lines[1])


def materials_download_screen(meeting: Meeting, materials: Sequence[Material]) -> Screen:
    """Build a message that carries up to MAX_FILES_PER_MESSAGE files and names them."""
    files = " ".join(material.reference for material in materials[:MAX_FILES_PER_MESSAGE])
    return screen(
        Heading(Text.of("materials-of", title=meeting.title)),
        replace(materials_list(materials), caption=None),
        Attachments(files),
        buttons=[_all_files_button(meeting.id)],
    )


def _all_files_button(meeting_id: int) -> Button:
    return Button(Text("materials-back"), callbacks.ShowMaterials(meeting_id)).as_back()


def material_line(material: Material) -> Text:
    """Return the file name with its agenda item, version and comment, where present."""
    item = Text.of("materials-item", number=material.item) if material.item else ""
    version = Text.of("materials-version", number=material.edition) if material.edition > 1 else ""
    note = Text.of("materials-note", note=material.note) if material.note else ""
    name = material.name or Text("materials-photo")
    return Text.of("materials-line", name=name, item=item, version=version, note=note)


def materials_list(materials: Sequence[Material]) -> Table[Text]:
    """Name the first files and count the rest, for a notice."""
    lines = [material_line(material) for material in materials[:MAX_FILES_PER_MESSAGE]]
    if omitted_count := len(materials) - len(lines):
        lines.append(Text.of("materials-more", count=omitted_count))
    return Table(lines, Row, caption=Text("materials-get"))


def materials_screen(
    meeting: Meeting, materials: Sequence[Material], downloads: Mapping[str, Sequence[Seat]] | None
) -> Screen:
    """List the files. `downloads` is given for staff, who can also change them."""

    def to_row(material: Material) -> Row:
        download, show = _download_button(material), callbacks.ShowMaterial(meeting.id, material.id)
        if downloads:
            return Row(material_line(material), link=show, buttons=[download])
        return Row(material_line(material), link=download.callback)

    download_all = Button(Text("materials-download-all"), callbacks.DownloadMaterials(meeting.id))
    add = Button(Text("materials-add"), callbacks.StartAddMaterials(meeting.id))
    return screen(
        Heading(Text("materials-get")),
        Table(materials, to_row) if materials else Text("materials-empty"),
        *(
            Text.of(f"materials-got-{group}", count=len(seats), names=_seat_names(seats))
            for group, seats in (downloads or {}).items()
            if seats and materials
        ),
        buttons=[
            download_all if 1 < len(materials) <= MAX_FILES_PER_MESSAGE else None,
            add if downloads and meeting.status is not MeetingStatus.CANCELLED else None,
            meeting_card_button(meeting).as_back(),
        ],
        source=callbacks.ShowMaterials(meeting.id),
    )


def _download_button(material: Material) -> Button:
    return Button(
        Text("materials-download"), callbacks.DownloadMaterial(material.meeting_id, material.id)
    )


def _seat_names(seats: Sequence[Seat]) -> str:
    names = ", ".join(seat.name for seat in seats[:MAX_LISTED_NAMES])
    return f"{names}…" if len(seats) > MAX_LISTED_NAMES else names


def material_screen(material: Material) -> Screen:
    """Build the screen of one material with buttons to replace and remove it."""
    ids = (material.meeting_id, material.id)
    return screen(
        Heading(material_line(material)),
        Facts({"materials-sent": material.sent_at}),
        buttons=[
            _download_button(material).as_primary(),
            Button(Text("materials-again"), callbacks.StartReplaceMaterial(*ids)),
            Button(Text("materials-remove"), callbacks.RemoveMaterial(*ids)).as_destructive(),
            _all_files_button(material.meeting_id),
        ],
        source=callbacks.ShowMaterial(*ids),
    )
