"""Screens for entering votes manually, and the notice to the organisation concerned."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.ballots import callbacks
from bot.ballots.manual_votes.rules import (
    REMOTE_SOURCES,
    RollEntry,
    attendance_checksum,
    entries_without_vote,
    tally_manual_votes,
)
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import manage_meeting_row
from bot.ballots.voting.rules import Vote, VoteSource
from bot.ballots.voting.views import choice_text, deadline_text
from bot.ui.pagination import Page, numbered_list, pagination_buttons
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, button_rows, screen


def source_picker_screen(ballot: Ballot, entries: Sequence[RollEntry]) -> Screen:
    """Ask whether a vote in a ballot without a meeting came by telephone or on paper."""
    heading = Text.of(
        "hands-remote", number=ballot.number, title=ballot.title, question=ballot.question
    )
    remaining = Text.of("hands-left", left=len(entries_without_vote(entries)))
    return screen(heading, remaining, buttons=[_source_buttons(ballot), _back_row(ballot)])


def _source_buttons(ballot: Ballot) -> list[Button]:
    return [
        Button(Text(f"hands-by-{source}"), callbacks.ChooseRemoteVoter(ballot.id, 0, source))
        for source in REMOTE_SOURCES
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
        page_callback=lambda target_page: callbacks.ChooseRemoteVoter(
            ballot.id, target_page, source
        ),
    )
    heading = Text.of("hands-who-voted", way=Text(f"hands-by-{source}"))
    paragraphs = (heading, lines) if entries else (Text("hands-all-voted"),)
    return screen(
        *paragraphs,
        buttons=[*rows, page_buttons, [_change_source_button(ballot)], _back_row(ballot)],
    )


def choice_picker_screen(ballot: Ballot, entry: RollEntry, source: VoteSource) -> Screen:
    """Ask staff how the organisation voted, with one button per choice."""
    buttons = [
        Button(
            choice_text(ballot, choice),
            callbacks.EnterRemoteVote(ballot.id, entry.organisation_id, source, choice),
        )
        for choice in ballot.choices
    ]
    back = Button(Text("form-back"), callbacks.ChooseRemoteVoter(ballot.id, 0, source))
    text = Text.of("hands-what", name=entry.name, way=Text(f"hands-by-{source}"))
    return screen(text, buttons=[*button_rows(buttons, per_row=1 if ballot.options else 2), [back]])


def with_entry_confirmation(ballot: Ballot, entry: RollEntry, vote: Vote, view: Screen) -> Screen:
    """Prepend a line that confirms the vote just entered."""
    choice = choice_text(ballot, vote.choice)
    text = Text.of("hands-done", name=entry.name, choice=choice)
    return replace(view, paragraphs=(text, *view.paragraphs))


def hand_entry_screen(
    ballot: Ballot, entries: Sequence[RollEntry], choice: str, *, page: int
) -> Screen:
    """Build the screen for entering a show of hands at a meeting.

    The selected `choice` is entered for one organisation, or for all that have no vote yet.
    """
    heading = Text.of("hands", number=ballot.number, title=ballot.title, question=ballot.question)
    if not entries:
        return screen(heading, Text("hands-nobody"), buttons=[_back_row(ballot)])
    enterable = [entry for entry in entries if entry.is_enterable]
    page_entries = enterable[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    is_more = len(enterable) > (page + 1) * PAGE_SIZE
    other_choices = [
        Button(choice_text(ballot, other), callbacks.ShowHandEntry(ballot.id, page, other))
        for other in ballot.choices
        if other != choice
    ]
    return screen(
        heading,
        _totals_text(ballot, entries),
        Text.of("hands-who", choice=choice_text(ballot, choice)),
        buttons=[
            *button_rows(other_choices, per_row=1 if ballot.options else 2),
            *([_hand_vote_button(ballot, entry, choice, page)] for entry in page_entries),
            pagination_buttons(
                page,
                has_next=is_more,
                page_callback=lambda target_page: callbacks.ShowHandEntry(
                    ballot.id, target_page, choice
                ),
            ),
            _enter_remaining_row(ballot, entries, choice),
            _source_buttons(ballot),
            _back_row(ballot),
        ],
    )


def _totals_text(ballot: Ballot, entries: Sequence[RollEntry]) -> Text:
    counts = tally_manual_votes(entries)
    totals = [
        Text.of("result-tally", choice=choice_text(ballot, choice), votes=counts.get(choice, 0))
        for choice in ballot.choices
    ]
    remaining = Text.of("hands-left", left=len(entries_without_vote(entries)))
    return Text.of("hands-entered", lines=(*totals, remaining))


def _enter_remaining_row(ballot: Ballot, entries: Sequence[RollEntry], choice: str) -> list[Button]:
    count = len(entries_without_vote(entries))
    if not count:
        return []
    label = Text.of("hands-rest", count=count, choice=choice_text(ballot, choice))
    return [
        Button(
            label, callbacks.EnterRemainingVotes(ballot.id, attendance_checksum(entries), choice)
        )
    ]


def _hand_vote_button(ballot: Ballot, entry: RollEntry, choice: str, page: int) -> Button:
    return Button(
        _entry_label(ballot, entry),
        callbacks.EnterHandVote(ballot.id, page, entry.organisation_id, choice),
    )


def _entry_label(ballot: Ballot, entry: RollEntry) -> Text:
    if entry.vote is None:
        return Text.of("as-is", text=entry.name)
    choice = choice_text(ballot, entry.vote.choice)
    return Text.of("vote-by-name", name=entry.name, choice=choice)


def _change_source_button(ballot: Ballot) -> Button:
    return Button(Text("hands-other-way"), callbacks.ShowVoteEntry(ballot.id))


def _back_row(ballot: Ballot) -> list[Button]:
    return [
        Button(Text("ballot-progress"), callbacks.ShowBallot(ballot.id)),
        *manage_meeting_row(ballot),
    ]


def manual_vote_notice(ballot: Ballot, entry: RollEntry, vote: Vote) -> Screen:
    """Build the notice of a vote entered for an organisation, with a button to change it."""
    text = Text.of(
        "hands-told",
        name=entry.name,
        choice=choice_text(ballot, vote.choice),
        number=ballot.number,
        title=ballot.title,
        ground=vote.ground,
        until=deadline_text(ballot),
    )
    change = Button(
        Text("ballot-change-vote"), callbacks.ShowChoices(ballot.id, entry.organisation_id)
    )
    return screen(text, buttons=[[change]])
