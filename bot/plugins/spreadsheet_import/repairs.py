"""Repairs spreadsheet cells before parsing: lost zeros, rounded numbers, several values in one."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from bot.lib.parsing.shapes import VALUE_SEPARATOR
from bot.lib.parsing.tax_numbers import INN_LENGTHS, has_inn_checksum
from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.people import AND
from bot.plugins.spreadsheet_import.vocabulary import FORMULA_ERRORS, PLACEHOLDERS

_SCIENTIFIC_NOTATION = re.compile(r"-?[0-9](?:[.,][0-9]+E\+?|E\+)[0-9]+", re.IGNORECASE)
_FORMULA_ERROR = re.compile(FORMULA_ERRORS)
_FORMULA_ESCAPE = re.compile("^'(?=[=+@-])")
"""The apostrophe that stops a CSV cell from being treated as a formula."""
_WRAPPED_NUMBER = re.compile(r'^="([^"]*)"$|^(\d{8,})[.,]0+$')
"""How exports write identifiers and phones: `="0549900018"` or `5499000018.0`."""
_NUMBER_BOUNDARY = re.compile(r"(?<=\d) *[\r\n]+(?= *[\d+(])|(?<=\d-\d\d-\d\d) +(?=[\d+(])")
_EMAIL_BOUNDARY = re.compile(rf"(@[\w.-]+)\s(?:(?:{AND}) )?(?=[\w.+'-]+@)")
_INN_AND_KPP = re.compile(r"\s*([0-9]{9,10})\s*[/\\,;]\s*([0-9A-Z]{8,9})\s*")
_PLACEHOLDER = re.compile(PLACEHOLDERS)


def unwrap_cell(cell: str) -> str:
    """Remove what programs put around a text so that Excel does not run or reformat it."""
    return _FORMULA_ESCAPE.sub("", _WRAPPED_NUMBER.sub(r"\1\2", cell))


def is_placeholder(cell: str) -> bool:
    """Return whether a cell is empty or stands for no value, as "—" and "no data" do."""
    return _PLACEHOLDER.fullmatch(normalise_text(cell).casefold().removesuffix(".")) is not None


def list_contacts(cell: str) -> list[str]:
    """Return the parts of a cell that are meant as addresses or telephones, valid or not."""
    parts = VALUE_SEPARATOR.split(separate_emails(separate_phones(cell)))
    return [part.strip() for part in parts if re.search(r"@|\d(?:[ ()-]{0,2}\d){4}", part)]


def is_scientific_notation(cell: str) -> bool:
    """Return whether Excel has turned a long number into "1,1655E+12", losing digits."""
    return _SCIENTIFIC_NOTATION.fullmatch(normalise_text(cell)) is not None


def is_formula_error(cell: str) -> bool:
    """Return whether the cell shows a failed formula, such as «#Н/Д» or "#REF!"."""
    return _FORMULA_ERROR.fullmatch(cell.strip()) is not None


def restore_leading_zero(cell: str, lengths: Sequence[int]) -> str:
    """Prepend the zero that Excel dropped if the number is one digit short of any of `lengths`.

    A result with the length of an INN must pass its checksum. Other cells are returned unchanged.
    """
    number = "".join(cell.split())
    if not number.isdecimal() or len(number) + 1 not in lengths:
        return cell
    restored = f"0{number}"
    if len(restored) in INN_LENGTHS and not has_inn_checksum(restored):
        return cell
    return restored


def split_inn_and_kpp(cell: str) -> tuple[str, str]:
    """Split a cell such as "5499000018/549901001" into (INN, KPP); otherwise return (cell, "")."""
    match = _INN_AND_KPP.fullmatch(cell)
    if match is None:
        return cell, ""
    return match[1], match[2]


def separate_phones(cell: str) -> str:
    """Put a semicolon between adjacent numbers, or «4-45-67 4-45-68» would be read as one."""
    return _NUMBER_BOUNDARY.sub(";", cell)


def separate_emails(cell: str) -> str:
    """Put a semicolon between two addresses that only a space divides."""
    return _EMAIL_BOUNDARY.sub(r"\1;", cell)


def parse_first_valid(cell: str, parse: Callable[[str], str]) -> str:
    """Return the first value that `parse` accepts from a cell that may list several.

    Raises:
        Refusal: That of the first value, if none is valid.
    """
    refusals = []
    parts = [part for part in VALUE_SEPARATOR.split(cell) if part.strip()]
    for part in parts or [cell]:
        try:
            return parse(part)
        except Refusal as refusal:
            refusals.append(refusal)
    raise refusals[0]
