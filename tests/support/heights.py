"""Estimates the height of a chat message on a phone of 390 by 844 pixels."""

from __future__ import annotations

import re
from math import ceil

from bot.framework.i18n import html_to_plain_text

PHONE_LINES = 29
"""One screen, for a message with its keyboard."""
_LINE_CHARS = 38
_FOLD_LINES = 4
_LINES_PER_KEYBOARD_ROW = 2
_FOLD = re.compile(r"<blockquote expandable>.*?</blockquote>", re.DOTALL)


def measure_height(html: str, keyboard_rows: int) -> int:
    """Return the lines that a message takes with its keyboard, while its fold is closed."""
    text = html_to_plain_text(_FOLD.sub("\n" * (_FOLD_LINES - 1), html))
    text_lines = sum(max(ceil(len(line) / _LINE_CHARS), 1) for line in text.split("\n"))
    return text_lines + _LINES_PER_KEYBOARD_ROW * keyboard_rows
