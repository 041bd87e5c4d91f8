"""What offices and Excel do to the cells of a table, undone before the cells are read."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from stdnum.ru import inn as checksum

from bot.refusal import Refusal
from bot.ui.parsing.text import tidy

_ROUNDED = re.compile(r"[0-9][.,][0-9]+E\+?[0-9]+", re.IGNORECASE)
_SEVERAL = re.compile(r"[,;/\n]|\s{2,}")
_INN_LENGTHS = (10, 12)
_INN_AND_KPP = re.compile(r"\s*([0-9]{9,10})\s*[/\\,;]\s*([0-9A-Z]{8,9})\s*")


def heading_words(cell: str) -> str:
    """Return the words of a heading alone: «E-mail (рабочий)*» is "e mail рабочий"."""
    text = tidy(cell).casefold().replace("ё", "е")
    return " ".join("".join(c if c.isalnum() else " " for c in text).split())


def is_rounded(cell: str) -> bool:
    """Tell whether Excel has made 1,1655E+12 of a long number: its digits are lost."""
    return _ROUNDED.fullmatch(tidy(cell)) is not None


def padded(cell: str, lengths: Sequence[int]) -> str:
    """Give back the zero with which a number begins: Excel drops it from what it takes for one."""
    number = "".join(cell.split())
    if not number.isdecimal() or len(number) + 1 not in lengths:
        return cell
    whole = f"0{number}"
    return whole if len(whole) not in _INN_LENGTHS or checksum.is_valid(whole) else cell


def split_inn(cell: str) -> tuple[str, str]:
    """Return ИНН and КПП, which often share a column; the second one may be empty."""
    both = _INN_AND_KPP.fullmatch(cell)
    return (both[1], both[2]) if both else (cell, "")


def first_of_several(cell: str, parse: Callable[[str], str]) -> str:
    """Take the first number or address where a cell holds several; refuse as the first does."""
    refusals = []
    for part in filter(str.strip, _SEVERAL.split(cell)):
        try:
            return parse(part)
        except Refusal as refusal:
            refusals.append(refusal)
    raise refusals[0]
