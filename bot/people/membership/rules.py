"""Which participants can be excluded; that it takes two organisers is a rule of proposals."""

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
    return organisation.status in {OrganisationStatus.CONFIRMED, OrganisationStatus.SUSPENDED}


def check_may_be_excluded(organisation: Organisation) -> None:
    if not may_be_excluded(organisation):
        raise Refusal("exclusion-already-out")


def check_may_be_suspended(organisation: Organisation) -> None:
    if not organisation.is_confirmed:
        raise Refusal("membership-not-now")


def check_may_resume(organisation: Organisation) -> None:
    if organisation.status is not OrganisationStatus.SUSPENDED:
        raise Refusal("membership-not-now")


def check_may_return(organisation: Organisation) -> None:
    """Refuse to readmit an organisation that is not out."""
    if organisation.status not in OUT:
        raise Refusal("membership-not-now")


def check_may_leave(
    organisation: Organisation, team: Sequence[Representative], person_id: int, today: date
) -> None:
    """Refuse everybody but the voting representative, whose authority must hold."""
    voting = next((one for one in team if one.is_voting), None)
    if voting is None or voting.person_id != person_id:
        raise Refusal("membership-voting-leaves")
    if not is_in_force(voting.authority, today):
        raise Refusal("membership-authority-over")
    if organisation.status in OUT:
        raise Refusal("membership-not-now")


def check_is_not_own(team: Sequence[Representative], person_id: int) -> None:
    """Refuse an organiser who would decide about an organisation of their own."""
    if any(one.person_id == person_id for one in team):
        raise Refusal("proposal-concerns-you")
