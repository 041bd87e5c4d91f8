"""Handlers for closing a meeting, taking notes on its items and reading its minutes."""

from __future__ import annotations

from functools import partial

from bot.ballots.opening.rules import find_late_item_without_reason
from bot.ballots.staff_entries.services import list_provisional
from bot.meetings import callbacks
from bot.meetings.action_items.forms import ACTION_ITEMS_FORM
from bot.meetings.action_items.rules import ActionItemSource
from bot.meetings.attendance.rules import check_meeting_in_progress
from bot.meetings.minutes import forms, rules, views
from bot.meetings.minutes.forms import (
    ADD_NOTES_FORM,
    EDIT_NOTES_FORM,
    LATE_ITEM_REASON_FORM,
    MAX_NOTES_CHARS,
)
from bot.meetings.minutes.rules import (
    ItemOutcome,
    MinutesRecord,
    NotesLocation,
    NotesSection,
    check_can_edit_notes,
)
from bot.meetings.minutes.services import (
    build_minutes,
    load_approved_paragraphs,
    load_minutes_screen,
    load_proceedings,
)
from bot.meetings.minutes.views import item_notes_screen, minutes_items_screen
from bot.meetings.overview.rules import MEETING_ENDED_JOB, Meeting
from bot.meetings.overview.views import draft_minutes_button
from bot.meetings.scheduling_and_roles.rules import filter_by_role
from bot.people.non_responders.handlers import build_non_telegram_instructions
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, Task, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.mailto import email_text_screen
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_RUN = Permission.RUN_MEETINGS


