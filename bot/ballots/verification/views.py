"""Screens for checking a ballot, its published file, and stopped and void ballots."""

from __future__ import annotations

from collections.abc import Sequence

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import back_to_ballot_button
from bot.ballots.quorum_and_counting.rules import Outcome
from bot.ballots.voting.rules import choice_from_keys
from bot.ballots.voting.views import (
    ballot_button,
    ballot_list_button,
    ballot_text,
    choice_text,
    verify_button,
)
from bot.ui.feature import PRIORITY_AT_RISK, Task
from bot.ui.screen import Button, Heading, Screen, Text, TextFile, screen

_CHECKSUM_CHARS = 12


def verification_screen(ballot: Ballot, *, is_unchanged: bool) -> Screen:
    """Report whether the ballot agrees with the journal, with the checksum of its opening."""
    state = "same" if is_unchanged else "changed"
    return screen(
        Heading(ballot_text("ballot-head", ballot)),
        Text.of("ballot-checked", state=state, checksum=ballot.roll_hash[:_CHECKSUM_CHARS]),
        None if ballot.closed_at else Text("ballot-checksum-hint"),
        buttons=[back_to_ballot_button(ballot.id)],
    )


def _file_hash_text(ballot: Ballot) -> Text:
    return Text.of("ballot-file-hash", sha256=ballot.file_sha256)


def with_ballot_file(view: Screen, ballot: Ballot, outcome: Outcome) -> Screen:
    """Add the file's hash and its button to a result, if that is final."""
    if not ballot.file_sha256:
        return view
    has_codes = outcome.voted and not ballot.is_on_paper
    hint = Text("ballot-code-hint") if has_codes else None
    lines = tuple(filter(None, (hint, _file_hash_text(ballot))))
    download = Button(Text("ballot-file"), callbacks.DownloadBallotFile(ballot.id))
    return view.append(Text.of("lines", lines=lines)).append_buttons(download)


def ballot_file_screen(ballot: Ballot, content: str) -> Screen:
    return screen(
        ballot_text("ballot-file-about", ballot),
        _file_hash_text(ballot),
        TextFile(f"ballot-{ballot.number}.json", content),
        buttons=[verify_button(ballot), back_to_ballot_button(ballot.id)],
    )


def tracked_vote_screen(ballot: Ballot, keys: Sequence[str]) -> Screen:
    """Show the vote under a tracking code, without repeating the code."""
    return screen(
        ballot_text("ballot-code-found", ballot),
        choice_text(ballot, choice_from_keys(ballot, keys)),
        buttons=[ballot_button(ballot)],
    )


def stopped_screen(ballot: Ballot, *, may_void: bool) -> Screen:
    void = Button(Text("ballot-void"), callbacks.VoidBallot(ballot.id)).as_destructive()
    return screen(
        Heading(ballot_text("ballot-stopped", ballot)),
        Text("ballot-stopped-body"),
        Text("ballot-stopped-organiser" if may_void else "ballot-stopped-member"),
        buttons=[void if may_void else None, ballot_list_button()],
        source=callbacks.ShowBallot(ballot.id),
    )


def stopped_task(ballot: Ballot) -> Task:
    text = ballot_text("ballot-stopped", ballot)
    return Task(None, text, ballot_button(ballot), priority=PRIORITY_AT_RISK)


def void_screen(ballot: Ballot) -> Screen:
    return screen(
        Heading(ballot_text("ballot-voided", ballot)),
        Text.of(
            "ballot-voided-body", reason=Text.of("ballot-void-reason", reason=ballot.void_reason)
        ),
        buttons=[ballot_list_button()],
    )
