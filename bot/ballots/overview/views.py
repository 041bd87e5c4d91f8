"""The ballot list, the ballot card, and texts and buttons shared by ballot screens."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.rules import can_close_manually, is_extendable
from bot.ballots.cluster_rules.views import details_label, weaker_terms_lines
from bot.ballots.overview.rules import Ballot, Procedure, is_open_at
from bot.ballots.quorum_and_counting.rules import Verdict, describe_adoption_rule
from bot.ballots.results.views import legal_force_text
from bot.ballots.voting.rules import BallotSeat
from bot.ballots.voting.secrecy_views import publicity_text
from bot.ballots.voting.views import (
    ballot_button,
    ballot_list_button,
    ballot_text,
    deadline_text,
    marking_hint,
    option_text,
    seat_buttons,
    seat_line,
    verdict_text,
    verify_button,
)
from bot.home.menu.views import menu_button
from bot.meetings.callbacks import ManageMeeting, ShowMeeting
from bot.people.non_responders.views import non_responders_button
from bot.ui.callbacks import Callback
from bot.ui.chat_layout import label_width, max_label_width
from bot.ui.feature import Task
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Linkified,
    Progress,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    screen,
)

_COLUMNS = ("table-vote-ballot", "ballot-status", "ballot-took-part", "table-decision-number")


def ballot_list_screen(
    ids: Sequence[int],
    load: Callable[[int], Ballot],
    now: datetime,
    *,
    may_create: bool,
    may_poll: bool,
) -> Screen:
    create = Button(Text("ballot-new"), callbacks.CreateBallot()).as_primary()
    return screen(
        Heading(Text("ballots-list")),
        Table(ids, lambda ballot_id: _ballot_row(load(ballot_id), now), _COLUMNS, main_columns=2),
        None if ids else Text("ballots-none"),
        buttons=[
            create if may_create else None,
            Button(Text("poll-new"), callbacks.CreatePoll()) if may_poll else None,
            Button(Text("ballot-decisions"), callbacks.ShowDecisions()),
            Button(Text("ballot-guide"), callbacks.ShowGuide()),
            menu_button(),
        ],
        source=callbacks.ShowBallots(),
    )


def open_ballots_screen(ballots: Sequence[Ballot], now: datetime) -> Screen:
    def to_row(ballot: Ballot) -> Row:
        turnout = Text.of("ballot-turnout", took_part=ballot.took_part, eligible=ballot.eligible)
        progress = Progress(turnout, ballot.took_part, ballot.eligible)
        return Row(ballot.title, (_list_status(ballot, now), progress), _link(ballot))

    return screen(
        Heading(Text("ballots-open")),
        Table(ballots, to_row),
        buttons=[ballot_list_button()],
        source=callbacks.ShowOpenBallots(),
    )


def _link(ballot: Ballot) -> Callback:
    if ballot.is_poll:
        return callbacks.ShowPoll(ballot.id)
    return (callbacks.ShowBallot if ballot.called_at else callbacks.ManageBallot)(ballot.id)


def _ballot_row(ballot: Ballot, now: datetime) -> Row:
    turnout = _share_of_roll(ballot, ballot.took_part)
    return Row(
        ballot.title, (_list_status(ballot, now), turnout, ballot.number or None), _link(ballot)
    )


def _list_status(ballot: Ballot, now: datetime) -> Status:
    if not ballot.is_poll:
        return _status(ballot, now)
    if ballot.closes_at and is_open_at(ballot, now):
        return Status(Text.of("poll-status-open", at=ShortTime(ballot.closes_at, now)), "active")
    return Status(Text("poll-status-closed"))


def _status(ballot: Ballot, now: datetime) -> Status:
    if ballot.verdict:
        is_adopted = ballot.verdict == Verdict.ADOPTED and not ballot.is_provisional
        return Status(verdict_text(ballot, ballot.verdict), "good" if is_adopted else "warning")
    if ballot.called_at is None or ballot.opens_at is None:
        return Status(Text("ballot-status-draft"))
    if not ballot.has_opened:
        return Status(Text.of("ballot-status-scheduled", at=ShortTime(ballot.opens_at, now)))
    if not is_open_at(ballot, now):
        key = "ballot-status-stopped" if ballot.is_stopped else "ballot-status-counting"
        return Status(Text(key))
    until = ballot.closes_at and Text.of(
        "ballot-status-open-until", at=ShortTime(ballot.closes_at, now)
    )
    return Status(until or Text("ballot-status-open"), "active")


def _share_of_roll(ballot: Ballot, count: int) -> Progress | None:
    text = Text.of("ballot-share", count=count, total=ballot.eligible)
    return Progress(text, count, ballot.eligible) if ballot.has_opened else None


def ballot_card_screen(
    ballot: Ballot, seats: Sequence[BallotSeat], now: datetime, *, present: int, eligible: int
) -> Screen:
    """Show a published, uncounted ballot with the user's votes and voting buttons.

    Only the turnout is shown, never interim results.

    Args:
        present: How many organisations on the roll are checked in at the meeting.
        eligible: How many could vote if the ballot opened now.
    """
    facts = {
        "ballot-status": _status(ballot, now),
        "ballot-voted": None if ballot.is_on_paper else _share_of_roll(ballot, ballot.took_part),
        "ballot-present": _share_of_roll(ballot, present) if ballot.meeting_id else None,
    }
    meeting = Button(Text("meeting-open"), ShowMeeting(ballot.meeting_id or 0))
    return screen(
        *question_blocks(
            ballot, votable_count=sum(seat.refusal is None for seat in seats), is_card=True
        ),
        Facts(facts),
        *weaker_terms_lines(ballot),
        *(() if ballot.has_opened else (deadline_text(ballot), eligible_count_text(eligible))),
        *(seat_line(ballot, seat) for seat in seats),
        buttons=[
            *seat_buttons(ballot, seats),
            *details_buttons(ballot),
            meeting if ballot.meeting_id else None,
            ballot_list_button(),
        ],
        source=callbacks.ShowBallot(ballot.id),
    )


def ballot_rules_screen(ballot: Ballot, eligible: int) -> Screen:
    """Show the quorum, the required majority, the legal force and who may vote."""
    return screen(
        Heading(Text("ballot-rules-of")),
        *adoption_rule_lines(ballot, eligible),
        Text("ballot-roll") if ballot.has_opened else None,
        Text("ballot-secret-limits") if ballot.procedure is Procedure.SECRET else None,
        buttons=[
            verify_button(ballot) if ballot.has_opened else None,
            back_to_ballot_button(ballot.id),
        ],
        source=callbacks.ShowBallotRules(ballot.id),
    )


def organiser_buttons(ballot: Ballot, now: datetime) -> list[Button]:
    """Return what an organiser can do with a published ballot that is not counted yet."""
    if not ballot.has_opened:
        return [Button(Text("ballot-unschedule"), callbacks.CancelOpening(ballot.id))]
    if not is_open_at(ballot, now):
        return []
    buttons = [*turnout_buttons(ballot, may_enter=True), extend_button(ballot)]
    if can_close_manually(ballot):
        close = Button(Text("ballot-close"), callbacks.AskToCloseBallot(ballot.id))
        buttons.append(close.as_primary())
    elif not ballot.took_part:
        buttons.append(ask_to_withdraw_button(ballot))
    return [button for button in buttons if button]


def extend_button(ballot: Ballot) -> Button | None:
    button = Button(Text("ballot-extend"), callbacks.AskToExtendBallot(ballot.id))
    return button if is_extendable(ballot) else None


def turnout_buttons(ballot: Ballot, *, may_enter: bool) -> list[Button]:
    """Return a button that lists non-voters and, if `may_enter`, one for entering votes."""
    if ballot.is_on_paper:
        return [paper_count_button(ballot)]
    non_voters = non_responders_button(ResponseKind.BALLOT, ballot.id, "ballot-pending-button")
    may_enter = may_enter and not ballot.is_secret
    return [non_voters, vote_entry_button(ballot)] if may_enter else [non_voters]


def paper_count_button(ballot: Ballot) -> Button:
    return Button(Text("paper-button"), callbacks.StartPaperCount(ballot.id)).as_primary()


def vote_entry_button(ballot: Ballot) -> Button:
    """Return the button with which staff enter votes cast outside the bot."""
    label = "manual-button" if ballot.meeting_id else "manual-remote-button"
    return Button(Text(label), callbacks.ShowVoteEntry(ballot.id))


def question_blocks(
    ballot: Ballot, heading_key: str = "", *, votable_count: int = 0, is_card: bool = False
) -> tuple[Block | None, ...]:
    """Return the heading, the question, any agenda item, the options and whether votes are named.

    Args:
        heading_key: Locale key that replaces the default heading.
        votable_count: For how many organisations the user can vote. With exactly one, the options
            appear as buttons and are omitted here if they fit.
        is_card: False for a notice, which in a secret ballot has no such buttons.
    """
    default_key = "ballot-head" if ballot.has_opened else "ballot-head-ahead"
    has_buttons = votable_count == 1 and (is_card or not ballot.is_secret)
    options_fit_buttons = has_buttons and all(
        label_width(option.title) <= max_label_width(1) for option in ballot.options
    )
    options = Table([option_text(option) for option in ballot.options], Row)
    return (
        Heading(ballot_text(heading_key or default_key, ballot)),
        Text.of("as-is", text=Linkified(ballot.question)),
        publicity_text(ballot),
        Text.of("ballot-at-item", item=ballot.item) if ballot.meeting_id else None,
        None if options_fit_buttons else options,
        marking_hint(ballot, has_buttons=has_buttons) if ballot.has_selection else None,
    )


def adoption_rule_lines(ballot: Ballot, eligible: int) -> tuple[Text, ...]:
    """Return one line on the quorum and majority, and one on the decision's legal force."""
    key, values = describe_adoption_rule(
        ballot.kind,
        ballot.terms,
        eligible=eligible,
        options=len(ballot.options),
        at_meeting=ballot.meeting_id is not None,
        seats=ballot.seats,
    )
    return Text(key, values), legal_force_text(ballot)


