"""The content of a Word document as plain data: styled paragraphs, tables and pictures."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

MAX_TILES_IN_ONE_ROW = 4
TILES_PER_ROW = 3


class Style(StrEnum):
    """Style ids in `styles_template.docx`, the same in every language version of Word."""

    TITLE = "Title"
    SUBTITLE = "Subtitle"
    SECTION = "Heading1"
    ITEM = "Heading2"
    ANNEX = "Annex"
    TEXT = "BodyText"
    FACT = "Fact"
    LIST = "ListNumber"
    ANNEXES = "ListNumber2"
    CELL = "Cell"
    GAP = "Gap"
    SIGNATURE = "Signature"
    MINUTES_TITLE = "MinutesTitle"
    DATE_LINE = "DateLine"
    """The text after a tab stands at the right margin."""
    SHORT_FACT = "ShortFact"
    """As FACT, for short labels."""
    NUMBERED_ITEM = "NumberedItem"
    """A heading whose number is part of the text, and is followed by a tab."""
    RESOLUTION = "Resolution"
    """A paragraph whose number is part of the text, and is followed by a tab."""
    RESOLUTION_TEXT = "ResolutionText"
    """A further paragraph of a RESOLUTION."""
    NOTE = "Note"

    # The papers that go on the cluster's letterhead. Minutes are black only and use none of these.
    LETTERHEAD = "Letterhead"
    LETTERHEAD_DETAILS = "LetterheadLine"
    ADDRESSEE = "Addressee"
    COVER_TITLE = "CoverTitle"
    COVER_LINE = "CoverLine"
    COVER_FOOT = "CoverFoot"
    """A line that stands at the bottom of its page."""
    CONTENTS_ENTRY = "TOC1"
    CHAPTER = "Chapter"
    SUBHEADING = "Subhead"
    PROSE = "Prose"
    """Running text, with an indented first line."""
    REMARK = "Remark"
    """Small grey text, such as the explanation under a table."""
    TABLE_CAPTION = "Caption"
    FIGURE = "Figure"
    FIGURE_CAPTION = "FigureCaption"
    SIGNER = "Signer"
    SIGNING_DATE = "SigningDate"
    PREPARER = "Preparer"
    RULED_CELL = "PaperCell"
    RULED_CELL_NOTE = "PaperCellNote"
    RULED_HEADER = "PaperCellHead"
    RULED_GROUP = "PaperCellGroup"
    KEY_FIGURE_LABEL = "KeyLabel"
    KEY_FIGURE = "KeyFigure"
    KEY_FIGURE_NOTE = "KeyNote"


@dataclass(frozen=True)
class Strong:
    """Bold text."""

    text: str


@dataclass(frozen=True)
class Quiet:
    """Grey text, for a detail beside the main words."""

    text: str


Span = str | Strong | Quiet


@dataclass(frozen=True)
class Paragraph:
    spans: tuple[Span, ...]
    style: Style = Style.TEXT
    keep_with_next: bool = False
    """Whether it stays on the same page as the next block."""
    starts_page: bool = False
    bookmark: str = ""
    """The name by which a `ContentsEntry` points to it: Latin letters and digits."""


@dataclass(frozen=True)
class ContentsEntry:
    """A line of the table of contents.

    It is a link without a page number: pages break differently in each program, and Word fills
    in such numbers only after asking the reader.
    """

    text: str
    bookmark: str


@dataclass(frozen=True)
class Column:
    header: str
    relative_width: int
    is_filled_by_hand: bool = False
    """Whether to show the column even if empty, and leave room for handwriting."""
    is_centred: bool = False
    has_notes: bool = False
    """Whether the lines of a cell after its first are in smaller type."""


@dataclass(frozen=True)
class Table:
    """A black grid, as in minutes. Its header row repeats on every page."""

    columns: tuple[Column, ...]
    rows: tuple[tuple[str, ...], ...]
    has_bold_header: bool = False
    bold_row_count: int = 0
    """How many of the first rows are bold, such as the winners of a ballot."""
    is_kept_together: bool = False
    """Whether it stays on one page, with the paragraph that follows. Only for a short table."""

    def visible_column_indexes(self) -> list[int]:
        """Return the columns that have any content or are to be filled in by hand."""
        return [
            index
            for index, column in enumerate(self.columns)
            if column.is_filled_by_hand or any(row[index] for row in self.rows)
        ]


class Alignment(StrEnum):
    LEFT = "left"
    CENTRE = "center"
    RIGHT = "right"


@dataclass(frozen=True)
class RuledColumn:
    header: str = ""
    width_mm: int | None = None
    """None takes an equal share of what the other columns leave of the text's 165 mm.

    A column that has a width gets a little more if its longest word needs it.
    """
    alignment: Alignment = Alignment.LEFT


@dataclass(frozen=True)
class Cell:
    """The content of a cell that is more than one span."""

    lines: tuple[Span, ...]
    notes: tuple[str, ...] = ()
    """Further lines, in small grey type."""


Row = tuple[Span | Cell, ...]


@dataclass(frozen=True)
class GroupRow:
    """A heading across all columns, above the rows of its group."""

    title: str
    detail: str = ""
    """Grey words after the title, with their separator, such as "— 6"."""


@dataclass(frozen=True)
class RuledTable:
    """A table with horizontal lines only. It has a header row if any column has a header."""

    columns: tuple[RuledColumn, ...]
    rows: tuple[Row | GroupRow, ...]
    total: Row | None = None
    """The last row, which never stands alone on a page."""


@dataclass(frozen=True)
class KeyFigure:
    label: str
    value: str
    note: str = ""


@dataclass(frozen=True)
class KeyFigures:
    """Large numbers on tiles: up to four in one row, more in rows of three."""

    figures: tuple[KeyFigure, ...]

    @property
    def rows(self) -> list[tuple[KeyFigure, ...]]:
        if len(self.figures) <= MAX_TILES_IN_ONE_ROW:
            return [self.figures]
        starts = range(0, len(self.figures), TILES_PER_ROW)
        return [self.figures[start : start + TILES_PER_ROW] for start in starts]


@dataclass(frozen=True)
class Signature:
    """A post, a line to sign on and a name. Each is a blank to fill in if it is not known."""

    post: str | None
    name: str | None
    date_line: str = ""
    """The blanks for the day of signing."""
    preparer: str = ""
    """Who has prepared the paper, in small type. These two lines stay on the signature's page."""


