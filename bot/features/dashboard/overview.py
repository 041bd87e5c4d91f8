"""What the start page shows of meetings, ballots, polls and decisions."""

from __future__ import annotations

import textwrap
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, show_wording
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    Ballot,
    Decision,
    Meeting,
    MeetingStage,
    filter_open,
)
from bot.features.assembly.operations.absentee import shorten
from bot.features.decisions.wording import decision_source, decision_title
from bot.features.meetings.attendance.cards import own_answer
from bot.features.meetings.attendance.seats import Quorum, count_quorum
from bot.features.meetings.services import list_visible_upcoming
from bot.features.polls.cards import may_see_turnout
from bot.features.polls.models import Poll
from bot.features.polls.rules import count_answered, option_dates
from bot.framework.callbacks import Callback
from bot.framework.dates import clock_time, local_day, short_day, until_time, weekday_and_time
from bot.framework.feature import Feature, Overview
from bot.framework.forms.questions import in_user_language
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Capitalised,
    Deadline,
    Figure,
    Heading,
    Mark,
    Options,
    Row,
    ShortDate,
    Table,
    Text,
    Value,
    joined,
    lines,
)

MAX_DECISIONS = 2
MAX_DECISION_CHARS = 160


def build_overview(request: Request) -> Overview:
    """Describe the user's next meetings and, for members and staff, all that is open."""
    if not request.has_permission(Permission.SEE_MEETINGS):
        return Overview()
    meetings = list_visible_upcoming(request)
    votes: list[Meeting] = []
    polls: list[Poll] = []
    running: list[Figure] = []
    aside: list[Block] = []
    if request.has_permission(Permission.READ):
        votes = request.store.absentee_votes.list_running()
        polls = request.store.polls.list_open(request.now)
        running += _list_ballot_figures(request, votes)
        aside = _decision_blocks(request)

    summary = None
    question = None
    question_page = None
    if meetings:
        quorum = count_quorum(request, meetings[0])
        summary = _describe_meeting(request, meetings[0], quorum)
        if quorum.eligible:
            running.append(_meeting_figure(meetings[0], quorum))
        if question := _find_open_question(request, meetings[0]):
            question_page = callbacks.ShowMeeting(meetings[0].id)
    elif votes:
        deadline = min(vote.ends_at for vote in votes)
        summary = Text.of("overview-vote-summary", until=until_time(request, deadline))
    running += [_poll_figure(request, poll) for poll in polls if may_see_turnout(request, poll)]

    return Overview(
        summary=summary,
        buttons=_list_staff_buttons(request),
        question=question,
        question_page=question_page,
        running=running,
        coming=_list_meetings(request, meetings),
        closing=_list_deadlines(request, votes, polls),
        aside=aside,
    )


def _list_staff_buttons(request: Request) -> list[Button]:
    if not request.has_permission(Permission.MANAGE):
        return []
    return [
        Button(Text("meeting-new"), callbacks.NewMeeting()).as_primary(),
        Button(Text("absentee-new"), callbacks.NewAbsenteeVote()),
    ]


def _find_open_question(request: Request, meeting: Meeting) -> Options | None:
    """Return the buttons to RSVP or to check in, until the user has pressed one of them."""
    question = own_answer(request, meeting)
    if not isinstance(question, Options) or any(button.is_chosen for button in question.buttons):
        return None
    when = weekday_and_time(request, meeting.starts_at)
    return replace(question, note=lines(joined(meeting.title, when), question.note))


def _describe_meeting(request: Request, meeting: Meeting, quorum: Quorum) -> Text:
    """Say how soon the meeting is, and whether enough have promised to come."""
    name = Text.of("overview-meeting", title=meeting.title)
    if meeting.body_id == ASSEMBLY_ID:
        name = Text("overview-assembly")
    if meeting.starts_at <= request.now:
        return Text.of("overview-meeting-running", meeting=name)
    days = (local_day(request, meeting.starts_at) - request.today).days
    time = clock_time(request, meeting.starts_at)
    when = Text.of("overview-meeting-in", meeting=name, days=days, time=time)
    if quorum.stage is not MeetingStage.BEFORE or not quorum.eligible:
        return when
    return Text.of("overview-meeting-summary", when=when, missing=quorum.missing)


# Figures


def _turnout(label: Value, unit: Text, count: int, total: int, link: Callback) -> Figure:
    """Return `count` of `total`. `unit` gets both as its variables."""
    unit = Text.of(unit.key, count=count, total=total)
    return Figure(label, count, unit, done=count, total=total, link=link)


def _with_quorum(figure: Figure, needed: int) -> Figure:
    """Mark the quorum on a figure, and say how many are missing. A body may need no quorum."""
    if not needed:
        return figure
    figure = replace(figure, mark=Mark(needed, Text.of("attendance-quorum-mark", needed=needed)))
    if figure.done >= needed:
        return replace(figure, note=Text("overview-quorum-reached"))
    note = Text.of("overview-quorum-missing", count=needed - figure.done)
    return replace(figure, note=note, tone="warning")


def _list_ballot_figures(request: Request, votes: Sequence[Meeting]) -> list[Figure]:
    """Return the turnout of each open ballot of a hall, and then of each absentee vote."""
    ballots = filter_open(request.store.ballots.list_unfinished())
    remote_ids = {vote.id for vote in votes}
    figures = []
    for ballot in ballots:
        if ballot.meeting_id not in remote_ids and not ballot.is_on_paper:
            figures.append(_hall_ballot_figure(request, ballot))
    for vote in votes:
        questions = [ballot for ballot in ballots if ballot.meeting_id == vote.id]
        if questions:
            figures.append(_vote_figure(request, vote, questions))
    return figures


