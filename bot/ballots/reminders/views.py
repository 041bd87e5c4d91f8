"""Reminders to vote, and the quorum warning to organisers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import more_about, question_of
from bot.ballots.voting.views import choice_buttons, until
from bot.ui.screen import Button, Screen, Text, screen


def reminder(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build a reminder with voting buttons for the organisations in `names` (id to name)."""
    silent = tuple(Text.of("ballot-reminder", name=name) for name in names.values())
    return screen(
        Text.of("lines", lines=silent),
        *question_of(ballot, voters=len(names)),
        until(ballot),
        buttons=[*choice_buttons(ballot, names), more_about(ballot)],
    )


def several(ballots: Sequence[Ballot]) -> Screen:
    """Build one reminder that lists several ballots, with a button for each."""
    lines = tuple(
        Text.of("ballot-reminder-line", number=b.number, title=b.title, until=until(b))
        for b in ballots
    )
    votes = [
        [Button(Text.of("desk-vote", number=b.number), callbacks.OpenBallot(b.id))] for b in ballots
    ]
    return screen(Text.of("ballot-reminders", count=len(lines), lines=lines), buttons=votes)
