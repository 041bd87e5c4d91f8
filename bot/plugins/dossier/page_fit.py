"""Estimates how much of a page some blocks fill, without a word processor.

The sizes are those of the styles in `styles_template.docx`, in points. The estimate is a little too
high, so that what is said to fit does fit in any program that has the font or its usual substitute.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from math import ceil

from bot.lib.reports.docx_model import (
    Block,
    KeyFigures,
    Paragraph,
    RuledTable,
    Span,
    Style,
    text_of,
)
from bot.lib.reports.text_width import TEXT_WIDTH_MM, text_width

POINTS_PER_MM = 72 / 25.4
PAGE_HEIGHT = 257 * POINTS_PER_MM
CELL_MARGINS_MM = 3
LINE_SPACING = 1.15
"""The height of a single line, in font sizes."""
TABLE_GAP = 8
ROW_RULE = 1
TILE_BORDER = 5


@dataclass(frozen=True)
class _Metrics:
    font_size: float
    spacing: float
    """Above and below the paragraph together."""
    line_factor: float = 1
    indent: float = 0
    """Of the first line."""
    is_bold: bool = False


_METRICS = {
    Style.CHAPTER: _Metrics(14, 6, is_bold=True),  # at the top of a page
    Style.SUBHEADING: _Metrics(12, 14, is_bold=True),
    Style.PROSE: _Metrics(12, 6, line_factor=1.08, indent=35.5),
    Style.RULED_CELL: _Metrics(10.5, 4),
    Style.RULED_HEADER: _Metrics(9, 4, is_bold=True),
    Style.KEY_FIGURE_LABEL: _Metrics(10.5, 6),
    Style.KEY_FIGURE: _Metrics(22, 0, is_bold=True),
    Style.KEY_FIGURE_NOTE: _Metrics(9.5, 6),
}


def estimate_pages(blocks: Sequence[Block]) -> float:
    """Return the height of headings, prose, key figures and simple tables; 1 is a full page.

    A simple table has no header, groups or notes, and at most one column without a width.
    """
    height = 0.0
    for block in blocks:
        if isinstance(block, Paragraph):
            height += _text_height(block.spans, block.style, TEXT_WIDTH_MM)
        elif isinstance(block, KeyFigures):
            height += _tiles_height(block)
        elif isinstance(block, RuledTable):
            height += _table_height(block)
    return height / PAGE_HEIGHT


def _tiles_height(block: KeyFigures) -> float:
    height: float = TABLE_GAP
    for figures in block.rows:
        width_mm = TEXT_WIDTH_MM / len(figures) - CELL_MARGINS_MM
        heights = []
        for figure in figures:
            label = _text_height([figure.label], Style.KEY_FIGURE_LABEL, width_mm)
            value = _text_height([], Style.KEY_FIGURE, width_mm)  # always one line
            note = _text_height([figure.note], Style.KEY_FIGURE_NOTE, width_mm)
            heights.append(label + value + note)
        height += max(heights) + TILE_BORDER
    return height


def _table_height(table: RuledTable) -> float:
    free_mm = TEXT_WIDTH_MM - sum(column.width_mm or 0 for column in table.columns)
    height: float = TABLE_GAP
    for row in table.rows:
        if not isinstance(row, tuple):
            raise TypeError(row)
        heights = []
        for content, column in zip(row, table.columns, strict=True):
            if not isinstance(content, Span):
                raise TypeError(content)
            width_mm = (column.width_mm or free_mm) - CELL_MARGINS_MM
            heights.append(_text_height([content], Style.RULED_CELL, width_mm))
        height += max(heights) + ROW_RULE
    return height


def _text_height(spans: Sequence[Span], style: Style, width_mm: float) -> float:
    metrics = _METRICS[style]
    line_width = width_mm * POINTS_PER_MM
    line_count = 1
    used = metrics.indent
    for span in spans:
        is_plain = isinstance(span, str)
        for word in text_of(span).split(" "):
            width = text_width(word, metrics.font_size, is_bold=metrics.is_bold or not is_plain)
            if used and used + width > line_width:
                line_count += 1
                used = 0
            line_count += int(width // line_width)
            used += width % line_width + text_width(" ", metrics.font_size)
    return line_count * metrics.font_size * LINE_SPACING * metrics.line_factor + metrics.spacing


def column_width_mm(text: str, style: Style = Style.RULED_CELL) -> int:
    """Return the width of a table's column in which a text stays on one line, even in bold."""
    points = text_width(text, _METRICS[style].font_size, is_bold=True)
    return ceil(points / POINTS_PER_MM) + CELL_MARGINS_MM
