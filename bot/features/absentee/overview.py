"""The Ballots section, its summary on the start page and staff's tasks."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.features.absentee import rules, views
from bot.features.absentee.callbacks import ShowClosedBallots, ShowGuide
from bot.features.absentee.models import ClosedBallot
from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_stored_title,
    show_wording,
)
from bot.features.assembly.models import Ballot, Meeting, MeetingStage, filter_open
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.policies import may_see
from bot.features.assembly.views import join_texts
from bot.features.ballots import status_and_terms
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.polls.models import Poll
from bot.framework import dates
from bot.framework.callbacks import Callback
from bot.framework.feature import PRIORITY_AT_RISK, CommandPlace, Feature, MenuSection, Task
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.callbacks import ShowCallList
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Heading,
    Icon,
    Marker,
    NotInChat,
    Row,
    Screen,
    Status,
    Table,
    Text,
    by_channel,
    joined,
    screen,
)

MAX_ROW_TITLE_CHARS = 140

routes = Routes(Permission.READ, section=callbacks.ShowBallots, marker=Marker.BALLOT)
routes.tab(MenuSection.BALLOTS, callbacks.ShowBallots(), "ballots-tab-open", 1)
routes.tab(MenuSection.BALLOTS, ShowClosedBallots(), "ballots-tab-closed", 2)


def _row_title(ballot: Ballot) -> Text:
    return show_wording(ballot, partial(shorten, limit=MAX_ROW_TITLE_CHARS))


def _to_row(request: Request, item: Meeting | Ballot | Poll) -> Row:
    """Return the row of something that takes answers or is about to, or of an unsigned result."""
    if isinstance(item, Ballot):
        return Row(
            _row_title(item),
            [Text("ballots-kind-hall")],
            link=callbacks.ShowBallot(item.id),
            lead=Icon.VOTE,
            status=status_and_terms.status(item),
        )
    if isinstance(item, Poll):
        return Row(
            item.question,
            [joined(Text("ballots-kind-poll"), dates.until_time(request, item.closes_at))],
            link=callbacks.ShowPoll(item.id),
            lead=Icon.PEOPLE,
            status=Status(Text("ballots-poll-open"), "active"),
        )
    return Row(
        show_question(item.title),
        [joined(Text("ballots-kind-remote"), dates.until_time(request, item.ends_at))],
        link=callbacks.ShowAbsenteeVote(item.id),
        lead=Icon.VOTE,
        status=views.status(request, item),
    )


def _list_open(request: Request) -> list[Meeting | Ballot]:
    """Return the open ballots of halls, and then the running absentee votes."""
    running = request.store.absentee_votes.list_running()
    remote_ids = {vote.id for vote in running}
    open_ballots = filter_open(request.store.ballots.list_unfinished())
    in_halls = [ballot for ballot in open_ballots if ballot.meeting_id not in remote_ids]
    return [*in_halls, *running]


def _find_own_states(request: Request) -> dict[Subject, Status]:
    """Return whether the user's organisations have answered, for each record that asks them."""
    own_ids = request.list_own_ids()
    states = {}
    for response in responses.list_given_by(request, own_ids):
        states[response.subject] = Status(Text("ballots-has-answered"), "good")
    for response in responses.list_owed_by(request, request.actor.id):
        states[response.subject] = Status(Text("ballots-awaits-answer"), "active")
    return states


def _list_unsigned_rows(request: Request, all_votes: Sequence[Meeting]) -> list[Row]:
    """Return each hall ballot and each absentee vote whose result awaits a signature."""
    votes_by_id = {vote.id: vote for vote in all_votes}
    ballots_by_page: dict[Callback, list[Ballot]] = {}
    for ballot in request.store.ballots.list_unfinished():
        if not ballot.awaits_signature:
            continue
        page: Callback = callbacks.ShowBallot(ballot.id)
        if ballot.meeting_id in votes_by_id:
            page = callbacks.ShowAbsenteeVote(ballot.meeting_id)
        ballots_by_page.setdefault(page, []).append(ballot)

    rows = []
    for page, (first, *others) in ballots_by_page.items():
        row = replace(_to_row(request, first), link=page, group=Text("ballots-unsigned"))
        vote = votes_by_id.get(first.meeting_id)
        if vote:
            row = replace(
                row, title=show_question(vote.title), details=[Text("ballots-kind-remote")]
            )
        if others:
            row = replace(row, status=Status(Text("absentee-state-unsigned"), "warning"))
        rows.append(row)
    return rows


