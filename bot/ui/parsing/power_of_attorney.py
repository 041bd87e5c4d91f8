"""Parses the details of a power of attorney: «№ 3/16 от 05.07.2016 до 31.12.2030»."""

from __future__ import annotations

import re
from dataclasses import dataclass

_DATE = re.compile(
    r"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}[.-][0-9]{1,2}[.-][0-9]{2,4}"
    r"|[«\"]?[0-9]{1,2}[»\"]?\s+[а-яa-z]{3,}\.?\s+[0-9]{4}",
    re.IGNORECASE,
)
_AROUND = re.compile(
    r"^\W*(?:доверенность|power of attorney)?\W*(?:№|no\.?|n)?\s*"
    r"|(?:(?<![\s,;:(])[\s,;:(]++)?(?:от|of|dated)[\s,;:(]*+$"
    r"|(?<![\s,;:(])[\s,;:(]++$",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Power:
    """The number and dates as typed, not validated; "" for a missing part."""

    number: str
    issued: str
    until: str


def power_of_attorney(text: str) -> Power:
    """Split a line into number, issue date and expiry date; without dates it is all the number."""
    found = list(_DATE.finditer(text))
    before = text[: found[0].start()] if found else text
    issued, until = [*(match[0] for match in found), "", ""][:2]
    return Power(_AROUND.sub("", before).strip(), issued, until)
