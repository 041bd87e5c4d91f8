"""Reminder jobs and staff tasks before a meeting."""

from __future__ import annotations

from bot.meetings.overview.rules import Meeting, MeetingStatus
from bot.meetings.overview.services import seats_without_rsvp
from bot.meetings.overview.views import manage_button
from bot.meetings.reminders import rules, services, views
from bot.meetings.reminders.rules import MeetingReminder
from bot.meetings.rsvp.rules import is_rsvp_deadline_near
from bot.people.non_responders.views import non_responders_button
from bot.ui.feature import PRIORITY_TODAY, Feature, Task
from bot.ui.pending_responses import ResponseKind
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Text


def list_staff_meeting_tasks(request: Request) -> list[Task]:
    """Return staff tasks for meetings in progress, short of a quorum or missing RSVPs."""
    if not request.has_permission(Permission.MANAGE):
        return []
    tasks = (_meeting_task(request, meeting) for meeting in request.store.meetings.list_active())
    return [task for task in tasks if task]


def _meeting_task(request: Request, meeting: Meeting) -> Task | None:
    """A quorum at risk takes priority over missing RSVPs."""
    store, now = request.store, request.now
    if meeting.status is MeetingStatus.REGISTRATION:
        text = Text.of("task-meeting-under-way", title=meeting.title)
        task = Task(None, text, manage_button(meeting), priority=PRIORITY_TODAY)
        return None if meeting.plan.is_past(now) else task
    missing = seats_without_rsvp(request, meeting.id, store.meetings.list_seats())
    forecast = store.rsvps.forecast_quorum(meeting)
    if rules.is_quorum_at_risk(meeting, forecast, now):
        ids = rules.pick_organisations_to_phone(missing, store.attendance.count_by_organisation())
        contacts = store.non_responders.list_contacts(ids, request.app.channels)
        return views.quorum_at_risk_task(meeting, forecast, contacts, now=now)
    if missing and is_rsvp_deadline_near(meeting.plan, now):
        text = Text.of("task-replies-due", title=meeting.title, count=len(missing))
        button = non_responders_button(ResponseKind.MEETING, meeting.id)
        return Task(meeting.plan.rsvp_due_at(now), text, button)
    return None


FEATURE = Feature(
    tasks=(list_staff_meeting_tasks,),
    jobs={
        MeetingReminder.TO_REPLY: services.send_rsvp_reminder,
        MeetingReminder.TO_OPEN: services.send_check_in_reminder,
        MeetingReminder.REPLIES_OVER: services.send_rsvp_summary,
        MeetingReminder.SOON: services.send_attendee_reminder,
    },
    before_send={
        MeetingReminder.TO_REPLY: services.is_rsvp_reminder_relevant,
        MeetingReminder.TO_OPEN: services.refresh_check_in_reminder,
        MeetingReminder.REPLIES_OVER: services.refresh_rsvp_summary,
        MeetingReminder.SOON: services.refresh_attendee_reminder,
    },
)
