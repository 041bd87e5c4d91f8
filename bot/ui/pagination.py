"""Paginated and numbered lists, and shortening of titles for buttons."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.ui.callbacks import Callback
from bot.ui.screen import PAGE_SIZE, Button, Text, in_rows

LONGEST_LABEL = 40


@dataclass(frozen=True)
class Page:
    """One page of an ordered list of ids."""

    number: int
    """Counted from 0."""
    ids: tuple[int, ...]
    is_more: bool

    @property
    def first(self) -> int:
        """The position of the page's first item in the whole list, counted from 1."""
        return self.number * PAGE_SIZE + 1


def page_at(order: Sequence[int], number: int) -> Page:
    """Return page `number` (from 0) of the ids; a page past the end is empty."""
    start, end = number * PAGE_SIZE, (number + 1) * PAGE_SIZE
    return Page(number, tuple(order[start:end]), is_more=len(order) > end)


def page_with(order: Sequence[int], id_: int) -> Page:
    """Return the page that contains an id, or the first page if it is not in the list."""
    return page_at(order, order.index(id_) // PAGE_SIZE if id_ in order else 0)


def numbered(
    lines: Sequence[Text], callbacks: Sequence[Callback], *, first: int
) -> tuple[Text, list[Sequence[Button]]]:
    """Return (the lines numbered from `start`, rows with one number button per line)."""
    return with_numbers(lines, callbacks, range(first, first + len(lines)))


def with_numbers(
    lines: Sequence[Text], callbacks: Sequence[Callback], numbers: Sequence[int]
) -> tuple[Text, list[Sequence[Button]]]:
    """Return (the lines prefixed with the given numbers, rows with one number button per line)."""
    said = (Text.of("list-line", number=n, what=t) for n, t in zip(numbers, lines, strict=True))
    buttons = [
        Button(Text.of("as-is", text=str(n)), p) for n, p in zip(numbers, callbacks, strict=True)
    ]
    return Text.of("lines", lines=tuple(said)), in_rows(buttons, width=4)


def short(title: str) -> str:
    """Cut a title to MAX_LABEL_CHARS plus an ellipsis, so that it fits on a button.

    A short suffix in brackets, such as «(повторное)», is preserved.
    """
    if len(title) <= LONGEST_LABEL:
        return title
    name, bracket, end = title.rpartition(" (")
    kept = f"{bracket}{end}" if name and len(end) <= LONGEST_LABEL // 2 else ""
    return f"{title[: LONGEST_LABEL - len(kept)].rstrip()}…{kept}"
