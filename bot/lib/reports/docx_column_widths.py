"""Chooses the widths of a ruled table's columns, so that no word or number is broken in two.

A computer without Times New Roman shows the paper in DejaVu Serif, which is a third wider. Words
are therefore measured in the font of the charts, DejaVu Sans, whose widths are nearly the same.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from docx.shared import Mm

from bot.lib.charts.text import Font
from bot.lib.reports.docx_model import Cell, GroupRow, RuledTable, Span, Strong, as_cell, text_of
from bot.lib.reports.docx_text import normalise_text
from bot.lib.reports.text_width import TEXT_WIDTH_MM

MIN_FLEXIBLE_MM = 30
MAX_WIDENING_MM = 14
"""How much the columns without a width may lose, together, to the long words of the others."""

_MARGINS_MM = 2.2
"""Of a cell in the style PaperTable, with a little for rounding."""
_SERIF_WIDENING = 1.06
"""Of letters. Digits are equally wide in both fonts."""
_HEADER_FONT = Font(9, is_bold=True)
_TEXT_FONT = Font(10.5)
_STRONG_FONT = Font(10.5, is_bold=True)
_NOTE_FONT = Font(9)
_LINE_BREAKS = re.compile(r"[ \t\n]|(?<=-)")


def choose_widths(table: RuledTable) -> list[int]:
    """Return the widths in twips, scaled so that together they are the text's width."""
    fixed = _widen_fixed_columns(table)
    flexible_count = len(table.columns) - len(fixed)
    share = (TEXT_WIDTH_MM - sum(fixed.values())) / max(flexible_count, 1)
    share = max(share, MIN_FLEXIBLE_MM)
    widths = [fixed.get(index, share) for index in range(len(table.columns))]
    return [Mm(width * TEXT_WIDTH_MM / sum(widths)).twips for width in widths]


def _widen_fixed_columns(table: RuledTable) -> dict[int, float]:
    """Return the millimetres of the columns that have a width, by index.

    Each grows to fit its longest word while there is room, beginning with those that lack least.
    """
    widths: dict[int, float] = {}
    lacking = {}
    for index, column in enumerate(table.columns):
        if column.width_mm is not None:
            widths[index] = column.width_mm
            lacking[index] = max(_measure_column(table, index) - column.width_mm, 0)
    flexible_count = len(table.columns) - len(widths)
    spare = TEXT_WIDTH_MM - sum(widths.values()) - flexible_count * MIN_FLEXIBLE_MM
    spare = min(spare, MAX_WIDENING_MM)
    for index in sorted(lacking, key=lambda each: lacking[each]):
        if lacking[index] <= spare:
            widths[index] += lacking[index]
            spare -= lacking[index]
    return widths


def _measure_column(table: RuledTable, index: int) -> float:
    texts = {(table.columns[index].header, _HEADER_FONT)}
    for row in (*table.rows, table.total):
        if row and not isinstance(row, GroupRow):
            texts.update(_list_texts(row[index]))
    return max(_measure_longest_word(text, font) for text, font in texts) + _MARGINS_MM


def _list_texts(content: Span | Cell) -> Iterator[tuple[str, Font]]:
    cell = as_cell(content)
    for span in cell.lines:
        yield text_of(span), _STRONG_FONT if isinstance(span, Strong) else _TEXT_FONT
    for note in cell.notes:
        yield note, _NOTE_FONT


def _measure_longest_word(text: str, font: Font) -> float:
    widths = []
    for word in _LINE_BREAKS.split(normalise_text(text)):
        width = font.measure(word)
        if not word.isdecimal():
            width *= _SERIF_WIDENING
        widths.append(width)
    return max(widths)
