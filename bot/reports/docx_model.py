"""The content of a Word document as plain data: styled paragraphs and tables."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum


class Style(StrEnum):
    """Style ids in `blank.docx`, which are the same in every language version of Word."""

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
    """Bold text."""

    text: str


Words = str | Strong


@dataclass(frozen=True)
class Paragraph:
    words: tuple[Words, ...]
    style: Style = Style.TEXT
    is_numbered: bool = True
    """False turns off the automatic numbering of a list or agenda item style."""
    is_bound: bool = False
    """Whether it stays on the same page as the next block."""


@dataclass(frozen=True)
class Column:
    head: str
    share: int
    is_filled_by_hand: bool = False
    """Whether to show the column even if empty, and leave room for handwriting."""


@dataclass(frozen=True)
class Table:
    """A table whose header row repeats on every page."""

    columns: tuple[Column, ...]
    rows: tuple[tuple[str, ...], ...]

    def shown(self) -> list[int]:
        """Return the columns that have any content or are to be filled in by hand."""
        return [
            at
            for at, column in enumerate(self.columns)
            if column.is_filled_by_hand or any(row[at] for row in self.rows)
        ]


Part = Paragraph | Table


@dataclass(frozen=True)
class Document:
    parts: tuple[Part, ...]
    title: str
    author: str
    language: str
    """A tag such as "ru-RU", which Word uses for spell checking."""
    day: date


def paragraph(
    *words: Words, style: Style = Style.TEXT, is_numbered: bool = True, is_bound: bool = False
) -> Paragraph:
    return Paragraph(words, style, is_numbered, is_bound)


def table(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> Table:
    return Table(tuple(columns), tuple(map(tuple, rows)))
