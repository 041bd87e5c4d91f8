"""Screens for entering votes manually."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from bot.ballots import callbacks
from bot.ballots.manual_votes import rules
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.overview.views import back_to_ballot_button, manage_meeting_button
from bot.ballots.results.views import tally_lines
from bot.ballots.voting.rules import VoteSource
from bot.ballots.voting.views import ballot_text, choice_text, marking_screen, option_buttons
from bot.ui.callbacks import Callback
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen


def source_picker_screen(ballot: Ballot) -> Screen:
    """Ask whether a vote in a ballot without a meeting came by telephone or on paper."""
    sources = [_source_button(ballot, source).as_option() for source in rules.list_sources(ballot)]
    return screen(
        Heading(Text("manual-remote")),
        ballot_text("ballot-head", ballot),
        buttons=[*sources, back_to_ballot_button(ballot.id)],
        source=callbacks.ShowVoteEntry(ballot.id),
    )


def _source_button(ballot: Ballot, source: VoteSource) -> Button:
    return Button(Text(f"manual-by-{source}"), callbacks.ShowVoteTable(ballot.id, source))


def vote_table_screen(ballot: Ballot, entries: Sequence[RollEntry], source: VoteSource) -> Screen:
    """List the organisations that have not voted themselves, each with the choices as actions."""

    def to_row(entry: RollEntry) -> Row:
        vote = choice_text(ballot, entry.vote.choice) if entry.vote else None
        choose = callbacks.ChooseManualVote(ballot.id, entry.organisation_id, source)
        buttons = [] if ballot.has_selection else _choice_buttons(ballot, entry, source)
        return Row(entry.name, (vote,), choose, buttons)

    enterable = [entry for entry in entries if entry.is_enterable]
    hint = "manual-hint" if enterable else "manual-all-voted" if entries else "manual-nobody"
    counts = dict.fromkeys(ballot.choices, 0) | dict(rules.tally_manual_votes(entries))
    tallies = () if ballot.has_selection else tally_lines(ballot, counts)
    remaining = Text.of("manual-left", left=len(rules.entries_without_vote(entries)))
    rest = remaining_buttons(ballot, entries) if source is VoteSource.HAND else ()
    is_complete = entries and not rules.entries_without_vote(entries)
    other_sources = [other for other in rules.list_sources(ballot) if other is not source]
    return screen(
        Heading(Text.of("manual-votes", way=Text(f"manual-by-{source}"))),
        ballot_text("manual-question", ballot, question=ballot.question),
        Text(hint),
        Table(enterable, to_row, ("table-vote-name", "table-vote-choice")),
        Text.of("lines", lines=(*tallies, remaining)),
        buttons=[
            *map(Button.as_option, rest),
            close_button(ballot).as_primary() if ballot.meeting_id and is_complete else None,
            manage_meeting_button(ballot),
            *(_source_button(ballot, other) for other in other_sources),
            Button(Text("ballot-progress"), callbacks.ShowBallot(ballot.id)).as_back(),
        ],
        source=callbacks.ShowVoteTable(ballot.id, source),
    )


def _choice_buttons(ballot: Ballot, entry: RollEntry, source: VoteSource) -> list[Button]:
    enter = partial(callbacks.EnterManualVote, ballot.id, entry.organisation_id, source)
    return option_buttons(ballot, enter)


def close_button(ballot: Ballot) -> Button:
    """Return the button that closes a ballot held at a meeting."""
    return Button(Text("ballot-close"), callbacks.CloseItemBallot(ballot.id))


def remaining_buttons(ballot: Ballot, entries: Sequence[RollEntry]) -> Iterator[Button]:
    """Yield a button per choice that enters it for everyone present who has no vote yet."""
    count = len(rules.entries_without_vote(entries))
    checksum = rules.attendance_checksum(entries)
    for choice in ballot.choices if count and not ballot.has_selection else ():
        label = Text.of("manual-rest", count=count, choice=choice_text(ballot, choice))
        yield Button(label, callbacks.EnterRemainingVotes(ballot.id, checksum, choice))


def confirm_remaining_screen(
    ballot: Ballot, asked: callbacks.EnterRemainingVotes, count: int
) -> Screen:
    confirm = callbacks.ConfirmRemainingVotes(ballot.id, asked.attendance_checksum, asked.choice)
    return screen(
        Heading(Text.of("manual-rest-sure", count=count, choice=choice_text(ballot, asked.choice))),
        ballot_text("manual-question", ballot, question=ballot.question),
        Text("manual-rest-effect"),
        buttons=[
            Button(Text("manual-rest-yes"), confirm).as_primary(),
            Button(Text("form-back"), callbacks.ShowVoteEntry(ballot.id)).as_back(),
        ],
    )


def choice_picker_screen(
    ballot: Ballot, entry: RollEntry, source: VoteSource, marks: str
) -> Screen:
    """Ask staff how the organisation voted, with one button per choice."""
    heading = Heading(Text.of("manual-what", name=entry.name))
    back = Button(Text("form-back"), callbacks.ShowVoteTable(ballot.id, source)).as_back()
    if ballot.has_selection:
        enter = partial(callbacks.EnterManualVote, ballot.id, entry.organisation_id, source)
        mark = partial(callbacks.MarkManualVote, ballot.id, entry.organisation_id, source)

        def toggle(choice: str) -> Callback:
            return enter(choice) if choice == Choice.ABSTAIN else mark(choice)

        view = marking_screen(ballot, entry.name, marks, toggle=toggle, confirm=enter)
        return view.append_buttons(back)
    buttons = [*_choice_buttons(ballot, entry, source), back]
    return screen(heading, Text(f"manual-by-{source}"), buttons=buttons)
