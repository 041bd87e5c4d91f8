"""Finds what lies under a finger that has not moved, after the bot has answered its first tap.

It measures the screen in pixels, and shares no code with the guard that it helps to check.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any

Keyboard = Sequence[Sequence[str]]
"""The data of a message's buttons, row by row; "" for a link."""

_WIDTH = 360
_ROW_HEIGHT = 44


class Anchor(Enum):
    """The edge of a keyboard that stays where it was."""

    TOP = auto()
    """The chat is scrolled up, and the text above the keyboard keeps its height."""
    BOTTOM = auto()
    """The chat is scrolled to its end, so the reply may also be taller, or a new message."""


@dataclass(frozen=True)
class Place:
    """Where a button was drawn."""

    columns: range
    """Its horizontal pixels. The finger may be on any of them."""
    below_top: int
    """From the top of the keyboard to the middle of the button."""
    above_bottom: int

    @classmethod
    def of(cls, data: str, keyboard: Keyboard) -> Place:
        number, row = next((n, row) for n, row in enumerate(keyboard) if data in row)
        width = _WIDTH // len(row)
        left = row.index(data) * width
        middle = number * _ROW_HEIGHT + _ROW_HEIGHT // 2
        return cls(range(left, left + width), middle, len(keyboard) * _ROW_HEIGHT - middle)

    def list_buttons(self, keyboard: Keyboard, anchor: Anchor) -> list[str]:
        """Return the data of each button of a new keyboard that the finger may now be on."""
        height = len(keyboard) * _ROW_HEIGHT
        y = self.below_top if anchor is Anchor.TOP else height - self.above_bottom
        if not 0 <= y < height:
            return []
        row = keyboard[y // _ROW_HEIGHT]
        # The outermost pixels are the gap between two buttons.
        touched = dict.fromkeys(row[x * len(row) // _WIDTH] for x in self.columns[4:-4])
        return [data for data in touched if data]


def list_under_finger(pressed: str, before: Keyboard, after: Keyboard) -> list[str]:
    """Return what a second tap may hit, however the chat is scrolled."""
    place = Place.of(pressed, before)
    found = [data for anchor in Anchor for data in place.list_buttons(after, anchor)]
    return list(dict.fromkeys(found))


def read_keyboard(message: Mapping[str, Any]) -> Keyboard:
    """Return the keyboard of a message in the fake Telegram."""
    return [[button.get("data", "") for button in row] for row in message["buttons"]]