def eligible_count_text(eligible: int) -> Text:
    """State how many organisations could vote if the ballot opened now."""
    return Text.of("ballot-would-vote", count=eligible)


def turnout_text(ballot: Ballot, present: int) -> Text:
    """State how many of the roll have voted and, at a meeting, how many are present."""
    numbers = {"took_part": ballot.took_part, "eligible": ballot.eligible}
    if ballot.is_on_paper:
        return Text.of("ballot-turnout-on-paper", present=present, eligible=ballot.eligible)
    if ballot.meeting_id is None:
        return Text.of("ballot-turnout", **numbers)
    return Text.of("ballot-turnout-at-meeting", **numbers, present=present)


def details_buttons(ballot: Ballot) -> list[Button]:
    """Return a button to the voting rules, plus one to the guide or to the ballot's subject."""
    rules_button = Button(details_label(ballot), callbacks.ShowBallotRules(ballot.id)).as_section()
    if ballot.subject_kind:
        subject = Text(f"ballot-subject-{ballot.subject_kind}")
        return [Button(subject, callbacks.ShowBallotSubject(ballot.id)), rules_button]
    guide = Button(Text("ballot-guide"), callbacks.ShowGuideFromBallot(ballot.id))
    return [rules_button, guide] if ballot.is_on_legal_form else [rules_button]


def manage_meeting_button(ballot: Ballot) -> Button | None:
    if ballot.meeting_id is None:
        return None
    return Button(Text("meeting-manage"), ManageMeeting(ballot.meeting_id))


def voting_task(ballot: Ballot, organisation_name: str) -> Task:
    """Return the task to vote for an organisation, due at the ballot's deadline."""
    text = ballot_text("task-ballot", ballot, name=organisation_name)
    button = Button(Text.of("task-vote", number=ballot.number), callbacks.ShowBallot(ballot.id))
    return Task(ballot.closes_at, text, button, needs_authority=True)


def upcoming_ballot_task(ballot: Ballot) -> Task:
    """Return a task without a deadline that says when the ballot opens."""
    text = Text.of("task-ballot-ahead", title=ballot.title, at=ballot.opens_at)
    return Task(None, text, ballot_button(ballot))


def ask_to_withdraw_button(ballot: Ballot) -> Button:
    button = Button(Text("ballot-withdraw"), callbacks.AskToWithdrawBallot(ballot.id))
    return button.as_destructive()


def back_to_ballot_button(ballot_id: int) -> Button:
    return Button(Text("guide-to-ballot"), callbacks.ShowBallot(ballot_id)).as_back()
