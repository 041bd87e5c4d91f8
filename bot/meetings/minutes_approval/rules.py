"""What people write around minutes: who signs them, and the name of a file that they are in."""

from __future__ import annotations

import re
from datetime import date

_LABEL = re.compile(
    r"(?:(?P<chair>председател\w+|chair\w*)|(?P<secretary>секретар\w+|secretary)"
    r"|(?P<counted>сч[её]тн\w+ комисси\w+|counting commission|tellers?))\s*:\s*",
    re.IGNORECASE,
)
_NEXT = {"": "chair", "chair": "secretary", "secretary": "counted", "counted": "counted"}

_DAY = re.compile(r"(?<!\d)(\d{1,2})[._-](\d{1,2})[._-](20\d\d)(?!\d)")
_MINUTES = re.compile(r"протокол|minutes", re.IGNORECASE)


def read_heads(text: str) -> dict[str, list[str]]:
    """Read who chaired, who took the minutes and who counted, a line each.

    A line without a label names the next role. Roles of which nothing is said are missing; where
    the labels were copied, all of them were seen, and nobody counted unless it is said.
    """
    found: dict[str, list[str]] = {}
    role = ""
    for line in filter(None, map(str.strip, text.splitlines())):
        label = _LABEL.match(line)
        role = (label and label.lastgroup) or _NEXT[role]
        if label:
            found.setdefault("counted", [])
        named = line[label.end() :] if label else line
        found.setdefault(role, []).extend([named] if named else [])
    return found


def day_in(name: str) -> date | None:
    """Return the day that a file name has: the bot names minutes by the day of the meeting."""
    found = _DAY.search(name)
    if found is None:
        return None
    day, month, year = map(int, found.groups())
    try:
        return date(year, month, day)
    except ValueError:
        return None


def names_minutes(name: str) -> bool:
    return _MINUTES.search(name) is not None
