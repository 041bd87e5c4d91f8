"""The list of ballots, and the card of one before its end."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.ballots import callbacks
from bot.ballots.closing.rules import is_extendable
from bot.ballots.counting.rules import what_decides
from bot.ballots.legal_form_guide.views import to_ballot
from bot.ballots.opening.rules import may_close_by_hand
from bot.ballots.overview.rules import Ballot
from bot.ballots.results.views import force_of
from bot.ballots.voting.views import Seat, check_button, option_text, seat_buttons, seat_line, until
from bot.home.menu.views import menu_button
from bot.meetings.callbacks import Manage, OpenMeeting
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import silent_button, whom_to_phone
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.pagination import Page, short, with_numbers
from bot.ui.pending_responses import Matter
from bot.ui.rendering import room, width
from bot.ui.screen import Button, Screen, Tappable, Text, pages, screen
from bot.ui.sharing import take

_SHORT = 12


def ballots(
    found: Sequence[Ballot], page: Page, *, prepared: Sequence[Ballot] | None = None
) -> Screen:
    """List the ballots by their numbers; one has its number once it is open, before that its name.

    `prepared` are those that only organisers see, who may also add one.
    """
    opened = [b for b in found if b.is_opened]
    said, rows = with_numbers(
        [_list_line(b, b.title) for b in opened],
        [callbacks.OpenBallot(b.id) for b in opened],
        [b.number for b in opened],
    )
    to_come = [*(prepared or ()), *(b for b in found if not b.is_opened)]
    lines = (*(_list_line(b, b.title) for b in to_come), *([said] if opened else []))
    rows = [*([Button(_list_line(b, short(b.title)), _to(b))] for b in to_come), *rows]
    rows.append(pages(page.number, is_more=page.is_more, to=callbacks.OpenBallots))
    if prepared is not None:
        rows.append([Button(Text("ballot-new"), callbacks.Prepare())])
    register = Button(Text("ballot-decisions"), callbacks.OpenRegister(0))
    rows += [[register, Button(Text("ballot-guide"), callbacks.OpenGuide())], [menu_button()]]
    head = (
        [Text("ballots-list"), Text.of("lines", lines=lines)] if lines else [Text("ballots-none")]
    )
    return screen(*head, buttons=rows)


def _to(ballot: Ballot) -> Callback:
    return (
        callbacks.OpenBallot(ballot.id) if ballot.called_at else callbacks.OpenPrepared(ballot.id)
    )


def _list_line(ballot: Ballot, title: str) -> Text:
    if ballot.called_at is None:
        return Text.of("ballot-prepared-line", title=title)
    state = "ahead" if not ballot.is_opened else "over" if ballot.closed_at else "open"
    return Text.of("ballot-list-line", state=state, title=title)


def card(
    ballot: Ballot, seats: Sequence[Seat], *, is_over: bool, present: int, eligible: int
) -> Screen:
    """Show a ballot that is to open, is open or waits to be counted; never a result before the end.

    `present` is how many of the roll are at the meeting, `eligible` how many may vote, before the
    opening as of today. The rules of counting are a press away.
    """
    lines = tuple(seat_line(ballot, seat) for seat in seats)
    voters = sum(seat.why_not is None for seat in seats)
    return screen(
        *question_of(ballot, voters=voters),
        *_when(ballot, is_over=is_over, present=present),
        *([] if ballot.is_opened else [would_vote(eligible)]),
        *((Text.of("lines", lines=lines),) if lines else ()),
        buttons=[
            *seat_buttons(ballot, seats),
            more_about(ballot),
            *_meeting(ballot),
            to_list(ballot),
        ],
    )


def rules(ballot: Ballot, eligible: int) -> Screen:
    """Show what counts as adopted, what force the decision has, and who may vote."""
    return screen(
        Text.of("ballot-rules-of", title=ballot.title),
        *_options(ballot),
        *decided_by(ballot, eligible),
        Text("ballot-roll") if ballot.is_opened else would_vote(eligible),
        buttons=[[check_button(ballot)] if ballot.is_opened else [], [to_ballot(ballot.id)]],
    )


def checked(ballot: Ballot, *, is_unchanged: bool) -> Screen:
    """Say whether the ballot is still that of its opening, with the checksum to compare."""
    state = "same" if is_unchanged else "changed"
    text = Text.of("ballot-checked", state=state, checksum=ballot.roll_hash[:_SHORT])
    return screen(text, buttons=[[to_ballot(ballot.id)]])


def for_organisers(shown: Screen, ballot: Ballot, lost: Sequence[Contact]) -> Screen:
    """Add to a card what an organiser may do, and whom of the silent the bot cannot write to."""
    question, *others = shown.paragraphs
    shown = replace(shown, paragraphs=(question, *whom_to_phone(lost), *others))
    shown = with_row(shown, take(callbacks.TakeLetter(ballot.id)))
    if not ballot.is_opened:
        return with_row(shown, Button(Text("ballot-call-off"), callbacks.CallOff(ballot.id)))
    if ballot.closed_at is not None:
        return shown
    shown = for_office(shown, ballot, may_enter=True)
    for button in extend_row(ballot):
        shown = with_row(shown, button)
    if may_close_by_hand(ballot):
        return with_row(shown, Button(Text("ballot-close"), callbacks.AskToCloseBallot(ballot.id)))
    if not ballot.took_part:
        return with_row(shown, Button(Text("ballot-take-back"), callbacks.AskToTakeBack(ballot.id)))
    return shown


def extend_row(ballot: Ballot) -> list[Button]:
    """Return the button for a ballot that lacks a quorum."""
    return (
        [Button(Text("ballot-extend"), callbacks.AskToExtend(ballot.id))]
        if is_extendable(ballot)
        else []
    )


def for_office(shown: Screen, ballot: Ballot, *, may_enter: bool) -> Screen:
    """Add to the card of an open ballot who has not voted, and where votes are entered."""
    shown = with_row(shown, silent_button(Matter.BALLOT, ballot.id, "ballot-silent-button"))
    return with_row(shown, hands_button(ballot)) if may_enter else shown


def hands_button(ballot: Ballot) -> Button:
    label = "hands-button" if ballot.meeting_id else "hands-remote-button"
    return Button(Text(label), callbacks.OpenHands(ballot.id))


def with_row(shown: Screen, button: Button) -> Screen:
    """Set a button above the last row of a screen."""
    return replace(shown, buttons=(*shown.buttons[:-1], (button,), *shown.buttons[-1:]))


def described(ballot: Ballot, eligible: int) -> tuple[Text, ...]:
    """Return the question, its options, and what will count as adopted."""
    return (*question_of(ballot), Text.of("lines", lines=decided_by(ballot, eligible)))


def question_of(ballot: Ballot, head: str = "", *, voters: int = 0) -> tuple[Text, ...]:
    """Return the question with its options, unless the buttons below say them in full.

    `head` is the sentence that names the ballot, usually by its number. `voters` are the
    organisations for which the reader votes now: the buttons of one are the options.
    """
    usual = "ballot-head" if ballot.is_opened else "ballot-head-ahead"
    named = {"number": ballot.number, "title": ballot.title, "question": Tappable(ballot.question)}
    is_on_buttons = voters == 1 and all(width(o.title) <= room(1) for o in ballot.options)
    return (
        Text.of(head or usual, **named),
        *((Text.of("ballot-at-item", item=ballot.item),) if ballot.meeting_id else ()),
        *(() if is_on_buttons else _options(ballot)),
    )


def _options(ballot: Ballot) -> tuple[Text, ...]:
    listed = tuple(Text.of("ballot-option", option=option_text(o)) for o in ballot.options)
    return (Text.of("lines", lines=listed),) if listed else ()


def decided_by(ballot: Ballot, eligible: int) -> tuple[Text, ...]:
    """Return what will count as adopted, and what force the decision has."""
    key, values = what_decides(
        ballot.kind,
        ballot.terms,
        eligible=eligible,
        options=len(ballot.options),
        at_meeting=ballot.meeting_id is not None,
    )
    return Text(key, values), force_of(ballot)


def _when(ballot: Ballot, *, is_over: bool, present: int) -> tuple[Text, ...]:
    if not ballot.is_opened:
        return (Text.of("ballot-opens", at=ballot.opens_at, until=until(ballot)),)
    if is_over:
        return (Text("ballot-being-counted"),)
    is_open = Text.of("ballot-is-open", until=until(ballot))
    return (Text.of("lines", lines=(is_open, turnout(ballot, present))),)


def would_vote(eligible: int) -> Text:
    """Say how many could vote if the ballot opened now."""
    return Text.of("ballot-would-vote", count=eligible)


def turnout(ballot: Ballot, present: int) -> Text:
    """Say how many have voted; at a meeting also how many are present."""
    numbers = {"took_part": ballot.took_part, "eligible": ballot.eligible}
    if ballot.meeting_id is None:
        return Text.of("ballot-turnout", **numbers)
    return Text.of("ballot-turnout-at-meeting", **numbers, present=present)


def more_about(ballot: Ballot) -> list[Button]:
    """Return the buttons that lead to the rules, and for legal forms to the guide."""
    rules_button = Button(Text("ballot-more"), callbacks.OpenRules(ballot.id))
    guide = Button(Text("ballot-guide"), callbacks.OpenGuideFor(ballot.id))
    return [rules_button, guide] if ballot.is_on_legal_form else [rules_button]


def _meeting(ballot: Ballot) -> list[list[Button]]:
    """Lead to the meeting, where organisations register before they vote."""
    if ballot.meeting_id is None:
        return []
    return [[Button(Text("meeting-open"), OpenMeeting(ballot.meeting_id))]]


def to_running(ballot: Ballot) -> list[Button]:
    """Lead an organiser back to the meeting at which a ballot is held."""
    return [Button(Text("meeting-manage"), Manage(ballot.meeting_id))] if ballot.meeting_id else []


def to_list(ballot: Ballot | None = None) -> list[Button]:
    """Return the last row of most screens about a ballot."""
    back = callbacks.BackToBallots(ballot.id) if ballot else callbacks.OpenBallots(0)
    return [Button(Text("ballots-back"), back), menu_button()]


def unvoted(ballot: Ballot, name: str) -> Task:
    """Return the row of the desk for a ballot in which an organisation has not voted."""
    text = Text.of("desk-ballot", number=ballot.number, title=ballot.title, name=name)
    button = Button(Text.of("desk-vote", number=ballot.number), callbacks.OpenBallot(ballot.id))
    return Task(ballot.closes_at, text, button)


def to_open(ballot: Ballot) -> Task:
    """Return the row of a ballot that opens soon, for an organisation that was just accepted."""
    text = Text.of("desk-ballot-ahead", title=ballot.title, at=ballot.opens_at)
    return Task(None, text, Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id)))