def _hall_ballot_figure(request: Request, ballot: Ballot) -> Figure:
    voted, eligible = request.store.votes.count_turnout(ballot.id)
    label = show_wording(ballot, shorten)
    figure = _turnout(
        label, Text("overview-voted"), voted, eligible, callbacks.ShowBallot(ballot.id)
    )
    return replace(figure, note=Text("overview-in-hall"))


def _vote_figure(request: Request, vote: Meeting, questions: Sequence[Ballot]) -> Figure:
    """Show the question with the fewest votes, since each one needs the quorum."""
    voted, eligible = min(request.store.votes.count_turnout(ballot.id) for ballot in questions)
    label = show_question(vote.title, shorten)
    figure = _turnout(
        label, Text("overview-voted"), voted, eligible, callbacks.ShowAbsenteeVote(vote.id)
    )
    return _with_quorum(figure, quorum_needed(questions[0].terms.quorum, eligible))


def _meeting_figure(meeting: Meeting, quorum: Quorum) -> Figure:
    unit = (
        Text("overview-promised")
        if quorum.stage is MeetingStage.BEFORE
        else Text("overview-present")
    )
    link = callbacks.ShowMeeting(meeting.id)
    figure = _turnout(meeting.title, unit, quorum.count, quorum.eligible, link)
    if quorum.stage is MeetingStage.BEFORE and quorum.count:
        in_person = quorum.count - quorum.promised_online
        ways = Text.of("overview-promised-ways", in_person=in_person, online=quorum.promised_online)
        figure = replace(figure, without_total=ways)
    figure = _with_quorum(figure, quorum.needed)
    if quorum.stage is MeetingStage.BEFORE and 0 < quorum.needed <= quorum.count:
        return replace(figure, note=Text("overview-quorum-expected"))  # promises are no quorum yet
    return figure


def _poll_figure(request: Request, poll: Poll) -> Figure:
    """Count those who have answered or, in a poll on dates, the voters who can come on the best."""
    answers = request.store.polls.list_answers(poll.id)
    label = shorten(poll.question)
    link = callbacks.ShowPoll(poll.id)
    dates = option_dates(poll)
    voter_ids = set(request.store.bodies.list_voter_ids(poll.body_id) if dates else ())
    counts = Counter[int]()
    for answer in answers:
        if answer.organisation_id in voter_ids:
            counts.update(answer.keys & dates.keys())
    if not counts:
        answered_count = count_answered(answers)
        return _turnout(label, Text("overview-answered"), answered_count, len(answers), link)

    best_key = max(dates, key=lambda key: counts[key])
    figure = _turnout(label, Text("overview-can-come"), counts[best_key], len(voter_ids), link)
    rule = request.store.bodies.get(poll.body_id).terms.quorum
    figure = _with_quorum(figure, quorum_needed(rule, len(voter_ids)))
    return replace(
        figure,
        note=Text.of("poll-best-date", day=short_day(request, dates[best_key])),
        without_total=Text.of("overview-can-come-count", count=counts[best_key]),
    )


# The aside


def _list_meetings(request: Request, meetings: Sequence[Meeting]) -> list[tuple[date, Row]]:
    events: list[tuple[datetime, Row]] = []
    for meeting in meetings:
        venue = (meeting.place or "").partition(",")[0]  # without its address
        row = Row(meeting.title, [venue], link=callbacks.ShowMeeting(meeting.id))
        events.append((meeting.starts_at, row))
    return _date_future_events(request, events)


def _list_deadlines(
    request: Request, votes: Sequence[Meeting], polls: Sequence[Poll]
) -> list[tuple[date, Row]]:
    events: list[tuple[datetime, Row]] = []
    for vote in votes:
        title = show_question(vote.title, shorten)
        row = Row(Text("overview-vote-closes"), [title], link=callbacks.ShowAbsenteeVote(vote.id))
        events.append((vote.ends_at, row))
    for poll in polls:
        row = Row(
            Text("overview-poll-closes"), [shorten(poll.question)], link=callbacks.ShowPoll(poll.id)
        )
        events.append((poll.closes_at, row))
    return _date_future_events(request, events)


def _date_future_events(
    request: Request, events: Sequence[tuple[datetime, Row]]
) -> list[tuple[date, Row]]:
    """Return the events that are still to come, in the order of time and each with its day."""
    dated_rows = []
    for at, row in sorted(events, key=lambda event: event[0]):
        if at > request.now:
            day = local_day(request, at)
            time = Text.of("day-and-time", day=ShortDate(day, "EEEE"), time=clock_time(request, at))
            detail = joined(Capitalised(Deadline(at, time)), *row.details)
            dated_rows.append((day, replace(row, details=[detail])))
    return dated_rows


def _decision_blocks(request: Request) -> list[Block]:
    decisions = request.store.decisions.list_latest(MAX_DECISIONS)
    if not decisions:
        return []

    def to_row(decision: Decision) -> Row:
        words = in_user_language(request, decision_title(decision))
        excerpt = textwrap.shorten(words, MAX_DECISION_CHARS, placeholder="…")
        mark = None
        if decision.ballot is None:
            mark = Text("decision-without-vote")
        source = joined(Capitalised(decision_source(decision)), mark)
        return Row(excerpt, [source], link=callbacks.ShowDecision(decision.id))

    link = Button(Text("overview-all-decisions"), callbacks.ShowDecisions())
    return [Heading(Text("overview-decisions"), link=link), Table(decisions, to_row)]


FEATURE = Feature(overviews=(build_overview,))
