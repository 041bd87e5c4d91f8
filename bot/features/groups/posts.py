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

from bot.features.absentee import views as absentee_views
from bot.features.announcements import views as announcement_views
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import ASSEMBLY_ID, AbsenteeVote, Ballot, Meeting, MeetingStage
from bot.features.assembly.operations import ballots
from bot.features.ballots.status_and_terms import advisory_note, round_note
from bot.features.groups.models import GroupChat
from bot.features.meetings.attendance.quorum import quorum_sentence
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.attendance.seats import count_quorum
from bot.features.meetings.attendance.views import rsvp_options
from bot.features.meetings.views import describe_untold_move, period
from bot.features.polls import views as poll_views
from bot.features.polls.models import Poll
from bot.features.polls.rules import count_answered, result_useful_until
from bot.features.polls.tally import has_totals
from bot.features.roadmap import forms as milestone_forms
from bot.features.roadmap import notices as milestone_notices
from bot.features.roadmap import sent_news
from bot.features.roadmap.models import ActionItem, State
from bot.features.roadmap.news import ROADMAP
from bot.features.roadmap.notices import News
from bot.features.roadmap.rules import Event
from bot.framework.messages import MessageKind
from bot.framework.records import copies, responses
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.history import describe_reason, list_last_moves
from bot.framework.records.models import Record, Subject
from bot.framework.request import Context
from bot.framework.screen import (
    Attachments,
    Block,
    Button,
    Capitalised,
    Deadline,
    Heading,
    Icon,
    Marker,
    Meta,
    Screen,
    Text,
    Value,
    describe_rest,
    lines,
    screen,
)
from bot.lib.parsing.text import shorten
from bot.lib.vocabulary.meetings import OF_ACCESS, PASSCODE

CARD = MessageKind("group card", is_bulk=True)
RESULT = MessageKind("group result", is_bulk=True)
NEW_DATE = MessageKind("group new date", is_bulk=True)
MAX_LINES = 10
MAX_LINE_CHARS = 300
"""The longest line. With MAX_LINES it keeps a post within one message, which can be edited."""
NEWS_TTL = timedelta(days=7)
"""How long a post that failed is still worth posting."""
_PRIVATE_PATTERNS = (
    r"https?://\S+|\b(?:[a-z\d-]{1,63}\.){1,9}[a-z]{2,}/\S*",  # a link
    r"\S{0,100}@\S+",  # an email address or a Telegram name
    r"(?<!\d)(?<!\d )(?!\d{1,3}(?: \d{3})+\b(?![ -]\d))\+?\d(?:[ ()-]*\d){9,}",  # a phone number
    rf"\b(?:{PASSCODE})\b(?: {OF_ACCESS})?\W+\w*\d\w*",  # a passcode
)
_PRIVATE = re.compile("|".join(_PRIVATE_PATTERNS), re.IGNORECASE)

R = TypeVar("R")
WithOptions = TypeVar("WithOptions", Poll, Ballot)


def _is_of_chats_body(record: Meeting | Poll, chat: GroupChat) -> bool:
    return record.body_id == chat.body_id


@dataclass(frozen=True, kw_only=True)
class Posts(Generic[R]):
    """What groups see of one type of record. A builder returns None if there is nothing to show."""

    card: Callable[[Context, R], Screen | None]
    """Builds the first post, which is edited as the record changes."""
    is_news: Callable[[Context, R], bool]
    """Whether a chat that does not have the card yet should get it."""
    is_for: Callable[[Any, GroupChat], bool] = _is_of_chats_body
    """Whether the record concerns this chat at all."""
    result: Callable[[Context, R], Screen | None] = lambda _context, _record: None
    """Builds a second post, for the chats that have had the card."""
    useful_until: Callable[[R, datetime], datetime | None] = lambda _record, _local_now: None
    """Until when a post that is made now is of use, if that is limited."""
    new_date: Callable[[Context, R], Screen | None] = lambda _context, _record: None
    """Builds the short post that says that the card's date has changed."""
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
    return shorten(words, MAX_LINE_CHARS)


def _with_public_options(record: WithOptions) -> WithOptions:
    options: Any = tuple(replace(option, title=_public(option.title)) for option in record.options)
    return replace(record, options=options)


