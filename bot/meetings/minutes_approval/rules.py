"""Parsing of the signatories of minutes and of the names of uploaded files."""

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
    """Parse one name per line into lists under "chair", "secretary" and "counted".

    "counted" holds the tellers. A line may start with a label such as "Chair:"; without one it
    takes the next role. Roles that are not mentioned are omitted, except that labelled text counts
    as complete, so "counted" then defaults to an empty list.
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
    """Return the day-month-year date in a file name, or None if it has no valid one."""
    found = _DAY.search(name)
    if found is None:
        return None
    day, month, year = map(int, found.groups())
    try:
        return date(year, month, day)
    except ValueError:
        return None


def names_minutes(name: str) -> bool:
    """Return whether a file name contains «протокол» or "minutes"."""
    return _MINUTES.search(name) is not None
