"""Parses the details of a power of attorney: «№ 3/16 от 05.07.2016 до 31.12.2030»."""

from __future__ import annotations

import re
from dataclasses import dataclass

_DATE = re.compile(
    r"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}[.-][0-9]{1,2}[.-][0-9]{2,4}"
    r"|[«\"]?[0-9]{1,2}[»\"]?\s+[а-яa-z]{3,}\.?\s+[0-9]{4}",
    re.IGNORECASE,
)
_TEXT_AROUND_NUMBER = re.compile(
    r"^\W*(?:(?:по )?дов(?:еренност[ьи]|-с?т[ьи]|\.|(?= ))|power of attorney)?\W*"
    r"(?:№|(?!none|no number)(?:no\.?|n))?\s*"
    r"|(?:(?<![\s,;:(])[\s,;:(]++)?(?:от|of|dated)[\s,;:(]*+$"
    r"|(?<![\s,;:(])[\s,;:(]++$",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class PowerOfAttorneyParts:
    """The number and dates as typed, not validated; "" for a missing part."""

    number: str
    issued_on: str
    valid_until: str


def split_power_of_attorney(text: str) -> PowerOfAttorneyParts:
    """Split a line into number, issue date and expiry date; without dates it is all the number."""
    dates = list(_DATE.finditer(text))
    number_text = text[: dates[0].start()] if dates else text
    issued_on, valid_until = [*(match[0] for match in dates), "", ""][:2]
    return PowerOfAttorneyParts(
        _TEXT_AROUND_NUMBER.sub("", number_text).strip(), issued_on, valid_until
    )
