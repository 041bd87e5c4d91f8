"""Which changes of membership status are allowed, and who may make them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.people.organisations.rules import (
    Organisation,
    OrganisationStatus,
    Representative,
    is_in_force,
)
from bot.refusal import Refusal

OUT = frozenset({OrganisationStatus.EXCLUDED, OrganisationStatus.WITHDRAWN})


def may_be_excluded(organisation: Organisation) -> bool:
    """Return whether the organisation is still a member, active or suspended."""
    return organisation.status in {OrganisationStatus.CONFIRMED, OrganisationStatus.SUSPENDED}


def check_may_be_excluded(organisation: Organisation) -> None:
    """Raise Refusal if the organisation was already excluded or has withdrawn."""
    if not may_be_excluded(organisation):
        raise Refusal("exclusion-already-out")


def check_may_be_suspended(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation is active."""
    if not organisation.is_confirmed:
        raise Refusal("membership-not-now")


def check_may_resume(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation is suspended."""
    if organisation.status is not OrganisationStatus.SUSPENDED:
        raise Refusal("membership-not-now")


def check_may_return(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation was excluded or has withdrawn."""
    if organisation.status not in OUT:
        raise Refusal("membership-not-now")


def check_may_leave(
    organisation: Organisation, team: Sequence[Representative], person_id: int, today: date
) -> None:
    """Raise Refusal unless the person is a member's voting representative, authorised today."""
    voting = next((one for one in team if one.is_voting), None)
    if voting is None or voting.person_id != person_id:
        raise Refusal("membership-voting-leaves")
    if not is_in_force(voting.authority, today):
        raise Refusal("membership-authority-over")
    if organisation.status in OUT:
        raise Refusal("membership-not-now")


def check_is_not_own(team: Sequence[Representative], person_id: int) -> None:
    """Raise Refusal if the person is one of the organisation's representatives or contacts."""
    if any(one.person_id == person_id for one in team):
        raise Refusal("proposal-concerns-you")
