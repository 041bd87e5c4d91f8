"""A ballot that is prepared, opened or closed: what organisers see, and what voters are told."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime

from bot.ballots import callbacks
from bot.ballots.closing.rules import is_repeatable
from bot.ballots.opening.rules import AT_MEETING, Slot
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import (
    described,
    more_about,
    question_of,
    to_list,
    turnout,
    would_vote,
)
from bot.ballots.results.views import span
from bot.ballots.voting.views import choice_buttons, until
from bot.meetings.callbacks import AddItems, Manage
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus
from bot.meetings.overview.views import agenda_line
from bot.ui.forms.engine import Draft
from bot.ui.forms.views import Answer, Resume
from bot.ui.pagination import numbered, short
from bot.ui.screen import Button, Screen, Text, screen


def which_meeting(draft: Draft, ahead: Sequence[Meeting]) -> Screen:
    """Ask at which of several meetings a ballot is to open."""
    rows = [
        [
            Button(
                Text.of("ballot-meeting-line", at=m.plan.starts, title=short(m.title)),
                Answer(draft.version, f"{AT_MEETING}:{m.id}"),
            )
        ]
        for m in ahead
    ]
    return screen(Text("ballot-which-meeting"), buttons=[*rows, [_to_question(draft)]])


def which_item(draft: Draft, meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Ask at which item of the agenda a ballot is to open."""
    rows = [
        [
            Button(
                Text.of("ballot-item-line", item=item.number, title=short(item.title)),
                Answer(draft.version, Slot(meeting.id, item.number, meeting.plan.starts).answer),
            )
        ]
        for item in items
    ]
    said = Text.of("ballot-which-item", at=meeting.plan.starts, title=meeting.title)
    return screen(said, buttons=[*rows, [_to_question(draft)]])


def _to_question(draft: Draft) -> Button:
    return Button(Text("form-back"), Resume(draft.subject, draft.form))


