"""Screens for entering votes manually, and the notice to the organisation concerned."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.ballots import callbacks
from bot.ballots.manual_votes import rules
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import manage_meeting_row
from bot.ballots.voting.rules import Vote, VoteSource
from bot.ballots.voting.views import (
    ballot_text,
    change_vote_button,
    choice_rows,
    choice_text,
    deadline_text,
)
from bot.ui.pagination import Page, numbered_list, pagination_buttons
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, button_rows, screen


def source_picker_screen(ballot: Ballot, entries: Sequence[RollEntry]) -> Screen:
    """Ask whether a vote in a ballot without a meeting came by telephone or on paper."""
    heading = ballot_text("manual-remote", ballot, question=ballot.question)
    remaining = Text.of("manual-left", left=len(rules.entries_without_vote(entries)))
    return screen(heading, remaining, buttons=[_source_buttons(ballot), _back_row(ballot)])


def _source_buttons(ballot: Ballot) -> list[Button]:
    return [
        Button(Text(f"manual-by-{source}"), callbacks.ChooseRemoteVoter(ballot.id, 0, source))
        for source in rules.REMOTE_SOURCES
    ]


def voter_picker_screen(
    ballot: Ballot, entries: Sequence[RollEntry], page: Page, source: VoteSource
) -> Screen:
    """Ask who voted on paper or by telephone; `entries` holds only the current page."""
    lines, rows = numbered_list(
        [_entry_label(ballot, entry) for entry in entries],
        [callbacks.ChooseRemoteVote(ballot.id, entry.organisation_id, source) for entry in entries],
        start=page.first_item_number,
    )
    page_buttons = pagination_buttons(
        page.number,
        has_next=page.has_next,
        page_callback=lambda number: callbacks.ChooseRemoteVoter(ballot.id, number, source),
    )
    heading = Text.of("manual-who-voted", way=Text(f"manual-by-{source}"))
    paragraphs = (heading, lines) if entries else (Text("manual-all-voted"),)
    change_source = Button(Text("manual-other-way"), callbacks.ShowVoteEntry(ballot.id))
    return screen(*paragraphs, buttons=[*rows, page_buttons, [change_source], _back_row(ballot)])


def choice_picker_screen(ballot: Ballot, entry: RollEntry, source: VoteSource) -> Screen:
    """Ask staff how the organisation voted, with one button per choice."""
    enter = partial(callbacks.EnterRemoteVote, ballot.id, entry.organisation_id, source)
    back = Button(Text("form-back"), callbacks.ChooseRemoteVoter(ballot.id, 0, source))
    text = Text.of("manual-what", name=entry.name, way=Text(f"manual-by-{source}"))
    return screen(text, buttons=[*choice_rows(ballot, enter), [back]])


def entered_text(ballot: Ballot, entry: RollEntry, vote: Vote) -> Text:
    """Confirm to staff the vote that they have just entered."""
    return Text.of("manual-done", name=entry.name, choice=choice_text(ballot, vote.choice))


def hand_entry_screen(
    ballot: Ballot, entries: Sequence[RollEntry], choice: str, *, page: int
) -> Screen:
    """Build the screen for entering a show of hands at a meeting.

    The selected `choice` is entered for one organisation, or for all that have no vote yet.
    """
    heading = ballot_text("manual-votes", ballot, question=ballot.question)
    if not entries:
        return screen(heading, Text("manual-nobody"), buttons=[_back_row(ballot)])
    enterable = [entry for entry in entries if entry.is_enterable]
    page_entries = enterable[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    other_choices = [
        Button(choice_text(ballot, other), callbacks.ShowHandEntry(ballot.id, page, other))
        for other in ballot.choices
        if other != choice
    ]
    return screen(
        heading,
        _totals_text(ballot, entries),
        Text.of("manual-who", choice=choice_text(ballot, choice)),
        buttons=[
            *button_rows(other_choices, per_row=1 if ballot.options else 2),
            *([_hand_vote_button(ballot, entry, choice, page)] for entry in page_entries),
            pagination_buttons(
                page,
                has_next=len(enterable) > (page + 1) * PAGE_SIZE,
                page_callback=lambda number: callbacks.ShowHandEntry(ballot.id, number, choice),
            ),
            _enter_remaining_row(ballot, entries, choice),
            _source_buttons(ballot),
            _back_row(ballot),
        ],
    )


def _totals_text(ballot: Ballot, entries: Sequence[RollEntry]) -> Text:
    counts = rules.tally_manual_votes(entries)
    totals = [
        Text.of("result-tally", choice=choice_text(ballot, choice), votes=counts.get(choice, 0))
        for choice in ballot.choices
    ]
    remaining = Text.of("manual-left", left=len(rules.entries_without_vote(entries)))
    return Text.of("manual-entered", lines=(*totals, remaining))


def _enter_remaining_row(ballot: Ballot, entries: Sequence[RollEntry], choice: str) -> list[Button]:
    count = len(rules.entries_without_vote(entries))
    if not count:
        return []
    label = Text.of("manual-rest", count=count, choice=choice_text(ballot, choice))
    checksum = rules.attendance_checksum(entries)
    return [Button(label, callbacks.EnterRemainingVotes(ballot.id, checksum, choice))]


def _hand_vote_button(ballot: Ballot, entry: RollEntry, choice: str, page: int) -> Button:
    callback = callbacks.EnterHandVote(ballot.id, page, entry.organisation_id, choice)
    return Button(_entry_label(ballot, entry), callback)


def _entry_label(ballot: Ballot, entry: RollEntry) -> Text:
    if entry.vote is None:
        return Text.of("as-is", text=entry.name)
    choice = choice_text(ballot, entry.vote.choice)
    return Text.of("vote-by-name", name=entry.name, choice=choice)


def _back_row(ballot: Ballot) -> list[Button]:
    return [
        Button(Text("ballot-progress"), callbacks.ShowBallot(ballot.id)),
        *manage_meeting_row(ballot),
    ]


def manual_vote_notice(ballot: Ballot, entry: RollEntry, vote: Vote) -> Screen:
    """Build the notice of a vote entered for an organisation, with a button to change it."""
    text = ballot_text(
        "manual-notice",
        ballot,
        name=entry.name,
        choice=choice_text(ballot, vote.choice),
        ground=vote.manual_source,
        until=deadline_text(ballot),
    )
    return screen(text, buttons=[[change_vote_button(ballot, entry.organisation_id)]])
