"""Screens for entering votes manually, and the notice to the organisation concerned."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.ballots import callbacks
from bot.ballots.manual_votes.rules import Hand, attendance_checksum, entered, silent
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import to_running
from bot.ballots.voting.rules import Ground, Vote
from bot.ballots.voting.views import choice_text, until
from bot.ui.pagination import Page, numbered
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, in_rows, pages, screen

WITHOUT_A_HALL = (Ground.PHONE, Ground.PAPER)


def remote_entry(ballot: Ballot, hands: Sequence[Hand]) -> Screen:
    """Ask whether a vote in a ballot without a meeting came by telephone or on paper."""
    heading = Text.of(
        "hands-remote", number=ballot.number, title=ballot.title, question=ballot.question
    )
    left = Text.of("hands-left", left=len(silent(hands)))
    return screen(heading, left, buttons=[_ways(ballot), _back(ballot)])


def _ways(ballot: Ballot) -> list[Button]:
    return [
        Button(Text(f"hands-by-{ground}"), callbacks.PickVoter(ballot.id, 0, ground))
        for ground in WITHOUT_A_HALL
    ]


def voters(ballot: Ballot, hands: Sequence[Hand], page: Page, ground: Ground) -> Screen:
    """Ask who voted on paper or by telephone; `entries` holds only the current page."""
    lines, rows = numbered(
        [_state(ballot, hand) for hand in hands],
        [callbacks.PickVote(ballot.id, hand.organisation_id, ground) for hand in hands],
        first=page.first,
    )
    turn = pages(
        page.number, is_more=page.is_more, to=lambda at: callbacks.PickVoter(ballot.id, at, ground)
    )
    head = Text.of("hands-who-voted", way=Text(f"hands-by-{ground}"))
    said = (head, lines) if hands else (Text("hands-all-voted"),)
    return screen(*said, buttons=[*rows, turn, [_ways_again(ballot)], _back(ballot)])


def vote_of(ballot: Ballot, hand: Hand, ground: Ground) -> Screen:
    """Ask staff how the organisation voted, with one button per choice."""
    made = [
        Button(
            choice_text(ballot, choice),
            callbacks.EnterVote(ballot.id, hand.organisation_id, ground, choice),
        )
        for choice in ballot.choices
    ]
    back = Button(Text("form-back"), callbacks.PickVoter(ballot.id, 0, ground))
    said = Text.of("hands-what", name=hand.name, way=Text(f"hands-by-{ground}"))
    return screen(said, buttons=[*in_rows(made, width=1 if ballot.options else 2), [back]])


def entered_for(ballot: Ballot, hand: Hand, vote: Vote, shown: Screen) -> Screen:
    """Prepend a line that confirms the vote just entered."""
    choice = choice_text(ballot, vote.choice)
    said = Text.of("hands-done", name=hand.name, choice=choice)
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def organisations(ballot: Ballot, hands: Sequence[Hand], choice: str, *, page: int) -> Screen:
    """Build the screen for entering a show of hands at a meeting.

    The selected `choice` is entered for one organisation, or for all that have no vote yet.
    """
    heading = Text.of("hands", number=ballot.number, title=ballot.title, question=ballot.question)
    if not hands:
        return screen(heading, Text("hands-nobody"), buttons=[_back(ballot)])
    enterable = [hand for hand in hands if hand.is_enterable]
    shown = enterable[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    is_more = len(enterable) > (page + 1) * PAGE_SIZE
    other_choices = [
        Button(choice_text(ballot, other), callbacks.PickHands(ballot.id, page, other))
        for other in ballot.choices
        if other != choice
    ]
    return screen(
        heading,
        _entered_totals(ballot, hands),
        Text.of("hands-who", choice=choice_text(ballot, choice)),
        buttons=[
            *in_rows(other_choices, width=1 if ballot.options else 2),
            *([_hand(ballot, hand, choice, page)] for hand in shown),
            pages(page, is_more=is_more, to=lambda at: callbacks.PickHands(ballot.id, at, choice)),
            _rest_row(ballot, hands, choice),
            _ways(ballot),
            _back(ballot),
        ],
    )


def _entered_totals(ballot: Ballot, hands: Sequence[Hand]) -> Text:
    counts = entered(hands)
    totals = [
        Text.of("result-tally", choice=choice_text(ballot, choice), votes=counts.get(choice, 0))
        for choice in ballot.choices
    ]
    left = Text.of("hands-left", left=len(silent(hands)))
    return Text.of("hands-entered", lines=(*totals, left))


def _rest_row(ballot: Ballot, hands: Sequence[Hand], choice: str) -> list[Button]:
    count = len(silent(hands))
    if not count:
        return []
    label = Text.of("hands-rest", count=count, choice=choice_text(ballot, choice))
    return [Button(label, callbacks.EnterRest(ballot.id, attendance_checksum(hands), choice))]


def _hand(ballot: Ballot, hand: Hand, choice: str, page: int) -> Button:
    return Button(
        _state(ballot, hand), callbacks.EnterHand(ballot.id, page, hand.organisation_id, choice)
    )


def _state(ballot: Ballot, hand: Hand) -> Text:
    if hand.vote is None:
        return Text.of("as-is", text=hand.name)
    made = choice_text(ballot, hand.vote.choice)
    return Text.of("vote-by-name", name=hand.name, choice=made)


def _ways_again(ballot: Ballot) -> Button:
    return Button(Text("hands-other-way"), callbacks.OpenHands(ballot.id))


def _back(ballot: Ballot) -> list[Button]:
    return [Button(Text("ballot-progress"), callbacks.OpenBallot(ballot.id)), *to_running(ballot)]


def told(ballot: Ballot, hand: Hand, vote: Vote) -> Screen:
    """Build the notice of a vote entered for an organisation, with a button to change it."""
    said = Text.of(
        "hands-told",
        name=hand.name,
        choice=choice_text(ballot, vote.choice),
        number=ballot.number,
        title=ballot.title,
        ground=vote.ground,
        until=until(ballot),
    )
    change = Button(Text("ballot-change-vote"), callbacks.OpenSeat(ballot.id, hand.organisation_id))
    return screen(said, buttons=[[change]])
