"""Judges the kind of a new column by its cells, and reads a cell for a column."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from decimal import Decimal

from bot.lib.parsing.decimals import to_typed
from bot.lib.parsing.shapes import normalise_heading
from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import quantities, rules
from bot.plugins.figures.columns.models import CellValue, ColumnKind, RegisterColumn
from bot.plugins.figures.vocabulary.quantities import NO_WORDS, UNKNOWN_WORDS, YES_WORDS
from bot.plugins.spreadsheet_import.models import CellType, OtherCell
from bot.plugins.spreadsheet_import.own_columns.headings import ColumnHeading, starts_with_unit
from bot.plugins.spreadsheet_import.repairs import (
    is_formula_error,
    is_placeholder,
    is_scientific_notation,
    unwrap_cell,
)
from bot.plugins.spreadsheet_import.vocabulary import (
    AMOUNT_WORDS,
    IDENTIFIER_WORDS,
    YEAR_HEADING_WORDS,
)

_FIGURE = re.compile(r"[-−–+]? ?(?P<prefix>[$€£₽]?) ?(?P<digits>\d(?:[\d .,'’]*\d)?)(?P<rest>.*)")
_CODE = re.compile(r"0\d+|\d{16,}")
"""Digits that would not survive as a number."""
_PHONE = re.compile(r"\+\d[\d ]{9,}|[78] ?[3489]\d\d ?\d{3} ?\d\d ?\d\d")
_YEAR = re.compile(r"(?:1[89]|20)\d\d")
_IDENTIFIER_HEADING = re.compile(rf"\b(?:{IDENTIFIER_WORDS})\b")
_AMOUNT_HEADING = re.compile(rf"\b(?:{AMOUNT_WORDS})")
_YEAR_HEADING = re.compile(rf"\b(?:{YEAR_HEADING_WORDS})\b")
_TWO_READINGS = re.compile(r"(?<![\d.,])[1-9]\d{0,2}(?P<mark>[.,])\d{3}(?![\d.,])")
_DIGITS = re.compile(r"\d[\d.,]*\d")
_GROUPED = re.compile(
    r"[1-9]\d{0,2}(?P<mark>[.,])\d{3}(?:(?P=mark)\d{3})*(?:(?!(?P=mark))[.,]\d+)?"
)
_MAX_SHARE = 10
"""The number from which nobody takes a cell for a percentage that is stored as a share."""

_PROBLEM_BY_REFUSAL = {
    "quantity-ambiguous": "ambiguous",
    "quantity-too-long": "digits",
    "quantity-without-unit": "no_unit",
    "quantity-other-scale": "unit",
    "quantity-other-unit": "unit",
    "cell-expects-yes-or-no": "yes_no",
    "form-text-too-long": "length",
}


class UnreadableCellError(Exception):
    """A cell is no value of its column.

    Attributes:
        problem: Why, as the message `import-note-value` names it.
        readings: What staff can take it for: either of two numbers if it is ambiguous, or one
            that is converted into the column's unit.
        spelling: What such cells have in common, so that one answer serves for all of them.
    """

    def __init__(self, problem: str, readings: Sequence[Decimal] = (), spelling: str = "") -> None:
        super().__init__(problem)
        self.problem = problem
        self.readings = readings
        self.spelling = spelling


def is_empty(cell: OtherCell) -> bool:
    """Return whether a cell says nothing about its column, as a dash or "no data" does."""
    words = _fold(cell)
    if words in NO_WORDS:
        return False
    return words in UNKNOWN_WORDS or is_placeholder(cell.text) or is_formula_error(cell.text)


def _select_words(cells: Sequence[OtherCell], words: Collection[str]) -> list[OtherCell]:
    """Return the cells that hold one of these words. A number does not count as one."""
    return [cell for cell in cells if _fold(cell) in words and not cell.text.isdecimal()]


def judge_kind(heading: ColumnHeading, cells: Sequence[OtherCell]) -> ColumnKind:
    """Return the kind that most cells have. Codes, years and telephones are texts."""
    filled = [cell for cell in cells if not is_empty(cell)]
    yes = _select_words(filled, YES_WORDS)
    no = _select_words(filled, NO_WORDS)
    if len(no) == len(filled) or (yes and 2 * (len(yes) + len(no)) > len(filled)):
        return ColumnKind.YES_NO

    figures = [cell.text for cell in filled if _find_unit(cell.text) is not None]
    if heading.unit and figures:
        return ColumnKind.NUMBER
    # Where nobody says "yes", "no" means that there is none, and fits a column of any kind.
    if 2 * len(figures) <= len(filled) - len(no) or _are_identifiers(heading.name, figures):
        return ColumnKind.TEXT
    return ColumnKind.NUMBER


def find_common_unit(cells: Sequence[OtherCell]) -> str | None:
    """Return the unit that every figure names, such as "%". A zero needs none."""
    units = []
    for cell in cells:
        unit = _find_unit(cell.text)
        if unit is not None and cell.text.strip("0."):
            units.append(unit)
    if units and all(quantities.is_same_unit(unit, units[0]) for unit in units):
        return units[0] or None
    return None


def find_thousands_marks(cells: Sequence[OtherCell]) -> set[str]:
    """Return "," if a column has "1,250,000" or "1,250.5" and nothing like "12,5"; so too "."."""
    grouping = set()
    other = set()
    for cell in cells:
        digits = _DIGITS.search(cell.text)
        if cell.type != CellType.TEXT or digits is None or _TWO_READINGS.fullmatch(digits[0]):
            continue
        marks = {".", ","}.intersection(digits[0])
        if grouped := _GROUPED.fullmatch(digits[0]):
            grouping.add(grouped["mark"])
            marks.remove(grouped["mark"])
        other |= marks
    return grouping - other


def _fold(cell: OtherCell) -> str:
    return fold_case(cell.text).rstrip(".!")


def _find_unit(text: str) -> str | None:
    """Return the unit of a figure, "" for a bare number, and None if the text is no figure."""
    if is_scientific_notation(text):
        return ""
    figure = _FIGURE.fullmatch(quantities.brackets_to_minus(text))
    if figure is None:
        return None
    try:
        quantities.parse_quantity(figure["digits"], None)
    except Refusal as refusal:
        if refusal.key == "quantity-invalid":  # such as a date
            return None
    rest = figure["rest"].strip()
    if rest and not (starts_with_unit(rest) and len(rest) < rules.MAX_UNIT_CHARS - 1):
        return None
    return f"{rest} {figure['prefix']}".strip()


def _are_identifiers(name: str, figures: Sequence[str]) -> bool:
    if any(map(_CODE.fullmatch, figures)) or all(map(_PHONE.fullmatch, figures)):
        return True
    heading = normalise_heading(name.replace("№", " id "))
    if _AMOUNT_HEADING.search(heading):
        return False
    if _YEAR_HEADING.search(heading) and all(map(_YEAR.fullmatch, figures)):
        return True
    return _IDENTIFIER_HEADING.search(heading) is not None


def is_stored_text(cell: OtherCell, stored: CellValue | None) -> bool:
    """Return whether a cell is what a stored text becomes when it is exported and read again."""
    if not isinstance(stored, str):
        return False
    return cell.text in {normalise_text(stored), normalise_text(unwrap_cell(stored))}


def read_cell(cell: OtherCell, column: RegisterColumn) -> CellValue | None:
    """Return the value of a cell; None if it says that the value is unknown.

    Raises:
        UnreadableCellError: If it is no value of this column, or can be read in two ways.
    """
    if cell.type == CellType.SHIFTED:
        raise UnreadableCellError("shifted")
    if is_formula_error(cell.text):
        raise UnreadableCellError("formula")
    is_long = len(cell.text.lstrip("0")) > quantities.MAX_DIGITS and cell.text.isdecimal()
    is_rounded = column.kind is ColumnKind.NUMBER and is_scientific_notation(cell.text)
    if is_rounded or (is_long and cell.type != CellType.TEXT):
        raise UnreadableCellError("rounded")
    if column.kind is not ColumnKind.NUMBER or cell.type == CellType.TEXT:
        return _read_text(cell.text, column)

    exact_text = _TWO_READINGS.sub(r"\g<0>0", cell.text)  # its full stop is a decimal point
    number = _read_text(exact_text, column)
    may_be_share = cell.type == CellType.NUMBER_WITHOUT_FORMAT
    if may_be_share and quantities.is_same_unit(column.unit, "%"):
        share = Decimal(cell.text)
        if 0 < abs(share) < _MAX_SHARE:
            raise UnreadableCellError("ambiguous", (share * 100, share), spelling="%")
    return number


def _read_text(text: str, column: RegisterColumn) -> CellValue | None:
    try:
        return rules.parse_value(text, column)
    except Refusal as refusal:
        problem = _PROBLEM_BY_REFUSAL.get(refusal.key, "number")
        converted = refusal.suggestion
    if converted and column.kind is ColumnKind.NUMBER:
        unit_words = re.sub(r"[-−–\d .,'’()]", "", fold_case(text))
        raise UnreadableCellError(problem, [_read_converted(converted)], spelling=unit_words)
    digits = _TWO_READINGS.search(text)
    if problem != "ambiguous" or digits is None:
        raise UnreadableCellError(problem)

    readings = []
    for plain_digits in (digits[0].replace(digits["mark"], ""), f"{digits[0]}0"):
        try:
            plain_text = text.replace(digits[0], plain_digits, 1)
            readings.append(quantities.parse_quantity(plain_text, column.unit))
        except Refusal:  # the digits are plain now, so the unit is wrong too
            raise UnreadableCellError("unit") from None
    raise UnreadableCellError(problem, readings, spelling=digits["mark"])


def convert(number: Decimal, factor: Decimal) -> Decimal:
    """Multiply a number; raise UnreadableCellError if a column cannot hold the result."""
    return _read_converted(to_typed(number * factor, "."))


def _read_converted(text: str) -> Decimal:
    try:
        return quantities.parse_quantity(text, None)
    except Refusal:
        raise UnreadableCellError("digits") from None
