"""The Ballots section, its summary on the start page and staff's tasks."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.absentee import rules, views
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.models import Ballot, Meeting, Stage
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.policies import may_see
from bot.features.home.views import menu_button
from bot.framework.feature import PRIORITY_AT_RISK, Feature, Task
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.callbacks import ShowCallList
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Row, Screen, Status, Table, Text, screen
from bot.lib.refusal import Refusal

routes = Routes(Permission.READ, section=callbacks.ShowBallots)


def _to_row(item: Meeting | Ballot, now: datetime) -> Row:
    if isinstance(item, Meeting):
        return Row(item.title, [views.status(item, now)], link=callbacks.ShowAbsenteeVote(item.id))
    title = shorten(item.correction or item.question)
    return Row(title, [ballot_views.status(item)], link=callbacks.ShowBallot(item.id))


def _list_open(request: Request) -> list[Meeting | Ballot]:
    """Return the open ballots of halls, and then the running absentee votes."""
    running = request.store.absentee_votes.list_running()
    remote_ids = {vote.id for vote in running}
    unfinished = request.store.ballots.list_unfinished()
    in_halls = [each for each in unfinished if each.is_open and each.meeting_id not in remote_ids]
    return [*in_halls, *running]


@routes.page(callbacks.ShowBallots, path="/ballots", command="ballots", menu=("menu-ballots", 2))
def show_ballots(request: Request) -> Screen:
    """List what is open, every result that awaits a signature, and the other absentee votes."""
    current, all_votes = _list_open(request), request.store.meetings.list_all(is_remote=True)
    unsigned = [each for each in request.store.ballots.list_unfinished() if each.awaits_signature]
    unsigned_ids, remote_ids = {each.meeting_id for each in unsigned}, {v.id for v in all_votes}
    others = [vote for vote in all_votes if vote not in current and may_see(request, vote)]
    items = [
        *current,
        *(ballot for ballot in unsigned if ballot.meeting_id not in remote_ids),
        *sorted(others, key=lambda vote: vote.id not in unsigned_ids),
    ]

    def to_row(item: Meeting | Ballot) -> Row:
        row = _to_row(item, request.now)
        if isinstance(item, Meeting) and item.id in unsigned_ids:
            return replace(row, details=[Status(Text("absentee-state-unsigned"), "warning")])
        return row

    new = Button(Text("absentee-new"), callbacks.NewAbsenteeVote()).as_primary()
    return screen(
        Heading(Text("menu-ballots")),
        Table(items, to_row) if items else Text("ballots-none"),
        buttons=[
            new if request.actor.is_organiser else None,
            Button(Text("ballots-decisions"), callbacks.ShowDecisions()),
            Button(Text("ballots-polls"), callbacks.ShowPolls()).as_section(),
            Button(Text("guide"), callbacks.ShowGuide()),
            menu_button(),
        ],
        source=callbacks.ShowBallots(),
    )


@routes.page(callbacks.ShowOpenBallots, dashboard=("ballots-open", 30))
def show_open_ballots(request: Request) -> Screen:
    if not (current := _list_open(request)):
        raise Refusal("ballots-none-open")
    return screen(
        Heading(Text("ballots-open")),
        Table(current, lambda item: _to_row(item, request.now)),
        buttons=[Button(Text("menu-ballots"), callbacks.ShowBallots()).as_back()],
        source=callbacks.ShowOpenBallots(),
    )


def _list_staff_tasks(request: Request) -> list[Task]:
    """Ask for the next round of a run-off or a tie, and for calls on a vote's last day."""
    if not request.actor.is_organiser:
        return []
    repository = request.store.absentee_votes
    tasks = [
        Task(
            None,
            Text.of("absentee-task-next-round", question=shorten(ballot.question)),
            Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id)),
        )
        for ballot in repository.list_undecided()
    ]
    for vote in repository.list_running():
        if (
            vote.stage(request.now) is Stage.RUNNING
            and vote.ends_at - request.now <= rules.LAST_DAY
        ):
            count = sum(not each.answered_at for each in responses.list_for(request, vote))
            text = Text.of("absentee-task-call", title=vote.title, count=count)
            call = Button(Text("call-list-button"), ShowCallList.of(vote))
            tasks += [Task(vote.ends_at, text, call, priority=PRIORITY_AT_RISK)] if count else []
    return tasks


FEATURE = routes.feature(hooks=Feature(tasks=(_list_staff_tasks,)))
