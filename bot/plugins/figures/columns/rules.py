"""Reading, storing and adding up the values of the register's own columns."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal, localcontext
from statistics import median_low

from bot.features.people.models import MIN_VALUES_IN_PRINTED_TOTAL
from bot.lib.parsing.decimals import to_plain_digits
from bot.lib.parsing.text import normalise_text, parse_line
from bot.lib.parsing.text_folding import fold_case, fold_spelling
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import quantities
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    Cell,
    CellFilter,
    CellKey,
    CellValue,
    ColumnKind,
    MergedCells,
    Order,
    Printing,
    RegisterColumn,
    Total,
)
from bot.plugins.figures.vocabulary.quantities import NO_WORDS, UNKNOWN_WORDS, YES_WORDS

MAX_NAME_CHARS = 80
MAX_UNIT_CHARS = 30
MAX_TEXT_CHARS = 500
FIRST_YEAR = 1990
MAX_YEARS_AHEAD = 10
"""A column may hold plans."""

_STORED_YES = "yes"
_STORED_NO = "no"
_DASHES = frozenset({"", "-", "–", "—", "−"})
_HISTORY_FIELD_PREFIX = "cell"
_SUM_PRECISION_DIGITS = 60
_FAR_OFF_DIGITS = 3


def parse_name(text: str) -> str:
    """Read the name of a column; raise Refusal if it is empty, too long or only punctuation."""
    name = parse_line(text, limit=MAX_NAME_CHARS).rstrip(" ,:;")
    if not any(character.isalnum() for character in name):
        raise Refusal("column-name-invalid")
    return name


def parse_unit(text: str) -> str | None:
    """Read a unit such as "million roubles". A dash or an empty text gives None: no unit.

    Raises:
        Refusal: If it is too long, or is a number, as when somebody types a value instead.
    """
    if normalise_text(text) in _DASHES:
        return None
    unit = parse_line(text, limit=MAX_UNIT_CHARS)
    if unit[0].isdigit():
        raise Refusal("column-unit-invalid")
    return unit


def split_unit(name: str) -> tuple[str, str | None]:
    """Divide "Revenue, million roubles" into a name and a unit; the unit is None if it has none."""
    head, _comma, tail = name.rpartition(", ")
    try:
        return parse_name(head), parse_unit(tail)
    except Refusal:
        return name, None


def find_by_name(columns: Iterable[RegisterColumn], name: str) -> RegisterColumn | None:
    """Return the column with this name, in any case or spelling."""
    for column in columns:
        if fold_spelling(column.name) == fold_spelling(name):
            return column
    return None


def check_name_is_free(columns: Iterable[RegisterColumn], name: str, own_id: int = 0) -> None:
    """Raise Refusal if a column has this name, unless it is the one with `own_id`."""
    namesake = find_by_name(columns, name)
    if namesake is not None and namesake.id != own_id:
        raise Refusal("column-name-taken", name=namesake.name)


def parse_value(text: str, column: RegisterColumn) -> CellValue | None:
    """Read what somebody has typed for a cell. A dash or an empty text gives None: unknown.

    Raises:
        Refusal: If the text is not a value of the column's kind, can be read in two ways, or is in
            another unit. It has a `suggestion` if one reading is likely.
    """
    line = normalise_text(text)
    if line in _DASHES:
        return None
    if column.kind is ColumnKind.TEXT:
        if len(line) > MAX_TEXT_CHARS:
            excess = len(line) - MAX_TEXT_CHARS
            raise Refusal("form-text-too-long", limit=MAX_TEXT_CHARS, excess=excess)
        return line

    words = fold_case(line).rstrip(".!")
    if words in UNKNOWN_WORDS:
        return None
    if column.kind is ColumnKind.NUMBER:
        return quantities.parse_quantity(line, column.unit)
    if words in YES_WORDS:
        return True
    if words in NO_WORDS:
        return False
    raise Refusal("cell-expects-yes-or-no")


def to_stored(value: CellValue | None) -> str | None:
    """Return a value as the database and the history keep it: "1250.5", "yes", "no" or a text."""
    if value is True:
        return _STORED_YES
    if value is False:
        return _STORED_NO
    if isinstance(value, Decimal):
        return to_plain_digits(value)
    return value


def from_stored(stored: str | None, kind: ColumnKind) -> CellValue | None:
    """Undo `to_stored`."""
    if stored is None:
        return None
    if kind is ColumnKind.NUMBER:
        return Decimal(stored)
    if kind is ColumnKind.YES_NO:
        return stored == _STORED_YES
    return stored


def to_history_field(key: CellKey) -> str:
    """Return the field under which a cell's changes stand in the history of its column."""
    return f"{_HISTORY_FIELD_PREFIX}:{key.organisation_id}:{key.year}"


