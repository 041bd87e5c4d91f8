"""Assignments: who does what by when, and what becomes of it."""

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
"""How people write that something is for all."""


class DutyState(StrEnum):
    OPEN = "open"
    DONE = "done"
    DROPPED = "dropped"


@dataclass(frozen=True)
class Duty:
    """An assignment; without an organisation it is for all participants, and `who` is "".

    One that was given to a `person` is that person's alone, as long as they act for it: then
    `person_id` is theirs. An organiser may have one without any organisation.
    `told_at` is when the responsible learnt of it: with the minutes that have it.
    """

    id: int
    text: str
    due: date
    who: str = ""
    person: str = ""
    organisation_id: int | None = None
    person_id: int | None = None
    meeting_id: int | None = None
    item: int = 0
    ballot_id: int | None = None
    state: DutyState = DutyState.OPEN
    told_at: datetime | None = None

    def is_owed_by(self, organisation_id: int) -> bool:
        """Tell whether an organisation has to do it, and not one of its people alone."""
        return self.person_id is None and self.organisation_id in {None, organisation_id}


@dataclass(frozen=True)
class Source:
    """By what something is given: a decision of the register, or an item of a meeting.

    Item 0 is the meeting as a whole.
    """

    meeting_id: int = 0
    item: int = 0
    ballot_id: int = 0

    @property
    def number(self) -> int:
        """Return it as the subject of a form."""
        return (
            2 * self.ballot_id + 1 if self.ballot_id else 2 * (self.meeting_id * _ITEMS + self.item)
        )

    @classmethod
    def of_number(cls, number: int) -> Source:
        known, is_ballot = divmod(number, 2)
        return cls(ballot_id=known) if is_ballot else cls(known // _ITEMS, known % _ITEMS)


_ITEMS = 1000


def is_for_all(who: str) -> bool:
    return who.casefold().strip(" .") in EVERYBODY


def named(who: str, names: Sequence[str]) -> int | None:
    """Return which of the names was meant: the very one, or the only one; None for neither."""
    same = [at for at, name in enumerate(names) if _bare(name) == _bare(who)]
    return same[0] if same else 0 if len(names) == 1 else None


def _bare(name: str) -> str:
    return re.sub(r"[^\w]+", " ", name.casefold().replace("ё", "е")).strip()
