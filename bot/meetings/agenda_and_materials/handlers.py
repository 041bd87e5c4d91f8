"""Handlers for reading and editing the agenda, and for meeting materials."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from bot.meetings import callbacks
from bot.meetings.action_items.views import open_action_items_paragraphs
from bot.meetings.agenda_and_materials import forms, rules, views
from bot.meetings.agenda_and_materials.formatting import agenda_preview_text
from bot.meetings.agenda_and_materials.parser import decode_agenda, format_agenda
from bot.meetings.agenda_and_materials.rules import AgendaDiff
from bot.meetings.overview.rules import AgendaItem, Meeting, is_before_start
from bot.meetings.overview.services import (
    has_opened_ballots,
    list_own_seats,
    notify_invitees,
)
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form, start_form
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Screen, Text

MoveItemCallback = callbacks.MoveAgendaItemUp | callbacks.MoveAgendaItemDown


_STAFF = Permission.MANAGE
_AT_MEETING = "added at the meeting"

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
    sees_all = request.has_permission(Permission.SEE_MEETINGS) and not request.actor.link_subject
    shows_other_meetings = sees_all and not meeting.is_over
    action_items = request.store.action_items.list_open() if shows_other_meetings else []
    preface = open_action_items_paragraphs(action_items, request.today)
    return views.agenda_screen(meeting, items, preface, can_edit=can_edit, can_add=can_add)


def _can_edit_agenda(request: Request, meeting: Meeting) -> bool:
    has_voting_started = has_opened_ballots(request, meeting)
    return rules.can_edit_agenda(meeting, request.now, has_voting_started=has_voting_started)


def _check_accepts_items(request: Request, meeting_id: int) -> None:
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = has_opened_ballots(request, meeting)
    rules.check_can_add_items(meeting, request.now, has_voting_started=has_voting_started)


def show_agenda_item(request: Request, callback: callbacks.AgendaItemCallback) -> Screen:
    return _load_item_screen(request, callback.agenda_item_id)


def _load_item_screen(request: Request, item_id: int) -> Screen:
    meeting_id, item = request.store.agendas.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    return views.agenda_item_screen(meeting, request.store.meetings.list_agenda(meeting_id), item)


def new_items_warning(_request: Request, draft: Draft) -> Text:
    """Return the form's review text: the items as they were understood."""
    items = agenda_preview_text(decode_agenda(draft.answers["text"]))
    return Text.of("agenda-add-sure", items=items)


def submit_agenda_items(request: Request, draft: Draft) -> Screen:
    """Add agenda items. A change notice is scheduled only before the meeting starts."""
    meeting = request.store.meetings.get(draft.subject)
    has_started = not _can_edit_agenda(request, meeting)
    agenda = request.store.meetings.list_agenda(meeting.id)
    agenda = rules.add_items(agenda, decode_agenda(draft.answers["text"]), has_started=has_started)
    receipt = _save_and_announce(request, meeting, agenda, _AT_MEETING if has_started else "added")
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
    meeting = request.store.meetings.get(meeting_id)
    has_voting_started = has_opened_ballots(request, meeting)
    rules.check_can_edit_agenda(meeting, request.now, has_voting_started=has_voting_started)
    return meeting, item


def submit_agenda_item_edit(request: Request, draft: Draft) -> Screen:
    """Save an edited item and schedule the change notice; warn if it was retitled."""
    meeting, _ = _get_editable_item(request, draft.subject)
    [new] = decode_agenda(draft.answers["text"])
    agenda = rules.edit_item(request.store.meetings.list_agenda(meeting.id), draft.subject, new)
    receipt = _save_and_announce(request, meeting, agenda, "rewritten")
    editor = load_agenda_screen(request, meeting.id)
    _, item = _get_editable_item(request, draft.subject)
    if item.noticed:
        editor = editor.prepend(Text("agenda-reworded-how"))
        editor = editor.prepend_buttons(*views.typo_fix_buttons(meeting, item))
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
    """Save the agenda and return the receipt. Before the meeting, schedule the change notice."""
    request.store.agendas.save(meeting.id, agenda, actor_id=request.actor.id, now=request.now)
    request.audit("agenda changed", meeting=meeting.id, what=change)
    if change == _AT_MEETING:
        return Text("agenda-done-at-meeting")
    notify_at = schedule_change_notice(request, meeting)
    return Text.of("agenda-done", change=Text(f"agenda-done-{change}"), at=notify_at)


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
    store, meeting = request.store, request.store.meetings.get(meeting_id)
    materials, downloads = store.materials.list_for_meeting(meeting_id), None
    if request.has_permission(_STAFF):
        times = store.materials.list_download_times(meeting.id)
        downloads = rules.group_by_download_status(store.meetings.list_seats(), times, materials)
    return views.materials_screen(meeting, materials, downloads)


