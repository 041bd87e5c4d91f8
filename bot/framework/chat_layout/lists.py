"""Writes a list as numbered lines above a grid of numbers."""

from __future__ import annotations

from collections.abc import Sequence
from operator import attrgetter

from bot.framework.block_text import bold, list_row_details, row_text, row_title
from bot.framework.chat_layout.keyboard import fill_rows, number_grid
from bot.framework.rendered import ButtonRow, RenderedBlock, RenderedButton, RenderedRow
from bot.framework.screen import Look
from bot.lib.plain_dataclasses import replace

MAX_ITEMS_WITH_BUTTONS = 30
"""For a list without pages. Telegram takes no more than 100 buttons."""
_MAX_SPACED_ITEMS = 5
"""A longer list has no empty lines between its items, unless they are comments."""


def has_buttons(row: RenderedRow) -> bool:
    return bool(row.chat_link or row.link or row.buttons)


def list_text(table: RenderedBlock) -> str:
    """Return the caption, each item under its group, and the totals."""
    if not table.rows:
        return ""
    is_numbered = table.is_numbered or any(map(has_buttons, table.rows))
    may_be_spaced = len(table.rows) <= _MAX_SPACED_ITEMS or table.look == Look.THREAD
    separator = "\n"
    items = []
    group = ""
    for row in table.rows:
        text = _item_text(table, row)
        if may_be_spaced and "\n" in text:
            separator = "\n\n"
        text = f"<b>{row.number}.</b> {text}" if is_numbered else f"• {text}"
        if row.group != group:
            group = row.group
            text = f"{bold(group)}\n{text}"
        items.append(text)
    if table.totals and list_row_details(table, table.totals):
        items.append(bold(row_text(table, table.totals)))
    return f"{bold(table.html)}\n{separator.join(items)}".lstrip("\n")


def _item_text(table: RenderedBlock, row: RenderedRow) -> str:
    """Return the title and, below it, all details as one italic line."""
    if table.look == Look.THREAD:
        return row_text(table, row)
    if row.is_chosen is not None:
        row = replace(row, status=bold(row.status))
    title, *details = row_title(row).split("\n")
    details += list_row_details(table, row)
    if not details:
        return title
    detail = " · ".join(details).replace("\n", " · ")
    return f"{title}\n<i>{detail}</i>"


def list_keyboard(tables: Sequence[RenderedBlock]) -> list[ButtonRow]:
    """Return a number for each item that opens, and the actions of the others, as "2. Remove".

    If an item has several actions, such as the answers to a question, no two items share a row.
    """
    rows: list[RenderedRow] = []
    for table in tables:
        rows += filter(has_buttons, table.rows)
    numbers = []
    actions_by_item = []
    for row in sorted(rows[:MAX_ITEMS_WITH_BUTTONS], key=attrgetter("number")):
        if link := row.chat_link or row.link:
            numbers.append(RenderedButton(str(row.number), link, is_chosen=bool(row.is_chosen)))
            continue
        prefix = f"{row.number}. " if len(rows) > 1 else ""
        item_actions = []
        for button in row.buttons:
            label = prefix + button.label
            item_actions.append(
                RenderedButton(label, button.data, button.url, is_chosen=button.is_chosen)
            )
        actions_by_item.append(item_actions)
    if all(len(actions) == 1 for actions in actions_by_item):
        return number_grid(numbers) + fill_rows([actions[0] for actions in actions_by_item])
    keyboard = number_grid(numbers)
    for actions in actions_by_item:
        keyboard += fill_rows(actions)
    return keyboard
