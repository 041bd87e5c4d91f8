"""Reminders of a meeting: by themselves at their times, and by an organiser."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.meetings.card.rules import Meeting
from bot.meetings.convening.handlers import manage
from bot.meetings.convening.rules import check_may_change
from bot.meetings.reminders import due_work
from bot.meetings.reminders.rules import (
    TO_COME,
    Reminder,
    another_deadline,
    is_on,
    replies_over_at,
)
from bot.meetings.reminders.views import (
    ChooseReminder,
    ExtendReplies,
    OpenReminders,
    choices,
)
from bot.meetings.replies.rules import takes_replies
from bot.people.silent.handlers import remind, show_silent
from bot.people.silent.views import RemindSilent
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.awaited import Matter
from bot.ui.feature import Feature, Route
from bot.ui.request import Request
from bot.ui.screen import Screen


def extend_replies(request: Request, press: ExtendReplies) -> Screen:
    """Give the silent another day once the deadline has passed, and remind them."""
    meeting = request.store.meetings.get(press.meeting_id)
    check_may_change(meeting)
    if not takes_replies(meeting, request.now):
        _extend(request, meeting)
    try:
        return remind(request, RemindSilent(Matter.MEETING, meeting.id))
    except Refusal:  # they were reminded a moment ago
        return show_silent(request, Matter.MEETING, meeting.id)


def _extend(request: Request, meeting: Meeting) -> None:
    until = another_deadline(meeting.plan, request.now, request.house.zone)
    plan, by = replace(meeting.plan, reply_by=until), request.actor.id
    if not request.store.meetings.change(meeting, plan, by=by, now=request.now):
        raise Refusal("meeting-changed-meanwhile")
    request.enter("meeting changed", meeting=meeting.id, edition=meeting.edition + 1)
    over = replies_over_at(plan, request.house.zone)
    request.store.due_work.schedule(Reminder.REPLIES_OVER, str(meeting.id), over)


def open_reminders(request: Request, press: OpenReminders | ChooseReminder) -> Screen:
    meeting = request.store.meetings.get(press.meeting_id)
    chosen = request.store.preparation.list_reminder_choices(meeting.id)
    return choices(meeting, chosen, request.house.zone)


def choose_reminder(request: Request, press: ChooseReminder) -> Screen:
    """Turn a reminder of this meeting on or off."""
    meeting = request.store.meetings.get(press.meeting_id)
    check_may_change(meeting)
    store = request.store.preparation
    was_on = is_on(press.which, store.list_reminder_choices(meeting.id))
    store.choose_reminder(meeting.id, press.which, is_on=not was_on)
    due_work.set_chosen(request, meeting)
    return open_reminders(request, press)


_MAY = Action.CALL_MEETINGS
FEATURE = Feature(
    routes=(
        Route(ExtendReplies, extend_replies, _MAY, fresh=manage),
        Route(OpenReminders, open_reminders, _MAY),
        Route(ChooseReminder, choose_reminder, _MAY, fresh=open_reminders),
    ),
    jobs={
        Reminder.TO_REPLY: due_work.remind_to_reply,
        Reminder.TO_OPEN: due_work.remind_to_open,
        Reminder.REPLIES_OVER: due_work.tell_who_replied,
        **{which: partial(due_work.remind_to_come, which) for which in TO_COME},
    },
    before_send={
        Reminder.TO_REPLY: due_work.is_reply_awaited,
        Reminder.TO_OPEN: due_work.remind_still_to_open,
        Reminder.REPLIES_OVER: due_work.say_who_replied,
        **{which: partial(due_work.is_expected, which) for which in TO_COME},
    },
)
