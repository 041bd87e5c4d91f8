"""Writes translated blocks as lines of Telegram HTML, for a chat message or an email."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework.i18n import escape_user_text
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedFigure, RenderedRow
from bot.framework.screen import Look

BAR_CHARS = 8
"""The length of a bar that is drawn with characters."""
MAX_UNCUT_OPTION_CHARS = 34
"""The longest label that a phone shows in full on a button, beside a tick."""
MAX_QUOTED_EMAIL_CHARS = 3400
"""A longer email may need two chat messages, and a quotation cannot be divided between them."""


def list_lines(block: RenderedBlock, *, has_bars: bool = True) -> list[str]:
    """Return the lines of any block but a list, whose rows each channel marks in its own way."""
    match block.kind:
        case "table":  # of the look CLAUSES
            lines = [bold(block.html), "\n\n".join(row_text(block, row) for row in block.rows)]
        case "heading":
            lines = _list_heading_lines(block)
        case "options":
            lines = [bold(block.html), block.text, lay_out_hints(block.buttons), block.status]
        case "callout":
            lines = [bold(block.html), _quotation(block.quote), block.text]
        case "figures":
            lines = [_figure_text(block, figure, has_bars=has_bars) for figure in block.figures]
        case "facts":
            lines = _list_fact_lines(block)
        case "email" if len(block.html) <= MAX_QUOTED_EMAIL_CHARS:
            lines = [_quotation(block.html)]
        case "bars":  # queued by version 1.0, whose chat messages are laid out already
            lines = [f"• {row.cells[0]}" for row in block.rows]
        case _:
            lines = [block.html]
    return [line for line in lines if line]


def _list_heading_lines(heading: RenderedBlock) -> list[str]:
    """Return the title and its facts. The kind of the subject and its state share a line."""
    meta = [row.cells[0] for row in heading.rows]
    if heading.eyebrow and heading.status:
        return [bold(heading.html), f"{heading.eyebrow} · {heading.status}", heading.text, *meta]
    return [bold(heading.html), heading.eyebrow, heading.text, heading.status, *meta]


def _list_fact_lines(facts: RenderedBlock) -> list[str]:
    lines = [f"<b>{row.cells[0]}:</b> {row.cells[1]}" for row in facts.rows]
    if facts.is_numbered:
        return [f"{number}. {line}" for number, line in enumerate(lines, 1)]
    return lines


def bold(html: str) -> str:
    if not html:
        return ""
    return f"<b>{html}</b>"


def _quotation(html: str) -> str:
    if not html:
        return ""
    return f"<blockquote>{html}</blockquote>"


def lay_out_hints(buttons: Sequence[RenderedButton]) -> str:
    """Return a line for each hint, and for each option of a ballot that a phone may cut."""
    lines = []
    for button in buttons:
        label = escape_user_text(button.label)
        if button.hint:
            lines.append(f"• <b>{label}</b> — {escape_user_text(button.hint)}")
        elif button.is_ballot_option and len(button.label) > MAX_UNCUT_OPTION_CHARS:
            lines.append(f"• {label}")
    return "\n".join(lines)


def _figure_text(block: RenderedBlock, figure: RenderedFigure, *, has_bars: bool) -> str:
    """Write a figure. Among several, its note stays on its line, or it would read as another."""
    text = f"{figure.label}: {figure.number} {figure.unit}".rstrip()
    if has_bars and block.look == "bars":
        text = f"{_text_bar(figure.done, figure.total)} {text}"
    if figure.note and len(block.figures) > 1 and block.look != "bars":
        text += f" · {figure.note}"
    elif figure.note:
        text += f"\n{figure.note}"
    return text


def _text_bar(done: int, total: int) -> str:
    """Draw a share as "■■■□□□□□". Rounding never makes a bar empty or full."""
    filled = round(BAR_CHARS * done / max(total, done, 1))
    if 0 < done < total:
        filled = min(max(filled, 1), BAR_CHARS - 1)
    return "■" * filled + "□" * (BAR_CHARS - filled)


def row_text(table: RenderedBlock, row: RenderedRow, *, has_all_columns: bool = False) -> str:
    """Return a row's day, title and status, and then its details or the cells of main columns."""
    title, *details = row.cells
    if table.look == Look.THREAD:
        title = bold(title)
    if row.lead and row.lead.kind == "day":
        title = f"{row.lead.text} {row.lead.month} · {title}"
    if row.status:
        title += f" — {row.status}"
    if not table.columns:
        return "\n".join(line for line in [title, *details] if line)
    if table.look == Look.GRID:
        details = _list_grid_cells(table, row)
    elif not has_all_columns:
        details = _list_main_cells(table, row)
    line = " · ".join(cell.replace("\n", " · ") for cell in [title, *details] if cell)
    return "\n".join([line, *_list_locked_cells(table, row)])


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


def list_table_lines(table: RenderedBlock, items: Sequence[str]) -> list[str]:
    """Return a table's caption, then the text of each row under its group, then the totals."""
    lines = [bold(table.html)]
    group = ""
    for row, item in zip(table.rows, items, strict=True):
        if row.group != group:
            group = row.group
            lines.append(bold(group))
        if table.look == Look.THREAD and row is not table.rows[0]:
            lines.append(f"\n{item}")
        else:
            lines.append(item)
    if table.totals and _has_figures_to_show(table, table.totals):
        lines.append(bold(row_text(table, table.totals)))
    return [line for line in lines if line]


def _has_figures_to_show(table: RenderedBlock, totals: RenderedRow) -> bool:
    """Return False for the totals of locked columns, none of which is shown."""
    has_locked = any(column.is_locked for column in table.column_styles)
    return not has_locked or bool(_list_locked_cells(table, totals))
