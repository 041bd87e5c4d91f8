"""Which changes of membership status are allowed, and who may make them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.people.organisations.rules import Organisation, OrganisationStatus, Representative
from bot.people.powers_of_attorney.rules import is_authority_valid
from bot.refusal import Refusal

FORMER_MEMBER_STATUSES = frozenset({OrganisationStatus.EXCLUDED, OrganisationStatus.WITHDRAWN})


def can_be_excluded(organisation: Organisation) -> bool:
    """Return whether the organisation is still a member, active or suspended."""
    return organisation.status in {OrganisationStatus.CONFIRMED, OrganisationStatus.SUSPENDED}


def check_can_exclude(organisation: Organisation) -> None:
    """Raise Refusal if the organisation was already excluded or has withdrawn."""
    if not can_be_excluded(organisation):
        raise Refusal("exclusion-already-out")


def check_can_suspend(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation is active."""
    if not organisation.is_confirmed:
        raise Refusal("membership-not-now")


def check_can_resume(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation is suspended."""
    if organisation.status is not OrganisationStatus.SUSPENDED:
        raise Refusal("membership-not-now")


def check_can_readmit(organisation: Organisation) -> None:
    """Raise Refusal unless the organisation was excluded or has withdrawn."""
    if organisation.status not in FORMER_MEMBER_STATUSES:
        raise Refusal("membership-not-now")


def check_can_leave_cluster(
    organisation: Organisation,
    representatives: Sequence[Representative],
    person_id: int,
    today: date,
) -> None:
    """Raise Refusal unless the person is a member's voting representative, authorised today."""
    voting = next((person for person in representatives if person.is_voting), None)
    if voting is None or voting.person_id != person_id:
        raise Refusal("membership-voting-leaves")
    if not is_authority_valid(voting.authority, today):
        raise Refusal("membership-authority-over")
    if organisation.status in FORMER_MEMBER_STATUSES:
        raise Refusal("membership-not-now")


def check_no_conflict_of_interest(
    representatives: Sequence[Representative], person_id: int
) -> None:
    """Raise Refusal if the person is one of the organisation's representatives or contacts."""
    if any(person.person_id == person_id for person in representatives):
        raise Refusal("proposal-concerns-you")
