"""Reading, storing and adding up the values of the register's own columns."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal, localcontext

from bot.features.people.columns.models import (
    Cell,
    CellKey,
    CellValue,
    ColumnKind,
    Printing,
    RegisterColumn,
    Total,
)
from bot.lib.parsing import quantities
from bot.lib.parsing.text import normalise_text, parse_line
from bot.lib.parsing.text_folding import fold_case, fold_spelling
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.quantities import NO_WORDS, UNKNOWN_WORDS, YES_WORDS

MAX_NAME_CHARS = 80
MAX_UNIT_CHARS = 30
MAX_TEXT_CHARS = 500
MIN_VALUES_IN_PRINTED_TOTAL = 3
"""From a total of two, either organisation could work out the figure of the other."""

_STORED_YES = "yes"
_STORED_NO = "no"
_DASHES = frozenset({"", "-", "–", "—", "−"})
_HISTORY_FIELD_PREFIX = "cell"
_SUM_PRECISION_DIGITS = 60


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
        return quantities.to_plain_digits(value)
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


def from_history_field(column_id: int, field: str | None) -> CellKey | None:
    """Undo `to_history_field`; return None for a change of the column itself."""
    if field is None or not field.startswith(f"{_HISTORY_FIELD_PREFIX}:"):
        return None
    _prefix, organisation_id, year = field.split(":")
    return CellKey(column_id, int(organisation_id), int(year))


def add_up(values: Iterable[CellValue | None]) -> Total:
    """Return the exact total of one column's values. Unknown ones are left out, not zeros."""
    known = [value for value in values if value is not None]
    if not known or isinstance(known[0], str):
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


def printable_total(column: RegisterColumn, cells: Sequence[Cell]) -> Total | None:
    """Return the total that a paper may print for one year of a column, or None.

    A paper shows some values by name beside the total. If fewer than three others were in the
    total too, subtracting would give them away, so they are then left out of it.
    """
    named = []
    unnamed = []
    for cell in cells:
        if cell.value is None:
            continue
        printing = printing_of(column, cell)
        if printing is Printing.BY_ORGANISATION:
            named.append(cell.value)
        elif printing is Printing.TOTAL_ONLY:
            unnamed.append(cell.value)

    values = named
    if len(unnamed) >= MIN_VALUES_IN_PRINTED_TOTAL:
        values = named + unnamed
    total = add_up(values)
    if total.amount is None or total.known_count < MIN_VALUES_IN_PRINTED_TOTAL:
        return None
    return total
