"""Handlers for taking notes on agenda items, during a meeting and in the draft minutes."""

from __future__ import annotations

from functools import partial

from bot.ballots.opening.rules import find_late_item_without_reason
from bot.meetings import callbacks
from bot.meetings.action_items.forms import ACTION_ITEMS_FORM
from bot.meetings.action_items.rules import ActionItemSource
from bot.meetings.minutes.rules import (
    ItemOutcome,
    NotesLocation,
    NotesSection,
    check_can_edit_notes,
)
from bot.meetings.minutes.services import build_minutes, load_proceedings
from bot.meetings.notes import forms, views
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

ItemNotesCallback = callbacks.SetItemOutcome | callbacks.ShowItemNotes | callbacks.StartEditNotes
_RUN = Permission.RUN_MEETINGS


def show_minutes_items(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """List the agenda items so that one can be chosen for editing in the minutes."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return views.minutes_items_screen(meeting, request.store.meetings.list_agenda(meeting.id))


def show_item_notes(request: Request, callback: ItemNotesCallback) -> Screen:
    return _load_notes_screen(request, callback.meeting_id, callback.item)


def _load_notes_screen(request: Request, meeting_id: int, item_number: int) -> Screen:
    meeting = request.store.meetings.get(meeting_id)
    proceedings = load_proceedings(request, meeting)
    for item in build_minutes(request, meeting, request.language, proceedings).items:
        if item.number == item_number:
            return views.item_notes_screen(meeting, item, proceedings)
    raise Refusal("notes-no-such-item")


def set_item_outcome(request: Request, callback: callbacks.SetItemOutcome) -> Screen:
    """Record "noted" or "no resolution" for an item, and show the next unresolved one."""
    location = NotesLocation(callback.meeting_id, callback.item, NotesSection.RESOLVED)
    _check_writable(request, location)
    noted_text = request.app.in_default_language(Text("minutes-noted"))
    save_notes(request, location, noted_text if callback.outcome is ItemOutcome.NOTED else "")
    meeting = request.store.meetings.get(location.meeting_id)
    unresolved = load_proceedings(request, meeting).unresolved_item_numbers()
    if not unresolved:
        return _load_notes_screen(request, location.meeting_id, location.item)
    next_number = next((number for number in unresolved if number > location.item), unresolved[0])
    receipt = Text.of("notes-ended", number=location.item)
    return _load_notes_screen(request, location.meeting_id, next_number).prepend(receipt)


def start_edit_notes(request: Request, callback: callbacks.StartEditNotes) -> Screen:
    """Open the form for a section of an item's notes, showing any existing text.

    For a resolution on a late item, the chair's reason is asked first.
    """
    location = NotesLocation(callback.meeting_id, callback.item, callback.section)
    _check_writable(request, location)
    if location.section is NotesSection.RESOLVED and (
        reason_form := start_late_item_reason(request, location)
    ):
        return reason_form
    text = read_notes(request, location)
    form = forms.EDIT_NOTES_FORM if text else forms.ADD_NOTES_FORM
    initial = {"minutes_part": text} if text else None
    return open_form(request, form, subject_id=location.form_subject, initial=initial)


def read_notes(request: Request, location: NotesLocation) -> str:
    notes = request.store.minutes.list_notes(location.meeting_id)
    return notes.get((location.item, location.section), "")


def _check_writable(request: Request, location: NotesLocation) -> None:
    meeting = request.store.meetings.get(location.meeting_id)
    check_can_edit_notes(meeting, request.store.minutes.find(meeting.id))
    if all(item.number != location.item for item in request.store.meetings.list_agenda(meeting.id)):
        raise Refusal("notes-no-such-item")


def submit_notes(request: Request, draft: Draft) -> Screen:
    """Replace the text of one section of an item's notes."""
    location = NotesLocation.from_form_subject(draft.subject)
    save_notes(request, location, draft.answers.get("minutes_part", ""))
    return _load_notes_screen(request, location.meeting_id, location.item)


def save_notes(request: Request, location: NotesLocation, text: str) -> int:
    return request.store.minutes.save_notes(
        location, text, actor_id=request.actor.id, now=request.now
    )


def show_notes_by_subject(request: Request, subject: int) -> Screen:
    """Show the notes of the item that a form subject (`NotesLocation`) refers to."""
    location = NotesLocation.from_form_subject(subject)
    return _load_notes_screen(request, location.meeting_id, location.item)


def append_notes(request: Request, location: NotesLocation, text: str) -> int:
    """Append a line and return the revision id; refuse if the section gets too long."""
    combined = "\n".join(filter(None, (read_notes(request, location), text)))
    if len(combined) > forms.MAX_NOTES_CHARS * 2:
        raise Refusal("notes-full", number=location.item)
    return save_notes(request, location, combined)


def start_late_item_reason(request: Request, location: NotesLocation) -> Screen | None:
    """Open the form for the chair's reason to decide an item that was not in the notice.

    Returns None if no reason is needed. `location.section` encodes the action to resume afterwards:
    RESOLVED to edit the resolution, HEARD to add action items.
    """
    agenda = request.store.meetings.list_agenda(location.meeting_id)
    minutes = request.store.minutes.find(location.meeting_id)
    late_item = find_late_item_without_reason(location.item, agenda)
    if late_item is None or (minutes and minutes.is_approved):
        return None
    return open_form(request, forms.LATE_ITEM_REASON_FORM, subject_id=location.form_subject)


def submit_late_item_reason(request: Request, draft: Draft) -> Screen:
    """Save the chair's reason for deciding a late item, and resume the pending action."""
    location = NotesLocation.from_form_subject(draft.subject)
    agenda = request.store.meetings.list_agenda(location.meeting_id)
    if item := find_late_item_without_reason(location.item, agenda):
        request.store.agendas.save_late_item_reason(item.id, draft.answers["text"])
        request.audit("late item admitted", meeting=location.meeting_id, item=item.number)
    if location.section is NotesSection.HEARD:
        source = ActionItemSource(location.meeting_id, location.item)
        return open_form(request, ACTION_ITEMS_FORM, subject_id=source.form_subject)
    edit = callbacks.StartEditNotes(location.meeting_id, location.item, location.section)
    return start_edit_notes(request, edit)


_form = partial(
    FormRoute,
    refresh=show_notes_by_subject,
    subject=lambda subject: {"meeting": NotesLocation.from_form_subject(subject).meeting_id},
    precondition=lambda request, subject: _check_writable(
        request, NotesLocation.from_form_subject(subject)
    ),
)


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowMinutesItems, show_minutes_items, _RUN),
        Route(callbacks.ShowItemNotes, show_item_notes, _RUN),
        Route(callbacks.StartEditNotes, start_edit_notes, _RUN, refresh=show_item_notes),
        Route(callbacks.SetItemOutcome, set_item_outcome, _RUN, refresh=show_item_notes),
    ),
    forms=(
        _form(forms.LATE_ITEM_REASON_FORM, _RUN, submit_late_item_reason),
        _form(forms.ADD_NOTES_FORM, _RUN, submit_notes),
        _form(forms.EDIT_NOTES_FORM, _RUN, submit_notes),
    ),
)
