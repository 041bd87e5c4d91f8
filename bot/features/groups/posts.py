"""Everything that a group or channel can be shown. No other screen is ever posted there.

Groups hold outsiders and former members. A post therefore never has named votes, a running tally,
the turnout of a running secret ballot, the names of those who have not answered, contacts, video
links, codes or personal links.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Generic, TypeVar

from bot.features.announcements import views as announcement_views
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement
from bot.features.assembly.absentee import views as absentee_views
from bot.features.assembly.attendance.rules import takes_rsvps
from bot.features.assembly.attendance.seats import count_quorum
from bot.features.assembly.attendance.views import quorum_progress, rsvp_buttons
from bot.features.assembly.ballots.views import lines
from bot.features.assembly.meetings.views import period
from bot.features.assembly.models import ASSEMBLY_ID, AbsenteeVote, Ballot, Meeting, Stage
from bot.features.assembly.operations import ballots
from bot.features.assembly.polls import views as poll_views
from bot.features.assembly.polls.models import Poll
from bot.features.groups.models import GroupChat
from bot.features.roadmap.models import ActionItem, State
from bot.framework.messages import MessageKind
from bot.framework.records import responses
from bot.framework.records.models import Record, Subject
from bot.framework.request import Context
from bot.framework.screen import Attachments, Button, Deadline, Facts, Heading, Screen, Text, screen

CARD = MessageKind("group card", is_bulk=True)
RESULT = MessageKind("group result", is_bulk=True)
MAX_LINES = 10
MAX_LINE_CHARS = 300
"""With MAX_LINES it keeps a post within one message, which can be edited."""
NEWS_TTL = timedelta(days=7)
"""A milestone that was reached longer ago is not posted."""
_PRIVATE_PATTERNS = (
    r"https?://\S+|\b(?:[a-z\d-]+\.)+[a-z]{2,}/\S*",  # a link
    r"\S*@\S+",  # an email address or a Telegram name
    r"(?<!\d)(?<!\d )(?!\d{1,3}(?: \d{3})+\b(?![ -]\d))\+?\d(?:[ ()-]*\d){9,}",  # a phone number
    r"\b(?:код|пароль|пин|passcode|password|code|pin)\b(?: доступа)?\W+\w*\d\w*",
)
_PRIVATE = re.compile("|".join(_PRIVATE_PATTERNS), re.IGNORECASE)

R = TypeVar("R")
WithOptions = TypeVar("WithOptions", Poll, Ballot)


@dataclass(frozen=True, kw_only=True)
class Posts(Generic[R]):
    """What groups see of one type of record. A builder returns None if there is nothing to show."""

    card: Callable[[Context, R], Screen | None]
    is_news: Callable[[Context, R], bool]
    """Whether a chat that does not have the card yet should get it."""
    is_for: Callable[[Any, GroupChat], bool] = lambda record, chat: record.body_id == chat.body_id
    result: Callable[[Context, R], Screen | None] = lambda _context, _record: None
    """A second post, for the chats that have had the card."""
    changes_at: Callable[[R], datetime | None] = lambda _record: None
    """When the card changes although nobody has done anything."""


def start_code(record: Record) -> str:
    """Return the code of the link that opens a record's card in the private chat."""
    subject = Subject.of(record)
    return f"{subject.type}-{subject.id}"


def _open_button(context: Context, record: Record, label: str = "group-open") -> Button:
    return Button(Text(label), url=context.app.start_link(start_code(record)))


def _public(words: str) -> str:
    """Return typed words without links, addresses, telephone numbers and passcodes, shortened."""
    words = _PRIVATE.sub("…", words)
    return words if len(words) <= MAX_LINE_CHARS else f"{words[:MAX_LINE_CHARS]}…"


def _with_public_options(record: WithOptions) -> WithOptions:
    options: Any = tuple(replace(each, title=_public(each.title)) for each in record.options)
    return replace(record, options=options)


def _numbered(titles: Sequence[str | Text]) -> Text | None:
    listed = [
        Text.of("group-numbered", number=number, text=title)
        for number, title in enumerate(titles[:MAX_LINES], 1)
    ]
    more = len(titles) - len(listed)
    return lines(*listed, Text.of("group-more", count=more) if more else None)


def _turnout(context: Context, record: Record, key: str) -> Text:
    asked = responses.list_for(context, record)
    return Text.of(key, count=sum(bool(each.answered_at) for each in asked), total=len(asked))


def _meeting_card(context: Context, meeting: Meeting) -> Screen:
    title = _public(meeting.title)
    if meeting.cancel_reason:
        was_planned = Text.of("meeting-was-planned", at=meeting.starts_at)
        return screen(Heading(Text.of("meeting-cancelled-title", title=title)), was_planned)
    place = _public(meeting.place) if meeting.place else Text("group-online")
    shown = screen(
        Heading(Text.of("group-meeting", title=title)),
        Facts({"meeting-when": period(context, meeting), "label-meeting_place": place}),
        _numbered([_public(item.title) for item in context.store.agenda.list_for(meeting.id)]),
        buttons=[_open_button(context, meeting)],
    )
    if not takes_rsvps(meeting, context.now):
        return shown
    quorum = count_quorum(context, meeting)
    forecast = quorum_progress(quorum).text if quorum.stage is Stage.BEFORE else None
    figures = (_turnout(context, meeting, "group-answered"), *filter(None, [forecast]))
    return shown.append(Text.of("lines", lines=figures)).prepend_buttons(*rsvp_buttons(meeting))