def prepared_at(ballot: Ballot, eligible: int, meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Show a ballot that waits for a meeting; it can be opened while registration is open."""
    is_open = meeting.status is MeetingStatus.REGISTRATION
    call = (
        [Button(Text("ballot-call-now"), callbacks.PutToVote(ballot.id, meeting.id))]
        if is_open
        else []
    )
    return screen(
        Text("ballot-prepared-now" if is_open else "ballot-prepared-at"),
        *described(ballot, eligible),
        *([] if is_open else _where(ballot, eligible, meeting, items)),
        buttons=[call, *_changes(ballot), [_run(meeting.id)], to_list()],
    )


def _where(ballot: Ballot, eligible: int, meeting: Meeting, items: Sequence[Item]) -> list[Text]:
    """Say at which item of a meeting to come it opens, and who could vote there."""
    place = Text.of("ballot-place", at=meeting.plan.starts, title=meeting.title)
    item = [agenda_line(item) for item in items if item.number == ballot.item]
    who = (until(ballot), would_vote(eligible))
    return [Text.of("lines", lines=(place, *item)), Text.of("lines", lines=who)]


def sure_to_put(ballot: Ballot, meeting_id: int, *, present: int, eligible: int) -> Screen:
    """Ask before a ballot opens that could have no result, with so few at the meeting."""
    said = Text.of("ballot-put-sure", title=ballot.title, present=present, eligible=eligible)
    yes = Button(Text("ballot-put-yes"), callbacks.PutWithoutQuorum(ballot.id, meeting_id))
    return screen(said, buttons=[[yes], [_run(meeting_id)]])


def at_meeting(ballot: Ballot, present: int) -> Text:
    """Say in one line how a ballot of a meeting stands."""
    named = {"item": ballot.item, "number": ballot.number, "title": ballot.title}
    if not ballot.is_opened:
        return Text.of("ballot-item-waits", **named)
    if not ballot.verdict:
        return Text.of("ballot-item-open", **named, turnout=turnout(ballot, present))
    return Text.of("ballot-item-over", **named, verdict=Text(f"verdict-{ballot.verdict}"))


def next_about(
    ballot: Ballot, meeting: Meeting, present: int, *, is_repeated: bool
) -> list[list[Button]]:
    """Return rows of what organisers may do about a ballot of a meeting that goes on.

    While votes are missing they are entered, then the ballot is closed. One without a decision may
    be put again, unless that was done.
    """
    named = {"item": ballot.item, "title": short(ballot.title)}
    if ballot.verdict or ballot.closed_at:
        again = Button(Text.of("ballot-repeat-at-item", **named), callbacks.Repeat(ballot.id))
        return [[again]] if is_repeatable(ballot.verdict) and not is_repeated else []
    if ballot.is_opened:
        hands = Button(Text("hands-button"), callbacks.OpenHands(ballot.id))
        close = Button(Text("ballot-close"), callbacks.AskToCloseBallot(ballot.id))
        order = [[hands], [close]] if ballot.took_part < present else [[close], [hands]]
        return [*order, look_at(ballot)]
    if ballot.called_at is not None:
        return [look_at(ballot)]
    put = Button(Text.of("ballot-put", **named), callbacks.PutToVote(ballot.id, meeting.id))
    return [[put]]


def look_at(ballot: Ballot) -> list[Button]:
    """Lead to the card of a ballot, or to its result."""
    opens = callbacks.OpenBallot if ballot.is_opened else callbacks.OpenPrepared
    label = Text.of("ballot-look", item=ballot.item, title=short(ballot.title))
    return [Button(label, opens(ballot.id))]


def released(ballot: Ballot, meeting: Meeting) -> Screen:
    """Tell the organisers that a ballot was not opened at its meeting."""
    button = Button(Text("ballot-open-card"), callbacks.OpenPrepared(ballot.id))
    state = "cancelled" if meeting.status is MeetingStatus.CANCELLED else "closed"
    said = Text.of("ballot-released", title=ballot.title, meeting=meeting.title, state=state)
    return screen(said, buttons=[[button]])


def _run(meeting_id: int) -> Button:
    return Button(Text("meeting-manage"), Manage(meeting_id))


def _changes(ballot: Ballot) -> list[list[Button]]:
    change = Button(Text("ballot-change"), callbacks.ChangePrepared(ballot.id))
    return [[change, Button(Text("ballot-discard"), callbacks.AskToDiscard(ballot.id))]]


def prepared(ballot: Ballot, eligible: int, *, off: Sequence[date]) -> Screen:
    """Show a ballot with how many could vote now and what would count as adopted.

    `off` are the official days off on which it would be open.
    """
    opens = Text.of("ballot-opens-at", at=ballot.opens_at) if ballot.opens_at else None
    times = Text.of(
        "ballot-times", opens=opens or Text("ballot-opens-when-called"), until=until(ballot)
    )
    word = "ballot-call-at" if ballot.opens_at else "ballot-call-now"
    call = Button(Text(word), callbacks.CallBallot(ballot.id))
    return screen(
        Text("ballot-prepared"),
        *described(ballot, eligible),
        Text.of("lines", lines=(times, would_vote(eligible))),
        *([Text.of("ballot-days-off", days=span(off))] if off else []),
        buttons=[[call], *_changes(ballot), to_list()],
    )


def sure_to_discard(ballot: Ballot) -> Screen:
    yes = Button(Text("ballot-discard-yes"), callbacks.Discard(ballot.id))
    no = Button(Text("ballot-back"), callbacks.OpenPrepared(ballot.id))
    return screen(Text.of("ballot-discard-sure", title=ballot.title), buttons=[[yes], [no]])


def discarded(ballot: Ballot) -> Screen:
    said = Text.of("ballot-discard-done", title=ballot.title)
    return screen(said, buttons=[to_list()])


def called(ballot: Ballot, *, now: datetime) -> Screen:
    """Say that it is open, or when it opens."""
    show = Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id))
    if ballot.meeting_id:
        show = Button(Text("ballot-progress"), callbacks.OpenBallot(ballot.id))
        said = Text.of("ballot-called-at", title=ballot.title, item=ballot.item)
        return screen(said, buttons=[[show], [_run(ballot.meeting_id)]])
    key = "ballot-called-now" if ballot.opens_at == now else "ballot-called"
    said = Text.of(key, title=ballot.title, at=ballot.opens_at, until=until(ballot))
    return screen(said, buttons=[[show], to_list()])


def opened(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Put the question to a person who votes for these organisations: one press is a choice."""
    who = Text("ballot-who-votes-there" if ballot.meeting_id else "ballot-who-votes")
    return screen(
        *question_of(ballot, "ballot-opened", voters=len(names)),
        Text.of("lines", lines=(until(ballot), who)),
        buttons=[*choice_buttons(ballot, names), more_about(ballot)],
    )


def not_opened(ballot: Ballot, why: Text) -> Screen:
    """Tell the organisers that a ballot could not open, and why."""
    button = Button(Text("ballot-open-card"), callbacks.OpenPrepared(ballot.id))
    return screen(Text.of("ballot-not-opened", title=ballot.title, why=why), buttons=[[button]])


def move_button(meeting: Meeting) -> Button:
    return Button(Text("motion-button"), callbacks.Move(meeting.id))


def which_item_motions(meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Ask at which item it is decided."""
    lines, rows = numbered(
        [Text.of("as-is", text=item.title) for item in items],
        [callbacks.MoveAt(meeting.id, item.number) for item in items],
        first=1,
    )
    add = Button(Text("agenda-add"), AddItems(meeting.id))
    back = Button(Text("form-back"), Manage(meeting.id))
    return screen(Text("motion-which-item"), lines, buttons=[*rows, [add], [back]])
