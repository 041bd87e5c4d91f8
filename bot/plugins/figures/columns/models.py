"""The register's own columns, and their cells."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

NO_YEAR = 0
"""The year of a cell in a column that is not by year."""

PRINTING_KEY = "column_printing"
"""The key of the form's question about how a column is printed."""

CellValue = Decimal | bool | str
"""What a cell holds, by the kind of its column. Test for None: zero and False are values."""


class ColumnKind(StrEnum):
    NUMBER = "number"
    YES_NO = "yes_no"
    TEXT = "text"


class Printing(StrEnum):
    """How a column appears in papers, from the least open to the most open."""

    NOT_PRINTED = "not_printed"
    TOTAL_ONLY = "total_only"
    BY_ORGANISATION = "by_organisation"


class Order(StrEnum):
    """How organisations are sorted by a column. The values are short, since buttons carry them."""

    BY_NAME = "n"
    ASCENDING = "a"
    DESCENDING = "d"


class CellFilter(StrEnum):
    """Which organisations are shown, by what they have in a column."""

    ANY = "a"
    UNKNOWN = "u"
    KNOWN = "k"
    YES = "y"
    NO = "n"


@dataclass(frozen=True, kw_only=True)
class RegisterColumn:
    id: int = 0
    """0 until it is stored."""
    name: str
    kind: ColumnKind
    unit: str | None = None
    """What the numbers count, as staff typed it, such as "million roubles"."""
    is_yearly: bool = False
    """Whether an organisation has one value for each year."""
    printing: Printing = Printing.NOT_PRINTED
    is_summed: bool = True
    """Whether its numbers are added up. Staff turn that off for averages, years and the like."""


class CellKey(NamedTuple):
    """The place of one value."""

    column_id: int
    organisation_id: int
    year: int = NO_YEAR


@dataclass(frozen=True)
class Cell:
    key: CellKey
    value: CellValue | None
    """None if the value has been cleared."""
    printing_limit: Printing | None = None
    """How openly the request that the organisation answered said that it would be printed.

    It is None if the organisation has given no value of its own. It stays when staff correct or
    clear the value, so that retyping an answer does not publish it.
    """


@dataclass(frozen=True)
class Total:
    """The sum of a column, with how much of the register it covers."""

    amount: Decimal | None
    """The sum of the numbers, or how many said "yes".

    It is None for a column that is not added up, and if nothing is known.
    """
    known_count: int
    """How many organisations have a value."""


@dataclass(frozen=True)
class ColumnValues:
    """One year of a column."""

    column: RegisterColumn
    year: int
    """NO_YEAR if the column is not by year."""
    values: Mapping[int, CellValue]
    """The known values, by organisation id."""
    asked_ids: frozenset[int] = frozenset()
    """The organisations that were asked for this value, and whose representatives so see it."""

    def key(self, organisation_id: int) -> CellKey:
        return CellKey(self.column.id, organisation_id, self.year)


@dataclass(frozen=True)
class MergedCells:
    """What merging two organisations does to their values."""

    survivor_cells: list[Cell]
    """The cells that the survivor gains, or whose printing limit becomes stricter."""
    conflicts: list[tuple[Cell, Cell]]
    """(the survivor's cell, which stays, the duplicate's cell) where both have other values."""
