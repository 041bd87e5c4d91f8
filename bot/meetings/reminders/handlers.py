"""Reminder settings, extension of the RSVP deadline, and staff tasks before a meeting."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.meetings import callbacks
from bot.meetings.overview.rules import Meeting, MeetingStatus
from bot.meetings.reminders import rules, services, views
from bot.meetings.reminders.rules import TO_COME, Reminder, another_deadline, is_on, replies_over_at
from bot.meetings.rsvp.rules import forecast, silent, takes_replies
from bot.meetings.scheduling.handlers import manage
from bot.meetings.scheduling.rules import check_may_change
from bot.people.callbacks import RemindSilent
from bot.people.non_responders.handlers import remind, show_silent
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route, Task
from bot.ui.pending_responses import Matter
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen

_MAY = Permission.CALL_MEETINGS


def list_to_lead(request: Request) -> list[Task]:
    """Return staff tasks for meetings in progress, short of a quorum or missing RSVPs."""
    if not request.may(Permission.CALL_MEETINGS):
        return []
    return [row for each in request.store.meetings.list_ahead() for row in _rows(request, each)]


def _rows(request: Request, meeting: Meeting) -> list[Task]:
    """Return at most one task; a quorum at risk takes priority over missing RSVPs."""
    if meeting.status is MeetingStatus.REGISTRATION:
        return [] if meeting.plan.is_past(request.now) else [views.under_way(meeting)]
    store, now = request.store, request.now
    seats, replies = store.meetings.list_seats(), store.replies.of_meeting(meeting.id)
    if rules.is_quorum_in_danger(meeting, seats, replies, now):
        phone = rules.whom_to_phone(seats, replies, store.preparation.count_attendance())
        contacts = store.silent.list_contacts(phone)
        is_open = takes_replies(meeting, now)
        return [views.in_danger(meeting, forecast(seats, replies), contacts, takes_replies=is_open)]
    if rules.are_replies_due(meeting, seats, replies, now):
        return [views.replies_due(meeting, len(silent(seats, replies)))]
    return []


def extend_replies(request: Request, callback: callbacks.ExtendReplies) -> Screen:
    """Extend the RSVP deadline if it has passed, and remind non-responders."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_may_change(meeting)
    if not takes_replies(meeting, request.now):
        _extend(request, meeting)
    try:
        return remind(request, RemindSilent(Matter.MEETING, meeting.id))
    except Refusal:  # they were reminded recently
        return show_silent(request, Matter.MEETING, meeting.id)


def _extend(request: Request, meeting: Meeting) -> None:
    until = another_deadline(meeting.plan, request.now, request.app.zone)
    plan, by = replace(meeting.plan, reply_by=until), request.actor.id
    if not request.store.meetings.change(meeting, plan, by=by, now=request.now):
        raise Refusal("meeting-changed-meanwhile")
    request.audit("meeting changed", meeting=meeting.id, edition=meeting.edition + 1)
    over = replies_over_at(plan, request.app.zone)
    request.store.jobs.schedule(Reminder.REPLIES_OVER, str(meeting.id), over)


def open_reminders(
    request: Request, callback: callbacks.OpenReminders | callbacks.ChooseReminder
) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    chosen = request.store.preparation.list_reminder_choices(meeting.id)
    return views.choices(meeting, chosen, request.app.zone)


def choose_reminder(request: Request, callback: callbacks.ChooseReminder) -> Screen:
    """Turn an attendee reminder of the meeting on or off, and reschedule the jobs."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_may_change(meeting)
    store = request.store.preparation
    was_on = is_on(callback.which, store.list_reminder_choices(meeting.id))
    store.choose_reminder(meeting.id, callback.which, is_on=not was_on)
    services.set_chosen(request, meeting)
    return open_reminders(request, callback)


FEATURE = Feature(
    tasks=(list_to_lead,),
    routes=(
        Route(callbacks.ExtendReplies, extend_replies, _MAY, refresh=manage),
        Route(callbacks.OpenReminders, open_reminders, _MAY),
        Route(callbacks.ChooseReminder, choose_reminder, _MAY, refresh=open_reminders),
    ),
    jobs={
        Reminder.TO_REPLY: services.remind_to_reply,
        Reminder.TO_OPEN: services.remind_to_open,
        Reminder.REPLIES_OVER: services.tell_who_replied,
        **{which: partial(services.remind_to_come, which) for which in TO_COME},
    },
    before_send={
        Reminder.TO_REPLY: services.is_reply_awaited,
        Reminder.TO_OPEN: services.remind_still_to_open,
        Reminder.REPLIES_OVER: services.say_who_replied,
        **{which: partial(services.is_expected, which) for which in TO_COME},
    },
)