@dataclass(frozen=True)
class Picture:
    """A picture as large as the page allows."""

    png: bytes
    alt_text: str


Block = Paragraph | ContentsEntry | Table | RuledTable | KeyFigures | Signature | Picture


@dataclass(frozen=True)
class Document:
    blocks: tuple[Block, ...]
    title: str
    author: str
    language: str
    """A tag such as "ru-RU", which Word uses for spell checking."""
    created_on: date


@dataclass(frozen=True)
class SignedCopy:
    """A Word file that we have written, with a framed note of its signature to be added."""

    file: bytes
    title: str
    text: str


def paragraph(*spans: Span, style: Style = Style.TEXT, keep_with_next: bool = False) -> Paragraph:
    return Paragraph(spans, style, keep_with_next)


def table(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> Table:
    return Table(tuple(columns), tuple(map(tuple, rows)))


def cell(*lines: Span, notes: Sequence[str | None] = ()) -> Cell:
    """Return a cell with each span on a line of its own. Empty notes are left out."""
    return Cell(lines, tuple(filter(None, notes)))


def as_cell(content: Span | Cell) -> Cell:
    if isinstance(content, Cell):
        return content
    return cell(content)


def text_of(span: Span) -> str:
    if isinstance(span, str):
        return span
    return span.text


def heading(text: str) -> Paragraph:
    return paragraph(text, style=Style.SECTION)


def fact(label: str, text: str) -> Paragraph:
    """Return a line with a bold label and, aligned after it, the text."""
    return paragraph(Strong(label), f"\t{text}", style=Style.FACT)
