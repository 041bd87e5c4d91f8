"""Handlers for closing a meeting and reading its minutes."""

from __future__ import annotations

from functools import partial

from bot.ballots.staff_entries.services import list_provisional
from bot.meetings import callbacks
from bot.meetings.attendance.rules import check_meeting_in_progress
from bot.meetings.minutes import rules, views
from bot.meetings.minutes.rules import MinutesRecord
from bot.meetings.minutes.services import load_approved_paragraphs, load_minutes_screen
from bot.meetings.overview.rules import MEETING_ENDED_JOB, Meeting
from bot.meetings.overview.views import draft_minutes_button
from bot.meetings.scheduling_and_roles.rules import filter_by_role
from bot.people.non_responders.handlers import build_non_telegram_instructions
from bot.refusal import Refusal
from bot.ui.feature import Feature, PersonalData, Route, Task, always_send
from bot.ui.mailto import email_text_screen
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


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
    request.queue_receipt(notice, key=entry_hash)
    request.notify_organisers(notice, kind="minutes in draft", key=entry_hash, exclude_id=actor_id)
    return load_minutes_screen(request, meeting.id, with_file=True)


def _new_draft_minutes(request: Request, meeting: Meeting) -> MinutesRecord:
    """Take the signatories from the meeting roles, or else from the body's last minutes."""
    holders = request.store.meeting_roles.list_for_meeting(meeting.id)
    roles = ("chair", "minute_taker", "teller")
    chair, secretary, tellers = (
        "\n".join(holder.name for holder in filter_by_role(holders, role) if holder.name) or None
        for role in roles
    )
    body = rules.guess_governing_body(meeting.title)
    if not (chair or secretary) and (previous := request.store.minutes.find_last_approved(body)):
        chair, secretary = previous.chair, previous.secretary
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
    paragraphs = load_approved_paragraphs(request, meeting, record)
    corrections = request.store.minutes.list_corrections(meeting.id)
    corrected = views.append_corrections(paragraphs, corrections)
    result = Screen((*corrected, *build_non_telegram_instructions(request, "read")))
    return email_text_screen(f"minutes-{meeting.id}", request.render(result, request.language).html)


def list_minutes_approval_tasks(request: Request) -> list[Task]:
    """Ask staff to approve each draft or, while provisional results hold it, to check it."""
    if not request.has_permission(Permission.SCHEDULE_MEETINGS):
        return []
    tasks = []
    for meeting in map(request.store.meetings.get, request.store.minutes.list_draft_ids()):
        key = "task-minutes-held" if list_provisional(request, meeting.id) else "task-minutes"
        tasks.append(
            Task(None, Text.of(key, title=meeting.title), draft_minutes_button(meeting.id))
        )
    return tasks


def minutes_personal_data(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists notes and corrections written by the user."""
    rows = request.store.minutes.list_texts_by_author(request.actor.id)
    return PersonalData("data-minutes", [Text("data-minutes-text", row) for row in rows])


_closing = partial(Route, permission=Permission.RUN_MEETINGS, refresh=show_minutes_or_ask_to_close)

FEATURE = Feature(
    routes=(
        _closing(callbacks.AskToCloseMeeting, ask_to_close_meeting),
        _closing(callbacks.CloseMeeting, close_meeting),
        Route(callbacks.ShowMinutes, show_minutes, Permission.READ_MINUTES),
        Route(callbacks.DownloadMinutesText, download_minutes_text, Permission.SCHEDULE_MEETINGS),
    ),
    tasks=(list_minutes_approval_tasks,),
    personal_data=(minutes_personal_data,),
    before_send={"minutes in draft": always_send},
)
