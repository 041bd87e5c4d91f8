"""The desk of organisers names what a meeting needs, before it is too late."""

from __future__ import annotations

from bot.meetings.card.rules import Meeting, MeetingStatus
from bot.meetings.leading import rules, views
from bot.meetings.replies.rules import forecast, silent, takes_replies
from bot.ui.access import Action
from bot.ui.feature import DeskRow, Feature
from bot.ui.request import Request


def list_to_lead(request: Request) -> list[DeskRow]:
    """Return the meetings that are under way, want a quorum, or wait for replies."""
    if not request.may(Action.CALL_MEETINGS):
        return []
    return [row for each in request.store.meetings.list_ahead() for row in _rows(request, each)]


def _rows(request: Request, meeting: Meeting) -> list[DeskRow]:
    """Return what one meeting needs most: a quorum before single replies."""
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


FEATURE = Feature(tasks=(list_to_lead,))