def _numbered(titles: Sequence[str | Text]) -> Text:
    """Return the first MAX_LINES titles as a numbered list."""
    entries = []
    for number, title in enumerate(titles[:MAX_LINES], 1):
        entries.append(Text.of("group-numbered", number=number, text=title))
    return lines(*entries, _describe_rest(titles))


def _describe_rest(items: Sequence[object]) -> Text | None:
    """Say how many items follow the first MAX_LINES, if any do."""
    return describe_rest("group-more", len(items), shown=MAX_LINES)


def _turnout(context: Context, record: Record, key: str) -> Text:
    asked = responses.list_for(context, record)
    answered = [response for response in asked if response.answered_at]
    return Text.of(key, count=len(answered), total=len(asked))


def _meeting_card(context: Context, meeting: Meeting) -> Screen:
    title = _public(meeting.title)
    if meeting.cancel_reason:
        was_planned = Text.of("meeting-was-planned", at=meeting.starts_at)
        move = describe_untold_move(context, meeting)
        return screen(Heading(Text.of("meeting-cancelled-title", title=title)), was_planned, move)
    place: Value = _public(meeting.place) if meeting.place else Text("meeting-format-online")
    if meeting.lacks_place:
        place = Text("meeting-place-later")
    meta = [Meta(Icon.CLOCK, Capitalised(period(context, meeting))), Meta(Icon.PLACE, place)]
    post = screen(
        Heading(title, meta=meta),
        _numbered([_public(item.title) for item in context.store.agenda.list_for(meeting.id)]),
        buttons=[_open_button(context, meeting)],
    )
    if not takes_rsvps(meeting, context.now):
        return post

    quorum = count_quorum(context, meeting)
    figures = [_turnout(context, meeting, "group-answered")]
    if quorum.stage is MeetingStage.BEFORE:
        figures.append(quorum_sentence(quorum))
    post = post.append(Text.of("lines", lines=tuple(figures)))
    return post.append(rsvp_options(meeting))


def _new_date_post(context: Context, record: Record, news: Text, title: Value) -> Screen:
    return screen(news, Heading(title), buttons=[_open_button(context, record)])


def _explain_new_date(context: Context, record: Record, chat_id: int) -> Text | None:
    """Return the reason that was given after a chat got the card, and before its new date."""
    posts = [post for post in copies.list_posts(context, record) if post.person_id == chat_id]
    posted_at = {post.kind: post.due_at for post in posts}
    after = posted_at.get(CARD.name, context.now)
    until = posted_at.get(NEW_DATE.name, context.now)
    return describe_reason(list_last_moves(context, record, after=after, until=until), _public)


def _new_meeting_date(context: Context, meeting: Meeting) -> Screen | None:
    if meeting.cancel_reason:
        return None
    when = period(context, meeting)
    news = Text.of("group-new-meeting-date", when=when)
    return _new_date_post(context, meeting, news, _public(meeting.title))


def _new_vote_deadline(context: Context, vote: AbsenteeVote) -> Screen | None:
    if not absentee_views.list_standing(vote):  # as after its cancellation
        return None
    news = Text.of("group-new-vote-deadline", at=Deadline(vote.ends_at))
    return _new_date_post(context, vote, news, _vote_title(vote))


def _new_poll_deadline(context: Context, poll: Poll) -> Screen | None:
    if poll.cancel_reason:
        return None
    news = Text.of("group-new-poll-deadline", at=Deadline(poll.closes_at))
    return _new_date_post(context, poll, news, _public(poll.question))


def _vote_title(vote: AbsenteeVote) -> Value:
    if len(vote.ballots) == 1:
        return show_wording(vote.ballots[0], _public)
    return absentee_views.heading(vote).text


