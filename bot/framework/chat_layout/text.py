"""Joins paragraphs into a message's text: heading, facts, one fold, then the prompt or receipt."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from operator import attrgetter

from bot.framework.chat_layout.paragraphs import Paragraph
from bot.framework.chat_layout.sizes import FOLD_LINES, count_lines
from bot.framework.screen import Placement
from bot.lib.vocabulary.typography import WORDS_BEFORE_NO_BREAK_SPACE

_QUOTATION_TAG = re.compile(r"</?blockquote[^>]*>")
_SPACE_AROUND_QUOTATION = re.compile(r"\n+(?=<blockquote)|(?<=</blockquote>)\n+")
_NO_BREAK_PLACE = re.compile(
    r"(?P<verbatim><(?P<tag>a|code|pre)\b.*?</(?P=tag)>|<[^>]*>|[/@][^\s<]* )"
    rf"|(?<![^\s>(«“])(?:(?:{'|'.join(WORDS_BEFORE_NO_BREAK_SPACE)}) |\d+ (?=[^\W\d]))"
    r"| (?=— )",
    re.DOTALL | re.IGNORECASE,
)


def fit_text(paragraphs: Sequence[Paragraph], max_lines: int, fold_caption: str) -> str:
    """Return the HTML, with further paragraphs folded from the end while it is too tall.

    The first paragraph and those that people answer for are never folded: height gives way.
    `fold_caption` opens a fold that has no bold beginning of its own.
    """
    paragraphs = [each for each in paragraphs if each.html]
    foldable = []
    for index in range(len(paragraphs) - 1, 0, -1):
        if paragraphs[index].placement == Placement.ORDINARY:
            foldable.append(index)
    foldable.sort(key=lambda index: paragraphs[index].has_buttons)

    html = _write(paragraphs, fold_caption)
    for index in foldable:
        if count_lines(html) <= max_lines:
            return html
        paragraphs[index] = replace(paragraphs[index], placement=Placement.FOLDED)
        shorter = _write(paragraphs, fold_caption)
        if paragraphs[index].has_buttons and count_lines(shorter) > max_lines:
            return html  # it scrolls anyway, so the numbers may as well be explained
        html = min(html, shorter, key=count_lines)
    if count_lines(html) <= max_lines:
        return html
    return _fold_main_figures(paragraphs, max_lines, fold_caption) or html


def _fold_main_figures(paragraphs: Sequence[Paragraph], max_lines: int, fold_caption: str) -> str:
    """Return the HTML with as few of them folded as make it fit; "" if it scrolls anyway."""
    paragraphs = list(paragraphs)
    for index in range(len(paragraphs) - 1, 0, -1):
        if paragraphs[index].placement == Placement.FOLDED_LAST:
            paragraphs[index] = replace(paragraphs[index], placement=Placement.FOLDED)
            html = _write(paragraphs, fold_caption)
            if count_lines(html) <= max_lines:
                return html
    return ""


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


def _write(paragraphs: Sequence[Paragraph], fold_caption: str) -> str:
    body = [each for each in paragraphs if each.placement != Placement.CLOSING]
    closing = [each for each in paragraphs if each.placement == Placement.CLOSING]
    folded = _join([each for each in body if each.placement == Placement.FOLDED])
    if count_lines(folded) >= FOLD_LINES:  # anything shorter takes less room in view
        folded = _QUOTATION_TAG.sub("", folded)  # Telegram nests no quotations
        if not folded.startswith("<b>"):
            folded = f"<b>{fold_caption}</b>\n{folded}"
        body = [each for each in body if each.placement != Placement.FOLDED]
        body.append(Paragraph(f"<blockquote expandable>{folded}</blockquote>"))
    return _SPACE_AROUND_QUOTATION.sub("\n", _join(_join_quotations([*body, *closing])))


def _join(paragraphs: Sequence[Paragraph]) -> str:
    html = ""
    for paragraph in paragraphs:
        html += "\n" if paragraph.is_attached else "\n\n"
        html += paragraph.html
    return html.lstrip("\n")


def add_no_break_spaces(html: str) -> str:
    """Keep prepositions, abbreviations and numbers with the next word, and dashes with the last.

    Links and code stay as they are, so that they can be followed and copied.
    """

    def bind(match: re.Match[str]) -> str:
        return match["verbatim"] or match[0].replace(" ", "\N{NO-BREAK SPACE}")

    return _NO_BREAK_PLACE.sub(bind, html)
