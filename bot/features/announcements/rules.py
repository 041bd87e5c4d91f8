"""Finds an announcement's subject: the one that staff typed, or else the opening of its text."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import shorten_line
from bot.lib.vocabulary.messages import SALUTATION_PATTERN

MAX_SUBJECT_CHARS = 100
MAX_CHANGED_LINE_CHARS = 200
MAX_FIRST_WORDS_CHARS = 60
"""The length of the subject of a text that opens with no short line or sentence."""

_SALUTATIONS = re.compile(
    rf"(?:(?:<b>)?(?:{SALUTATION_PATTERN})(?:</b>)?(?:[,.!:]+(?:</b>)?|\n)\s*)+", re.IGNORECASE
)
_OPENING = re.compile(
    r"""
    (?: <b> (?P<bold> [^<\n/@]{1,100} ) </b> (?=\n|$)
      | (?P<plain> [^<\n/@]{1,100}? (?: \w{4}[.?!] (?=\s) | (?=\n|$) ) )
    ) (?P<gap> \s* )
    """,
    re.VERBOSE,
)
"""A short first line or sentence without links. A dot after a short word is an abbreviation."""


@dataclass(frozen=True)
class TitledText:
    """An announcement's subject and what to show under it."""

    subject: str
    html: str
    """What follows the subject or, unless the text opens with just those words, the whole text."""
    is_excerpt: bool
    """Whether the subject is a part of a paragraph, which a message must therefore keep whole.

    It is False for a typed subject, and for a first line that stands above the text.
    """


def find_subject(typed_subject: str, html: str) -> TitledText:
    """Return the subject of an announcement. `typed_subject` is "" if staff gave none.

    "Dear colleagues! The meeting has moved. Please come." is about "The meeting has moved".
    """
    if typed_subject:
        return TitledText(typed_subject, html, is_excerpt=False)

    salutations = _SALUTATIONS.match(html)
    if salutations and strip_html(html[salutations.end() :]).strip():
        subject = find_subject("", html[salutations.end() :]).subject
        return TitledText(subject[:1].upper() + subject[1:], html, is_excerpt=True)

    match = _OPENING.match(html)
    if match is None:
        return TitledText(first_words(html, MAX_FIRST_WORDS_CHARS), html, is_excerpt=True)
    opening = strip_html(match["bold"] or match["plain"]).strip()
    rest = html[match.end() :]
    is_headline = bool(rest) and "\n" in match["gap"] and not opening.endswith((",", ":"))
    return TitledText(opening.removesuffix(".").rstrip(",:"), rest, is_excerpt=not is_headline)


def find_changed_line(html: str, *, other_html: str) -> str:
    """Return the first line of a text that another version lacks, as plain text; "" if none."""
    other_lines = strip_html(other_html).splitlines()
    for line in strip_html(html).splitlines():
        if line.strip() and line not in other_lines:
            return shorten_line(line, MAX_CHANGED_LINE_CHARS)
    return ""


def first_words(html: str, limit: int) -> str:
    """Return a text on one line and without formatting, cut between words if it is too long."""
    return shorten_line(strip_html(html), limit)
