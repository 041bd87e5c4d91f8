"""Joins paragraphs into a message's text: heading, facts, one fold, then the prompt or receipt."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from functools import lru_cache
from itertools import groupby
from operator import attrgetter

from bot.framework.chat_layout.paragraphs import Paragraph
from bot.framework.screen import Placement
from bot.lib.plain_dataclasses import replace
from bot.lib.vocabulary.typography import WORDS_BEFORE_NO_BREAK_SPACE

_QUOTATION_TAG = re.compile(r"</?blockquote[^>]*>")
_SPACE_AROUND_QUOTATION = re.compile(r"(?<!\n)\n+(?=<blockquote)|(?<=</blockquote>)\n+")
_LINE = re.compile(r"(?:[^<\n]+|<(a|code|pre)\b.*?</\1>|<[^>]*>|<)+", re.DOTALL | re.IGNORECASE)
"""A line of HTML. A line break inside a link, code or a tag does not end it."""
_NO_BREAK_PLACE = re.compile(
    r"(?P<verbatim><(?P<tag>a|code|pre)\b.*?</(?P=tag)>|<[^>]*>|[/@][^\s<]{0,200}+ )"
    rf"|(?<![^\s>(«“])(?:(?:{'|'.join(WORDS_BEFORE_NO_BREAK_SPACE)}) |\d+ (?=[^\W\d]))"
    r"| (?=[—·] )"
    r"|(?<=—) (?=<b>\d)"  # the count after a bar
    r"| (?=[^\W\d]\.(?: \w\.)?</i>)",  # the initials of a person in a list
    re.DOTALL | re.IGNORECASE,
)


def write_text(paragraphs: Sequence[Paragraph], fold_caption: str) -> str:
    """Return the HTML. `fold_caption` opens a fold that has no bold beginning of its own."""
    by_placement: dict[str, list[Paragraph]] = defaultdict(list)
    for paragraph in filter(attrgetter("html"), paragraphs):
        by_placement[paragraph.placement].append(paragraph)
    body = by_placement[Placement.ORDINARY]
    if folded := _join(by_placement[Placement.FOLDED]):
        folded = _QUOTATION_TAG.sub("", folded)  # Telegram nests no quotations
        if not folded.startswith("<b>"):
            folded = f"<b>{fold_caption}</b>\n{folded}"
        body.append(Paragraph(f"<blockquote expandable>{folded}</blockquote>"))
    body += by_placement[Placement.CLOSING]
    return _SPACE_AROUND_QUOTATION.sub("\n", _join(_join_quotations(body)))


def _join_quotations(paragraphs: Sequence[Paragraph]) -> list[Paragraph]:
    joined: list[Paragraph] = []
    for is_quoted, group in groupby(paragraphs, attrgetter("is_quoted")):
        neighbours = list(group)
        if is_quoted:
            html = _QUOTATION_TAG.sub("", _join(neighbours))
            joined.append(replace(neighbours[0], html=f"<blockquote>{html}</blockquote>"))
        else:
            joined += neighbours
    return joined


def _join(paragraphs: Sequence[Paragraph]) -> str:
    html = ""
    for paragraph in paragraphs:
        html += "\n" if paragraph.is_attached else "\n\n"
        html += paragraph.html
    return html.lstrip("\n")


def add_no_break_spaces(html: str) -> str:
    """Keep prepositions, abbreviations and numbers with the next word, and dashes with the last.

    Nor does a line begin with "·", a count or initials.
    Links and code stay as they are, so that they can be followed and copied.
    """
    return _LINE.sub(lambda line: _bind_words(line[0]), html)


@lru_cache(maxsize=512)  # the personal messages of a broadcast have most lines in common
def _bind_words(line: str) -> str:
    def bind(match: re.Match[str]) -> str:
        return match["verbatim"] or match[0].replace(" ", "\N{NO-BREAK SPACE}")

    return _NO_BREAK_PLACE.sub(bind, line)
