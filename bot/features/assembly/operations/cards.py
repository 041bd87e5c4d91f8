"""Keeps the chat's pages of a meeting true as its business goes on."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.assembly.models import Meeting, MeetingStage, filter_open
from bot.features.home.my_tasks import redraw_staff_tasks
from bot.framework.records.models import Subject
from bot.framework.request import Context


def redraw_business(context: Context, meeting_id: int) -> None:
    """Redraw the pages of a meeting, its minutes, items and ballots: each tells of the others."""
    meeting = context.store.meetings.get(meeting_id)
    # In a hall, even an invitation that nobody pressed has become the meeting's page by now.
    context.redraw_cards(
        Subject("meeting", meeting_id), only_pages=meeting.is_remote, keeps_marks=True
    )
    runner_ids = {*meeting.officer_ids, *context.store.organisers.list_ids()}
    context.store.cards.mark_business_stale(meeting_id, runner_ids, context.now)
    redraw_minutes(context, meeting_id)


def redraw_open_ballots(context: Context, meeting: Meeting) -> None:
    """Redraw their notices too: a move to a later hour stops the voting until the new start."""
    is_running = meeting.stage(context.now) is MeetingStage.RUNNING
    for ballot in filter_open(context.store.ballots.list_for_meeting(meeting.id)):
        context.redraw_cards(ballot, keeps_marks=is_running)


def redraw_minutes(context: Context, meeting_id: int) -> None:
    """Redraw a meeting's minutes, the requests to sign them, and the organisers' tasks."""
    redraw_staff_tasks(context)
    subject = Subject("minutes", meeting_id)
    context.redraw_cards(subject, only_pages=True)
    edition = context.store.minutes.find_latest(meeting_id)
    if edition and edition.asked_id:
        context.store.cards.mark_stale_for_people(subject, [edition.asked_id], context.now)


def redraw_attendance(
    context: Context, meeting: Meeting, organisation_ids: Collection[int]
) -> None:
    """Redraw the cards of these organisations and of those who run the meeting, and its minutes."""
    context.redraw_answers(meeting, organisation_ids)
    other_officer_ids = set(meeting.officer_ids).difference(context.store.organisers.list_ids())
    context.store.cards.mark_stale_for_people(Subject.of(meeting), other_officer_ids, context.now)
    redraw_minutes(context, meeting.id)
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        context.redraw_answers(ballot, ())