def history_pattern(organisation_id: int) -> str:
    """Return the SQL pattern that matches the fields of all of an organisation's cells."""
    return f"{_HISTORY_FIELD_PREFIX}:{organisation_id}:%"


def from_history_field(column_id: int, field: str | None) -> CellKey | None:
    """Undo `to_history_field`; return None for a change of the column itself."""
    if field is None or not field.startswith(f"{_HISTORY_FIELD_PREFIX}:"):
        return None
    _prefix, organisation_id, year = field.split(":")
    return CellKey(column_id, int(organisation_id), int(year))


def from_history_value(stored: str | None, kind: ColumnKind) -> CellValue | None:
    """Undo `to_stored` for an old value, which may date from when the column had another kind."""
    if kind is ColumnKind.NUMBER and stored and re.fullmatch(r"-?[0-9]+(\.[0-9]+)?", stored):
        return from_stored(stored, kind)
    if kind is ColumnKind.YES_NO and stored in {_STORED_YES, _STORED_NO}:
        return from_stored(stored, kind)
    return stored


def is_possible_year(year: int, this_year: int) -> bool:
    return FIRST_YEAR <= year <= this_year + MAX_YEARS_AHEAD


def is_year_of(column: RegisterColumn, year: int, this_year: int) -> bool:
    """Return whether the column can have a cell for this year, which may be NO_YEAR."""
    if column.is_yearly:
        return is_possible_year(year, this_year)
    return year == NO_YEAR


def list_other_years(year: int, this_year: int) -> list[int]:
    """Return the years to which one can switch from this one: its neighbours, and the present."""
    years = sorted({year - 1, year + 1, this_year} - {year})
    return [other for other in years if is_possible_year(other, this_year)]


def list_years(year: int, this_year: int) -> list[int]:
    """Return this year among those to which one can switch from it."""
    return sorted([year, *list_other_years(year, this_year)])


def passes(value: CellValue | None, cell_filter: CellFilter) -> bool:
    """Return whether a filter shows a value. An unknown one is neither "yes" nor "no"."""
    match cell_filter:
        case CellFilter.UNKNOWN:
            return value is None
        case CellFilter.KNOWN:
            return value is not None
        case CellFilter.YES:
            return value is True
        case CellFilter.NO:
            return value is False
    return True


def sort_by_value(ids: Sequence[int], values: Mapping[int, CellValue], order: Order) -> list[int]:
    """Sort organisations by their values. Unknown ones come last, and equal ones stay in order."""
    if order is Order.BY_NAME:
        return list(ids)

    def sort_key(organisation_id: int) -> tuple[Decimal, str]:
        value = values[organisation_id]
        if isinstance(value, str):
            return Decimal(0), fold_case(value)
        return Decimal(value), ""

    known = [each for each in ids if each in values]
    unknown = [each for each in ids if each not in values]
    return sorted(known, key=sort_key, reverse=order is Order.DESCENDING) + unknown