def _check_accepts_materials(request: Request, meeting_id: int) -> None:
    count = len(request.store.materials.list_for_meeting(meeting_id))
    meeting = request.store.meetings.get(meeting_id)
    rules.check_can_add_materials(meeting, existing_count=count, new_count=1)


def submit_materials(request: Request, draft: Draft) -> Screen:
    """Save files for the meeting as a whole; announce them if it has not started."""
    receipt = _save_materials(request, request.store.meetings.get(draft.subject), draft)
    return load_materials_screen(request, draft.subject).prepend(receipt)


def submit_item_materials(request: Request, draft: Draft) -> Screen:
    """Save files for an agenda item and schedule the change notice."""
    meeting, item = _get_editable_item(request, draft.subject)
    receipt = _save_materials(request, meeting, draft, item)
    return _load_item_screen(request, item.id).prepend(receipt)


def _save_materials(
    request: Request, meeting: Meeting, draft: Draft, item: AgendaItem | None = None
) -> Text:
    """Save the uploads. A file with the name of an existing one becomes its new version."""
    store, message = request.store, RichText.from_json(draft.answers["text"])
    existing, count = store.materials.list_for_meeting(meeting.id), len(message.files)
    rules.check_can_add_materials(meeting, existing_count=len(existing), new_count=count)
    note, actor_id, now = forms.parse_caption(message), request.actor.id, request.now
    item_id, lines = item.id if item else None, []
    for file in message.files:
        name = store.files.get_name(file)
        if previous := rules.find_material_by_name(existing, name, item):
            store.file_versions.add(previous.id, file, note=note, actor_id=actor_id, now=now)
            lines.append(Text.of("materials-new-version", name=name))
        else:
            store.materials.add(
                meeting.id, file, item_id=item_id, note=note, actor_id=actor_id, now=now
            )
    return Text.of("lines", lines=(_announce_upload(request, meeting, count=count), *lines))


def _announce_upload(request: Request, meeting: Meeting, *, count: int) -> Text:
    """Schedule the change notice if the meeting has not started; return the receipt."""
    hint: Text | str = ""
    if is_before_start(meeting, request.now):
        hint = Text.of("materials-notify-at", at=schedule_change_notice(request, meeting))
    return Text.of("materials-added", count=count, notice=hint)


def show_material(request: Request, callback: callbacks.MaterialCallback) -> Screen:
    return _load_material_screen(request, callback.material_id)


def _load_material_screen(request: Request, material_id: int) -> Screen:
    return views.material_screen(request.store.materials.get(material_id))


def submit_material_version(request: Request, draft: Draft) -> Screen:
    """Save a new version of a material; announce it if the meeting has not started."""
    material = request.store.materials.get(draft.subject)
    message = RichText.from_json(draft.answers["text"])
    note = forms.parse_caption(message)
    request.store.file_versions.add(
        material.id, message.file, note=note, actor_id=request.actor.id, now=request.now
    )
    receipt = _announce_upload(request, request.store.meetings.get(material.meeting_id), count=1)
    return _load_material_screen(request, material.id).prepend(receipt)


def remove_material(request: Request, callback: callbacks.RemoveMaterial) -> Screen:
    """Remove a material from the meeting. Its versions stay in the database."""
    material = request.store.materials.get(callback.material_id)
    request.store.materials.remove(material.id, request.now)
    editor = load_materials_screen(request, material.meeting_id)
    return editor.prepend(Text.of("materials-removed", name=material.name))


