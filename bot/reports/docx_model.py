"""What a Word file says: paragraphs and tables, each in a style of the blank file."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum


class Style(StrEnum):
    """The styles of `blank.docx`, by the names that Word gives them in any language."""

    TITLE = "Title"
    SUBTITLE = "Subtitle"
    PART = "Heading1"
    ITEM = "Heading2"
    ANNEX = "Annex"
    TEXT = "BodyText"
    FACT = "Fact"
    LIST = "ListNumber"
    ANNEXES = "ListNumber2"
    CELL = "Cell"
    GAP = "Gap"
    SIGNATURE = "Signature"


@dataclass(frozen=True)
class Strong:
    """Words that stand out."""

    text: str


Words = str | Strong


@dataclass(frozen=True)
class Paragraph:
    """One that `is_bound` stays on the page of the next one.

    A list and the items of an agenda count by themselves, unless one is not numbered.
    """

    words: tuple[Words, ...]
    style: Style = Style.TEXT
    is_numbered: bool = True
    is_bound: bool = False


@dataclass(frozen=True)
class Column:
    """A column of a table and its share of the width."""

    head: str
    share: int
    is_filled_by_hand: bool = False


@dataclass(frozen=True)
class Table:
    """Its head is repeated on each page; a column without words is left out."""

    columns: tuple[Column, ...]
    rows: tuple[tuple[str, ...], ...]

    def shown(self) -> list[int]:
        """Return which columns are shown."""
        return [
            at
            for at, column in enumerate(self.columns)
            if column.is_filled_by_hand or any(row[at] for row in self.rows)
        ]


Part = Paragraph | Table


@dataclass(frozen=True)
class Document:
    """A whole file; `language` is a tag such as «ru-RU», by which Word checks the spelling."""

    parts: tuple[Part, ...]
    title: str
    author: str
    language: str
    day: date


def paragraph(
    *words: Words, style: Style = Style.TEXT, is_numbered: bool = True, is_bound: bool = False
) -> Paragraph:
    return Paragraph(words, style, is_numbered, is_bound)


def table(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> Table:
    return Table(tuple(columns), tuple(map(tuple, rows)))
