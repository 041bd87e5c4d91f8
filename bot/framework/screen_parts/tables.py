"""Lists and tables. A view returns all the items, and the renderer pages them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Generic, Literal, TypeVar

from bot.framework.callbacks import Callback
from bot.framework.screen_parts.buttons import Button
from bot.framework.screen_parts.values import (
    Lead,
    StatusTone,
    Text,
    Value,
)

T = TypeVar("T")
Placeholder = TypeVar("Placeholder")


@dataclass(frozen=True)
class Row:
    """An item of a list or table."""

    title: Value
    details: Sequence[Value] = ()
    """The other cells of a table, or further lines of a list item; None is an empty one.

    In a cell, the title's too, a page prints every line after the first in small type.
    """
    link: Callback | None = None
    """Opens or chooses the item."""
    buttons: Sequence[Button] = ()
    """Actions on the item. A chat and a phone show them only if there is no `link`."""
    lead: Lead = None
    status: Value = None
    """A `Status`, a `Choice` or a word such as a time: after the title, in a table below it."""
    tone: StatusTone = "neutral"
    """The colour of the item's icon, number or timeline bar."""
    group: Value = None
    """The subheading that neighbouring list items share."""
    span: tuple[date, date] | None = None
    """The first and the last day of its bar on a timeline."""
    chat_link: Callback | None = None
    """Replaces `link` in a chat, where it does what a `Choice` of the row does on a page."""
    detail_links: Sequence[Callback] = ()
    """One for each detail of a list item that stands for several records. Only a page has them."""
    email_label: Value = None
    """A short count for the left column of an email's list, where a date or number would be."""
    is_chosen: bool | None = None
    """Whether its number is green in a chat. None in a list whose numbers set no marks.

    The `status` of such a row is its mark: it is bold, and never moves an item to another page.
    """
    number: int = 0
    """Its lasting number in a hall, which a chat shows in place of its position.

    Such a list has 30 items to a page, and its buttons stay in the order of their numbers.
    """


SortOrder = Literal["", "ascending", "descending"]


@dataclass(frozen=True)
class Column:
    """The head of a table's column."""

    label: Value
    lead: Lead = None
    is_main: bool = True
    """Whether a chat and a phone show the column."""
    is_numeric: bool = False
    is_highlighted: bool = False
    """Whether it stands out, as the best date of a poll does in a grid."""
    is_locked: bool = False
    """Whether members do not see it. A page marks it with a lock.

    There may be many such columns, so a chat shows only those that are highlighted, by name.
    """
    order: SortOrder = ""
    """How the rows are sorted by it; "" if they are not."""
    options: Sequence[Button] = ()
    """A menu in its head on a wide page, such as ways to sort. Offer them elsewhere too."""


class Look(StrEnum):
    """How a page draws a `Table`. A chat and an email always make a list of it."""

    PLAIN = "plain"
    """A list or, with columns, a table."""
    GRID = "grid"
    """A table of answers: a "good" `Status` is a tick, and a `Choice` shows all its options."""
    TIMELINE = "timeline"
    """A list with each row's `span` on an axis of months."""
    THREAD = "thread"
    """A discussion: the title is the author, and the last detail is the comment.

    The items come oldest first, and the first page has the last of them.
    """
    CLAUSES = "clauses"
    """Paragraphs that must be read whole, such as resolutions. They are never split into pages."""
    TITLE_BLOCK = "title-block"
    """The centred lines at the top of a paper. A bold one is its title."""


@dataclass(frozen=True)
class Table(Generic[T]):
    """A whole list or, with `columns`, a table. The renderer splits it into pages."""

    items: Sequence[T]
    to_row: Callable[[T], Row]
    """Builds an item's row.

    It is called within the transaction, and only for the rows that are needed, so items may be ids.
    """
    columns: Sequence[Column] = ()
    """They start with that of `Row.title`."""
    caption: Text | None = None
    """A title that is shown above the rows, unless there are none."""
    is_numbered: bool = False
    """Whether the positions mean something, as in an agenda."""
    look: Look = Look.PLAIN
    totals: Row | None = None
    filters: Sequence[Button] = ()
    """They show other selections of the items. The current one has `is_chosen`.

    A chat keeps them under "More".
    """
    links: Sequence[Button] = ()
    """Small actions on the table itself, which a page puts beside the search and the filters.

    Those that are options, such as years, make one group that includes the chosen one.
    """
    note: Value = None
    """Explains the table on a page, in small type below it."""
    search: Text | None = None
    """Names a field on the page that narrows the list to the rows with the typed words."""
    today: date | None = None
    """The day that a timeline marks."""
    in_chat: Table[T] | None = None
    """What a chat shows instead, since it has little room: the most urgent first, or fewer rows."""

    def or_if_empty(self, placeholder: Placeholder) -> Table[T] | Placeholder:
        """Return the table or, if it has no items, the block that says so."""
        return self if self.items else placeholder
