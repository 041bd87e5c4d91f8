"""Splits the lists of a chat screen into pages that hold what fits."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from operator import itemgetter
from typing import Any

from bot.framework.block_rendering import BlockRenderer
from bot.framework.chat_layout.lists import has_buttons, measure_lists
from bot.framework.rendered import RenderedBlock, RenderedRow
from bot.framework.screen import Look, Table

MAX_ITEMS_PER_PAGE = 10
MEASURED_ITEMS = 30
"""The pages of a longer list are not counted, since building a row may cost queries."""

Item = tuple[int, int]
"""The index of a table among the screen's blocks, and of an item in that table."""


class PagedLists:
    """The items of a screen's tables as one sequence. A row is built when it is first needed."""

    def __init__(
        self,
        parts: BlockRenderer,
        blocks: Sequence[RenderedBlock],
        tables: Mapping[int, Table[Any]],
    ) -> None:
        """Take the screen's blocks, and by index the tables of those that have no rows yet."""
        self._parts = parts
        self._blocks = blocks
        self._tables = tables
        self._rows: dict[Item, RenderedRow] = {}
        self._first_numbers = dict.fromkeys(tables, 1)
        self.items: list[Item] = []
        self.is_thread = any(table.look is Look.THREAD for table in tables.values())
        next_number = 1
        for index, table in tables.items():
            self.items += [(index, position) for position in range(len(table.items))]
            if has_buttons(self._build_row((index, 0))):  # numbers run on from table to table
                self._first_numbers[index] = next_number
                next_number += len(table.items)
        if self.is_thread:  # the first page has the newest comments
            self.items.reverse()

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
            rows = [replace(self._build_row(item), number=first + item[1]) for item in own_items]
            filled[index] = replace(self._blocks[index], rows=tuple(rows))
        return filled

    def list_blocks(self, items: Sequence[Item]) -> Iterator[RenderedBlock]:
        """Yield the screen's blocks, with only these items in its tables."""
        filled = self._fill_tables(items)
        for index, block in enumerate(self._blocks):
            yield filled.get(index, block)

    def ends_with_buttons(self) -> bool:
        return has_buttons(self._build_row((self.items[-1][0], 0)))

    def fits(self, items: Sequence[Item], max_lines: int) -> bool:
        """Return whether these items, with their buttons, make a page of at most this height."""
        if len(items) > MAX_ITEMS_PER_PAGE:
            return False
        return measure_lists(list(self._fill_tables(items).values())) <= max_lines

    def split(self, max_lines: int, start: int) -> list[range]:
        """Return the positions on each page, at least as far as the one that begins at `start`.

        An item that is too tall by itself gets a page of its own.
        """
        pages = [range(1)]
        for position in range(1, len(self.items)):
            first = pages[-1].start
            if position != start and self.fits(self.items[first : position + 1], max_lines):
                pages[-1] = range(first, position + 1)
                continue
            pages.append(range(position, position + 1))
            if position > start and len(self.items) > MEASURED_ITEMS:
                break
        return pages
