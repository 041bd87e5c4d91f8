"""Screens and notices for closing, extending, repeating and withdrawing a ballot."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.rules import is_repeatable, quorum_shortfall
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import (
    ask_to_withdraw_button,
    back_to_ballot_button,
    details_buttons,
    manage_meeting_button,
    question_blocks,
    turnout_text,
)
from bot.ballots.quorum_and_counting.rules import Verdict
from bot.ballots.voting.views import (
    ballot_text,
    choice_buttons,
)
from bot.ui.screen import Button, Heading, Screen, Text, screen


def extension_confirmation_screen(ballot: Ballot, closing_dates: Mapping[int, date]) -> Screen:
    """Offer new closing dates; `closing_dates` is keyed by the working days added."""
    dates = [
        Button(Text.of("ballot-extend-until", day=day), callbacks.ExtendBallot(ballot.id, days))
        for days, day in closing_dates.items()
    ]
    return screen(
        Heading(ballot_text("ballot-extend-sure", ballot)),
        Text.of("ballot-extend-sure-body", missing=quorum_shortfall(ballot), at=ballot.closes_at),
        buttons=[*map(Button.as_option, dates), back_to_ballot_button(ballot.id)],
    )


def extension_notice(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Announce a later deadline, with voting buttons for the non-voters in `names` (id to name)."""
    return screen(
        *question_blocks(ballot, "ballot-extended", votable_count=len(names)),
        Text.of("ballot-extended-body", at=ballot.closes_at),
        Text("ballot-extended-pending" if names else "ballot-extended-voted"),
        buttons=[*choice_buttons(ballot, names), *details_buttons(ballot)],
    )


def with_follow_up_buttons(
    view: Screen, ballot: Ballot, verdict: str, *, during_meeting: bool, is_repeated: bool = False
) -> Screen:
    """Prepend the organiser's "Manage meeting" and "Repeat" buttons where they apply."""
    if is_repeatable(verdict) and not ballot.is_provisional:
        view = view.prepend_buttons(repeat_button(ballot, is_repeated=is_repeated))
    meeting = manage_meeting_button(ballot)
    return view.prepend_buttons(meeting.as_primary()) if meeting and during_meeting else view


def repeat_button(ballot: Ballot, *, is_repeated: bool = False) -> Button:
    """Return the button that prepares a repeat of the ballot, or leads to the existing one."""
    is_narrowed = ballot.verdict == Verdict.TIE and ballot.has_selection
    key = "ballot-repeat-tied" if is_narrowed else "ballot-repeat"
    return Button(
        Text("ballot-to-repeat" if is_repeated else key), callbacks.RepeatBallot(ballot.id)
    )


def close_confirmation_screen(ballot: Ballot, present: int, *, unentered: int) -> Screen:
    """Ask whether to close the ballot, showing the turnout so far.

    Args:
        present: Organisations on the roll that are checked in at the meeting.
        unentered: Attendees who do not use the bot and whose vote has not been entered.
    """
    unentered = 0 if ballot.is_secret else unentered
    close: callbacks.BallotCallback = callbacks.CloseBallot(ballot.id)
    if ballot.meeting_id:
        close = callbacks.ConfirmCloseItemBallot(ballot.id)
    return screen(
        Heading(ballot_text("ballot-close-sure", ballot)),
        Text.of("ballot-close-sure-body", turnout=turnout_text(ballot, present)),
        Text.of("ballot-close-early", at=ballot.closes_at) if ballot.closes_at else None,
        Text.of("ballot-close-manual", count=unentered) if unentered else None,
        buttons=[
            Button(Text("ballot-close-yes"), close).as_primary(),
            Button(Text("manual-button"), callbacks.ShowVoteEntry(ballot.id))
            if unentered
            else None,
            None if ballot.took_part else ask_to_withdraw_button(ballot),
            back_to_ballot_button(ballot.id),
        ],
    )


def withdrawal_confirmation_screen(ballot: Ballot) -> Screen:
    confirm = Button(Text("ballot-withdraw-yes"), callbacks.WithdrawBallot(ballot.id))
    return screen(
        Heading(ballot_text("ballot-withdraw-sure", ballot)),
        Text("ballot-withdraw-sure-body"),
        buttons=[confirm.as_destructive(), back_to_ballot_button(ballot.id)],
    )