_agenda_action = partial(Route, permission=_STAFF, refresh=show_agenda)
_item_action = partial(Route, permission=_STAFF, refresh=show_agenda_item)
_file_action = partial(Route, permission=_STAFF, refresh=show_material)
_download = partial(
    Route, permission=Permission.SEE_MEETINGS, refresh=send_materials, allows_email_link=True
)
_item_form = partial(
    FormRoute, refresh=_load_item_screen, subject="agenda_item", precondition=_get_editable_item
)


def schedule_change_notice(context: Context, meeting: Meeting) -> datetime:
    """Schedule one notice of all unannounced agenda and file changes; return its time."""
    due_at = rules.change_notice_time(meeting.plan, context.now, context.app.calendar)
    context.store.jobs.schedule(rules.AGENDA_CHANGES_JOB, str(meeting.id), due_at)
    return due_at


def send_change_notice(job: JobContext) -> None:
    """Send invitees and staff one notice of all unannounced agenda and file changes.

    If the meeting has started or is over, the changes are only marked as announced.
    """
    meeting = job.store.meetings.get(int(job.key))
    announced_agenda = job.store.agendas.mark_changes_announced(meeting.id, job.now)
    materials = job.store.materials.mark_announced(meeting.id, job.now)
    agenda = job.store.meetings.list_agenda(meeting.id)
    diff = rules.diff_agendas(announced_agenda, agenda) if announced_agenda else AgendaDiff()
    if not (diff or materials) or not _can_announce_changes(meeting, job.now):
        return
    notice = views.agenda_changed_notice(meeting, diff, materials)
    key = f"{meeting.id}:{job.now:%Y%m%dT%H%M%S}"
    notify_invitees(job, meeting, lambda _seats: notice, kind="meeting agenda", key=key)
    job.notify_organisers(notice, kind="meeting agenda", key=key)


def _can_announce_changes(meeting: Meeting, now: datetime) -> bool:
    return not meeting.is_over and now <= meeting.plan.starts


def is_agenda_notice_relevant(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the meeting of a queued notice has neither started nor ended."""
    return _can_announce_changes(context.store.meetings.get(id_from_key(key)), context.now)


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowAgenda, show_agenda, Permission.SEE_MEETINGS, allows_email_link=True),
        _agenda_action(callbacks.StartAddAgendaItems, partial(start_form, forms.ADD_ITEMS_FORM)),
        _agenda_action(callbacks.RemoveAgendaItem, remove_agenda_item),
        Route(callbacks.ShowAgendaItem, show_agenda_item, _STAFF),
        _item_action(callbacks.StartEditAgendaItem, start_edit_agenda_item),
        _item_action(callbacks.MarkAsTypoFix, mark_as_typo_fix),
        _item_action(callbacks.MoveAgendaItemUp, move_agenda_item),
        _item_action(callbacks.MoveAgendaItemDown, move_agenda_item),
        _item_action(
            callbacks.StartAddItemMaterials, partial(start_form, forms.ITEM_MATERIALS_FORM)
        ),
        Route(
            callbacks.ShowMaterials, show_materials, Permission.SEE_MEETINGS, allows_email_link=True
        ),
        Route(
            callbacks.StartAddMaterials,
            partial(start_form, forms.MEETING_MATERIALS_FORM),
            _STAFF,
            refresh=show_materials,
        ),
        _download(callbacks.DownloadMaterials, download_materials),
        _download(callbacks.DownloadMaterial, download_materials),
        Route(callbacks.ShowMaterial, show_material, _STAFF),
        _file_action(
            callbacks.StartReplaceMaterial, partial(start_form, forms.REPLACE_MATERIAL_FORM)
        ),
        _file_action(callbacks.RemoveMaterial, remove_material),
    ),
    forms=(
        FormRoute(
            forms.ADD_ITEMS_FORM,
            _STAFF,
            submit_agenda_items,
            load_agenda_screen,
            subject="meeting",
            precondition=_check_accepts_items,
            warning=new_items_warning,
        ),
        _item_form(forms.EDIT_ITEM_FORM, _STAFF, submit_agenda_item_edit),
        _item_form(forms.ITEM_MATERIALS_FORM, _STAFF, submit_item_materials),
        FormRoute(
            forms.MEETING_MATERIALS_FORM,
            _STAFF,
            submit_materials,
            load_materials_screen,
            subject="meeting",
            precondition=_check_accepts_materials,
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