def _vote_card(context: Context, vote: AbsenteeVote) -> Screen | None:
    standing = absentee_views.list_standing(vote)
    if vote.cancel_reason or not standing:
        return None
    questions = [
        Text("group-withdrawn") if each.cancel_reason else _public(each.correction or each.question)
        for each in vote.ballots
    ]
    shown = screen(
        absentee_views.heading(vote),
        _numbered(questions) if questions[1:] else Text.of("as-is", text=questions[0]),
    )
    if vote.stage(context.now) is Stage.AFTER:
        return shown.append(Text("absentee-is-over")).append_buttons(_open_button(context, vote))
    shown = shown.append(Text.of("group-vote-deadline", at=Deadline(vote.ends_at)))
    if not any(ballot.is_secret for ballot in standing):
        shown = shown.append(_turnout(context, vote, "group-voted"))
    return shown.append_buttons(_open_button(context, vote, "group-vote").as_primary())


def _results(context: Context, meeting: Meeting) -> Screen | None:
    """Those of a hall wait for the signature, since staff may have mistyped a count of hands."""

    def describe(ballot: Ballot) -> Text | None:
        question = Text.of("as-is", text=_public(ballot.correction or ballot.question))
        outcome = ballots.count(context, ballot)
        return lines(question, *absentee_views.short_result(_with_public_options(ballot), outcome))

    counted = [
        ballot
        for ballot in context.store.ballots.list_for_meeting(meeting.id)
        if ballot.verdict and not (ballot.cancel_reason or ballot.is_procedural)
        if ballot.final_at or meeting.is_remote
    ]
    if not (counted and meeting.closed_at):
        return None
    title = Text.of("group-meeting-results", title=_public(meeting.title))
    more = len(counted[MAX_LINES:])
    return screen(
        Heading(Text("group-vote-results") if meeting.is_remote else title),
        *map(describe, counted[:MAX_LINES]),
        Text.of("group-more", count=more) if more else None,
        buttons=[_open_button(context, meeting)],
    )


def _poll_card(context: Context, poll: Poll) -> Screen | None:
    if poll.cancel_reason:
        return None
    is_open = poll.is_open(context.now)
    return screen(
        Heading(Text.of("poll-heading", question=_public(poll.question))),
        poll_views.terms_text(poll) if is_open else Text("poll-is-closed"),
        poll_views.turnout_text(context.store.polls.list_answers(poll.id)),
        buttons=[
            *(poll_views.option_buttons(_with_public_options(poll)) if is_open else ()),
            _open_button(context, poll),
        ],
    )


def _poll_result(context: Context, poll: Poll) -> Screen | None:
    if poll.cancel_reason or poll.is_open(context.now):
        return None
    answers = context.store.polls.list_answers(poll.id)
    text = poll_views.closing_text(
        _with_public_options(poll), answers, title=_public(poll.question)
    )
    return screen(text, buttons=[_open_button(context, poll)])


def _announcement(context: Context, announcement: Announcement) -> Screen | None:
    """Staff chose to post these words and files, so nothing is taken out of them."""
    if announcement.cancel_reason or not announcement.is_sent:
        return None
    acknowledge = announcement_views.acknowledge_button(announcement, Place.NOTICE)
    return screen(
        *announcement_views.notice(context, announcement).blocks,
        Attachments(announcement.files),
        buttons=[acknowledge if announcement.asks_acknowledgement else None],
    )


def _milestone(context: Context, item: ActionItem) -> Screen | None:
    if item.state is not State.DONE or not item.is_milestone:
        return None
    text = Text.of("group-milestone", text=_public(item.text))
    return screen(text, buttons=[_open_button(context, item)])


def _is_fresh_milestone(context: Context, item: ActionItem) -> bool:
    """The group hears of it with the members, by when a mistaken press has been undone."""
    is_told = item.notified_stage is item.stage(context.today) and not item.is_backdated
    return is_told and item.done_on is not None and context.today - item.done_on <= NEWS_TTL


POSTS: Mapping[str, Posts[Any]] = {
    "meeting": Posts[Meeting](
        card=_meeting_card,
        is_news=lambda context, each: bool(each.called_at) and takes_rsvps(each, context.now),
        result=_results,
        changes_at=lambda meeting: meeting.starts_at,
    ),
    "absentee_vote": Posts[AbsenteeVote](
        card=_vote_card,
        is_news=lambda context, vote: vote.stage(context.now) is Stage.RUNNING,
        result=_results,
    ),
    "poll": Posts[Poll](
        card=_poll_card,
        is_news=lambda context, poll: poll.is_open(context.now),
        result=_poll_result,
    ),
    "announcement": Posts[Announcement](
        card=_announcement,
        is_news=lambda _context, _announcement: True,
        is_for=lambda announcement, chat: chat.id in announcement.group_ids,
    ),
    "action_item": Posts[ActionItem](
        card=_milestone,
        is_news=_is_fresh_milestone,
        is_for=lambda _item, chat: chat.body_id == ASSEMBLY_ID,
    ),
}
"""The allow-list, by type of record."""


def build(context: Context, record: Record, chat_id: int, kind: str) -> Screen | None:
    """Return what a chat's post of this `MessageKind` should show now; None if it should go."""
    posts, chat = POSTS[Subject.of(record).type], context.store.group_chats.get(chat_id)
    if not posts.is_for(record, chat):
        return None
    return {CARD.name: posts.card, RESULT.name: posts.result}[kind](context, record)
