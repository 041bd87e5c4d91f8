"""Who may edit a representative's details, end a mandate or answer a vote handover."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.people.organisations.rules import Detail, Representative
from bot.refusal import Refusal

OWN = (Detail.POSITION, Detail.PHONE, Detail.EMAIL)
"""People cannot edit their own name, because they were admitted under it."""


def details_for(
    team: Sequence[Representative], holder: Representative, person_id: int, *, is_organiser: bool
) -> tuple[Detail, ...]:
    """Return which details of `holder` the actor may edit.

    People may edit their own, except the name. Organisers may edit all, unless they are among the
    organisation's `representatives`.

    Raises:
        Refusal: If the actor may edit none.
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
    """The record of an ended mandate. As a `Recipient` it addresses the former holder."""

    id: int
    representative_id: int
    organisation_id: int
    person_id: int
    name: str
    language: str
    had_vote: bool
    """Whether the holder was the voting representative."""
    reason: str
    given_back_at: datetime | None
    """When the mandate was restored, if it was."""


def may_change(
    team: Sequence[Representative], holder: int, person_id: int, *, is_organiser: bool
) -> bool:
    """Return whether the actor may end or restore a mandate, which is never their own.

    The voting representative may, and so may organisers who do not represent the organisation.
    """
    own = next((r for r in team if r.person_id == person_id), None)
    has_power = is_organiser if own is None else own.is_voting
    return has_power and holder != person_id


@dataclass(frozen=True)
class Handover:
    """An offer of an organisation's vote to a colleague. It moves only on acceptance."""

    id: int
    organisation_id: int
    to_id: int
    """The recipient's representative id."""
    from_person: int
    giver: str
    to_person: int
    taker: str
    settled_at: datetime | None
    """When the offer was closed; None while it is pending."""
    is_accepted: bool | None


def check_is_open(handover: Handover) -> None:
    if handover.settled_at is not None:
        raise Refusal("handover-over")


def check_may_take(handover: Handover, person_id: int) -> None:
    """Raise Refusal unless the handover is pending and is offered to the actor."""
    check_is_open(handover)
    if handover.to_person != person_id:
        raise Refusal("handover-not-yours")


def check_may_take_back(handover: Handover, person_id: int) -> None:
    """Raise Refusal unless the handover is pending and was offered by the actor."""
    check_is_open(handover)
    if handover.from_person != person_id:
        raise Refusal("handover-not-yours")
