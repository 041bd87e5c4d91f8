"""Handlers for reading and editing the agenda, and for meeting materials."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from bot.meetings import callbacks
from bot.meetings.action_items.views import open_action_items_paragraphs
from bot.meetings.agenda import rules, views
from bot.meetings.agenda.forms import (
    ADD_ITEMS_FORM,
    EDIT_ITEM_FORM,
    ITEM_MATERIALS_FORM,
    MEETING_MATERIALS_FORM,
    REPLACE_MATERIAL_FORM,
    parse_caption,
)
from bot.meetings.agenda.parser import format_agenda, parse_agenda
from bot.meetings.agenda.services import (
    is_agenda_notice_relevant,
    schedule_change_notice,
    send_change_notice,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingStatus, is_before_start
from bot.meetings.overview.services import list_own_seats
from bot.meetings.overview.views import prepend_paragraph
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.pagination import get_page
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

MoveItemCallback = callbacks.MoveAgendaItemUp | callbacks.MoveAgendaItemDown


_EDIT_AGENDA = Permission.SCHEDULE_MEETINGS

DownloadCallback = callbacks.DownloadMaterials | callbacks.DownloadMaterialsPage


_READ_MATERIALS, _EDIT_MATERIALS = Permission.SEE_MEETINGS, Permission.SCHEDULE_MEETINGS


def show_agenda(request: Request, callback: callbacks.ShowAgenda) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    accepts_items = rules.can_add_items(
        meeting, request.now, has_voting_started=_has_voting_started(request, meeting)
    )
    can_edit = request.has_permission(Permission.SCHEDULE_MEETINGS) and accepts_items
    items = request.store.meetings.list_agenda(meeting.id)
    open_action_items = (
        []
        if meeting.is_over
        else open_action_items_paragraphs(request.store.action_items.list_open(), request.today)
    )
    materials = request.store.materials.list_for_meeting(meeting.id)
    return views.agenda_screen(meeting, items, open_action_items, materials, can_edit=can_edit)


def _has_voting_started(request: Request, meeting: Meeting) -> bool:
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    return any(ballot.called_at is not None for ballot in ballots)


def _can_edit_agenda(request: Request, meeting: Meeting) -> bool:
    return rules.can_edit_agenda(
        meeting, request.now, has_voting_started=_has_voting_started(request, meeting)
    )


def show_agenda_editor(
    request: Request, callback: callbacks.ShowAgendaEditor | callbacks.StartAddAgendaItems
) -> Screen:
    """Show the agenda with the actions possible now; refuse if the meeting is over."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        _get_meeting_accepting_items(request, meeting.id)
    return _load_agenda_editor(request, meeting)


def _load_agenda_editor(request: Request, meeting: Meeting) -> Screen:
    items = request.store.meetings.list_agenda(meeting.id)
    if _can_edit_agenda(request, meeting):
        return views.agenda_editor_screen(meeting, items)
    if meeting.status is MeetingStatus.ANNOUNCED:
        return views.agenda_awaiting_check_in_screen(meeting, items, now=request.now)
    return views.agenda_in_progress_screen(meeting, items)


def show_agenda_editor_by_id(request: Request, meeting_id: int) -> Screen:
    return _load_agenda_editor(request, request.store.meetings.get(meeting_id))


