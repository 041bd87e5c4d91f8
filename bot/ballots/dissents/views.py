"""Screens, notices and buttons for dissenting opinions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.ballots import callbacks
from bot.ballots.dissents.rules import Dissent
from bot.ballots.overview.rules import Ballot
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, pages, screen


def whose(ballot: Ballot, names: Mapping[int, str], *, page: int) -> Screen:
    """Ask whose dissent is being entered; `names` holds organisation names by id."""
    found = [*names.items()][page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    rows = [
        [Button(Text.of("as-is", text=name), callbacks.Object(ballot.id, id_))]
        for id_, name in found
    ]
    turn = pages(
        page,
        is_more=len(names) > (page + 1) * PAGE_SIZE,
        to=lambda at: callbacks.ChooseObjector(ballot.id, at),
    )
    said = Text.of("dissent-whose", number=ballot.number, title=ballot.title)
    return screen(said, buttons=[*rows, turn, [_card(ballot)]])


def with_way(shown: Screen, ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Prepend a button to record a dissent for each organisation in `names` (id to name)."""
    alone = len(names) == 1
    rows = tuple(
        (
            Button(
                Text("dissent-button") if alone else Text.of("dissent-button-of", name=name),
                callbacks.Object(ballot.id, organisation_id),
            ),
        )
        for organisation_id, name in names.items()
    )
    return replace(shown, buttons=(*rows, *shown.buttons))


def with_opinions(shown: Screen, found: Sequence[Dissent]) -> Screen:
    """Append one paragraph per dissent to the screen."""
    opinions = tuple(Text.of("dissent-line", name=each.name, text=each.text) for each in found)
    return replace(shown, paragraphs=(*shown.paragraphs, *opinions))


def opinions(ballot: Ballot, found: Sequence[Dissent]) -> Screen:
    head = Text.of("dissents", number=ballot.number, title=ballot.title)
    return with_opinions(screen(head, buttons=[[_card(ballot)]]), found)


def recorded(ballot: Ballot, dissent: Dissent) -> Screen:
    """Quote the saved dissent to its author, with a button to change it."""
    change = Button(Text("dissent-change"), callbacks.Object(ballot.id, dissent.organisation_id))
    return screen(_said("dissent-recorded", ballot, dissent), buttons=[[change], [_card(ballot)]])


def told(ballot: Ballot, dissent: Dissent) -> Screen:
    return screen(_said("dissent-told", ballot, dissent), buttons=[[_card(ballot)]])


def _said(key: str, ballot: Ballot, dissent: Dissent) -> Text:
    named = {"number": ballot.number, "title": ballot.title}
    return Text.of(key, **named, name=dissent.name, text=dissent.text)


def _card(ballot: Ballot) -> Button:
    return Button(Text("ballot-result"), callbacks.OpenBallot(ballot.id))


def own(ballot: Ballot, dissent: Dissent) -> Text:
    """Describe a dissent for its author's `/mydata` file."""
    return Text.of("kept-dissent", title=ballot.title, organisation=dissent.name, text=dissent.text)
