"""A power of attorney in one line: «№ 3/16 от 05.07.2016 до 31.12.2030»."""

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
    """What was written of each; dates are left as they were typed."""

    number: str
    issued: str
    until: str


def power_of_attorney(text: str) -> Power:
    """Take a line apart; without a date all of it is the number."""
    found = list(_DATE.finditer(text))
    before = text[: found[0].start()] if found else text
    issued, until = [*(match[0] for match in found), "", ""][:2]
    return Power(_AROUND.sub("", before).strip(), issued, until)
