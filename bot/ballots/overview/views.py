"""The ballot list, the ballot card, and texts and buttons shared by ballot screens."""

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
    """List a page of ballots: upcoming ones by title, opened ones by number.

    Args:
        unpublished: Ballots that only organisers see. None also hides the "New ballot" button.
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
    """Show a published, uncounted ballot with the user's votes and voting buttons.

    Only the turnout is shown, never interim results.

    Args:
        is_over: Whether voting has ended and the count is pending.
        present: How many organisations on the roll are checked in at the meeting.
        eligible: How many could vote if the ballot opened now.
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
    """Show the quorum, the required majority, the legal force and who may vote."""
    return screen(
        Text.of("ballot-rules-of", title=ballot.title),
        *_options(ballot),
        *decided_by(ballot, eligible),
        Text("ballot-roll") if ballot.is_opened else would_vote(eligible),
        buttons=[[check_button(ballot)] if ballot.is_opened else [], [to_ballot(ballot.id)]],
    )


def checked(ballot: Ballot, *, is_unchanged: bool) -> Screen:
    """Report whether the ballot is unchanged since its opening, with a short checksum."""
    state = "same" if is_unchanged else "changed"
    text = Text.of("ballot-checked", state=state, checksum=ballot.roll_hash[:_SHORT])
    return screen(text, buttons=[[to_ballot(ballot.id)]])


def for_organisers(shown: Screen, ballot: Ballot, lost: Sequence[Contact]) -> Screen:
    """Extend a ballot card with the organiser's buttons and the contacts to phone."""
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
    """Return a row with the "Extend" button; empty if the ballot cannot be extended."""
    return (
        [Button(Text("ballot-extend"), callbacks.AskToExtend(ballot.id))]
        if is_extendable(ballot)
        else []
    )


def for_office(shown: Screen, ballot: Ballot, *, may_enter: bool) -> Screen:
    """Add a button that lists non-voters and, if `may_enter`, one for entering votes."""
    shown = with_row(shown, silent_button(Matter.BALLOT, ballot.id, "ballot-silent-button"))
    return with_row(shown, hands_button(ballot)) if may_enter else shown


def hands_button(ballot: Ballot) -> Button:
    """Return the button with which staff enter votes cast outside the bot."""
    label = "hands-button" if ballot.meeting_id else "hands-remote-button"
    return Button(Text(label), callbacks.OpenHands(ballot.id))


def with_row(shown: Screen, button: Button) -> Screen:
    """Return the screen with the button in a new row above the last one."""
    return replace(shown, buttons=(*shown.buttons[:-1], (button,), *shown.buttons[-1:]))


def described(ballot: Ballot, eligible: int) -> tuple[Text, ...]:
    """Return the question, its options, the adoption rule and the legal force."""
    return (*question_of(ballot), Text.of("lines", lines=decided_by(ballot, eligible)))


def question_of(ballot: Ballot, head: str = "", *, voters: int = 0) -> tuple[Text, ...]:
    """Return the heading with the question, the agenda item if any, and the options.

    Args:
        heading_key: Locale key that replaces the default heading.
        votable_count: For how many organisations the user can vote. With exactly one, the options
            appear as buttons and are omitted here if they fit.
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
    """Return one line on the quorum and majority, and one on the decision's legal force."""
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
    """State how many organisations could vote if the ballot opened now."""
    return Text.of("ballot-would-vote", count=eligible)


def turnout(ballot: Ballot, present: int) -> Text:
    """State how many of the roll have voted and, at a meeting, how many are present."""
    numbers = {"took_part": ballot.took_part, "eligible": ballot.eligible}
    if ballot.meeting_id is None:
        return Text.of("ballot-turnout", **numbers)
    return Text.of("ballot-turnout-at-meeting", **numbers, present=present)


def more_about(ballot: Ballot) -> list[Button]:
    """Return a button to the voting rules, plus one to the guide in a legal-form ballot."""
    rules_button = Button(Text("ballot-more"), callbacks.OpenRules(ballot.id))
    guide = Button(Text("ballot-guide"), callbacks.OpenGuideFor(ballot.id))
    return [rules_button, guide] if ballot.is_on_legal_form else [rules_button]


def _meeting(ballot: Ballot) -> list[list[Button]]:
    """Return a link to the meeting, where organisations check in before voting."""
    if ballot.meeting_id is None:
        return []
    return [[Button(Text("meeting-open"), OpenMeeting(ballot.meeting_id))]]


def to_running(ballot: Ballot) -> list[Button]:
    """Return a row with the "Run the meeting" button; empty if there is no meeting."""
    return [Button(Text("meeting-manage"), Manage(ballot.meeting_id))] if ballot.meeting_id else []


def to_list(ballot: Ballot | None = None) -> list[Button]:
    """Return buttons to the ballot list (at the page with `ballot`, if given) and the menu."""
    back = callbacks.BackToBallots(ballot.id) if ballot else callbacks.OpenBallots(0)
    return [Button(Text("ballots-back"), back), menu_button()]


def unvoted(ballot: Ballot, name: str) -> Task:
    """Return the task to vote for an organisation, due at the ballot's deadline."""
    text = Text.of("desk-ballot", number=ballot.number, title=ballot.title, name=name)
    button = Button(Text.of("desk-vote", number=ballot.number), callbacks.OpenBallot(ballot.id))
    return Task(ballot.closes_at, text, button)


def to_open(ballot: Ballot) -> Task:
    """Return a task without a deadline that says when the ballot opens."""
    text = Text.of("desk-ballot-ahead", title=ballot.title, at=ballot.opens_at)
    return Task(None, text, Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id)))
