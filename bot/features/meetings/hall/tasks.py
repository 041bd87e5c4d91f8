"""The tasks during a meeting: to run it, or to check in and then to vote.

They are not requests of `bot.framework.records.responses`, because nobody is reminded of them.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import Ballot, Meeting, MeetingStage, Rsvp, Seat
from bot.features.assembly.operations import votes
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.operations.roll import list_in_hall_ids, list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.ballots.voters import list_own_voters
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.attendance.views import run_button
from bot.framework.dates import clock_time
from bot.framework.feature import PRIORITY_AT_RISK, Feature, Task
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import Button, Icon, Text, joined


def list_tasks(request: Request) -> list[Task]:
    if not request.has_permission(Permission.SEE_MEETINGS):
        return []
    tasks = []
    for meeting in request.store.meetings.list_unclosed():
        if meeting.stage(request.now) is MeetingStage.RUNNING:
            tasks += _list_meeting_tasks(request, meeting)
    return tasks


def _list_meeting_tasks(request: Request, meeting: Meeting) -> list[Task]:
    """Ask to run the meeting, or to check in. Only those in the hall are asked to vote."""
    seats = list_seats(request, meeting, request.list_acting_ids())
    tasks = []
    if runs_meeting(request, meeting):
        tasks.append(_running_task(request, meeting))
    elif any(_is_expected(request, seat) for seat in seats):
        tasks.append(_check_in_task(request, meeting))
    return tasks + list_vote_tasks(request, meeting)


def list_vote_tasks(request: Request, meeting: Meeting) -> list[Task]:
    in_hall_ids = list_in_hall_ids(request, meeting.id, request.list_acting_ids())
    if not in_hall_ids:
        return []
    tasks = []
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        is_taking_votes = votes.is_taking_votes(request, meeting, ballot)
        if is_taking_votes and _awaits_vote(request, ballot, in_hall_ids):
            tasks.append(_vote_task(ballot))
    return tasks


def _is_expected(request: Request, seat: Seat) -> bool:
    """Return whether the user may still come: not if they have declined or sent a colleague."""
    if seat.is_present or seat.rsvp is Rsvp.NOT_COMING:
        return False
    has_sent_colleague = seat.rsvp is Rsvp.COLLEAGUE and seat.rsvp_by == request.actor.id
    return not has_sent_colleague


def _awaits_vote(request: Request, ballot: Ballot, organisation_ids: set[int]) -> bool:
    box = request.store.votes.load_part(ballot.id, organisation_ids, request.actor.id)
    if organisation_ids <= box.votes.keys():
        return False
    voters = list_own_voters(request, ballot, box)
    return any(voter.may_vote and not voter.has_voted for voter in voters)


def _running_task(request: Request, meeting: Meeting) -> Task:
    """Lead to the check-in until business begins, and then to the present item."""
    button = who_came_button(meeting)
    if meeting.last_business_at:
        button = run_button(request, meeting)
    detail = describe_start(request, meeting)
    return replace(_check_in_task(request, meeting), button=button, detail=detail, is_optional=True)


def describe_start(request: Request, meeting: Meeting) -> Text:
    """Return "The meeting begins at 11:00", or say that it is running."""
    if request.now < meeting.starts_at and not meeting.last_business_at:
        return Text.of("menu-meeting-soon", time=clock_time(request, meeting.starts_at))
    return Text("menu-meeting-running")


def _check_in_task(request: Request, meeting: Meeting) -> Task:
    return Task(
        None,
        Text.of("as-is", text=meeting.title),
        Button(Text("task-check-in-button"), callbacks.ShowMeeting(meeting.id)),
        priority=PRIORITY_AT_RISK,
        detail=joined(describe_start(request, meeting), Text("task-check-in")),
        icon=Icon.CALENDAR,
    )


def _vote_task(ballot: Ballot) -> Task:
    return Task(
        None,
        show_wording(ballot, shorten),
        Button(Text("task-hall-vote-button"), callbacks.ShowBallot(ballot.id)),
        priority=PRIORITY_AT_RISK,
        detail=Text("task-hall-vote"),
        icon=Icon.VOTE,
    )


FEATURE = Feature(tasks=(list_tasks,))
