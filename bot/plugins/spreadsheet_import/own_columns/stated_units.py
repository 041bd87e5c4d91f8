"""Finds the units that a sheet states outside its headings: in a title, a note or a row of units.

Nothing says for certain which columns they apply to, so they only lead to a question.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.lib.parsing.shapes import looks_like_organisation
from bot.plugins.figures.columns.quantities import find_conversion_factor, is_same_unit
from bot.plugins.spreadsheet_import.models import OtherColumn
from bot.plugins.spreadsheet_import.own_columns.headings import CURRENCIES, MULTIPLIERS
from bot.plugins.spreadsheet_import.reading.sheets import Row
from bot.plugins.spreadsheet_import.vocabulary import WORDS_BEFORE_UNIT

_MAX_READ_CHARS = 300
_NOT_ONE_LETTER = r"(?![^\W\d]\b)"
"""The one-letter spellings of a thousand and a rouble are also a preposition and an initial."""
_MULTIPLIER = re.compile(rf"(?<!\w){_NOT_ONE_LETTER}(?:{MULTIPLIERS})(?!\w)\.?", re.IGNORECASE)
_CURRENCY = re.compile(rf"(?<!\w){_NOT_ONE_LETTER}(?:{CURRENCIES})(?!\w)\.?", re.IGNORECASE)
_ONLY_UNIT = re.compile(
    rf"(?:[ .,()]*(?:{MULTIPLIERS}|{CURRENCIES}|{WORDS_BEFORE_UNIT})(?!\w)){{1,4}}[ .,()]*",
    re.IGNORECASE,
)


def _list_units(text: str) -> list[str]:
    """Return ["thousands roubles"] for "All sums are in thousands of roubles"."""
    text = text[:_MAX_READ_CHARS]
    currencies = _CURRENCY.findall(text)
    multiples = [" ".join([word, *currencies[:1]]) for word in _MULTIPLIER.findall(text)]
    return multiples or currencies


def add_stated_units(
    columns: Sequence[OtherColumn], sheet_name: str, rows: Sequence[Row], skipped: Collection[int]
) -> list[OtherColumn]:
    """Give each column the units that stand alone in its own cells or else anywhere in the sheet.

    Args:
        skipped: The numbers of the rows that are neither the header nor an organisation.
    """
    of_sheet = _list_units(sheet_name)
    by_column: dict[int, list[str]] = defaultdict(list)
    for row_number, cells in rows:
        is_remark = row_number in skipped or sum(map(bool, cells)) == 1
        for number, cell in enumerate(cells, start=1):
            if _ONLY_UNIT.fullmatch(cell):
                by_column[number] += _list_units(cell)
                of_sheet += _list_units(cell)
            elif is_remark and not looks_like_organisation(cell):
                of_sheet += _list_units(cell)
    return [
        replace(column, stated_units=list(dict.fromkeys(by_column[column.number] or of_sheet)))
        for column in columns
    ]


def find_differing(stated_units: Sequence[str], unit: str | None) -> str | None:
    """Return a stated unit that could be meant for numbers in `unit`, and is another one."""
    is_money = bool(_CURRENCY.search(unit or ""))
    for stated in stated_units:
        if not is_same_unit(stated, unit) and (is_money or find_conversion_factor(stated, unit)):
            return stated
    return None
