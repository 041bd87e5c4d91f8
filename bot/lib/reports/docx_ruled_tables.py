"""Builds the XML of ruled tables, key figures and signatures for `docx_writer`.

The tables of python-docx cannot repeat a header or keep a row on one page, and filling hundreds of
rows through them takes seconds. The order of elements is that of ECMA-376, part 1, section 17.4.
"""

from __future__ import annotations

from collections.abc import Sequence

from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt
from lxml.etree import SubElement, _Element

from bot.lib.reports.docx_column_widths import choose_widths
from bot.lib.reports.docx_model import (
    Alignment,
    Cell,
    GroupRow,
    KeyFigure,
    KeyFigures,
    Quiet,
    Row,
    RuledColumn,
    RuledTable,
    Signature,
    Span,
    Style,
    as_cell,
    text_of,
)
from bot.lib.reports.docx_text import add_run
from bot.lib.reports.text_width import TEXT_WIDTH_MM, text_width

TEXT_WIDTH = Mm(TEXT_WIDTH_MM)
"""The page width between the margins."""

MAX_UNSPLIT_ROW_CHARS = 1_000
"""The length above which a table row may break across pages."""
MAX_UNSPLIT_ROW_LINES = 15
MAX_UNSPLIT_TABLE_ROWS = 12
MAX_UNSPLIT_TABLE_CHARS = 800

KEY_FIGURE_POINTS = 22
MAX_SHARE_OF_TILE = 0.75
"""How much of its width a number may take. The rest is for margins, and a wider font."""
SHADE_COLOUR = "F1F5F3"

SIGNATURE_WIDTHS = (Mm(72), Mm(44), Mm(49))
"""Of the post, the line and the name."""
BLANK = "_" * 19


def build_ruled_table(block: RuledTable, *, keep_with_next: bool) -> _Element:
    """Return a table; with `keep_with_next`, its last row is on the same page as what follows."""
    widths = choose_widths(block)
    table = _start_table("PaperTable", widths)

    if any(column.header for column in block.columns):
        row = _add_row(table, is_header=True)
        for column, width in zip(block.columns, widths, strict=True):
            cell = _add_cell(row, width)
            _shade(cell)
            _add_line(cell, [column.header], Style.RULED_HEADER, column.alignment)

    rows = list(block.rows)
    # A page does not end after the first row, or begin with the last.
    data_indexes = [index for index, row in enumerate(rows) if not isinstance(row, GroupRow)]
    kept_indexes = set()
    if len(data_indexes) > 1:
        kept_indexes = {data_indexes[0], data_indexes[-2]}
    if _is_short(block):
        kept_indexes.update(data_indexes[:-1])
    if block.total:
        kept_indexes.add(len(rows) - 1)
        rows.append(block.total)
    if keep_with_next:
        kept_indexes.add(len(rows) - 1)

    for index, content in enumerate(rows):
        if isinstance(content, GroupRow):
            _add_group_row(table, content, widths)
        else:
            _add_data_row(table, content, block.columns, widths, is_kept=index in kept_indexes)
    return table


def build_key_figures(block: KeyFigures) -> _Element:
    """Return a table of tiles, in which a shorter last row is stretched to the full width."""
    grid_count = 12  # divisible by each possible number of tiles in a row
    grid_width = TEXT_WIDTH.twips // grid_count
    table = _start_table("KeyFigures", [grid_width] * grid_count)
    for figures in block.rows:
        span = grid_count // len(figures)
        row = _add_row(table)
        for figure in figures:
            _fill_tile(_add_cell(row, grid_width * span, span=span), figure, grid_width * span)
    return table


def build_signature(block: Signature) -> _Element:
    """Return a table without borders, in which a long post or name wraps above the line."""
    widths = [width.twips for width in SIGNATURE_WIDTHS]
    table = _start_table("TableNormal", widths)
    margins = _add_element(table[0], "tblCellMar")
    _add_element(margins, "left", w=0, type="dxa")  # the post is in line with the text
    row = _add_row(table)
    for text, width in zip((block.post, None, block.name), widths, strict=True):
        cell = _add_cell(row, width)
        _add_element(cell[0], "vAlign", val="bottom")
        _add_line(cell, [text or BLANK], Style.SIGNER)

    # After the table, LibreOffice would let these lines go to the next page by themselves.
    lines_by_style = {Style.SIGNING_DATE: block.date_line, Style.PREPARER: block.preparer}
    for style, text in lines_by_style.items():
        if text:
            cell = _add_cell(_add_row(table), sum(widths), span=len(widths))
            _add_line(cell, [text], style)
    return table


