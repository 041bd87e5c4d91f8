"""Parsing of the signatories of minutes and of the names of uploaded files."""

from __future__ import annotations

import re
from datetime import date, timedelta

_ROLE_LABEL = re.compile(
    r"(?:(?P<chair>председател\w+|chair\w*)|(?P<secretary>секретар\w+|secretary)"
    r"|(?P<counted>сч[её]тн\w+ комисси\w+|counting commission|tellers?))\s*:\s*",
    re.IGNORECASE,
)
_NEXT_ROLE = {"": "chair", "chair": "secretary", "secretary": "counted", "counted": "counted"}

_DATE = re.compile(r"(?<!\d)(\d{1,2})[._-](\d{1,2})[._-](20\d\d)(?!\d)")
_MINUTES = re.compile(r"протокол|minutes", re.IGNORECASE)

HASH_POLL_INTERVAL = timedelta(seconds=10)
HASH_WAIT_TIMEOUT = timedelta(days=1)


def parse_signatories(text: str) -> dict[str, list[str]]:
    """Parse one name per line into lists under "chair", "secretary" and "counted".

    "counted" holds the tellers. A line may start with a label such as "Chair:"; without one it
    takes the next role. Roles that are not mentioned are omitted, except that labelled text counts
    as complete, so "counted" then defaults to an empty list.
    """
    names_by_role: dict[str, list[str]] = {}
    role = ""
    for line in filter(None, map(str.strip, text.splitlines())):
        label = _ROLE_LABEL.match(line)
        role = (label and label.lastgroup) or _NEXT_ROLE[role]
        if label:
            names_by_role.setdefault("counted", [])
        name = line[label.end() :] if label else line
        names_by_role.setdefault(role, []).extend([name] if name else [])
    return names_by_role


def parse_date_in_file_name(name: str) -> date | None:
    """Return the day-month-year date in a file name, or None if it has no valid one."""
    match = _DATE.search(name)
    if match is None:
        return None
    day, month, year = map(int, match.groups())
    try:
        return date(year, month, day)
    except ValueError:
        return None


def is_minutes_file_name(name: str) -> bool:
    """Return whether a file name contains «протокол» or "minutes"."""
    return _MINUTES.search(name) is not None