def merge_cells(cells: Mapping[CellKey, Cell], duplicate_id: int, survivor_id: int) -> MergedCells:
    """Fill the survivor's gaps with the duplicate's values. The survivor's own values win.

    A value that the duplicate gave in an answer keeps that answer's printing limit.
    """
    survivor_cells = []
    conflicts = []
    for key, theirs in cells.items():
        if key.organisation_id != duplicate_id or theirs.value is None:
            continue
        survivor_key = key._replace(organisation_id=survivor_id)
        own = cells.get(survivor_key, Cell(survivor_key, None))
        if own.value is not None and own.value != theirs.value:
            conflicts.append((own, theirs))
            continue
        limit = own.printing_limit or theirs.printing_limit
        if own.printing_limit and theirs.printing_limit:
            limit = least_open(own.printing_limit, theirs.printing_limit)
        merged = Cell(survivor_key, theirs.value, limit)
        if merged != own:
            survivor_cells.append(merged)
    return MergedCells(survivor_cells, conflicts)


def is_additive(column: RegisterColumn) -> bool:
    """Return whether the sum of a column's values, or its count of "yes", means something.

    That of percentages does not, since each is a share of another whole.
    """
    if column.kind is not ColumnKind.NUMBER:
        return column.kind is ColumnKind.YES_NO
    return column.is_summed and not quantities.is_same_unit(column.unit, "%")


def find_usual_magnitude(values: Iterable[CellValue | None]) -> int | None:
    """Return the median power of ten of the numbers other than zero; None if there are none."""
    magnitudes = [value.adjusted() for value in values if isinstance(value, Decimal) and value]
    if not magnitudes:
        return None
    return median_low(magnitudes)


def is_far_off(value: CellValue | None, usual_magnitude: int | None) -> bool:
    """Return whether a number is about a thousand times off, as roubles among thousands are.

    Only powers of ten are compared, so that trying numbers out reveals nobody's figure.
    """
    magnitude = find_usual_magnitude([value])
    if magnitude is None or usual_magnitude is None:
        return False
    return abs(magnitude - usual_magnitude) >= _FAR_OFF_DIGITS


def add_up(values: Iterable[CellValue | None], column: RegisterColumn) -> Total:
    """Return the exact total of one column's values. Unknown ones are left out, not zeros.

    The values of a column that is not additive are only counted.
    """
    known = [value for value in values if value is not None]
    if not known or not is_additive(column):
        return Total(None, len(known))
    with localcontext(prec=_SUM_PRECISION_DIGITS):
        amount = sum(map(Decimal, known), Decimal(0))
    return Total(amount, len(known))


def least_open(first: Printing, second: Printing) -> Printing:
    return min(first, second, key=list(Printing).index)


def printing_of(column: RegisterColumn, cell: Cell) -> Printing:
    """Return how a value may be printed: an answer never more openly than its request said."""
    if cell.printing_limit is None:
        return column.printing
    return least_open(column.printing, cell.printing_limit)


def is_zero(value: CellValue | None) -> bool:
    """Return whether a value is the number 0, which hides no other in a total. "No" is not."""
    return isinstance(value, Decimal) and value == 0


def count_withheld(column: RegisterColumn, cells: Sequence[Cell]) -> int:
    """Count the values that may not be printed even within a total."""
    printings = [printing_of(column, cell) for cell in cells if cell.value is not None]
    return printings.count(Printing.NOT_PRINTED)


def printable_total(column: RegisterColumn, cells: Sequence[Cell]) -> Total | None:
    """Return the total of all these cells, which are of one year; None if it may not be printed.

    No value is ever left out of it. Those that are not printed by name must be none, or at least
    three other than zero: subtracting the named ones would give fewer away.
    """
    if count_withheld(column, cells):
        return None
    unnamed = []
    for cell in cells:
        if cell.value is not None and printing_of(column, cell) is Printing.TOTAL_ONLY:
            unnamed.append(cell.value)
    if unnamed and sum(not is_zero(value) for value in unnamed) < MIN_VALUES_IN_PRINTED_TOTAL:
        return None
    total = add_up([cell.value for cell in cells], column)
    if total.amount is None or total.known_count < MIN_VALUES_IN_PRINTED_TOTAL:
        return None
    return total
