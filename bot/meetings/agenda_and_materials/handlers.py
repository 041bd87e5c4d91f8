"""Handlers for reading and editing the agenda, and for meeting materials."""

from __future__ import annotations

from collections.abc import Sequence

from bot.meetings import callbacks
from bot.meetings.action_items.views import open_action_items_paragraphs
from bot.meetings.agenda_and_materials import forms, rules, views
from bot.meetings.agenda_and_materials.formatting import agenda_preview_text
from bot.meetings.agenda_and_materials.parser import decode_agenda, format_agenda
from bot.meetings.agenda_and_materials.services import (
    is_agenda_notice_relevant,
    schedule_change_notice,
    send_change_notice,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, is_before_start
from bot.meetings.overview.services import has_opened_ballots, list_own_seats
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

MoveItemCallback = callbacks.MoveAgendaItemUp | callbacks.MoveAgendaItemDown


_STAFF = Permission.SCHEDULE_MEETINGS

DownloadCallback = callbacks.DownloadMaterials | callbacks.DownloadMaterial


def show_agenda(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    return load_agenda_screen(request, callback.meeting_id)


def load_agenda_screen(request: Request, meeting_id: int) -> Screen:
    """Build the agenda, preceded by the open action items of earlier meetings."""
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = has_opened_ballots(request, meeting)
    accepts_items = rules.can_add_items(meeting, request.now, has_voting_started=has_voting_started)
    can_add = request.has_permission(_STAFF) and accepts_items
    can_edit = can_add and _can_edit_agenda(request, meeting)
    items = request.store.meetings.list_agenda(meeting.id)
    shows_other_meetings = not meeting.is_over and request.has_permission(Permission.SEE_MEETINGS)
    action_items = request.store.action_items.list_open() if shows_other_meetings else []
    preface = open_action_items_paragraphs(action_items, request.today)
    return views.agenda_screen(meeting, items, preface, can_edit=can_edit, can_add=can_add)


def _can_edit_agenda(request: Request, meeting: Meeting) -> bool:
    has_voting_started = has_opened_ballots(request, meeting)
    return rules.can_edit_agenda(meeting, request.now, has_voting_started=has_voting_started)


def _get_editable_meeting(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = has_opened_ballots(request, meeting)
    rules.check_can_edit_agenda(meeting, request.now, has_voting_started=has_voting_started)
    return meeting


def _get_meeting_accepting_items(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = has_opened_ballots(request, meeting)
    rules.check_can_add_items(meeting, request.now, has_voting_started=has_voting_started)
    return meeting


def show_agenda_item(request: Request, callback: callbacks.AgendaItemCallback) -> Screen:
    return _load_item_screen(request, callback.agenda_item_id)


def _load_item_screen(request: Request, item_id: int) -> Screen:
    meeting_id, item = request.store.agendas.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    return views.agenda_item_screen(meeting, request.store.meetings.list_agenda(meeting_id), item)


def start_add_agenda_items(request: Request, callback: callbacks.StartAddAgendaItems) -> Screen:
    """Open the form for new agenda items."""
    meeting = _get_meeting_accepting_items(request, callback.meeting_id)
    return open_form(request, forms.ADD_ITEMS_FORM, subject_id=meeting.id)


def new_items_warning(_request: Request, draft: Draft) -> Text:
    """Return the form's review text: the items as they were understood."""
    items = agenda_preview_text(decode_agenda(draft.answers["text"]))
    return Text.of("agenda-add-sure", items=items)


def submit_agenda_items(request: Request, draft: Draft) -> Screen:
    """Add agenda items. A change notice is scheduled only before the meeting starts."""
    meeting = _get_meeting_accepting_items(request, draft.subject)
    has_started = not _can_edit_agenda(request, meeting)
    agenda = request.store.meetings.list_agenda(meeting.id)
    agenda = rules.add_items(agenda, decode_agenda(draft.answers["text"]), has_started=has_started)
    if has_started:
        _save_agenda(request, meeting, agenda, "added at the meeting")
        receipt = Text("agenda-done-at-meeting")
    else:
        receipt = _save_and_announce(request, meeting, agenda, "added")
    return load_agenda_screen(request, meeting.id).prepend(receipt)


def start_edit_agenda_item(request: Request, callback: callbacks.StartEditAgendaItem) -> Screen:
    """Open the form for an agenda item, showing its current text."""
    _, item = _get_editable_item(request, callback.agenda_item_id)
    initial = {"text": format_agenda([item])}
    return open_form(
        request, forms.EDIT_ITEM_FORM, subject_id=callback.agenda_item_id, initial=initial
    )


def _get_editable_item(request: Request, item_id: int) -> tuple[Meeting, AgendaItem]:
    meeting_id, item = request.store.agendas.get_item(item_id)
    return _get_editable_meeting(request, meeting_id), item


def submit_agenda_item_edit(request: Request, draft: Draft) -> Screen:
    """Save an edited item and schedule the change notice; warn if it was retitled."""
    meeting, _ = _get_editable_item(request, draft.subject)
    [new] = decode_agenda(draft.answers["text"])
    agenda = rules.edit_item(request.store.meetings.list_agenda(meeting.id), draft.subject, new)
    receipt = _save_and_announce(request, meeting, agenda, "rewritten")
    editor = load_agenda_screen(request, meeting.id)
    _, item = _get_editable_item(request, draft.subject)
    if item.noticed:
        editor = views.add_retitled_warning(editor, meeting, item)
    return editor.prepend(receipt)


def mark_as_typo_fix(request: Request, callback: callbacks.MarkAsTypoFix) -> Screen:
    """Stop treating a slightly retitled item as a late addition to the agenda."""
    meeting, item = _get_editable_item(request, callback.agenda_item_id)
    agenda = rules.accept_typo_fix(request.store.meetings.list_agenda(meeting.id), item.id)
    receipt = _save_and_announce(request, meeting, agenda, "corrected")
    return _load_item_screen(request, item.id).prepend(receipt)


def move_agenda_item(request: Request, callback: MoveItemCallback) -> Screen:
    """Move an item one position up or down, and show it again for further moves."""
    offset = -1 if isinstance(callback, callbacks.MoveAgendaItemUp) else 1
    meeting, item = _get_editable_item(request, callback.agenda_item_id)
    agenda = rules.move_item(request.store.meetings.list_agenda(meeting.id), item.id, offset=offset)
    receipt = _save_and_announce(request, meeting, agenda, "moved")
    return _load_item_screen(request, item.id).prepend(receipt)


def remove_agenda_item(request: Request, callback: callbacks.RemoveAgendaItem) -> Screen:
    """Remove an item, unless it has a ballot or notes for the minutes."""
    meeting, item = _get_editable_item(request, callback.agenda_item_id)
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.item == item.number:
            raise Refusal("agenda-has-ballot", title=ballot.title)
    notes = request.store.minutes.list_notes(meeting.id)
    if any(text for (number, _), text in notes.items() if number == item.number):
        return views.item_has_notes_screen(meeting, item)
    agenda = rules.remove_item(request.store.meetings.list_agenda(meeting.id), item.id)
    receipt = _save_and_announce(request, meeting, agenda, "taken-out")
    return load_agenda_screen(request, meeting.id).prepend(receipt)


def _save_and_announce(
    request: Request, meeting: Meeting, agenda: Sequence[AgendaItem], change: str
) -> Text:
    """Save the agenda, schedule the change notice and return the receipt."""
    _save_agenda(request, meeting, agenda, change)
    return views.agenda_change_receipt(change, schedule_change_notice(request, meeting))


def _save_agenda(
    request: Request, meeting: Meeting, agenda: Sequence[AgendaItem], change: str
) -> None:
    request.store.agendas.save(meeting.id, agenda, actor_id=request.actor.id, now=request.now)
    request.audit("agenda changed", meeting=meeting.id, what=change)


def download_materials(request: Request, callback: DownloadCallback) -> Screen:
    """Send files and record the download for the user's organisations."""
    if request.store.materials.list_for_meeting(callback.meeting_id):
        organisation_ids = (seat.organisation_id for seat in list_own_seats(request))
        request.store.materials.record_download(callback.meeting_id, organisation_ids, request.now)
    return send_materials(request, callback)


def send_materials(request: Request, callback: DownloadCallback) -> Screen:
    """Send one or all of the meeting's files without recording a download."""
    meeting = request.store.meetings.get(callback.meeting_id)
    materials = request.store.materials.list_for_meeting(meeting.id)
    if isinstance(callback, callbacks.DownloadMaterial):
        materials = [material for material in materials if material.id == callback.material_id]
    if not materials:
        return load_materials_screen(request, meeting.id)
    return views.materials_download_screen(meeting, materials)


def show_materials(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    return load_materials_screen(request, callback.meeting_id)


def load_materials_screen(request: Request, meeting_id: int) -> Screen:
    store = request.store
    meeting, materials = (
        store.meetings.get(meeting_id),
        store.materials.list_for_meeting(meeting_id),
    )
    downloads = None
    if request.has_permission(_STAFF):
        times = store.materials.list_download_times(meeting.id)
        downloads = rules.group_by_download_status(store.meetings.list_seats(), times, materials)
    return views.materials_screen(meeting, materials, downloads)


def _get_meeting_accepting_materials(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    existing_count = len(request.store.materials.list_for_meeting(meeting.id))
    rules.check_can_add_materials(meeting, existing_count=existing_count, new_count=1)
    return meeting


def start_add_materials(request: Request, callback: callbacks.StartAddMaterials) -> Screen:
    """Open the form for uploading files for the meeting as a whole."""
    meeting = _get_meeting_accepting_materials(request, callback.meeting_id)
    return open_form(request, forms.MEETING_MATERIALS_FORM, subject_id=meeting.id)


def submit_materials(request: Request, draft: Draft) -> Screen:
    """Save files for the meeting as a whole; announce them if it has not started."""
    meeting = _get_meeting_accepting_materials(request, draft.subject)
    receipt = _save_materials(request, meeting, draft)
    return load_materials_screen(request, draft.subject).prepend(receipt)


def start_add_item_materials(request: Request, callback: callbacks.StartAddItemMaterials) -> Screen:
    """Open the form for uploading files for an agenda item."""
    _get_editable_item(request, callback.agenda_item_id)
    return open_form(request, forms.ITEM_MATERIALS_FORM, subject_id=callback.agenda_item_id)


def submit_item_materials(request: Request, draft: Draft) -> Screen:
    """Save files for an agenda item and schedule the change notice."""
    meeting, item = _get_editable_item(request, draft.subject)
    receipt = _save_materials(request, meeting, draft, item)
    return _load_item_screen(request, item.id).prepend(receipt)


def _save_materials(
    request: Request, meeting: Meeting, draft: Draft, item: AgendaItem | None = None
) -> Text:
    """Save the uploads. A file with the name of an existing one becomes its new version."""
    message, repository = _uploaded_message(draft), request.store.materials
    existing = repository.list_for_meeting(meeting.id)
    rules.check_can_add_materials(
        meeting, existing_count=len(existing), new_count=len(message.files)
    )
    note, actor_id, now = forms.parse_caption(message), request.actor.id, request.now
    item_id = item.id if item else None
    replaced_names = []
    for reference in message.files:
        name = request.store.files.get_name(reference)
        if previous := rules.find_material_by_name(existing, name, item):
            request.store.file_versions.add(
                previous.id, reference, note=note, actor_id=actor_id, now=now
            )
            replaced_names.append(name)
        else:
            repository.add(
                meeting.id, reference, item_id=item_id, note=note, actor_id=actor_id, now=now
            )
    receipt = _announce_upload(request, meeting, count=len(message.files))
    return views.append_replaced_files(receipt, replaced_names)


def _announce_upload(request: Request, meeting: Meeting, *, count: int) -> Text:
    """Schedule the change notice if the meeting has not started; return the receipt."""
    needs_notice = is_before_start(meeting, request.now)
    notify_at = schedule_change_notice(request, meeting) if needs_notice else None
    return views.materials_added_receipt(count, notify_at)


def show_material(request: Request, callback: callbacks.MaterialCallback) -> Screen:
    return _load_material_screen(request, callback.material_id)


def _load_material_screen(request: Request, material_id: int) -> Screen:
    return views.material_screen(request.store.materials.get(material_id))


def start_replace_material(request: Request, callback: callbacks.StartReplaceMaterial) -> Screen:
    """Open the form for uploading a new version of a material."""
    material = request.store.materials.get(callback.material_id)
    return open_form(request, forms.REPLACE_MATERIAL_FORM, subject_id=material.id)


def submit_material_version(request: Request, draft: Draft) -> Screen:
    """Save a new version of a material; announce it if the meeting has not started."""
    material, message = request.store.materials.get(draft.subject), _uploaded_message(draft)
    note = forms.parse_caption(message)
    request.store.file_versions.add(
        material.id, message.file, note=note, actor_id=request.actor.id, now=request.now
    )
    receipt = _announce_upload(request, request.store.meetings.get(material.meeting_id), count=1)
    return _load_material_screen(request, material.id).prepend(receipt)


def _uploaded_message(draft: Draft) -> RichText:
    return RichText.from_json(draft.answers["text"])


def remove_material(request: Request, callback: callbacks.RemoveMaterial) -> Screen:
    """Remove a material from the meeting. Its versions stay in the database."""
    material = request.store.materials.get(callback.material_id)
    request.store.materials.remove(material.id, request.now)
    editor = load_materials_screen(request, material.meeting_id)
    return editor.prepend(Text.of("materials-removed", name=material.name))


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowAgenda, show_agenda, Permission.SEE_MEETINGS),
        Route(callbacks.ShowAgendaItem, show_agenda_item, _STAFF),
        Route(
            callbacks.StartAddAgendaItems,
            start_add_agenda_items,
            _STAFF,
            refresh=show_agenda,
        ),
        Route(
            callbacks.StartEditAgendaItem, start_edit_agenda_item, _STAFF, refresh=show_agenda_item
        ),
        Route(callbacks.MarkAsTypoFix, mark_as_typo_fix, _STAFF, refresh=show_agenda_item),
        Route(callbacks.MoveAgendaItemUp, move_agenda_item, _STAFF, refresh=show_agenda_item),
        Route(callbacks.MoveAgendaItemDown, move_agenda_item, _STAFF, refresh=show_agenda_item),
        Route(callbacks.RemoveAgendaItem, remove_agenda_item, _STAFF, refresh=show_agenda),
        Route(
            callbacks.DownloadMaterials,
            download_materials,
            Permission.SEE_MEETINGS,
            refresh=send_materials,
        ),
        Route(
            callbacks.DownloadMaterial,
            download_materials,
            Permission.SEE_MEETINGS,
            refresh=send_materials,
        ),
        Route(callbacks.ShowMaterials, show_materials, Permission.SEE_MEETINGS),
        Route(callbacks.StartAddMaterials, start_add_materials, _STAFF, refresh=show_materials),
        Route(callbacks.ShowMaterial, show_material, _STAFF),
        Route(
            callbacks.StartReplaceMaterial, start_replace_material, _STAFF, refresh=show_material
        ),
        Route(callbacks.RemoveMaterial, remove_material, _STAFF, refresh=show_material),
        Route(
            callbacks.StartAddItemMaterials,
            start_add_item_materials,
            _STAFF,
            refresh=show_agenda_item,
        ),
    ),
    forms=(
        FormRoute(
            forms.ADD_ITEMS_FORM,
            _STAFF,
            submit_agenda_items,
            load_agenda_screen,
            subject="meeting",
            precondition=_get_meeting_accepting_items,
            warning=new_items_warning,
        ),
        FormRoute(
            forms.EDIT_ITEM_FORM,
            _STAFF,
            submit_agenda_item_edit,
            _load_item_screen,
            subject="agenda_item",
            precondition=_get_editable_item,
        ),
        FormRoute(
            forms.MEETING_MATERIALS_FORM,
            _STAFF,
            submit_materials,
            load_materials_screen,
            subject="meeting",
            precondition=_get_meeting_accepting_materials,
        ),
        FormRoute(
            forms.ITEM_MATERIALS_FORM,
            _STAFF,
            submit_item_materials,
            _load_item_screen,
            subject="agenda_item",
            precondition=_get_editable_item,
        ),
        FormRoute(
            forms.REPLACE_MATERIAL_FORM,
            _STAFF,
            submit_material_version,
            _load_material_screen,
            subject="material",
            precondition=lambda request, material_id: request.store.materials.get(material_id),
        ),
    ),
    jobs={rules.AGENDA_CHANGES_JOB: send_change_notice},
    before_send={"meeting agenda": is_agenda_notice_relevant},
)