def _vote_card(context: Context, vote: AbsenteeVote) -> Screen | None:
    standing = absentee_views.list_standing(vote)
    if not standing:  # as after its cancellation
        return None

    questions: list[str | Text] = []
    for ballot in vote.ballots:
        if ballot.cancel_reason:
            questions.append(Text("group-withdrawn"))
        else:
            questions.append(show_wording(ballot, _public))
    subject = _numbered(questions) if len(questions) > 1 else None

    post = screen(
        Heading(_vote_title(vote)),
        subject,
        round_note(context, vote.ballots[0]),
        advisory_note(*standing),
    )
    if vote.stage(context.now) is MeetingStage.AFTER:
        post = post.amend_heading(summary=Text("absentee-is-over"))
        return post.append_buttons(_open_button(context, vote))
    post = post.amend_heading(
        meta=[Meta(Icon.CLOCK, Text.of("group-vote-deadline", at=Deadline(vote.ends_at)))]
    )
    if not any(ballot.is_secret for ballot in standing):
        post = post.append(_turnout(context, vote, "group-voted"))
    return post.append_buttons(_open_button(context, vote, "group-vote").as_primary())


def _meeting_outcome(context: Context, meeting: Meeting) -> Screen | None:
    """Return the post with the results or the cancellation: nobody notices an edited card."""
    if meeting.cancel_reason:
        return _meeting_card(context, meeting)
    return _results(context, meeting)


def _results(context: Context, meeting: Meeting) -> Screen | None:
    """Return the post with the results of a closed meeting or absentee vote."""
    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    published = [ballot for ballot in all_ballots if _has_public_result(meeting, ballot)]
    if not published or not meeting.closed_at:
        return None

    if meeting.is_remote:
        heading = Heading(Text("absentee-results-title"))
    else:
        heading = Heading(Text("group-meeting-results"), summary=_public(meeting.title))
    blocks: list[Block | None] = [heading]
    for ballot in published[:MAX_LINES]:
        question = show_wording(ballot, _public)
        outcome = ballots.count(context, ballot)
        result = absentee_views.short_result(_with_public_options(ballot), outcome)
        blocks.append(lines(question, round_note(context, ballot), *result))
    blocks.append(_describe_rest(published))
    return screen(*blocks, buttons=[_open_button(context, meeting)])


def _has_public_result(meeting: Meeting, ballot: Ballot) -> bool:
    """Return whether a group may see a ballot's result.

    A result from a hall waits for the signature, since staff may have mistyped a count of hands.
    """
    if not ballot.verdict or ballot.cancel_reason or ballot.is_procedural:
        return False
    return meeting.is_remote or ballot.final_at is not None


def _poll_card(context: Context, poll: Poll) -> Screen | None:
    if poll.cancel_reason:
        return None
    terms = Text("poll-is-closed")
    options = None
    if poll.is_open(context.now):
        terms = poll_views.terms_text(poll)
        options = replace(poll_views.options(_with_public_options(poll)), prompt=None, note=None)
    answers = context.store.polls.list_answers(poll.id)
    turnout = None
    if has_totals(context, poll):
        turnout = Text.of("group-answered", count=count_answered(answers), total=len(answers))
    return screen(
        Heading(_public(poll.question)),
        terms,
        options,
        turnout,
        buttons=[_open_button(context, poll)],
    )


def _poll_result(context: Context, poll: Poll) -> Screen | None:
    if poll.cancel_reason or poll.is_open(context.now):
        return None
    text = poll_views.closing_text(
        context, _with_public_options(poll), title=_public(poll.question)
    )
    return screen(text, buttons=[_open_button(context, poll)])


def _announcement(context: Context, announcement: Announcement) -> Screen | None:
    """Return an announcement whole: staff chose to post these words and files."""
    if announcement.cancel_reason or not announcement.is_sent:
        return None
    buttons = []
    if announcement.asks_acknowledgement:
        buttons.append(announcement_views.acknowledge_button(announcement, Place.NOTICE))
    return screen(
        *announcement_views.notice(context, announcement).blocks,
        Attachments(announcement.files),
        buttons=buttons,
    )


def _reached_milestone(context: Context, item: ActionItem) -> Screen | None:
    if item.state is not State.DONE or not item.is_milestone:
        return None
    cards = [post for post in copies.list_posts(context, item) if post.kind == CARD.name]
    if not cards:
        return milestone_news(context, ((Event.DONE, item),))
    card = max(cards, key=lambda post: post.due_at)
    news = ((Event.DONE, _as_first_posted(context, item, card.due_at)),)
    return _milestone_post(context, news, sent_news.repeat_next(context, card, _public))


