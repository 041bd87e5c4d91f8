"""A comment under a remote ballot."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True)
class BallotComment:
    id: int
    ballot_id: int
    author_id: int
    author_name: str | None
    """None if the author has no name, or has been erased."""
    organisation_names: str | None
    """The body's members for which the author acted, as they were called then.

    Like a roll, it outlasts a new name or a merge. None for staff who acted for none.
    """
    text: str | None
    """None once staff have removed it."""
    written_at: datetime
    edited_at: datetime | None

    @property
    def is_removed(self) -> bool:
        return self.text is None


@dataclass(frozen=True)
class ThreadSummary:
    is_remote: bool
    """False for a ballot in a hall, which has no discussion."""
    entry_count: int
    """The comments and the marks of removed ones."""
    comment_count: int
