"""Tells an accepted applicant of the next meeting, and of the open ballots and polls."""

from __future__ import annotations

from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import Ballot, Meeting, MeetingStage, RollEntry
from bot.features.assembly.operations.absentee import shorten
from bot.features.people.models import Organisation
from bot.framework.dates import by_time, until_time, weekday_and_time
from bot.framework.feature import Feature, NoticePart
from bot.framework.records import responses
from bot.framework.request import Context
from bot.framework.screen import (
    Block,
    Capitalised,
    ChatOnly,
    Marker,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)

_MAX_LISTED_BALLOTS = 2
_MAX_LISTED_POLLS = 2


def list_news(context: Context, organisation_id: int) -> list[Block]:
    """Return what is going on in the organisation's bodies; [] if nothing is."""
    body_ids = set()
    for body in context.store.bodies.list_all():
        if body.is_assembly or organisation_id in body.member_ids:
            body_ids.add(body.id)

    blocks: list[Block] = []
    if meeting := _find_next_meeting(context, body_ids):
        when = Capitalised(weekday_and_time(context, meeting.starts_at))
        in_chat: Value = when
        response = responses.find_response(context, meeting, organisation_id)
        if response and response.due_at > context.now:
            in_chat = _answer_by(response.due_at)
        detail = by_channel(chat=in_chat, elsewhere=joined(when, meeting.place))
        row = Row(meeting.title, [detail], callbacks.ShowMeeting(meeting.id))
        blocks += _to_blocks(Marker.MEETING, Text("newcomer-meeting"), [row])
    blocks += _poll_blocks(context, body_ids)
    return blocks + _ballot_blocks(context, body_ids, organisation_id)


def _answer_by(deadline: datetime) -> Text:
    return Text.of("newcomer-answer-by", deadline=by_time(deadline))


def _to_blocks(marker: Marker, caption: Text, rows: list[Row]) -> list[Block]:
    """Return a list with links for an email. A chat only names the items, above "My tasks"."""
    blocks: list[Block] = [NotInChat(Table(rows, lambda row: row, caption=caption))]
    for row in rows:
        item = Text.of(
            "newcomer-item", marker=str(marker), title=row.title, detail=joined(*row.details)
        )
        blocks.append(ChatOnly(item))
    return blocks


def _ballot_blocks(context: Context, body_ids: set[int], organisation_id: int) -> list[Block]:
    """Name the open ballots. A chat only counts those that a new voter has come too late for."""
    ballots = _list_open_ballots(context, body_ids)
    if not ballots:
        return []
    rows = []
    for ballot, vote in ballots[:_MAX_LISTED_BALLOTS]:
        rows.append(_ballot_row(context, ballot, vote, organisation_id))
    blocks = _to_blocks(Marker.BALLOT, Text.of("newcomer-ballots", count=len(ballots)), rows)
    if len(ballots) > len(rows):
        blocks.append(Text.of("newcomer-more-ballots", count=len(ballots) - len(rows)))
    is_on_a_roll = any(_find_entry(context, ballot, organisation_id) for ballot, _vote in ballots)
    if is_on_a_roll or not context.store.organisations.get(organisation_id).votes:
        return blocks
    return [NotInChat(*blocks), ChatOnly(Text.of("newcomer-missed-ballots", count=len(ballots)))]


def _poll_blocks(context: Context, body_ids: set[int]) -> list[Block]:
    """Name the open polls of these bodies. Unlike a ballot, a poll asks new members too."""
    polls = context.store.polls.list_open(context.now)
    polls = [poll for poll in polls if poll.body_id in body_ids]
    if not polls:
        return []
    rows = []
    for poll in polls[:_MAX_LISTED_POLLS]:
        deadline = Capitalised(until_time(context, poll.closes_at))
        detail = by_channel(chat=_answer_by(poll.closes_at), elsewhere=deadline)
        rows.append(Row(shorten(poll.question), [detail], callbacks.ShowPoll(poll.id)))
    caption = Text.of("newcomer-polls", count=len(polls))
    blocks = _to_blocks(Marker.POLL, caption, rows)
    if len(polls) > _MAX_LISTED_POLLS:
        blocks.append(Text.of("newcomer-more-ballots", count=len(polls) - _MAX_LISTED_POLLS))
    return blocks


def _find_next_meeting(context: Context, body_ids: set[int]) -> Meeting | None:
    for meeting in context.store.meetings.list_unclosed():
        if meeting.body_id in body_ids and meeting.stage(context.now) is not MeetingStage.AFTER:
            return meeting
    return None


def _list_open_ballots(context: Context, body_ids: set[int]) -> list[tuple[Ballot, Meeting]]:
    """Return the remote ballots that take votes, each with its absentee vote."""
    ballots = []
    for ballot in context.store.ballots.list_unfinished():
        if not ballot.is_open:
            continue
        vote = context.store.meetings.get(ballot.meeting_id)
        if (
            vote.is_remote
            and vote.body_id in body_ids
            and vote.stage(context.now) is MeetingStage.RUNNING
        ):
            ballots.append((ballot, vote))
    return ballots


def _find_entry(context: Context, ballot: Ballot, organisation_id: int) -> RollEntry | None:
    roll = context.store.votes.list_roll(ballot.id)
    return next((entry for entry in roll if entry.organisation_id == organisation_id), None)


def _ballot_row(context: Context, ballot: Ballot, vote: Meeting, organisation_id: int) -> Row:
    """Say whether it has a vote. The roll was fixed at the opening, so a new one has none."""
    standing = Text("newcomer-not-on-roll")
    entry = _find_entry(context, ballot, organisation_id)
    if entry and not entry.is_left_out:
        standing = Text("newcomer-on-roll")
    deadline = Capitalised(until_time(context, vote.ends_at))
    return Row(show_wording(ballot), [deadline, standing], callbacks.ShowBallot(ballot.id))


def _welcome_part(context: Context, organisation: Organisation) -> Screen:
    return screen(*list_news(context, organisation.id))


FEATURE = Feature(notice_parts=(NoticePart(Organisation, _welcome_part),))
