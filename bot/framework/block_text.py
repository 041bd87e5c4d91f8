"""Writes translated blocks as lines of Telegram HTML, for a chat message or an email."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.i18n import escape_user_text
from bot.framework.rendered import RenderedBlock, RenderedFigure, RenderedRow
from bot.framework.screen import Look
from bot.lib.parsing.text import join_filled


def list_lines(block: RenderedBlock) -> list[str]:
    """Return the lines of any block but a list, whose rows each channel marks in its own way."""
    match block.kind:
        case "table":  # of the look CLAUSES
            lines = [bold(block.html), "\n\n".join(row_text(block, row) for row in block.rows)]
        case "heading":
            lines = _list_heading_lines(block)
        case "options":
            lines = [bold(block.html), block.text, block.status]
        case "callout":
            lines = [bold(block.html), _quotation(block.quote), block.text]
        case "figures":
            lines = [figure_text(block, figure) for figure in block.figures]
        case "facts":
            lines = [f"<b>{row.cells[0]}:</b> {row.cells[1]}" for row in block.rows]
        case _:
            lines = [block.html]
    return [line for line in lines if line]


def _list_heading_lines(heading: RenderedBlock) -> list[str]:
    """Return the title and its facts. The kind of the subject and its state share a line."""
    meta = [row.cells[0] for row in heading.rows]
    if heading.eyebrow and heading.status:
        return [bold(heading.html), f"{heading.eyebrow} · {heading.status}", heading.text, *meta]
    return [bold(heading.html), heading.eyebrow, heading.text, heading.status, *meta]


def bold(html: str) -> str:
    if not html:
        return ""
    plain = html.replace("<b>", "").replace("</b>", "")
    return f"<b>{plain}</b>"


def _quotation(html: str) -> str:
    if not html:
        return ""
    return f"<blockquote>{html}</blockquote>"


def figure_text(block: RenderedBlock, figure: RenderedFigure) -> str:
    """Write a figure. Among several, its note stays on its line, or it would read as another."""
    text = f"{figure.label}: {figure.number} {figure.unit}".rstrip(": ")
    if figure.note and len(block.figures) > 1 and block.look != "bars":
        text += f" · {figure.note}"
    elif figure.note:
        text += f"\n{figure.note}"
    return text


def row_title(row: RenderedRow) -> str:
    """Return a row's day, title and status."""
    title = row.cells[0]
    if row.lead and row.lead.kind == "day":
        title = f"{row.lead.text} {row.lead.month} · {title}"
    if row.status:
        title += f" — {row.status}"
    return title


def list_row_details(
    table: RenderedBlock, row: RenderedRow, *, has_all_columns: bool = False
) -> list[str]:
    """Return a list item's details, or the cells of a table's main columns; no empty ones."""
    details = list(row.cells[1:])
    if table.look == Look.GRID:
        details = _list_grid_cells(table, row)
    elif table.columns and not has_all_columns:
        details = _list_main_cells(table, row) + _list_locked_cells(table, row)
    return list(filter(None, details))


def row_text(table: RenderedBlock, row: RenderedRow, *, has_all_columns: bool = False) -> str:
    """Return a row's title and details: on one line in a table, each on its own in a list."""
    if table.look == Look.THREAD:
        row = replace(row, cells=(bold(row.cells[0]), *row.cells[1:]))
    details = list_row_details(table, row, has_all_columns=has_all_columns)
    text = join_filled("\n", [row_title(row), *details])
    if table.columns:
        return text.replace("\n", " · ")
    return text


def _list_main_cells(table: RenderedBlock, row: RenderedRow) -> list[str]:
    cells = zip(row.cells[1:], table.column_styles[1:], strict=False)
    return [cell for cell, column in cells if column.is_main and not column.is_locked]


def _list_locked_cells(table: RenderedBlock, row: RenderedRow) -> list[str]:
    """Return a named line for each highlighted one: a bare "50" or "yes" would say nothing."""
    lines = []
    for index, (cell, column) in enumerate(zip(row.cells, table.column_styles, strict=False)):
        if cell and column.is_locked and column.is_highlighted:
            name = escape_user_text(table.columns[index])
            lines.append(f"{name}: {cell}".replace("\n", ", "))
    return lines


def _list_grid_cells(table: RenderedBlock, row: RenderedRow) -> list[str]:
    """Name the ticked columns, and keep the cells that are not ticks."""
    cells = []
    for index in range(1, len(row.cells)):
        style = row.styles[index]
        is_tick = style.kind in {"good", "neutral"} and not style.options
        if row is table.totals:
            cells.append(f"{_column_name(table, index)}: {row.cells[index]}")
        elif not is_tick:
            cells.append(row.cells[index])
        elif style.kind == "good":
            cells.append(_column_name(table, index))
    return cells


def _column_name(table: RenderedBlock, index: int) -> str:
    name = escape_user_text(" ".join(table.columns[index].split()))
    lead = table.column_styles[index].lead
    if lead and lead.kind == "day":
        return f"{lead.text} {lead.month}, {name}".removesuffix(", ")
    return name
