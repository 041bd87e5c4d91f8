"""Choosing an organisation from a list or by typing part of its name."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from bot.cooperation.links.rules import Party
from bot.people.organisations.rules import normalise_name
from bot.ui.callbacks import Callback
from bot.ui.feature import FreeMessage
from bot.ui.parsing.rich_text import strip_html
from bot.ui.rendering import BUTTON_ROWS_PER_PAGE
from bot.ui.request import Request
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, TextInput, screen

C = TypeVar("C", bound=Callback)


@dataclass(frozen=True, kw_only=True)
class OrganisationPicker(Generic[C]):
    """The handler that shows it is registered both as a route and in `Feature.text_handlers`."""

    question: Text
    choices: Sequence[Party]
    """Only those that the user may choose: a typed name skips the policies of `link`."""
    link: Callable[[int], C]
    """Returns the callback that chooses the organisation with this id."""
    choose: Callable[[Request, C], Screen]
    """The handler of that callback."""
    source: Callback
    back: Button

    def show(self, request: Request, message: FreeMessage | None) -> Screen:
        """List the choices, or take a typed name: one match is chosen, several are offered."""
        if message is None:
            return self._list_screen()
        matches = self._search(strip_html(message.content.html))
        if not matches:
            return self._list_screen().prepend(Text("picker-not-found"))
        if len(matches) == 1:
            return self.choose(request, self.link(matches[0].id))
        return screen(
            Heading(Text.of("picker-found", count=len(matches))),
            Text("picker-hint"),
            Table(matches[:BUTTON_ROWS_PER_PAGE], self._to_row),
            buttons=[Button(Text("directory-all"), self.source).as_back()],
            text_input=TextInput(self.source),
        )

    def _list_screen(self) -> Screen:
        return screen(
            Heading(self.question),
            Text("picker-hint" if self.choices else "picker-nobody"),
            Table(self.choices, self._to_row, search=self._search),
            buttons=[self.back],
            source=self.source,
            text_input=TextInput(self.source) if self.choices else None,
        )

    def _to_row(self, party: Party) -> Row:
        return Row(party.name, link=self.link(party.id))

    def _search(self, query: str) -> list[Party]:
        """Return the choices with exactly this name or else with all of its words."""
        wanted = normalise_name(query)
        names = [(party, normalise_name(party.name)) for party in self.choices]
        exact = [party for party, name in names if name == wanted]
        return exact or [party for party, name in names if all(w in name for w in wanted.split())]
