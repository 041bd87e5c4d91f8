"""Screens and notices for closing, extending, repeating and withdrawing a ballot."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.rules import is_repeatable, quorum_shortfall
from bot.ballots.opening.views import manage_ballot_button
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import (
    ask_to_withdraw_button,
    back_to_list_row,
    details_row,
    manage_meeting_row,
    question_paragraphs,
    turnout_text,
)
from bot.ballots.voting.views import ballot_button, ballot_text, choice_buttons, deadline_text
from bot.ui.screen import Button, Screen, Text, screen


def extension_confirmation_screen(ballot: Ballot, closing_dates: Mapping[int, date]) -> Screen:
    """Offer new closing dates; `closing_dates` is keyed by the working days added."""
    rows = [
        [Button(Text.of("ballot-extend-until", day=day), callbacks.ExtendBallot(ballot.id, days))]
        for days, day in closing_dates.items()
    ]
    missing = quorum_shortfall(ballot)
    text = ballot_text("ballot-extend-sure", ballot, missing=missing, at=ballot.closes_at)
    return screen(text, buttons=[*rows, [_back_button(ballot)]])


def extension_notice(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build the notice of a later deadline, with voting buttons if a vote is missing.

    Args:
        names: Names of the recipient's organisations that have not voted, by id.
    """
    text = ballot_text("ballot-extended", ballot, at=ballot.closes_at)
    if not names:
        return screen(text, Text("ballot-extended-voted"), buttons=[details_row(ballot)])
    question = question_paragraphs(ballot, "ballot-extended-pending", votable_count=len(names))
    return screen(text, *question, buttons=[*choice_buttons(ballot, names), details_row(ballot)])


def extension_receipt(ballot: Ballot) -> Screen:
    text = Text.of("ballot-extend-done", title=ballot.title, until=deadline_text(ballot))
    return screen(text, buttons=[[ballot_button(ballot)]])


def with_follow_up_buttons(
    view: Screen, ballot: Ballot, verdict: str, *, during_meeting: bool
) -> Screen:
    """Prepend the organiser's "Manage meeting" and "Repeat" buttons where they apply."""
    meeting_row = manage_meeting_row(ballot) if during_meeting else []
    repeat_row = [Button(Text("ballot-repeat"), callbacks.RepeatBallot(ballot.id))]
    return view.prepend_buttons(meeting_row, repeat_row if is_repeatable(verdict) else [])


def close_confirmation_screen(ballot: Ballot, present: int, *, unentered: int) -> Screen:
    """Ask whether to close the ballot, showing the turnout so far.

    Args:
        present: Organisations on the roll that are checked in at the meeting.
        unentered: Attendees who do not use the bot and whose vote has not been entered.
    """
    text = ballot_text("ballot-close-sure", ballot, turnout=turnout_text(ballot, present))
    early_warning = [Text.of("ballot-close-early", at=ballot.closes_at)] if ballot.closes_at else []
    unentered_warning = [Text.of("ballot-close-manual", count=unentered)] if unentered else []
    rows = [
        [Button(Text("manual-button"), callbacks.ShowVoteEntry(ballot.id))] if unentered else [],
        [Button(Text("ballot-close-yes"), callbacks.CloseBallot(ballot.id))],
        [] if ballot.took_part else [ask_to_withdraw_button(ballot)],
        [_back_button(ballot)],
    ]
    return screen(text, *early_warning, *unentered_warning, buttons=rows)


def _back_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-back"), callbacks.ShowBallot(ballot.id))


def closing_receipt(ballot: Ballot) -> Screen:
    """Confirm that voting has ended and that the result will follow."""
    text = ballot_text("ballot-close-done", ballot)
    result = Button(Text("ballot-to-result"), callbacks.ShowBallot(ballot.id))
    return screen(text, buttons=[[result], manage_meeting_row(ballot), back_to_list_row()])


def withdrawal_confirmation_screen(ballot: Ballot) -> Screen:
    confirm = Button(Text("ballot-withdraw-yes"), callbacks.WithdrawBallot(ballot.id))
    text = ballot_text("ballot-withdraw-sure", ballot)
    return screen(text, buttons=[[confirm], [_back_button(ballot)]])


def withdrawal_notice(ballot: Ballot) -> Screen:
    """Build the notice to voters that the ballot was withdrawn and they need not vote."""
    text = ballot_text("ballot-withdrawn", ballot)
    return screen(text, buttons=[back_to_list_row()])


def withdrawal_receipt(ballot: Ballot) -> Screen:
    text = ballot_text("ballot-withdraw-done", ballot)
    return screen(text, buttons=[[manage_ballot_button(ballot)], back_to_list_row()])
