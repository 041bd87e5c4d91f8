"""Screens for reading and editing the agenda and materials, and the change notice."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.ballots.callbacks import StartMotion
from bot.meetings import callbacks
from bot.meetings.agenda.rules import (
    MAX_FILES_PER_MESSAGE,
    AgendaDiff,
    DownloadStatus,
    Material,
    is_typo_fix,
)
from bot.meetings.attendance.views import open_check_in_button
from bot.meetings.overview.rules import AgendaItem, Meeting, Seat
from bot.meetings.overview.views import agenda_item_line, agenda_text, meeting_card_button
from bot.ui.pagination import Page, numbered_list, pagination_buttons
from bot.ui.screen import Button, Screen, Text, screen

MAX_LISTED_NAMES = 20


def agenda_screen(
    meeting: Meeting,
    items: Sequence[AgendaItem],
    open_action_items: Sequence[Text],
    materials: Sequence[Material],
    *,
    can_edit: bool,
) -> Screen:
    """Build the agenda, with open action items on top and file names under each item."""
    heading = Text.of("agenda-of", title=meeting.title)
    edit_row = (
        [Button(Text("agenda-change"), callbacks.ShowAgendaEditor(meeting.id))] if can_edit else []
    )
    lines = tuple(
        line
        for item in items
        for line in (agenda_item_line(item), *item_material_lines(item, materials))
    )
    download_row = (
        [Button(Text("materials-take"), callbacks.DownloadMaterials(meeting.id))]
        if materials
        else []
    )
    text = Text.of("lines", lines=lines)
    return screen(
        heading,
        *open_action_items,
        text,
        buttons=[edit_row, download_row, [meeting_card_button(meeting)]],
    )


def agenda_editor_screen(meeting: Meeting, items: Sequence[AgendaItem]) -> Screen:
    """Build the agenda with buttons to edit each item and to add items."""
    row_callbacks = [callbacks.ShowAgendaItem(meeting.id, item.id) for item in items]
    _, rows = numbered_list([Text("agenda-change")] * len(items), row_callbacks, start=1)
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_text(items),
        Text("agenda-how-to-change"),
        buttons=[
            *rows,
            [Button(Text("agenda-add"), callbacks.StartAddAgendaItems(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id))],
        ],
    )


def agenda_in_progress_screen(meeting: Meeting, items: Sequence[AgendaItem]) -> Screen:
    """Build the agenda of a running meeting, with buttons to start a motion or add items."""
    row_callbacks = [StartMotion(meeting.id, item.number) for item in items]
    _, rows = numbered_list([Text("motion-button")] * len(items), row_callbacks, start=1)
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_text(items),
        Text("agenda-how-to-decide"),
        buttons=[
            *rows,
            [Button(Text("agenda-add"), callbacks.StartAddAgendaItems(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id))],
        ],
    )


def agenda_awaiting_check_in_screen(
    meeting: Meeting, items: Sequence[AgendaItem], *, now: datetime
) -> Screen:
    """Build the agenda of a meeting that is due, asking staff to open check-in first."""
    return screen(
        Text.of("agenda-of", title=meeting.title),
        agenda_text(items),
        Text("agenda-open-first"),
        buttons=[
            [open_check_in_button(meeting, now)],
            [Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id))],
        ],
    )


def agenda_item_screen(meeting: Meeting, items: Sequence[AgendaItem], item: AgendaItem) -> Screen:
    """Build the screen of one item with buttons to edit, move and remove it."""
    ids = (meeting.id, item.id)
    up = [Button(Text("agenda-up"), callbacks.MoveAgendaItemUp(*ids))] if item.number > 1 else []
    down = (
        [Button(Text("agenda-down"), callbacks.MoveAgendaItemDown(*ids))]
        if item.number < len(items)
        else []
    )
    return screen(
        agenda_item_line(item),
        *([Text("agenda-reworded-how")] if item.noticed else []),
        buttons=[
            [Button(Text("agenda-rewrite"), callbacks.StartEditAgendaItem(*ids))],
            _typo_fix_buttons(meeting, item),
            [*up, *down],
            [Button(Text("agenda-files"), callbacks.StartAddItemMaterials(*ids))],
            [Button(Text("agenda-take-out"), callbacks.RemoveAgendaItem(*ids))],
            [Button(Text("agenda-back"), callbacks.ShowAgendaEditor(meeting.id))],
        ],
    )


def _typo_fix_buttons(meeting: Meeting, item: AgendaItem) -> list[Button]:
    callback = callbacks.MarkAsTypoFix(meeting.id, item.id)
    return [Button(Text("agenda-slip"), callback)] if is_typo_fix(item) else []


def add_retitled_warning(base: Screen, meeting: Meeting, item: AgendaItem) -> Screen:
    """Add a warning that the item's title now differs from the meeting notice.

    If the difference is small, also adds a button to declare it a typo fix.
    """
    receipt, *rest = base.paragraphs
    typo_row = _typo_fix_buttons(meeting, item)
    return replace(
        base,
        paragraphs=(receipt, Text("agenda-reworded-how"), *rest),
        buttons=(*([tuple(typo_row)] if typo_row else []), *base.buttons),
    )


def item_has_notes_screen(meeting: Meeting, item: AgendaItem) -> Screen:
    """Explain that an item with notes for the minutes cannot be removed."""
    show_notes = Button(Text("course-item"), callbacks.ShowItemNotes(meeting.id, item.number))
    back = Button(Text("form-back"), callbacks.ShowAgendaItem(meeting.id, item.id))
    return screen(Text.of("agenda-has-notes", title=item.title), buttons=[[show_notes], [back]])


def agenda_change_receipt(change: str, notify_at: datetime) -> Text:
    """Confirm a change ("added", "moved", ...) and say when invitees will be notified."""
    return Text.of("agenda-done", what=Text(f"agenda-done-{change}"), at=notify_at)


def agenda_changed_notice(
    meeting: Meeting, diff: AgendaDiff, materials: Sequence[Material]
) -> Screen:
    """Build one notice of the agenda changes and the new or updated materials."""
    agenda = Button(Text("meeting-agenda"), callbacks.ShowAgenda(meeting.id))
    download_row = (
        [Button(Text("materials-take"), callbacks.DownloadMaterials(meeting.id))]
        if materials
        else []
    )
    return screen(
        Text.of("agenda-changed", title=meeting.title, at=meeting.plan.starts),
        *_section("agenda-added-lines", [agenda_item_line(item) for item in diff.added]),
        *_section("agenda-changed-lines", [_edited_item_text(*pair) for pair in diff.changed]),
        *_section("agenda-taken-out-lines", [agenda_item_line(item) for item in diff.removed]),
        *_section("agenda-order-lines", [agenda_item_line(item) for item in diff.new_order]),
        *_section("materials-new", [material_line(material) for material in materials]),
        buttons=[[agenda, *download_row], [meeting_card_button(meeting)]],
    )


def _section(key: str, lines: Sequence[Text]) -> list[Text]:
    return [Text.of(key, lines=tuple(lines))] if lines else []


def _edited_item_text(old: AgendaItem, new: AgendaItem) -> Text:
    lines = [agenda_item_line(replace(item, is_added=False)) for item in (new, old)]
    return Text.of("agenda-rewritten", now=lines[0], was=lines[1])


def materials_download_screen(
    meeting: Meeting, materials: Sequence[Material], *, page: int
) -> Screen:
    """Build a message that carries one page of the files and lists their names."""
    page_materials = materials[page * MAX_FILES_PER_MESSAGE : (page + 1) * MAX_FILES_PER_MESSAGE]
    has_more = len(materials) > (page + 1) * MAX_FILES_PER_MESSAGE
    page_row = pagination_buttons(
        page,
        has_next=has_more,
        page_callback=lambda number: callbacks.DownloadMaterialsPage(meeting.id, number),
    )
    lines = tuple(material_line(material) for material in page_materials)
    return Screen(
        (Text.of("materials-of", title=meeting.title, lines=lines),),
        tuple(tuple(row) for row in (page_row, [meeting_card_button(meeting)]) if row),
        attachments=" ".join(material.reference for material in page_materials),
    )


def no_materials_screen(meeting: Meeting) -> Screen:
    return screen(
        Text.of("materials-none", title=meeting.title), buttons=[[meeting_card_button(meeting)]]
    )


def material_line(material: Material) -> Text:
    """Return the file name with its agenda item, version and comment, where present."""
    item = Text.of("materials-item", number=material.item) if material.item else ""
    version = Text.of("materials-edition", number=material.edition) if material.edition > 1 else ""
    note = Text.of("materials-note", note=material.note) if material.note else ""
    return Text.of(
        "materials-line", name=_display_name(material), item=item, edition=version, note=note
    )


def materials_paragraphs(materials: Sequence[Material]) -> tuple[Text, ...]:
    """Return a paragraph naming the first files and counting the rest, if there are any."""
    lines = [material_line(material) for material in materials[:MAX_FILES_PER_MESSAGE]]
    if omitted_count := len(materials) - len(lines):
        lines.append(Text.of("materials-more", count=omitted_count))
    return (Text.of("materials-named", lines=tuple(lines)),) if lines else ()


def item_material_lines(item: AgendaItem, materials: Sequence[Material]) -> list[Text]:
    """Return a line with the name of each file attached to an agenda item."""
    item_materials = [material for material in materials if material.item == item.number]
    return [
        Text.of("materials-under-item", name=_display_name(material)) for material in item_materials
    ]


def _display_name(material: Material) -> str | Text:
    return material.name or Text("materials-photo")


def materials_editor_screen(
    meeting: Meeting, materials: Sequence[Material], page: Page, downloads: DownloadStatus
) -> Screen:
    """Build the staff list of materials, showing which organisations downloaded them."""
    page_materials = [material for material in materials if material.id in page.ids]
    row_callbacks = [callbacks.ShowMaterial(meeting.id, material.id) for material in page_materials]
    lines, rows = numbered_list(
        [material_line(material) for material in page_materials],
        row_callbacks,
        start=page.first_item_number,
    )
    page_row = pagination_buttons(
        page.number,
        has_next=page.has_next,
        page_callback=lambda number: callbacks.ShowMaterialsEditorPage(meeting.id, number),
    )
    paragraphs = (
        [lines, *_download_status_paragraphs(downloads)]
        if materials
        else [Text("materials-none-kept")]
    )
    return screen(
        Text.of("materials-kept", title=meeting.title),
        *paragraphs,
        buttons=[
            *rows,
            page_row,
            [Button(Text("materials-add"), callbacks.StartAddMaterials(meeting.id))],
            [Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id))],
        ],
    )


def _download_status_paragraphs(downloads: DownloadStatus) -> list[Text]:
    groups = {
        "newest": downloads.up_to_date,
        "earlier": downloads.outdated,
        "none": downloads.not_downloaded,
    }
    return [
        Text.of(f"materials-took-{group}", count=len(seats), names=_seat_names(seats))
        for group, seats in groups.items()
        if seats
    ]


def _seat_names(seats: Sequence[Seat]) -> str:
    names = ", ".join(seat.name for seat in seats[:MAX_LISTED_NAMES])
    return f"{names}…" if len(seats) > MAX_LISTED_NAMES else names


def material_screen(material: Material) -> Screen:
    """Build the screen of one material with buttons to replace and remove it."""
    ids = (material.meeting_id, material.id)
    return screen(
        material_line(material),
        Text.of("materials-sent", at=material.sent_at),
        buttons=[
            [Button(Text("materials-again"), callbacks.StartReplaceMaterial(*ids))],
            [Button(Text("materials-remove"), callbacks.RemoveMaterial(*ids))],
            [Button(Text("materials-back"), callbacks.ShowMaterialsEditor(material.meeting_id))],
        ],
    )


def append_replaced_files(receipt: Text, names: Sequence[str]) -> Text:
    """Extend an upload receipt with a line for each file that replaced an older version."""
    lines = (Text.of("materials-renewed", name=name) for name in names)
    return Text.of("lines", lines=(receipt, *lines)) if names else receipt


def materials_added_receipt(count: int, notify_at: datetime | None) -> Text:
    """Confirm an upload and, unless `notify_at` is None, say when it will be announced."""
    notice_hint = Text.of("materials-told-at", at=notify_at) if notify_at else ""
    return Text.of("materials-added", count=count, told=notice_hint)
