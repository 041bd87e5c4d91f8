"""The Ballots section, its summary on the start page and staff's tasks."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.absentee import rules, views
from bot.features.assembly.ballot_words import (
    show_question,
)
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.models import Ballot, Meeting, Stage
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.policies import may_see
from bot.features.home.views import menu_button
from bot.framework.feature import PRIORITY_AT_RISK, Feature, MenuSection, Task
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.callbacks import ShowCallList
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Heading,
    Icon,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)

routes = Routes(Permission.READ, section=callbacks.ShowBallots)
routes.tab(MenuSection.BALLOTS, callbacks.ShowBallots(), "menu-ballots", 1)


def _to_row(item: Meeting | Ballot, now: datetime) -> Row:
    if isinstance(item, Meeting):
        return Row(
            show_question(item.title),
            [views.status(item, now)],
            link=callbacks.ShowAbsenteeVote(item.id),
        )
    title = show_question(item.correction or item.question, shorten)
    return Row(title, [ballot_views.status(item)], link=callbacks.ShowBallot(item.id))


def _list_open(request: Request) -> list[Meeting | Ballot]:
    """Return the open ballots of halls, and then the running absentee votes."""
    running = request.store.absentee_votes.list_running()
    remote_ids = {vote.id for vote in running}
    unfinished = request.store.ballots.list_unfinished()
    in_halls = [
        ballot for ballot in unfinished if ballot.is_open and ballot.meeting_id not in remote_ids
    ]
    return [*in_halls, *running]


@routes.page(callbacks.ShowBallots, path="/ballots", command="ballots")
def show_ballots(request: Request) -> Screen:
    """List what is open, every result that awaits a signature, and the other absentee votes."""
    store = request.store
    open_items = _list_open(request)
    all_votes = store.meetings.list_all(is_remote=True)
    remote_ids = {vote.id for vote in all_votes}
    unsigned = [ballot for ballot in store.ballots.list_unfinished() if ballot.awaits_signature]
    unsigned_meeting_ids = {ballot.meeting_id for ballot in unsigned}
    unsigned_in_halls = [ballot for ballot in unsigned if ballot.meeting_id not in remote_ids]
    other_votes = [vote for vote in all_votes if vote not in open_items and may_see(request, vote)]
    other_votes.sort(key=lambda vote: vote.id not in unsigned_meeting_ids)  # unsigned ones first
    items = [*open_items, *unsigned_in_halls, *other_votes]

    def to_row(item: Meeting | Ballot) -> Row:
        row = _to_row(item, request.now)
        if isinstance(item, Meeting) and item.id in unsigned_meeting_ids:
            return replace(row, details=[Status(Text("absentee-state-unsigned"), "warning")])
        return row

    buttons = []
    if request.actor.is_organiser:
        buttons.append(Button(Text("absentee-new"), callbacks.NewAbsenteeVote()).as_primary())
    buttons += [
        Button(Text("ballots-decisions"), callbacks.ShowDecisions()),
        Button(Text("ballots-polls"), callbacks.ShowPolls()).as_section(),
        Button(Text("guide"), callbacks.ShowGuide()),
        menu_button(),
    ]
    content: Block = Table(items, to_row) if items else Text("ballots-none")
    return screen(
        Heading(Text("menu-ballots")), content, buttons=buttons, source=callbacks.ShowBallots()
    )


@routes.page(callbacks.ShowOpenBallots)
def show_open_ballots(request: Request) -> Screen:
    """Answer a link from the start page of version 1.0.0."""
    return show_ballots(request)


def _list_staff_tasks(request: Request) -> list[Task]:
    """Ask for the next round of a run-off or a tie, and for calls on a vote's last day."""
    if not request.actor.is_organiser:
        return []
    tasks = []
    for ballot in request.store.absentee_votes.list_undecided():
        text = Text("absentee-task-next-round")
        question = show_question(ballot.question, shorten)
        next_round = Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id))
        tasks.append(Task(None, text, next_round, detail=question, icon=Icon.VOTE))
    for vote in request.store.absentee_votes.list_running():
        is_last_day = vote.ends_at - request.now <= rules.LAST_DAY
        if not is_last_day or vote.stage(request.now) is not Stage.RUNNING:
            continue
        awaited = sum(not response.answered_at for response in responses.list_for(request, vote))
        if awaited:
            text = Text.of("absentee-task-call", count=awaited)
            call = Button(Text("call-list-button"), ShowCallList.of(vote))
            title = show_question(vote.title)
            tasks.append(
                Task(
                    vote.ends_at,
                    text,
                    call,
                    priority=PRIORITY_AT_RISK,
                    detail=title,
                    icon=Icon.PHONE,
                )
            )
    return tasks


FEATURE = routes.feature(hooks=Feature(tasks=(_list_staff_tasks,)))