def _fill_tile(cell: _Element, figure: KeyFigure, width: int) -> None:
    _shade(cell)
    _add_element(cell[0], "vAlign", val="bottom")  # the numbers stay level under longer labels
    _add_line(cell, [figure.label], Style.KEY_FIGURE_LABEL)
    _add_line(cell, [figure.value], Style.KEY_FIGURE)
    number_width = Pt(text_width(figure.value, KEY_FIGURE_POINTS, is_bold=True)).twips
    room = width * MAX_SHARE_OF_TILE
    if number_width > room:  # smaller type, or it would be broken in two
        half_points = int(2 * KEY_FIGURE_POINTS * room / number_width)
        properties = OxmlElement("w:rPr")
        _add_element(properties, "sz", val=half_points)
        cell[-1][-1].insert(0, properties)
    _add_line(cell, [figure.note], Style.KEY_FIGURE_NOTE)


def _start_table(style_id: str, widths: Sequence[int]) -> _Element:
    table: _Element = OxmlElement("w:tbl")
    properties = _add_element(table, "tblPr")
    _add_element(properties, "tblStyle", val=style_id)
    _add_element(properties, "tblW", w=sum(widths), type="dxa")
    _add_element(properties, "tblLayout", type="fixed")
    grid = _add_element(table, "tblGrid")
    for width in widths:
        _add_element(grid, "gridCol", w=width)
    return table


def _add_group_row(table: _Element, group: GroupRow, widths: Sequence[int]) -> None:
    spans: list[Span] = [group.title]
    if group.detail:
        spans.append(Quiet(f" {group.detail}"))
    cell = _add_cell(_add_row(table), sum(widths), span=len(widths))
    _add_line(cell, spans, Style.RULED_GROUP)


def _add_data_row(
    table: _Element,
    contents: Row,
    columns: Sequence[RuledColumn],
    widths: Sequence[int],
    *,
    is_kept: bool,
) -> None:
    cells = [as_cell(content) for content in contents]
    is_long = any(map(_is_long, cells))
    row = _add_row(table, may_split=is_long)
    is_kept = is_kept and not is_long
    for content, column, width in zip(cells, columns, widths, strict=True):
        cell = _add_cell(row, width)
        for span in content.lines or [""]:  # a cell needs a paragraph
            _add_line(cell, [span], Style.RULED_CELL, column.alignment, is_kept=is_kept)
        if content.notes:
            notes = "\n".join(content.notes)
            _add_line(cell, [notes], Style.RULED_CELL_NOTE, column.alignment, is_kept=is_kept)


def _is_long(cell: Cell) -> bool:
    """Return whether a page might be left half empty, or overflow, if the cell were not split."""
    line_count = len(cell.lines) + len(cell.notes)
    return _count_characters(cell) > MAX_UNSPLIT_ROW_CHARS or line_count > MAX_UNSPLIT_ROW_LINES


def _count_characters(cell: Cell) -> int:
    return sum(len(text_of(line)) for line in (*cell.lines, *cell.notes))


def _is_short(table: RuledTable) -> bool:
    """Return whether the table is so low that moving it whole to the next page leaves no void."""
    count = 0
    for row in table.rows:
        if not isinstance(row, GroupRow):
            count += sum(_count_characters(as_cell(content)) for content in row)
    return len(table.rows) <= MAX_UNSPLIT_TABLE_ROWS and count <= MAX_UNSPLIT_TABLE_CHARS


def _add_row(table: _Element, *, is_header: bool = False, may_split: bool = False) -> _Element:
    row = _add_element(table, "tr")
    properties = _add_element(row, "trPr")
    if not may_split:
        _add_element(properties, "cantSplit")
    if is_header:
        _add_element(properties, "tblHeader")
    return row


def _add_cell(row: _Element, width: int, *, span: int = 1) -> _Element:
    cell = _add_element(row, "tc")
    properties = _add_element(cell, "tcPr")
    _add_element(properties, "tcW", w=width, type="dxa")
    if span > 1:
        _add_element(properties, "gridSpan", val=span)
    return cell


def _shade(cell: _Element) -> None:
    _add_element(cell[0], "shd", val="clear", color="auto", fill=SHADE_COLOUR)


def _add_line(
    cell: _Element,
    spans: Sequence[Span],
    style: Style,
    alignment: Alignment = Alignment.LEFT,
    *,
    is_kept: bool = False,
) -> None:
    line = _add_element(cell, "p")
    properties = _add_element(line, "pPr")
    _add_element(properties, "pStyle", val=style)
    if is_kept:
        _add_element(properties, "keepNext")
    if alignment is not Alignment.LEFT:
        _add_element(properties, "jc", val=alignment)
    for span in spans:
        add_run(line, span)


def _add_element(parent: _Element, tag: str, **attributes: object) -> _Element:
    element = SubElement(parent, qn(f"w:{tag}"))
    for name, value in attributes.items():
        element.set(qn(f"w:{name}"), str(value))
    return element
