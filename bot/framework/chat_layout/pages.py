"""Splits the lists of a chat screen into pages of ten items or, in a hall, thirty."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, product
from math import ceil
from operator import itemgetter
from typing import Any

from bot.framework.block_rendering import BlockRenderer
from bot.framework.chat_layout.lists import has_buttons
from bot.framework.rendered import RenderedBlock, RenderedRow
from bot.framework.screen import Look, Table
from bot.lib.plain_dataclasses import replace

MAX_ITEMS_PER_PAGE = 10
MAX_HALL_ITEMS_PER_PAGE = 30
_MAX_HALL_TITLES_CHARS = 3400
"""What one message has left for the names, beside the rest of the screen."""

Item = tuple[int, int]
"""The index of a table among the screen's blocks, and of an item in that table."""


class PagedLists:
    """The items of a screen's tables as one sequence. A row is built when it is first needed."""

    def __init__(
        self,
        parts: BlockRenderer,
        blocks: Sequence[RenderedBlock],
        tables: Mapping[int, Table[Any]],
        *,
        can_turn: bool,
    ) -> None:
        """Take the screen's blocks, and by index the tables of those that have no rows yet.

        `can_turn` says whether an arrow could build the screen again. Otherwise it has one page.
        """
        self._parts = parts
        self._blocks = blocks
        self._tables = tables
        self._rows: dict[Item, RenderedRow] = {}
        self._first_numbers = dict.fromkeys(tables, 1)
        self.items: list[Item] = []
        self.is_thread = {table.look for table in tables.values()} == {Look.THREAD}
        """Whether it pages from the end. Beside another list, a thread keeps its place."""
        next_number = 1
        for index, table in tables.items():
            self.items += product([index], range(len(table.items)))
            if has_buttons(self._build_row((index, 0))):  # numbers run on from table to table
                self._first_numbers[index] = next_number
                next_number += len(table.items)
        if self.is_thread:  # the first page has the newest comments
            self.items.reverse()
        item_count = max(len(self.items), 1)
        self.page_size = self._choose_page_size() if can_turn else item_count
        self.page_count = ceil(item_count / self.page_size)

    def _choose_page_size(self) -> int:
        if not self.items or not self._build_row(self.items[0]).number:
            return MAX_ITEMS_PER_PAGE
        rows = map(self._build_row, self.items[:MAX_HALL_ITEMS_PER_PAGE])
        if sum(len(row.cells[0]) for row in rows) > _MAX_HALL_TITLES_CHARS:
            return MAX_ITEMS_PER_PAGE
        return MAX_HALL_ITEMS_PER_PAGE

    def _build_row(self, item: Item) -> RenderedRow:
        if item not in self._rows:
            index, position = item
            table = self._tables[index]
            self._rows[item] = self._parts.row(table.to_row(table.items[position]))
        return self._rows[item]

    def _fill_tables(self, items: Sequence[Item]) -> dict[int, RenderedBlock]:
        filled = {}
        for index, own_items in groupby(sorted(items), itemgetter(0)):
            first = self._first_numbers[index]
            rows = []
            for item in own_items:
                row = self._build_row(item)
                rows.append(replace(row, number=row.number or first + item[1]))
            filled[index] = replace(self._blocks[index], rows=tuple(rows))
        return filled

    def list_blocks(self, page: int) -> Iterator[RenderedBlock]:
        """Yield the screen's blocks, with only the items of this page, counted from 0."""
        start = page * self.page_size
        filled = self._fill_tables(self.items[start : start + self.page_size])
        for index, block in enumerate(self._blocks):
            yield filled.get(index, block)
