"""Screens, notices and buttons for dissenting opinions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.ballots import callbacks
from bot.ballots.dissents.rules import Dissent
from bot.ballots.overview.rules import Ballot
from bot.ballots.voting.views import ballot_text
from bot.ui.pagination import pagination_buttons
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, screen


def dissenter_picker_screen(ballot: Ballot, names: Mapping[int, str], *, page: int) -> Screen:
    """Ask whose dissent is being entered; `names` holds organisation names by id."""
    page_items = [*names.items()][page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    rows = [
        [Button(Text.of("as-is", text=name), callbacks.StartDissent(ballot.id, organisation_id))]
        for organisation_id, name in page_items
    ]
    page_buttons = pagination_buttons(
        page,
        has_next=len(names) > (page + 1) * PAGE_SIZE,
        page_callback=lambda number: callbacks.ChooseDissenter(ballot.id, number),
    )
    heading = ballot_text("dissent-whose", ballot)
    return screen(heading, buttons=[*rows, page_buttons, [_result_button(ballot)]])


def with_dissent_buttons(view: Screen, ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Prepend a button to record a dissent for each organisation in `names` (id to name)."""
    rows = []
    for organisation_id, name in names.items():
        label = (
            Text.of("dissent-button-of", name=name) if len(names) > 1 else Text("dissent-button")
        )
        rows.append([Button(label, callbacks.StartDissent(ballot.id, organisation_id))])
    return view.prepend_buttons(*rows)


def with_dissent_lines(view: Screen, dissents: Sequence[Dissent]) -> Screen:
    """Append one paragraph per dissent to the screen."""
    lines = [Text.of("dissent-line", name=dissent.name, text=dissent.text) for dissent in dissents]
    return view.append(*lines)


def dissents_screen(ballot: Ballot, dissents: Sequence[Dissent]) -> Screen:
    heading = ballot_text("dissents", ballot)
    return with_dissent_lines(screen(heading, buttons=[[_result_button(ballot)]]), dissents)


def dissent_receipt(ballot: Ballot, dissent: Dissent) -> Screen:
    """Quote the saved dissent to its author, with a button to change it."""
    change = Button(
        Text("dissent-change"), callbacks.StartDissent(ballot.id, dissent.organisation_id)
    )
    text = ballot_text("dissent-recorded", ballot, name=dissent.name, text=dissent.text)
    return screen(text, buttons=[[change], [_result_button(ballot)]])


def dissent_notice(ballot: Ballot, dissent: Dissent) -> Screen:
    text = ballot_text("dissent-notice", ballot, name=dissent.name, text=dissent.text)
    return screen(text, buttons=[[_result_button(ballot)]])


def _result_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-result"), callbacks.ShowBallot(ballot.id))


def personal_data_line(ballot: Ballot, dissent: Dissent) -> Text:
    """Describe a dissent for its author's `/mydata` file."""
    return Text.of("data-dissent", title=ballot.title, organisation=dissent.name, text=dissent.text)