def _get_editable_meeting(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = _has_voting_started(request, meeting)
    rules.check_can_edit_agenda(meeting, request.now, has_voting_started=has_voting_started)
    return meeting


def _get_meeting_accepting_items(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = _has_voting_started(request, meeting)
    rules.check_can_add_items(meeting, request.now, has_voting_started=has_voting_started)
    return meeting


def show_agenda_item(request: Request, callback: callbacks.AgendaItemCallback) -> Screen:
    return _load_item_screen(request, callback.item_id)


def show_agenda_item_by_id(request: Request, item_id: int) -> Screen:
    return _load_item_screen(request, item_id)


def _load_item_screen(request: Request, item_id: int) -> Screen:
    meeting_id, item = request.store.agendas.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    return views.agenda_item_screen(meeting, request.store.meetings.list_agenda(meeting_id), item)


def start_add_agenda_items(request: Request, callback: callbacks.StartAddAgendaItems) -> Screen:
    """Open the form for new agenda items."""
    return open_form(
        request,
        ADD_ITEMS_FORM,
        subject_id=_get_meeting_accepting_items(request, callback.meeting_id).id,
    )


def submit_agenda_items(request: Request, draft: Draft) -> Screen:
    """Add agenda items. A change notice is scheduled only before the meeting starts."""
    meeting, new_items = (
        _get_meeting_accepting_items(request, draft.subject),
        parse_agenda(draft.answers["text"]),
    )
    if _can_edit_agenda(request, meeting):
        return _apply_change(
            request, meeting.id, lambda items: rules.add_items(items, new_items), "added"
        )
    items = request.store.meetings.list_agenda(meeting.id)
    _save_agenda(
        request,
        meeting,
        rules.add_items(items, new_items, has_started=True),
        "added at the meeting",
    )
    return prepend_paragraph(Text("agenda-done-at-meeting"), _load_agenda_editor(request, meeting))


def start_edit_agenda_item(request: Request, callback: callbacks.StartEditAgendaItem) -> Screen:
    """Open the form for an agenda item, showing its current text."""
    _, item = _get_editable_item(request, callback.item_id)
    return open_form(
        request,
        EDIT_ITEM_FORM,
        subject_id=callback.item_id,
        initial={"text": format_agenda([item])},
    )


def _get_editable_item(request: Request, item_id: int) -> tuple[Meeting, AgendaItem]:
    meeting_id, item = request.store.agendas.get_item(item_id)
    return _get_editable_meeting(request, meeting_id), item


def submit_agenda_item_edit(request: Request, draft: Draft) -> Screen:
    """Save an edited item and schedule the change notice; warn if it was retitled."""
    meeting, _ = _get_editable_item(request, draft.subject)
    [new] = parse_agenda(draft.answers["text"])
    editor = _apply_change(
        request, meeting.id, lambda items: rules.edit_item(items, draft.subject, new), "rewritten"
    )
    _, item = _get_editable_item(request, draft.subject)
    return views.add_retitled_warning(editor, meeting, item) if item.noticed else editor


def mark_as_typo_fix(request: Request, callback: callbacks.MarkAsTypoFix) -> Screen:
    """Stop treating a slightly retitled item as a late addition to the agenda."""
    meeting, _ = _get_editable_item(request, callback.item_id)
    editor = _apply_change(
        request,
        meeting.id,
        lambda items: rules.accept_typo_fix(items, callback.item_id),
        "corrected",
    )
    return prepend_paragraph(editor.paragraphs[0], _load_item_screen(request, callback.item_id))


def move_agenda_item(request: Request, callback: MoveItemCallback) -> Screen:
    """Move an item one position up or down, and show it again for further moves."""
    offset = -1 if isinstance(callback, callbacks.MoveAgendaItemUp) else 1
    meeting, _ = _get_editable_item(request, callback.item_id)
    editor = _apply_change(
        request,
        meeting.id,
        lambda items: rules.move_item(items, callback.item_id, offset=offset),
        "moved",
    )
    return prepend_paragraph(editor.paragraphs[0], _load_item_screen(request, callback.item_id))


def remove_agenda_item(request: Request, callback: callbacks.RemoveAgendaItem) -> Screen:
    """Remove an item, unless it has a ballot or notes for the minutes."""
    meeting, item = _get_editable_item(request, callback.item_id)
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.item == item.number:
            raise Refusal("agenda-has-ballot", title=ballot.title)
    notes = request.store.minutes.list_notes(meeting.id)
    if any(text for (number, _), text in notes.items() if number == item.number):
        return views.item_has_notes_screen(meeting, item)
    return _apply_change(
        request, meeting.id, lambda items: rules.remove_item(items, callback.item_id), "taken-out"
    )


def _apply_change(
    request: Request,
    meeting_id: int,
    transform: Callable[[Sequence[AgendaItem]], Sequence[AgendaItem]],
    change: str,
) -> Screen:
    """Transform and save the current agenda, and schedule the change notice."""
    meeting = _get_editable_meeting(request, meeting_id)
    _save_agenda(
        request, meeting, transform(request.store.meetings.list_agenda(meeting.id)), change
    )
    return prepend_paragraph(
        views.agenda_change_receipt(change, schedule_change_notice(request, meeting)),
        _load_agenda_editor(request, meeting),
    )


def _save_agenda(
    request: Request, meeting: Meeting, agenda: Sequence[AgendaItem], change: str
) -> None:
    actor_id, now = request.actor.id, request.now
    request.store.agendas.save(meeting.id, agenda, actor_id=actor_id, now=now)
    request.audit("agenda changed", meeting=meeting.id, what=change)


def download_materials(request: Request, callback: DownloadCallback) -> Screen:
    """Send a page of files and record the download for the user's organisations."""
    if request.store.materials.list_for_meeting(callback.meeting_id):
        organisation_ids = (seat.organisation_id for seat in list_own_seats(request))
        request.store.materials.record_download(callback.meeting_id, organisation_ids, request.now)
    return show_materials(request, callback)


def show_materials(request: Request, callback: DownloadCallback) -> Screen:
    """Send a page of the meeting's files without recording a download."""
    meeting = request.store.meetings.get(callback.meeting_id)
    materials = request.store.materials.list_for_meeting(meeting.id)
    page = callback.page if isinstance(callback, callbacks.DownloadMaterialsPage) else 0
    return (
        views.materials_download_screen(meeting, materials, page=page)
        if materials
        else views.no_materials_screen(meeting)
    )


def show_materials_editor(
    request: Request,
    callback: callbacks.ShowMaterialsEditor
    | callbacks.ShowMaterialsEditorPage
    | callbacks.StartAddMaterials,
) -> Screen:
    page = callback.page if isinstance(callback, callbacks.ShowMaterialsEditorPage) else 0
    return _load_materials_editor(request, callback.meeting_id, page=page)


def show_materials_editor_by_id(request: Request, meeting_id: int) -> Screen:
    return _load_materials_editor(request, meeting_id)


def _load_materials_editor(request: Request, meeting_id: int, *, page: int = 0) -> Screen:
    meeting = request.store.meetings.get(meeting_id)
    materials = request.store.materials.list_for_meeting(meeting.id)
    download_times = request.store.materials.list_download_times(meeting.id)
    seats = request.store.meetings.list_seats()
    current_page = get_page([material.id for material in materials], page)
    return views.materials_editor_screen(
        meeting,
        materials,
        current_page,
        rules.group_by_download_status(seats, download_times, materials),
    )


def _get_meeting_accepting_materials(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    existing_count = len(request.store.materials.list_for_meeting(meeting.id))
    rules.check_can_add_materials(meeting, existing_count=existing_count, new_count=1)
    return meeting


def start_add_materials(request: Request, callback: callbacks.StartAddMaterials) -> Screen:
    """Open the form for uploading files for the meeting as a whole."""
    return open_form(
        request,
        MEETING_MATERIALS_FORM,
        subject_id=_get_meeting_accepting_materials(request, callback.meeting_id).id,
    )


def submit_materials(request: Request, draft: Draft) -> Screen:
    """Save files for the meeting as a whole; announce them if it has not started."""
    receipt = _save_materials(
        request, _get_meeting_accepting_materials(request, draft.subject), draft
    )
    return prepend_paragraph(receipt, _load_materials_editor(request, draft.subject))


def start_add_item_materials(request: Request, callback: callbacks.StartAddItemMaterials) -> Screen:
    """Open the form for uploading files for an agenda item."""
    _get_editable_item(request, callback.item_id)
    return open_form(request, ITEM_MATERIALS_FORM, subject_id=callback.item_id)


def submit_item_materials(request: Request, draft: Draft) -> Screen:
    """Save files for an agenda item and schedule the change notice."""
    meeting, item = _get_editable_item(request, draft.subject)
    receipt = _save_materials(request, meeting, draft, item)
    return prepend_paragraph(receipt, show_agenda_item_by_id(request, item.id))


def _save_materials(
    request: Request, meeting: Meeting, draft: Draft, item: AgendaItem | None = None
) -> Text:
    """Save the uploads. A file with the name of an existing one becomes its new version."""
    message, repository = _uploaded_message(draft), request.store.materials
    existing = repository.list_for_meeting(meeting.id)
    rules.check_can_add_materials(
        meeting, existing_count=len(existing), new_count=len(message.files)
    )
    note, actor_id, now = parse_caption(message), request.actor.id, request.now
    item_id = item.id if item else None
    replaced_names = []
    for reference in message.files:
        name = request.store.files.get_name(reference)
        if previous := rules.find_material_by_name(existing, name, item):
            repository.add_version(previous.id, reference, note=note, actor_id=actor_id, now=now)
            replaced_names.append(name)
        else:
            repository.add(
                meeting.id, reference, item_id=item_id, note=note, actor_id=actor_id, now=now
            )
    receipt = _announce_upload(request, meeting, count=len(message.files))
    return views.append_replaced_files(receipt, replaced_names)


def _announce_upload(request: Request, meeting: Meeting, *, count: int) -> Text:
    """Schedule the change notice if the meeting has not started; return the receipt."""
    notify_at = (
        schedule_change_notice(request, meeting) if is_before_start(meeting, request.now) else None
    )
    return views.materials_added_receipt(count, notify_at)


def show_material(request: Request, callback: callbacks.MaterialCallback) -> Screen:
    return show_material_by_id(request, callback.material_id)


def show_material_by_id(request: Request, material_id: int) -> Screen:
    return views.material_screen(request.store.materials.get(material_id))


def start_replace_material(request: Request, callback: callbacks.StartReplaceMaterial) -> Screen:
    """Open the form for uploading a new version of a material."""
    return open_form(
        request,
        REPLACE_MATERIAL_FORM,
        subject_id=request.store.materials.get(callback.material_id).id,
    )


def submit_material_version(request: Request, draft: Draft) -> Screen:
    """Save a new version of a material; announce it if the meeting has not started."""
    material, message = request.store.materials.get(draft.subject), _uploaded_message(draft)
    request.store.materials.add_version(
        material.id,
        message.file,
        note=parse_caption(message),
        actor_id=request.actor.id,
        now=request.now,
    )
    receipt = _announce_upload(request, request.store.meetings.get(material.meeting_id), count=1)
    return prepend_paragraph(receipt, show_material_by_id(request, material.id))


def _uploaded_message(draft: Draft) -> RichText:
    return RichText.from_json(draft.answers["text"])


def remove_material(request: Request, callback: callbacks.RemoveMaterial) -> Screen:
    """Remove a material from the meeting. Its versions stay in the database."""
    material = request.store.materials.get(callback.material_id)
    request.store.materials.remove(material.id, request.now)
    editor = _load_materials_editor(request, material.meeting_id)
    return prepend_paragraph(Text.of("materials-removed", name=material.name), editor)


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowAgenda, show_agenda, Permission.SEE_MEETINGS),
        Route(callbacks.ShowAgendaEditor, show_agenda_editor, _EDIT_AGENDA),
        Route(callbacks.ShowAgendaItem, show_agenda_item, _EDIT_AGENDA),
        Route(
            callbacks.StartAddAgendaItems,
            start_add_agenda_items,
            _EDIT_AGENDA,
            refresh=show_agenda_editor,
        ),
        Route(
            callbacks.StartEditAgendaItem,
            start_edit_agenda_item,
            _EDIT_AGENDA,
            refresh=show_agenda_item,
        ),
        Route(callbacks.MarkAsTypoFix, mark_as_typo_fix, _EDIT_AGENDA, refresh=show_agenda_item),
        Route(callbacks.MoveAgendaItemUp, move_agenda_item, _EDIT_AGENDA, refresh=show_agenda_item),
        Route(
            callbacks.MoveAgendaItemDown, move_agenda_item, _EDIT_AGENDA, refresh=show_agenda_item
        ),
        Route(
            callbacks.RemoveAgendaItem, remove_agenda_item, _EDIT_AGENDA, refresh=show_agenda_editor
        ),
        Route(
            callbacks.DownloadMaterials, download_materials, _READ_MATERIALS, refresh=show_materials
        ),
        Route(
            callbacks.DownloadMaterialsPage,
            download_materials,
            _READ_MATERIALS,
            refresh=show_materials,
        ),
        Route(callbacks.ShowMaterialsEditor, show_materials_editor, _EDIT_MATERIALS),
        Route(callbacks.ShowMaterialsEditorPage, show_materials_editor, _EDIT_MATERIALS),
        Route(
            callbacks.StartAddMaterials,
            start_add_materials,
            _EDIT_MATERIALS,
            refresh=show_materials_editor,
        ),
        Route(callbacks.ShowMaterial, show_material, _EDIT_MATERIALS),
        Route(
            callbacks.StartReplaceMaterial,
            start_replace_material,
            _EDIT_MATERIALS,
            refresh=show_material,
        ),
        Route(callbacks.RemoveMaterial, remove_material, _EDIT_MATERIALS, refresh=show_material),
        Route(
            callbacks.StartAddItemMaterials,
            start_add_item_materials,
            _EDIT_MATERIALS,
            refresh=show_agenda_item,
        ),
    ),
    forms=(
        FormRoute(
            ADD_ITEMS_FORM,
            _EDIT_AGENDA,
            submit_agenda_items,
            show_agenda_editor_by_id,
            precondition=_get_meeting_accepting_items,
        ),
        FormRoute(
            EDIT_ITEM_FORM,
            _EDIT_AGENDA,
            submit_agenda_item_edit,
            show_agenda_item_by_id,
            precondition=_get_editable_item,
        ),
        FormRoute(
            MEETING_MATERIALS_FORM,
            _EDIT_MATERIALS,
            submit_materials,
            show_materials_editor_by_id,
            precondition=_get_meeting_accepting_materials,
        ),
        FormRoute(
            ITEM_MATERIALS_FORM,
            _EDIT_MATERIALS,
            submit_item_materials,
            show_agenda_item_by_id,
            precondition=_get_editable_item,
        ),
        FormRoute(
            REPLACE_MATERIAL_FORM,
            _EDIT_MATERIALS,
            submit_material_version,
            show_material_by_id,
            precondition=lambda request, material_id: request.store.materials.get(material_id),
        ),
    ),
    jobs={rules.AGENDA_CHANGES_JOB: send_change_notice},
    before_send={"meeting agenda": is_agenda_notice_relevant},
)
