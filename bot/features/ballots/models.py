"""What the comparison of two rolls reads."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True)
class RollListing:
    """A present or ended listing for an organisation on a ballot's roll.

    Records that an emailed code has joined are one person, and have the id that remained.
    """

    organisation_id: int
    record_id: int
    """The id under which the person was listed, which is the one in `representative_ids`."""
    person_id: int
    name: str | None
    """None if it is unknown or erased."""
    is_organiser: bool
    """Whether the person has been an organiser while they were listed."""
    listed_by: int | None
    is_listed_by_staff: bool
    listed_at: datetime
