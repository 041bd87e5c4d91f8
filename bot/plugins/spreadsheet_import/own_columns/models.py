"""What an import would do with a sheet's other columns."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import Enum, IntEnum, auto

from bot.plugins.figures.columns.models import CellKey, CellValue, RegisterColumn
from bot.plugins.spreadsheet_import.models import Note


class Answer(IntEnum):
    """What staff can say about a column. To "which year?" the answer is the year itself."""

    LEAVE_OUT = 0
    NEW_COLUMN = 1
    NEW_TEXT_COLUMN = 2
    FILL = 3
    """Put the values into the column that the register has."""
    CONVERT = 4
    """The same, after converting them, as from thousands to millions."""
    FIRST_READING = 5
    SECOND_READING = 6
    TAKE_UNIT = 7
    """Give a new column the unit that the sheet states outside the heading."""


READING_ANSWERS = (Answer.FIRST_READING, Answer.SECOND_READING)


class Fit(Enum):
    """How a heading fits the columns that the register has."""

    NEW = auto()
    SAME = auto()
    OTHER_UNIT = auto()
    LACKS_YEAR = auto()
    """The column is by year, and the heading names none."""
    HAS_YEAR = auto()
    """The heading names a year, and the column is not by year."""
    STATED_UNIT = auto()
    """The heading has no unit, and the sheet states one elsewhere that the column does not have.

    Such an offer only asks whether it applies. The answer adds the offer with the values.
    """


@dataclass(frozen=True)
class Source:
    """A column of the sheet."""

    number: int
    """Its position, counted from 1."""
    title: str
    year: int
    """The year for which its values are stored, or NO_YEAR."""


@dataclass(frozen=True)
class Offer:
    """A column of the sheet, or several years of one, and where its values go."""

    digest: int
    """A short number that stands for it in a button and in the stored answers."""
    sources: Sequence[Source]
    fit: Fit
    namesake: RegisterColumn | None
    """The register's column of that name."""
    unit: str | None
    """The unit of the sheet's numbers."""
    options: Sequence[int]
    """The answers that staff can give; see `Answer`."""
    answer: int | None
    """The answer in force; None while staff have to give one."""
    column: RegisterColumn | None
    """The column that gets the values; None if they are left out. A new one has a negative id."""
    is_converted: bool = False
    """Whether the numbers are converted from `unit` to that of the column."""
    fills: str = ""
    """See `OtherColumn.fills`."""

    @property
    def is_new(self) -> bool:
        return self.column is not None and self.column.id < 0


@dataclass(frozen=True)
class ReadingQuestion:
    """How to read the numbers of a column that are written alike, as "1,250" or "50 k"."""

    digest: int
    title: str
    """The heading of the column."""
    cell: str
    """The first such cell."""
    readings: Sequence[Decimal]
    """The two numbers that the cell may mean, or the one that it is in the column's unit."""
    answer: int | None
    unit: str | None
    """That of the readings."""


@dataclass(frozen=True)
class ValueChange:
    key: CellKey
    """The ids of a new column and a new organisation are provisional."""
    old: CellValue | None
    new: CellValue
    offer_digest: int


@dataclass(frozen=True)
class UnreadValue:
    """A cell that is left out, and becomes a task."""

    key: CellKey
    row: int
    note: Note
    offer_digest: int


@dataclass(frozen=True)
class ColumnsPlan:
    offers: Sequence[Offer] = ()
    questions: Sequence[ReadingQuestion] = ()
    changes: Sequence[ValueChange] = ()
    unread: Sequence[UnreadValue] = ()
    kept_count: int = 0
    """How many stored values stay although the sheet's cells for them are empty."""
    far_off: Sequence[ValueChange] = ()
    """The changes that are about a thousand times off the other values of their columns."""

    @property
    def new_columns(self) -> list[RegisterColumn]:
        return [offer.column for offer in self.offers if offer.column and offer.is_new]

    @property
    def unanswered(self) -> list[Offer]:
        return [offer for offer in self.offers if offer.answer is None]

    @property
    def added(self) -> list[ValueChange]:
        return [change for change in self.changes if change.old is None]

    @property
    def replaced(self) -> list[ValueChange]:
        return [change for change in self.changes if change.old is not None]

    @property
    def imported_titles(self) -> set[str]:
        """The headings of the sheet's columns that are not left out."""
        titles = set()
        for offer in self.offers:
            if offer.column:
                titles |= {source.title for source in offer.sources}
        return titles

    def without_new_columns(self) -> ColumnsPlan:
        """Return the plan that only fills the columns which the register has."""
        return replace(
            self,
            offers=[offer for offer in self.offers if not offer.is_new],
            changes=[change for change in self.changes if change.key.column_id > 0],
            unread=[value for value in self.unread if value.key.column_id > 0],
        )
