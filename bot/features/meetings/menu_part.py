"""The meeting that is running or about to begin, with which the chat's menu opens."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.features.assembly.callbacks import NewAbsenteeVote, NewBallot, ShowBallots
from bot.features.assembly.models import AgendaItem, Meeting, MeetingStage
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.policies import runs_meeting
from bot.features.home.callbacks import ShowMenu
from bot.features.meetings import services, views
from bot.features.meetings.attendance.cards import ask_to_check_in, who_came_button
from bot.features.meetings.attendance.quorum import short_quorum_sentence
from bot.features.meetings.attendance.seats import count_quorum
from bot.features.meetings.attendance.views import run_button
from bot.features.meetings.callbacks import AskWhereToVote
from bot.features.meetings.hall.tasks import describe_start, list_vote_tasks
from bot.framework.feature import Feature, MenuEntry
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Marker, Screen, Text, joined, lines, screen

SHOWN_BEFORE_START = timedelta(hours=4)

routes = Routes(Permission.MANAGE, section=ShowBallots, marker=Marker.BALLOT)


def find_running(request: Request) -> Meeting | None:
    """Return the user's running meeting. One that is past its end gives way to the next."""
    upcoming = services.list_visible_upcoming(request)
    running = [
        meeting for meeting in upcoming if meeting.stage(request.now) is MeetingStage.RUNNING
    ]
    return min(running, key=lambda meeting: meeting.ends_at < request.now, default=None)


@routes.part(ShowMenu)
def show_meeting_at_hand(request: Request) -> Screen:
    """Show the running meeting with its check-in, or else one that begins within hours."""
    if meeting := find_running(request):
        quorum = short_quorum_sentence(count_quorum(request, meeting))
        return _next_step(request, meeting).prepend(
            _heading(request, meeting), lines(_name_current_item(request, meeting), quorum)
        )
    for meeting in services.list_visible_upcoming(request):
        if meeting.starts_at <= request.now + SHOWN_BEFORE_START:
            button = views.open_button(meeting).as_primary()
            return screen(_heading(request, meeting), buttons=[button])
    return screen()


def _heading(request: Request, meeting: Meeting) -> Heading:
    return Heading(describe_start(request, meeting), summary=meeting.title)


def _name_current_item(request: Request, meeting: Meeting) -> Text | None:
    items = request.store.agenda.list_for(meeting.id)
    item = find_current(items, meeting)
    if item is None or not meeting.last_business_at:
        return None
    return joined(Text.of("item-position", number=item.number, total=len(items)), item.title)


def _next_step(request: Request, meeting: Meeting) -> Screen:
    check_in = ask_to_check_in(request, meeting)
    if runs_meeting(request, meeting):
        first, second = who_came_button(meeting), run_button(request, meeting)
        if meeting.last_business_at:
            first, second = second, first
        return screen(check_in, buttons=[first.as_primary(), second.in_row(1)])
    for task in list_vote_tasks(request, meeting):
        return screen(lines(task.detail, task.text), check_in, buttons=[task.button.as_primary()])
    return screen(check_in, buttons=[views.open_button(meeting).in_row(1)])


def _find_running_item(request: Request) -> AgendaItem | None:
    meeting = find_running(request)
    if meeting is None:
        return None
    return find_current(request.store.agenda.list_for(meeting.id), meeting)


@routes.page(AskWhereToVote)
def ask_where_to_vote(request: Request) -> Screen:
    """Keep a ballot that was meant for the hall from going out to everybody for days."""
    question = screen(Heading(Text("vote-where")), source=AskWhereToVote())
    if item := _find_running_item(request):
        question = question.append(Text.of("vote-where-item", title=item.title))
        question = question.append_buttons(Button(Text("vote-where-hall"), NewBallot(item.id)))
    return question.append_buttons(
        Button(Text("vote-where-remote"), NewAbsenteeVote()),
        Button(Text("form-back"), ShowMenu()).as_back(),
    )


_START_VOTE = MenuEntry(
    "absentee-new",
    NewAbsenteeVote(),
    Permission.MANAGE,
    position=4,
    is_hidden=lambda request: _find_running_item(request) is not None,
)
_START_VOTE_IN_MEETING = replace(
    _START_VOTE,
    callback=AskWhereToVote(),
    is_hidden=lambda request: _find_running_item(request) is None,
)
FEATURE = routes.feature(hooks=Feature(shortcuts=(_START_VOTE, _START_VOTE_IN_MEETING)))
