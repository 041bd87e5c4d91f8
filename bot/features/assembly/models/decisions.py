"""The entries of the register of decisions, and dissents."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from typing import NamedTuple

from bot.features.assembly.models.agenda import AgendaItem
from bot.features.assembly.models.ballots import Ballot


@dataclass(frozen=True)
class Decision:
    """An entry of the register: a final resolution, voted on or typed without a ballot."""

    id: int
    year: int
    number: int
    """Its number within the year, across all bodies. The journal has it; people never see it."""
    meeting_id: int
    agenda_item_id: int
    body_id: int
    body: str | None
    """The name of the body, as its minutes have it; None for the general assembly."""
    decided_on: date
    ballot: Ballot | None
    """The ballot that adopted it, which has its words; None if it was typed."""
    winners: str
    """The titles of the options that won, one on each line; "" for a motion or a typed one.

    If the ballot only put its options in order, each line has those that share a place.
    """
    text: str | None
    """The words of a typed one, as they were signed."""
    correction: str | None
    """The editorial correction that stands beside it in signed minutes."""
    repealed_by_id: int | None
    minutes_number: int | None
    """The number of its minutes. Like their date and the clause, it is None before the issue."""
    minutes_day: date | None
    clause: str | None
    """Such as "2.1". Minutes in format 1 have no clauses, so it is only the item's number."""

    @property
    def position(self) -> tuple[int, ...]:
        """The key that sorts the decisions of one meeting as its minutes do."""
        return _position_in_minutes(self.id, self.clause)


class RegisterEntry(NamedTuple):
    """Enough of a `Decision` to sort and filter the register without loading its words."""

    id: int
    meeting_id: int
    body_id: int
    decided_on: date
    clause: str | None
    is_voted: bool

    @property
    def position(self) -> tuple[int, ...]:
        """As `Decision.position`."""
        return _position_in_minutes(self.id, self.clause)


def _position_in_minutes(decision_id: int, clause: str | None) -> tuple[int, ...]:
    if clause is None:
        return (decision_id,)
    return tuple(int(number) for number in clause.split("."))


@dataclass(frozen=True)
class Dissent:
    """An organisation's objection to a ballot, or to what was resolved without one."""

    ballot_id: int | None
    """None if it is to the typed resolutions of `agenda_item_id`."""
    organisation_id: int
    organisation: str
    """Its name on the roll."""
    text: str
    author_id: int
    is_entered: bool
    """Whether staff entered it for the organisation."""
    at: datetime
    agenda_item_id: int | None = None

    def is_written_by_another(self, person_id: int) -> bool:
        """Return whether the organisation wrote it itself, through somebody else."""
        return not self.is_entered and self.author_id != person_id

    def is_about(self, subject: Ballot | AgendaItem) -> bool:
        if isinstance(subject, Ballot):
            return self.ballot_id == subject.id
        return self.agenda_item_id == subject.id
