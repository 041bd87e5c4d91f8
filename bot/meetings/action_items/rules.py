"""Action items (who does what by when), and matching of assignee names."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

EVERYBODY = frozenset(
    {
        *("все", "все участники", "участники", "всем", "всем участникам", "участникам"),
        *("all", "everybody", "all participants"),
    }
)


class DutyState(StrEnum):
    OPEN = "open"
    DONE = "done"
    DROPPED = "dropped"


@dataclass(frozen=True)
class Duty:
    """A task for a person, an organisation or, if both ids are None, all participants."""

    id: int
    text: str
    due: date
    who: str = ""
    """Short name of the assigned organisation, or empty."""
    person: str = ""
    """Name of the assigned person, or empty."""
    organisation_id: int | None = None
    """None if assigned to all participants or to an organiser."""
    person_id: int | None = None
    """The assigned person. Becomes None when they stop representing the organisation."""
    meeting_id: int | None = None
    item: int = 0
    """Number of the agenda item; 0 for none."""
    ballot_id: int | None = None
    state: DutyState = DutyState.OPEN
    told_at: datetime | None = None
    """When the assignees were notified; None until the minutes are published."""

    def is_owed_by(self, organisation_id: int) -> bool:
        """Return whether it is for this organisation or for all, and not for one person."""
        return self.person_id is None and self.organisation_id in {None, organisation_id}


@dataclass(frozen=True)
class Source:
    """Where action items come from: a ballot's decision, or a meeting. Unused ids are 0."""

    meeting_id: int = 0
    item: int = 0
    """Number of the agenda item; 0 for the meeting as a whole."""
    ballot_id: int = 0

    @property
    def number(self) -> int:
        """The source packed into one integer: odd for a ballot, even for a meeting."""
        return (
            2 * self.ballot_id + 1 if self.ballot_id else 2 * (self.meeting_id * _ITEMS + self.item)
        )

    @classmethod
    def of_number(cls, number: int) -> Source:
        known, is_ballot = divmod(number, 2)
        return cls(ballot_id=known) if is_ballot else cls(known // _ITEMS, known % _ITEMS)


_ITEMS = 1000


def is_for_all(who: str) -> bool:
    """Return whether a typed assignee is a phrase such as «все» or "everybody"."""
    return who.casefold().strip(" .") in EVERYBODY


def named(who: str, names: Sequence[str]) -> int | None:
    """Return the index of the equal name, else 0 if there is only one name, else None.

    Case and punctuation are ignored.
    """
    same = [at for at, name in enumerate(names) if _bare(name) == _bare(who)]
    return same[0] if same else 0 if len(names) == 1 else None


def _bare(name: str) -> str:
    return re.sub(r"[^\w]+", " ", name.casefold().replace("ё", "е")).strip()
