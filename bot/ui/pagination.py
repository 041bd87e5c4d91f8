"""Long lists on a telephone: a page of them, as text with numbers, and a button for each number."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.ui.callbacks import Callback
from bot.ui.screen import PAGE_SIZE, Button, Text, in_rows

LONGEST_LABEL = 40


@dataclass(frozen=True)
class Page:
    """The ids that stand on one page of an ordered list; pages are counted from 0."""

    number: int
    ids: tuple[int, ...]
    is_more: bool

    @property
    def first(self) -> int:
        """The number of its first line."""
        return self.number * PAGE_SIZE + 1


def page_at(order: Sequence[int], number: int) -> Page:
    start, end = number * PAGE_SIZE, (number + 1) * PAGE_SIZE
    return Page(number, tuple(order[start:end]), is_more=len(order) > end)


def page_with(order: Sequence[int], id_: int) -> Page:
    """Return the page on which something stands: where people come back to from its card."""
    return page_at(order, order.index(id_) // PAGE_SIZE if id_ in order else 0)


def numbered(
    lines: Sequence[Text], callbacks: Sequence[Callback], *, first: int
) -> tuple[Text, list[Sequence[Button]]]:
    """Return the lines with their numbers, and rows of buttons that are labelled by them."""
    return with_numbers(lines, callbacks, range(first, first + len(lines)))


def with_numbers(
    lines: Sequence[Text], callbacks: Sequence[Callback], numbers: Sequence[int]
) -> tuple[Text, list[Sequence[Button]]]:
    """Do the same for things that have numbers of their own."""
    said = (Text.of("list-line", number=n, what=t) for n, t in zip(numbers, lines, strict=True))
    buttons = [
        Button(Text.of("as-is", text=str(n)), p) for n, p in zip(numbers, callbacks, strict=True)
    ]
    return Text.of("lines", lines=tuple(said)), in_rows(buttons, width=4)


def short(title: str) -> str:
    """Cut a title that would not fit a button; «(повторное)» at its end stays."""
    if len(title) <= LONGEST_LABEL:
        return title
    name, bracket, end = title.rpartition(" (")
    kept = f"{bracket}{end}" if name and len(end) <= LONGEST_LABEL // 2 else ""
    return f"{title[: LONGEST_LABEL - len(kept)].rstrip()}…{kept}"
