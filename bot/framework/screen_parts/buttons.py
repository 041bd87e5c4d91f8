"""Buttons, marked by purpose. Each channel derives their places and looks from it."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from bot.framework.callbacks import Callback, LongJob
from bot.framework.screen_parts.values import (
    Text,
)
from bot.lib.plain_dataclasses import replace


class ButtonKind(StrEnum):
    """The purpose of a button, from which each channel derives its place and look."""

    OPTION = "option"
    """One of several equal answers. A chat never moves or hides it.

    `Options` gives its buttons this kind. Outside that block it is for what only a chat shows: a
    step of a form, or a new keyboard under an old text.
    """
    PRIMARY = "primary"
    """The most likely next step; at most one per screen."""
    SECONDARY = "secondary"
    """A page shows the first one beside the primary button, and the others under "…"."""
    COMMON = "common"
    """An everyday act on a record, such as "Move": always in view, after the other buttons."""
    SECTION = "section"
    """The button that a chat shows for a `Section`."""
    TAB = "tab"
    """Opens a sibling list. A chat leaves out the current one, and an email all of them."""
    RARE = "rare"
    """Seldom needed, such as "Merge" or "History": always under "More" or "…"."""
    DESTRUCTIVE = "destructive"
    """A chat keeps it under "More", unless it is a confirmation."""
    FALLBACK = "fallback"
    """Helps whoever finds no answer on this screen. Last, but never under "More"."""
    BACK = "back"
    """Leaves the screen: to its parent, or to the menu."""


@dataclass(frozen=True)
class Button:
    """An action that either sends `callback` or opens `url`."""

    label: Text
    callback: Callback | None = None
    url: str = ""
    kind: ButtonKind = ButtonKind.SECONDARY
    is_chosen: bool = False
    """Whether this option is the answer in force, such as the vote already cast."""
    is_ballot_option: bool = False
    """Views leave it alone: `Options.actions` copies it from `Options.is_ballot`."""
    hint: Text | None = None
    """A line that explains an option: inside its button on a page, above the buttons elsewhere."""
    count: int = 0
    """How many items are behind a tab or a filter. It follows the label unless it is 0."""
    row: int = 0
    """Fixes its row in a chat, counted from 1. Equal numbers share a row, unless it is too wide.

    Once one button has a number, the ordinary ones without one go under "More". Among options,
    another number only starts a new row, as "Abstain" does.
    """
    is_confirmation: bool = False
    """Whether it answers "Are you sure?". Only such a button is red in a chat."""
    long_job: LongJob | None = None
    """Set if it begins a job for which a chat first offers the website."""
    is_in_chat: bool = True
    is_elsewhere: bool = True
    """Whether pages and emails show it."""

    def in_row(self, row: int) -> Button:
        return replace(self, row=row)

    def chat_only(self) -> Button:
        return replace(self, is_elsewhere=False)

    def not_in_chat(self) -> Button:
        return replace(self, is_in_chat=False)

    def as_confirmation(self) -> Button:
        return replace(self, kind=ButtonKind.DESTRUCTIVE, is_confirmation=True)

    def as_option(self, *, is_chosen: bool = False) -> Button:
        return replace(self, kind=ButtonKind.OPTION, is_chosen=is_chosen)

    def as_primary(self) -> Button:
        return replace(self, kind=ButtonKind.PRIMARY)

    def demoted(self) -> Button:
        """Return a primary button as a secondary one, and any other as it is."""
        if self.kind is ButtonKind.PRIMARY:
            return replace(self, kind=ButtonKind.SECONDARY)
        return self

    def as_tab(self, *, is_chosen: bool = False) -> Button:
        return replace(self, kind=ButtonKind.TAB, is_chosen=is_chosen)

    def as_common(self) -> Button:
        return replace(self, kind=ButtonKind.COMMON)

    def as_rare(self) -> Button:
        return replace(self, kind=ButtonKind.RARE)

    def as_destructive(self) -> Button:
        return replace(self, kind=ButtonKind.DESTRUCTIVE)

    def as_fallback(self) -> Button:
        return replace(self, kind=ButtonKind.FALLBACK)

    def as_back(self) -> Button:
        return replace(self, kind=ButtonKind.BACK)