def ask_to_close_meeting(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Ask whether to close the meeting, or point to a ballot that must end first."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_meeting_in_progress(meeting)
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    for ballot in ballots:
        if ballot.is_under_way:
            return views.unfinished_ballot_screen(meeting, ballot)
    unopened = [ballot for ballot in ballots if ballot.called_at is None]
    quorum = request.store.attendance.count_quorum(meeting)
    return views.confirm_close_meeting_screen(meeting, quorum, unopened)


def close_meeting(request: Request, callback: callbacks.CloseMeeting) -> Screen:
    """Close the meeting, create the draft minutes and notify organisers (not invitees).

    Raises:
        Refusal: If the meeting is not in progress, or a ballot is still running.
    """
    meeting = request.store.meetings.get(callback.meeting_id)
    check_meeting_in_progress(meeting)
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.is_under_way:
            raise Refusal("minutes-ballot-first", title=ballot.title)
    held_on, actor_id = meeting.plan.local_date(request.app.zone), request.actor.id
    request.store.meetings.close(meeting.id, held_on=held_on, actor_id=actor_id, now=request.now)
    request.store.minutes.add_draft(_new_draft_minutes(request, meeting))
    entry_hash = request.audit("meeting closed", meeting=meeting.id)
    request.store.jobs.schedule(MEETING_ENDED_JOB, str(meeting.id), request.now)
    notice = views.meeting_closed_notice(meeting)
    request.notify_organisers(notice, kind="minutes in draft", key=entry_hash, exclude_id=actor_id)
    return load_minutes_screen(request, meeting.id, with_file=True)


def _new_draft_minutes(request: Request, meeting: Meeting) -> MinutesRecord:
    """Take the signatories from the meeting roles. Missing ones are asked for at approval."""
    holders = request.store.meeting_roles.list_for_meeting(meeting.id)
    roles = ("chair", "minute_taker", "teller")
    chair, secretary, tellers = (
        "\n".join(holder.name for holder in filter_by_role(holders, role) if holder.name) or None
        for role in roles
    )
    body = rules.guess_governing_body(meeting.title)
    return MinutesRecord(meeting.id, body, chair, secretary, tellers)


def show_minutes(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Show approved minutes, or a draft to staff, the chair and minute taker."""
    return load_minutes_screen(request, callback.meeting_id)


def show_minutes_or_ask_to_close(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Show the minutes if the meeting is closed, otherwise ask whether to close it."""
    if request.store.minutes.find(callback.meeting_id):
        return load_minutes_screen(request, callback.meeting_id)
    return ask_to_close_meeting(request, callback)


def download_minutes_text(request: Request, callback: callbacks.DownloadMinutesText) -> Screen:
    """Send approved minutes and their corrections as plain text to paste into an email."""
    meeting = request.store.meetings.get(callback.meeting_id)
    record = request.store.minutes.get(meeting.id)
    rules.check_is_approved(record)
    paragraphs = load_approved_paragraphs(request, meeting)
    corrections = request.store.minutes.list_corrections(meeting.id)
    corrected = views.append_corrections(paragraphs, corrections)
    result = Screen((*corrected, *build_non_telegram_instructions(request, "read")))
    return email_text_screen(f"minutes-{meeting.id}", request.render(result, request.language).html)


def list_minutes_approval_tasks(request: Request) -> list[Task]:
    """Ask staff to approve each draft or, while provisional results hold it, to check it."""
    if not request.has_permission(Permission.MANAGE):
        return []
    tasks = []
    for meeting in map(request.store.meetings.get, request.store.minutes.list_draft_ids()):
        key = "task-minutes-held" if list_provisional(request, meeting.id) else "task-minutes"
        tasks.append(
            Task(None, Text.of(key, title=meeting.title), draft_minutes_button(meeting.id))
        )
    return tasks


ItemNotesCallback = callbacks.SetItemOutcome | callbacks.ShowItemNotes | callbacks.StartEditNotes


def show_minutes_items(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """List the agenda items so that one can be chosen for editing in the minutes."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return minutes_items_screen(meeting, request.store.meetings.list_agenda(meeting.id))


def show_item_notes(request: Request, callback: ItemNotesCallback) -> Screen:
    return _load_notes_screen(request, callback.meeting_id, callback.item)


def _load_notes_screen(request: Request, meeting_id: int, item_number: int) -> Screen:
    meeting = request.store.meetings.get(meeting_id)
    proceedings = load_proceedings(request, meeting)
    for item in build_minutes(request, meeting, request.language, proceedings).items:
        if item.number == item_number:
            return item_notes_screen(meeting, item, proceedings)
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
    form = EDIT_NOTES_FORM if text else ADD_NOTES_FORM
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
    if location.section is NotesSection.RESOLVED:
        ballots = request.store.ballots.list_for_meeting(meeting.id)
        rules.check_can_record_outcome(location.item, ballots)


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
    if len(combined) > MAX_NOTES_CHARS * 2:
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
    return open_form(request, LATE_ITEM_REASON_FORM, subject_id=location.form_subject)


def admit_late_item(request: Request, meeting_id: int, number: int, reason: str) -> None:
    """Save the chair's reason for deciding an item, if it was added late and has none yet."""
    if item := find_late_item_without_reason(
        number, request.store.meetings.list_agenda(meeting_id)
    ):
        request.store.agendas.save_late_item_reason(item.id, reason)
        request.audit("late item admitted", meeting=meeting_id, item=number)


def submit_late_item_reason(request: Request, draft: Draft) -> Screen:
    """Save the chair's reason for deciding a late item, and resume the pending action."""
    location = NotesLocation.from_form_subject(draft.subject)
    admit_late_item(request, location.meeting_id, location.item, draft.answers["text"])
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


_closing = partial(Route, permission=_RUN, refresh=show_minutes_or_ask_to_close)

FEATURE = Feature(
    routes=(
        _closing(callbacks.AskToCloseMeeting, ask_to_close_meeting),
        _closing(callbacks.CloseMeeting, close_meeting),
        Route(callbacks.ShowMinutesItems, show_minutes_items, _RUN),
        Route(callbacks.ShowItemNotes, show_item_notes, _RUN),
        Route(callbacks.StartEditNotes, start_edit_notes, _RUN, refresh=show_item_notes),
        Route(callbacks.SetItemOutcome, set_item_outcome, _RUN, refresh=show_item_notes),
        Route(callbacks.ShowMinutes, show_minutes, Permission.READ_MINUTES, allows_email_link=True),
        Route(callbacks.DownloadMinutesText, download_minutes_text, Permission.MANAGE),
    ),
    forms=(
        _form(forms.LATE_ITEM_REASON_FORM, _RUN, submit_late_item_reason),
        _form(forms.ADD_NOTES_FORM, _RUN, submit_notes),
        _form(forms.EDIT_NOTES_FORM, _RUN, submit_notes),
    ),
    tasks=(list_minutes_approval_tasks,),
    before_send={"minutes in draft": always_send},
)
