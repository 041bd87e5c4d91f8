"""Who may correct what a card says of a person."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.people.organisations.rules import Detail, Representative
from bot.refusal import Refusal

OWN = (Detail.POSITION, Detail.PHONE, Detail.EMAIL)
"""What people correct about themselves; under their name they were accepted."""


def details_for(
    team: Sequence[Representative], holder: Representative, person_id: int, *, is_organiser: bool
) -> tuple[Detail, ...]:
    """Return what somebody may correct about the `holder` of a place on a card.

    Organisers may correct everything, except in an organisation for which they act themselves.
    """
    if holder.person_id == person_id:
        return OWN
    if is_organiser and all(one.person_id != person_id for one in team):
        return (Detail.NAME, *OWN)
    raise Refusal("amendment-not-you")


def check_may_say(detail: Detail, allowed: Collection[Detail]) -> None:
    if detail not in allowed:
        raise Refusal("amendment-not-you")


@dataclass(frozen=True)
class EndedMandate:
    """A mandate that somebody ended; `had_vote` says whose vote went to a colleague."""

    id: int
    representative_id: int
    organisation_id: int
    person_id: int
    name: str
    language: str
    had_vote: bool
    reason: str
    given_back_at: datetime | None


def may_change(
    team: Sequence[Representative], holder: int, person_id: int, *, is_organiser: bool
) -> bool:
    """Tell whether somebody may end or give back the mandate of its `holder`.

    The main representative may, and organisers who do not act for the organisation themselves.
    """
    own = next((r for r in team if r.person_id == person_id), None)
    has_power = is_organiser if own is None else own.is_voting
    return has_power and holder != person_id


@dataclass(frozen=True)
class Handover:
    """An offer of the vote; until it is settled the giver goes on voting.

    `from_person` and `to_person` are rows of people, `giver` and `taker` their names.
    """

    id: int
    organisation_id: int
    to_id: int
    from_person: int
    giver: str
    to_person: int
    taker: str
    settled_at: datetime | None
    is_accepted: bool | None


def check_is_open(handover: Handover) -> None:
    if handover.settled_at is not None:
        raise Refusal("handover-over")


def check_may_take(handover: Handover, person_id: int) -> None:
    """Refuse whoever is not the colleague to whom the vote is offered."""
    check_is_open(handover)
    if handover.to_person != person_id:
        raise Refusal("handover-not-yours")


def check_may_take_back(handover: Handover, person_id: int) -> None:
    """Refuse whoever has not offered it."""
    check_is_open(handover)
    if handover.from_person != person_id:
        raise Refusal("handover-not-yours")
