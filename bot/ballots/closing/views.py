"""Screens and notices for closing, extending, repeating and withdrawing a ballot."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.ballots import callbacks
from bot.ballots.closing.rules import is_repeatable, missing_for_quorum
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import (
    extend_row,
    more_about,
    question_of,
    to_list,
    to_running,
    turnout,
)
from bot.ballots.voting.views import choice_buttons, until
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import MOST, contact_line, silent_button
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, Screen, Text, screen


def sure_to_extend(ballot: Ballot, days: Mapping[int, date]) -> Screen:
    """Offer new closing dates; `closing_dates` is keyed by the working days added."""
    rows = [
        [Button(Text.of("ballot-extend-until", day=day), callbacks.Extend(ballot.id, longer))]
        for longer, day in days.items()
    ]
    said = Text.of(
        "ballot-extend-sure",
        number=ballot.number,
        title=ballot.title,
        missing=missing_for_quorum(ballot),
        at=ballot.closes_at,
    )
    back = [Button(Text("ballot-back"), callbacks.OpenBallot(ballot.id))]
    return screen(said, buttons=[*rows, back])


def extended(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build the notice of a later deadline, with voting buttons if a vote is missing.

    Args:
        names: Names of the recipient's organisations that have not voted, by id.
    """
    said = Text.of("ballot-extended", number=ballot.number, title=ballot.title, at=ballot.closes_at)
    if not names:
        return screen(said, Text("ballot-extended-voted"), buttons=[more_about(ballot)])
    return screen(
        said,
        *question_of(ballot, "ballot-extended-silent", voters=len(names)),
        buttons=[*choice_buttons(ballot, names), more_about(ballot)],
    )


def extension_done(ballot: Ballot) -> Screen:
    said = Text.of("ballot-extend-done", title=ballot.title, until=until(ballot))
    return screen(
        said, buttons=[[Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id))]]
    )


def in_danger(ballot: Ballot, silent: Sequence[Contact]) -> Screen:
    """Build the organisers' warning: how many votes the quorum lacks and whom to phone."""
    said = Text.of(
        "ballot-in-danger",
        number=ballot.number,
        title=ballot.title,
        missing=missing_for_quorum(ballot),
        at=ballot.closes_at,
    )
    lines = tuple(contact_line(each) for each in silent[:MOST])
    everybody = silent_button(Matter.BALLOT, ballot.id, "ballot-silent-button")
    return screen(
        said,
        Text.of("ballot-silent-now", count=len(silent), lines=lines),
        buttons=[
            [everybody],
            extend_row(ballot),
            [Button(Text("ballot-open-card"), callbacks.OpenBallot(ballot.id))],
        ],
    )


def with_next(shown: Screen, ballot: Ballot, verdict: str, *, is_meeting_on: bool) -> Screen:
    """Prepend the organiser's "Run the meeting" and "Repeat" buttons where they apply."""
    run = to_running(ballot) if is_meeting_on else []
    again = [Button(Text("ballot-repeat"), callbacks.Repeat(ballot.id))]
    rows = [run, again if is_repeatable(verdict) else []]
    return replace(shown, buttons=(*(tuple(row) for row in rows if row), *shown.buttons))


def sure_to_close(ballot: Ballot, present: int, *, missing: int) -> Screen:
    """Ask whether to close the ballot, showing the turnout so far.

    Args:
        present: Organisations on the roll that are checked in at the meeting.
        unentered: Attendees who do not use the bot and whose vote has not been entered.
    """
    said = Text.of(
        "ballot-close-sure",
        number=ballot.number,
        title=ballot.title,
        turnout=turnout(ballot, present),
    )
    early = [Text.of("ballot-close-early", at=ballot.closes_at)] if ballot.closes_at else []
    hands = [Text.of("ballot-close-hands", count=missing)] if missing else []
    return screen(
        said,
        *early,
        *hands,
        buttons=[
            [Button(Text("hands-button"), callbacks.OpenHands(ballot.id))] if missing else [],
            [Button(Text("ballot-close-yes"), callbacks.CloseBallot(ballot.id))],
            [] if ballot.took_part else [take_back_button(ballot)],
            [_back(ballot)],
        ],
    )


def take_back_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-take-back"), callbacks.AskToTakeBack(ballot.id))


def _back(ballot: Ballot) -> Button:
    return Button(Text("ballot-back"), callbacks.OpenBallot(ballot.id))


def closed(ballot: Ballot) -> Screen:
    """Confirm that voting has ended and that the result will follow."""
    said = Text.of("ballot-close-done", number=ballot.number, title=ballot.title)
    result = Button(Text("ballot-to-result"), callbacks.OpenBallot(ballot.id))
    return screen(said, buttons=[[result], to_running(ballot), to_list()])


def called_off(ballot: Ballot) -> Screen:
    said = Text.of("ballot-called-off", title=ballot.title)
    return screen(said, buttons=[[_prepared(ballot)], to_list()])


def sure_to_take_back(ballot: Ballot) -> Screen:
    yes = Button(Text("ballot-take-back-yes"), callbacks.TakeBack(ballot.id))
    said = Text.of("ballot-take-back-sure", number=ballot.number, title=ballot.title)
    return screen(said, buttons=[[yes], [_back(ballot)]])


def taken_back(ballot: Ballot) -> Screen:
    """Build the notice to voters that the ballot was withdrawn and they need not vote."""
    said = Text.of("ballot-taken-back", number=ballot.number, title=ballot.title)
    return screen(said, buttons=[to_list()])


def take_back_done(ballot: Ballot) -> Screen:
    said = Text.of("ballot-take-back-done", number=ballot.number, title=ballot.title)
    return screen(said, buttons=[[_prepared(ballot)], to_list()])


def _prepared(ballot: Ballot) -> Button:
    return Button(Text("ballot-open-card"), callbacks.OpenPrepared(ballot.id))
