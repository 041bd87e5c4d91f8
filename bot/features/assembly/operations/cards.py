"""Keeps the chat's pages of a meeting true as its business goes on."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.assembly.models import Meeting
from bot.framework.records.models import Record, Subject
from bot.framework.request import Context


def redraw_business(context: Context, meeting_id: int) -> None:
    """Redraw the pages of a meeting, its minutes, items and ballots: each tells of the others."""
    records: list[Record] = [Subject("meeting", meeting_id), Subject("minutes", meeting_id)]
    records += context.store.agenda.list_for(meeting_id)
    records += context.store.ballots.list_for_meeting(meeting_id)
    for record in records:
        context.redraw_cards(record, only_pages=True, keeps_marks=True)


def redraw_attendance(
    context: Context, meeting: Meeting, organisation_ids: Collection[int]
) -> None:
    """Redraw the cards of these organisations and of those who run the meeting, and its minutes."""
    context.redraw_answers(meeting, organisation_ids)
    other_officer_ids = set(meeting.officer_ids).difference(context.store.organisers.list_ids())
    context.store.cards.mark_stale_for_people(Subject.of(meeting), other_officer_ids, context.now)
    context.redraw_cards(Subject("minutes", meeting.id), only_pages=True)
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        context.redraw_answers(ballot, ())
