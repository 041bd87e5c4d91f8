"""Screens and notices for creating, previewing and opening a ballot."""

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
    """Ask, within the ballot form, at which meeting the ballot will be held."""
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
    """Ask, within the ballot form, which agenda item the ballot belongs to."""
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
    """Preview an unpublished ballot; offer to open it if its meeting is in progress."""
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
    place = Text.of("ballot-place", at=meeting.plan.starts, title=meeting.title)
    item = [agenda_line(item) for item in items if item.number == ballot.item]
    who = (until(ballot), would_vote(eligible))
    return [Text.of("lines", lines=(place, *item)), Text.of("lines", lines=who)]


def sure_to_put(ballot: Ballot, meeting_id: int, *, present: int, eligible: int) -> Screen:
    """Ask whether to open a ballot although too few organisations are present."""
    said = Text.of("ballot-put-sure", title=ballot.title, present=present, eligible=eligible)
    yes = Button(Text("ballot-put-yes"), callbacks.PutWithoutQuorum(ballot.id, meeting_id))
    return screen(said, buttons=[[yes], [_run(meeting_id)]])


def at_meeting(ballot: Ballot, present: int) -> Text:
    """Summarise a meeting's ballot: waiting, open with its turnout, or its verdict."""
    named = {"item": ballot.item, "number": ballot.number, "title": ballot.title}
    if not ballot.is_opened:
        return Text.of("ballot-item-waits", **named)
    if not ballot.verdict:
        return Text.of("ballot-item-open", **named, turnout=turnout(ballot, present))
    return Text.of("ballot-item-over", **named, verdict=Text(f"verdict-{ballot.verdict}"))


def next_about(
    ballot: Ballot, meeting: Meeting, present: int, *, is_repeated: bool
) -> list[list[Button]]:
    """Return the organiser's buttons for a ballot during its meeting.

    Depending on its state: put to the vote; enter votes and close (entry first while fewer than
    `present` have voted); or repeat, if nothing was decided and it is not yet repeated.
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
    """Return a row with one button that shows the ballot's preview, card or result."""
    opens = callbacks.OpenBallot if ballot.is_opened else callbacks.OpenPrepared
    label = Text.of("ballot-look", item=ballot.item, title=short(ballot.title))
    return [Button(label, opens(ballot.id))]


def released(ballot: Ballot, meeting: Meeting) -> Screen:
    """Build the organisers' notice that a meeting ended or was cancelled without this ballot."""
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
    """Preview an unpublished ballot without a meeting; offer to publish, edit or discard it.

    Args:
        eligible: How many organisations could vote if it opened now.
        holidays: Official days off within the voting period, shown as a warning.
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
    """Confirm to the organiser that the ballot is open, or say when it will open."""
    show = Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id))
    if ballot.meeting_id:
        show = Button(Text("ballot-progress"), callbacks.OpenBallot(ballot.id))
        said = Text.of("ballot-called-at", title=ballot.title, item=ballot.item)
        return screen(said, buttons=[[show], [_run(ballot.meeting_id)]])
    key = "ballot-called-now" if ballot.opens_at == now else "ballot-called"
    said = Text.of(key, title=ballot.title, at=ballot.opens_at, until=until(ballot))
    return screen(said, buttons=[[show], to_list()])


def opened(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build the invitation to vote, with the question, deadline and voting buttons.

    Args:
        names: Names of the organisations that the recipient votes for, by id.
    """
    who = Text("ballot-who-votes-there" if ballot.meeting_id else "ballot-who-votes")
    return screen(
        *question_of(ballot, "ballot-opened", voters=len(names)),
        Text.of("lines", lines=(until(ballot), who)),
        buttons=[*choice_buttons(ballot, names), more_about(ballot)],
    )


def not_opened(ballot: Ballot, why: Text) -> Screen:
    """Build the organisers' notice that a scheduled ballot could not open."""
    button = Button(Text("ballot-open-card"), callbacks.OpenPrepared(ballot.id))
    return screen(Text.of("ballot-not-opened", title=ballot.title, why=why), buttons=[[button]])


def move_button(meeting: Meeting) -> Button:
    return Button(Text("motion-button"), callbacks.Move(meeting.id))


def which_item_motions(meeting: Meeting, items: Sequence[Item]) -> Screen:
    """Ask which agenda item a motion belongs to."""
    lines, rows = numbered(
        [Text.of("as-is", text=item.title) for item in items],
        [callbacks.MoveAt(meeting.id, item.number) for item in items],
        first=1,
    )
    add = Button(Text("agenda-add"), AddItems(meeting.id))
    back = Button(Text("form-back"), Manage(meeting.id))
    return screen(Text("motion-which-item"), lines, buttons=[*rows, [add], [back]])
