"""What fits a phone of 390 by 844 pixels."""

from __future__ import annotations

import re
from functools import lru_cache
from math import ceil
from unicodedata import east_asian_width

from bot.framework.i18n import html_to_plain_text

MAX_LINES = 29
"""The height of a message with its keyboard."""
LINE_CHARS = 38
FOLD_LINES = 4
LINES_PER_KEYBOARD_ROW = 2
MAX_LABEL_WIDTH = 36
"""The characters of a button that is alone in its row."""
FOLD = re.compile(r"<blockquote expandable>.*?</blockquote>", re.DOTALL)


def count_lines(html: str) -> int:
    """Return the height of a message's text, with its fold closed."""
    text = html_to_plain_text(FOLD.sub("\n" * (FOLD_LINES - 1), html))
    return sum(max(ceil(len(line) / LINE_CHARS), 1) for line in text.split("\n"))


def max_label_width(buttons_in_row: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    if buttons_in_row == 1:
        return MAX_LABEL_WIDTH
    return MAX_LABEL_WIDTH // buttons_in_row - 2


@lru_cache(maxsize=1024)
def label_width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)
