"""Finds the meetings, ballots and decisions that the steps of the template may stand for.

The assembly imports this package, so its records are only read from the store.
"""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.features.roadmap import rules
from bot.features.roadmap.models import SOON
from bot.framework.dates import local_day
from bot.framework.request import Context

if TYPE_CHECKING:
    from bot.features.assembly.models import Ballot, Meeting


def meeting_day(context: Context, meeting: Meeting) -> date:
    """Return the day of a meeting, or the last day of an absentee vote."""
    if meeting.is_remote:
        return local_day(context, meeting.ends_at)
    return local_day(context, meeting.held_at)


def is_general_meeting(context: Context, meeting: Meeting) -> bool:
    if meeting.is_remote_or_cancelled:
        return False
    return context.store.bodies.get(meeting.body_id).is_assembly


def list_general_meetings(context: Context) -> list[Meeting]:
    """Return the general meetings, held or called, that are not cancelled."""
    bodies = context.store.bodies.load_by_id()
    meetings = []
    for meeting in context.store.meetings.list_all(is_remote=False):
        if bodies[meeting.body_id].is_assembly and not meeting.cancel_reason:
            meetings.append(meeting)
    return meetings


def find_general_meeting(context: Context, day: date) -> Meeting | None:
    """Return the general meeting of that very day, held or called."""
    for meeting in list_general_meetings(context):
        if meeting_day(context, meeting) == day:
            return meeting
    return None


def count_attendance(context: Context, day: date) -> int:
    """Return how many organisations came to the general meeting of that day; 0 if unknown."""
    meeting = find_general_meeting(context, day)
    if meeting is None:
        return 0
    return sum(seat.is_present for seat in context.store.seats.list_for(meeting.id))


def _is_on_legal_form(context: Context, ballot: Ballot) -> bool:
    """Return whether the general assembly chooses among legal forms in this ballot."""
    if ballot.is_procedural or not ballot.is_on_legal_form:
        return False
    meeting = context.store.meetings.get(ballot.meeting_id)
    return context.store.bodies.get(meeting.body_id).is_assembly


def list_legal_form_ballots(context: Context) -> dict[int, rules.StepDate]:
    """Return the ballots that staff may pick for the legal form's step, by id, with its date."""
    steps = {}
    for ballot in _list_pending_ballots(context):
        day = meeting_day(context, context.store.meetings.get(ballot.meeting_id))
        if ballot.verdict or day < context.today:  # it awaits a signature or another round
            day = context.today + SOON
        steps[ballot.id] = rules.StepDate(day)
    for decision in context.store.decisions.list_all():
        if decision.ballot is None or decision.repealed_by_id:
            continue
        if _is_on_legal_form(context, decision.ballot):
            step = rules.StepDate(decision.decided_on, is_done=True, decision_id=decision.id)
            steps[decision.ballot.id] = step
    return steps


def _list_pending_ballots(context: Context) -> list[Ballot]:
    """Return the ballots on the legal form that are still to bring a decision."""
    opened = [
        *context.store.ballots.list_unfinished(),
        *context.store.absentee_votes.list_undecided(),
    ]
    ballots = {ballot.id: ballot for ballot in opened}
    coming = [*context.store.meetings.list_unclosed(), *context.store.absentee_votes.list_running()]
    for meeting in coming:
        for ballot in context.store.ballots.list_for_meeting(meeting.id):
            if not ballot.is_final_or_cancelled:
                ballots[ballot.id] = ballot
    return [ballot for ballot in ballots.values() if _is_on_legal_form(context, ballot)]
