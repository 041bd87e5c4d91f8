"""The texts of a year, and the entries from which its facts are rebuilt."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.framework.records.models import Action


@dataclass(frozen=True)
class YearTexts:
    """What staff have written for the report on one year. Either text may be empty."""

    year: int
    results: str = ""
    """The results of the year, with which the report opens."""
    plans: str = ""
    """The plans for the year after it."""


@dataclass(frozen=True)
class StartOfRecords:
    first_entered_at: datetime | None
    """When the first organisation was entered in the register."""
    first_minutes_year: int | None
    """It is the earlier of the two if a meeting was recorded after the event."""


@dataclass(frozen=True)
class RecordChange:
    """An entry in the history of a link, a project or a milestone."""

    subject_id: int
    at: datetime
    action: Action
    field: str | None = None
    """The key of the question, for an edit."""
    old_value: str | None = None
    is_erased: bool = False
    """Whether the old value has been erased."""
    is_by_staff: bool = False


@dataclass(frozen=True)
class LinkAnswer:
    at: datetime
    is_confirmation: bool
    """False if a side said that the link is wrong."""
