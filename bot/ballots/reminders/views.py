"""Reminders to vote, and the quorum warning to organisers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.rules import quorum_shortfall
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import details_row, extend_row, question_paragraphs
from bot.ballots.voting.views import ballot_button, ballot_text, choice_buttons, deadline_text
from bot.people.non_responders.rules import PhoneContact
from bot.people.non_responders.views import (
    MAX_CONTACTS_ON_CARD,
    non_responders_button,
    phone_contact_line,
)
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import Button, Screen, Text, screen


def quorum_warning_notice(ballot: Ballot, non_voters: Sequence[PhoneContact]) -> Screen:
    """Build the organisers' warning: how many votes the quorum lacks and whom to phone."""
    missing = quorum_shortfall(ballot)
    text = ballot_text("ballot-at-risk", ballot, missing=missing, at=ballot.closes_at)
    lines = tuple(phone_contact_line(contact) for contact in non_voters[:MAX_CONTACTS_ON_CARD])
    show_all = non_responders_button(ResponseKind.BALLOT, ballot.id, "ballot-pending-button")
    contacts = Text.of("ballot-pending-now", count=len(non_voters), lines=lines)
    return screen(text, contacts, buttons=[[show_all], extend_row(ballot), [ballot_button(ballot)]])


def reminder_notice(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build a reminder with voting buttons for the organisations in `names` (id to name)."""
    lines = tuple(Text.of("ballot-reminder", name=name) for name in names.values())
    return screen(
        Text.of("lines", lines=lines),
        *question_paragraphs(ballot, votable_count=len(names)),
        deadline_text(ballot),
        buttons=[*choice_buttons(ballot, names), details_row(ballot)],
    )


def reminder_digest(ballots: Sequence[Ballot]) -> Screen:
    """Build one reminder that lists several ballots, with a button for each."""
    lines = tuple(
        ballot_text("ballot-reminder-line", ballot, until=deadline_text(ballot))
        for ballot in ballots
    )
    rows = [
        [Button(Text.of("task-vote", number=ballot.number), callbacks.ShowBallot(ballot.id))]
        for ballot in ballots
    ]
    return screen(Text.of("ballot-reminders", count=len(lines), lines=lines), buttons=rows)
