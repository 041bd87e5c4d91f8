"""Who took part in a period, the default period of a report, and file names in the archive."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable
from datetime import date, tzinfo

from bot.features.dossier.models import Period, StatusChange
from bot.features.people.models import OrganisationStatus

MAX_STEM_CHARS = 100
"""The limit on a file's name without its extension.

It keeps a path within the 260 characters that Windows unpacks, and a name within 255 bytes.
"""
LAST_MONTH_OF_REPORTING = 6

_UNSAFE_CHARS = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*]+')
_EXTENSION = re.compile(r"\.[A-Za-z0-9]{1,5}$")


def default_period(today: date, first_day: date) -> Period:
    """Return last year until the end of June, if the cluster's `first_day` is not later."""
    if today.month <= LAST_MONTH_OF_REPORTING and first_day.year < today.year:
        return Period.of_year(today.year - 1)
    return Period.of_year(today.year)


def list_present_ids(changes: Iterable[StatusChange], period: Period, zone: tzinfo) -> set[int]:
    """Return who took part on any day of a period. `changes` are oldest first."""
    ids: set[int] = set()
    for change in changes:
        day = change.at.astimezone(zone).date()
        if day > period.last:
            break
        if change.status is OrganisationStatus.FORMER and day < period.first:
            ids.discard(change.organisation_id)
        else:
            ids.add(change.organisation_id)
    return ids


def file_name(title: str, original_name: str, note: str = "") -> str:
    """Return a name that any system can unpack: the title, `note` and the original's extension."""
    words = _UNSAFE_CHARS.sub(" ", title)
    stem = textwrap.shorten(words, MAX_STEM_CHARS, placeholder="…").rstrip(".")
    match = _EXTENSION.search(original_name)
    extension = match.group().lower() if match else ""
    return f"{stem} {note}".rstrip() + extension