@routes.page(
    callbacks.ShowBallots,
    path="/ballots",
    command="ballots",
    command_place=CommandPlace(22),
    found_as=("polls", 20),
)
def show_ballots(request: Request) -> Screen:
    """List what takes answers, then the unsent votes, and every result that awaits a signature."""
    store = request.store
    own_states = _find_own_states(request)
    open_polls = store.polls.list_open(request.now)
    items: list[Meeting | Ballot | Poll] = [*_list_open(request), *open_polls]
    rows = []
    for item in items:
        row = _to_row(request, item)
        rows.append(replace(row, status=own_states.get(Subject.of(item), row.status)))

    blocks: list[Block] = []
    if not rows:
        blocks.append(_empty_callout(request))
    all_votes = store.meetings.list_all(is_remote=True)
    for vote in all_votes:
        if vote.stage(request.now) is MeetingStage.BEFORE and may_see(request, vote):
            rows.append(replace(_to_row(request, vote), group=Text("ballots-unsent")))
    rows += _list_unsigned_rows(request, all_votes)
    blocks.append(Table(rows, lambda row: row, in_chat=Table(rows, _for_chat)))
    guide = Button(Text("guide"), ShowGuide())
    blocks.append(
        NotInChat(Aside(Heading(Text("guide-aside"), link=guide), Text("guide-aside-text")))
    )
    return _list_screen(request, callbacks.ShowBallots(), blocks).append_buttons(guide.chat_only())


def _for_chat(row: Row) -> Row:
    """Move the state from the title's line into the detail."""
    return replace(row, details=[row.status, *row.details], status=None)


def _empty_callout(request: Request) -> Callout:
    text = Text("ballots-none-for-member")
    if request.actor.is_organiser:
        text = Text("ballots-none-for-staff")
    return Callout("neutral", Text("ballots-none"), text=text)


@routes.page(ShowClosedBallots, path="/closed-ballots")
def show_closed_ballots(request: Request) -> Screen:
    """List the counted and cancelled ballots with their outcomes, and the closed polls."""
    items: list[ClosedBallot | Poll] = [*request.store.absentee_votes.list_closed_ballots()]
    for poll in request.store.polls.list_all():
        is_visible = request.actor.is_organiser or not poll.cancel_reason
        if is_visible and not poll.is_open(request.now):
            items.append(poll)

    def closing_time(item: ClosedBallot | Poll) -> datetime:
        if isinstance(item, Poll):
            return min(item.closes_at, request.now)
        return item.at

    def to_row(item: ClosedBallot | Poll) -> Row:
        day = dates.local_day(request, closing_time(item))
        return replace(_closed_row(item), lead=day, group=dates.month_and_year(day))

    items.sort(key=closing_time, reverse=True)
    content: Block = Table(
        items, to_row, in_chat=Table(items, lambda item: _for_chat(_closed_row(item)))
    )
    if not items:
        content = Callout("neutral", Text("ballots-no-results"), text=Text("ballots-results-come"))
    return _list_screen(request, ShowClosedBallots(), [content])


def _closed_row(item: ClosedBallot | Poll) -> Row:
    if isinstance(item, Poll):
        state = Text("poll-state-closed")
        if item.cancel_reason:
            state = Text("poll-state-cancelled")
        return Row(item.question, link=callbacks.ShowPoll(item.id), status=Status(state))

    ballot = item.to_ballot()
    kind = Text("ballots-kind-hall")
    if item.is_remote:
        kind = Text("ballots-kind-remote")
    winners = None
    if item.winners:
        winners = join_texts(map(show_stored_title, item.winners.splitlines()))
    return Row(
        _row_title(ballot),
        [by_channel(chat=joined(winners, item.body), elsewhere=joined(winners, item.body, kind))],
        link=callbacks.ShowBallot(ballot.id),
        status=status_and_terms.status(ballot),
    )


def _list_screen(request: Request, tab: Callback, blocks: Sequence[Block]) -> Screen:
    buttons = []
    if request.actor.is_organiser:
        buttons.append(Button(Text("absentee-new"), callbacks.NewAbsenteeVote()).as_primary())
    buttons += list_tabs(request, tab)
    buttons.append(menu_button())
    return screen(Heading(Text("menu-ballots")), *blocks, buttons=buttons, source=tab)


@staff_only
def _list_staff_tasks(request: Request) -> list[Task]:
    """Ask for the next round of a run-off or a tie, and for calls on a vote's last day."""
    tasks = []
    for ballot in request.store.absentee_votes.list_undecided():
        text = Text("absentee-task-next-round")
        question = show_wording(ballot, shorten)
        next_round = Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id))
        tasks.append(Task(None, text, next_round, detail=question, icon=Icon.VOTE))
    for vote in request.store.absentee_votes.list_running():
        is_last_day = vote.ends_at - request.now <= rules.LAST_DAY
        if not is_last_day or vote.stage(request.now) is not MeetingStage.RUNNING:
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
                    marker=Marker.BALLOT,
                )
            )
    return tasks


FEATURE = routes.feature(hooks=Feature(tasks=(_list_staff_tasks,)))