def _as_first_posted(context: Context, item: ActionItem, posted_at: datetime) -> ActionItem:
    """Return a reached milestone with the title that its post had, unless that was erased."""
    for change in reversed(context.store.changes.list_for(Subject.of(item))):
        if change.field == milestone_forms.TEXT and change.at > posted_at and change.old_value:
            return replace(item, text=change.old_value)
    return item


def milestone_news(context: Context, news: News) -> Screen:
    """Return the post with the road map's news for everybody. It names no owner and no report."""
    return _milestone_post(context, news, milestone_notices.describe_next(context, news, _public))


def _milestone_post(context: Context, news: News, next_milestone: Text | None) -> Screen:
    blocks: list[Block | None] = []
    shown_news = news[:MAX_LINES]
    for event, items in milestone_notices.group_by_event(shown_news).items():
        caption = milestone_notices.caption(event, items)
        if len(news) == 1:
            blocks += [
                caption,
                Heading(_public(items[0].text)),
                _describe_milestone(context, event, items[0]),
            ]
            continue
        blocks.append(Heading(caption))
        for item in items:
            title = Text.of("group-milestone-line", text=_public(item.text))
            blocks.append(lines(title, _describe_milestone(context, event, item)))
    blocks.append(_describe_rest(news))
    blocks.append(next_milestone)

    button = Button(Text("roadmap-show"), url=context.app.start_link(start_code(ROADMAP)))
    if len(news) == 1:
        button = _open_button(context, news[0][1])
    return screen(*blocks, buttons=[button]).marked(Marker.MILESTONE)


def _describe_milestone(context: Context, event: Event, item: ActionItem) -> Text:
    """Return a milestone's project, and its near or new date, or its result if it is reached."""
    project = None
    if item.project:
        project = Text.of("phase-project", title=_public(item.project))
    detail = None
    if event in {Event.SOON, Event.MOVED}:
        detail = Text.of("group-milestone-due", due=item.due)
    elif event is Event.DONE and (result := milestone_notices.describe_result(context, item)):
        detail = Text.of("news-result", result=_public(context.app.in_default_language(result)))
    return lines(project, detail, milestone_notices.explain_move(context, event, item, _public))


def _is_coming_meeting(context: Context, meeting: Meeting) -> bool:
    return meeting.called_at is not None and takes_rsvps(meeting, context.now)


POSTS: Mapping[str, Posts[Any]] = {
    "meeting": Posts[Meeting](
        card=_meeting_card,
        new_date=_new_meeting_date,
        is_news=_is_coming_meeting,
        result=_meeting_outcome,
        changes_at=lambda meeting: meeting.starts_at,
    ),
    "absentee_vote": Posts[AbsenteeVote](
        card=_vote_card,
        new_date=_new_vote_deadline,
        is_news=lambda context, vote: vote.stage(context.now) is MeetingStage.RUNNING,
        result=_results,
    ),
    "poll": Posts[Poll](
        card=_poll_card,
        new_date=_new_poll_deadline,
        is_news=lambda context, poll: poll.is_open(context.now),
        result=_poll_result,
        useful_until=result_useful_until,
    ),
    "announcement": Posts[Announcement](
        card=_announcement,
        is_news=lambda _context, _announcement: True,
        is_for=lambda announcement, chat: chat.id in announcement.group_ids,
    ),
    "action_item": Posts[ActionItem](
        card=_reached_milestone,
        is_news=lambda _context, _item: False,  # see `services.post_milestone_news`
        is_for=lambda _item, chat: chat.body_id == ASSEMBLY_ID,
    ),
}
"""The allow-list, by type of record."""


def build(context: Context, record: Record, chat_id: int, kind: str) -> Screen | None:
    """Return what a chat's post of this `MessageKind` should show now; None if it should go."""
    posts = POSTS[Subject.of(record).type]
    chat = context.store.group_chats.get(chat_id)
    if not posts.is_for(record, chat):
        return None
    builders = {CARD.name: posts.card, RESULT.name: posts.result, NEW_DATE.name: posts.new_date}
    post = builders[kind](context, record)
    if post is None:
        return None
    if kind == NEW_DATE.name and (reason := _explain_new_date(context, record, chat_id)):
        post = post.append(reason)
    return post.marked(marker_of(context, type_of(context, record)))
