"""Who is invited to a meeting, what they have answered, and whether they came."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


@dataclass(frozen=True)
class Guest:
    """Somebody who is invited to one meeting."""

    person_id: int
    name: str
    email: str | None
    is_present: bool
    rsvp: Rsvp | None = None
    """Their own answer, which counts towards no quorum."""
    rsvp_at: datetime | None = None
    is_rsvp_entered: bool = False
    """Whether staff entered the answer."""


class Rsvp(StrEnum):
    COMING = "coming"
    ONLINE = "online"
    COLLEAGUE = "colleague"
    """Somebody else will come for the organisation."""
    NOT_COMING = "not_coming"


class Presence(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"
    PRESENT = "present"
    """Nobody has said in which of the two ways."""
    LEFT = "left"
    ABSENT = "absent"


@dataclass(frozen=True)
class Seat:
    """An invited organisation, with its RSVP and its attendance."""

    organisation_id: int
    name: str
    votes: bool
    rsvp: Rsvp | None = None
    rsvp_by: int | None = None
    """The id of the person who answered, or entered the answer."""
    is_present: bool = False
    """Whether it came, even if it has left since."""
    is_online: bool | None = None
    """None while it is absent, or if the meeting has both ways and nobody has said which."""
    has_left: bool = False
    is_entered: bool = False
    """Whether somebody else checked it in."""
    attendee_id: int | None = None
    attendee_name: str | None = None
    """The name of an attendee who is not a known person."""
    attendee_position: str | None = None
    """The job title of an attendee who is not a known person."""
    roll_version: int = 0
    """The first version of the meeting's roll that counts it. Only a newcomer's is above 0."""
    check_in_group: int = 0
    """The same number for the organisations that one press has checked in: their lowest id."""
    business_since_mark: int = 0
    """How many steps of business there have been since it last came or left."""

    @property
    def is_in_hall(self) -> bool:
        return self.is_present and not self.has_left


def select_ids_by_rsvp(seats: Iterable[Seat], answer: Rsvp) -> list[int]:
    """Return the ids of the organisations that gave this answer to the invitation."""
    return [seat.organisation_id for seat in seats if seat.rsvp is answer]
