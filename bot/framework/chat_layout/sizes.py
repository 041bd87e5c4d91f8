"""How much of a button's label a phone shows, at a width of 390 pixels."""

from __future__ import annotations

from functools import lru_cache
from unicodedata import east_asian_width

MAX_LABEL_WIDTH = 36
"""The characters of a button that is alone in its row."""


def max_label_width(buttons_in_row: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    if buttons_in_row == 1:
        return MAX_LABEL_WIDTH
    return MAX_LABEL_WIDTH // buttons_in_row - 2


@lru_cache(maxsize=1024)
def label_width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)
