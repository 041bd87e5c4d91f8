"""Which changes of membership status are allowed, and who may make them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.people.organisations.rules import Organisation, OrganisationStatus, Representative
from bot.people.powers_of_attorney.rules import is_authority_valid
from bot.people.second_approval.rules import ProposalKind
from bot.refusal import Refusal

FORMER_MEMBER_STATUSES = frozenset({OrganisationStatus.EXCLUDED, OrganisationStatus.WITHDRAWN})


STATUS_CHANGES = {
    ProposalKind.SUSPENSION: ({OrganisationStatus.CONFIRMED}, OrganisationStatus.SUSPENDED),
    ProposalKind.RESUMPTION: ({OrganisationStatus.SUSPENDED}, OrganisationStatus.CONFIRMED),
    ProposalKind.EXCLUSION: (
        {*OrganisationStatus} - FORMER_MEMBER_STATUSES,
        OrganisationStatus.EXCLUDED,
    ),
    ProposalKind.READMISSION: ({*FORMER_MEMBER_STATUSES}, OrganisationStatus.CONFIRMED),
}
"""For each kind of proposal: (the statuses to which it applies, the status that it gives)."""


def can_change_status(organisation: Organisation, kind: ProposalKind) -> bool:
    return organisation.status in STATUS_CHANGES[kind][0]


def check_can_change_status(organisation: Organisation, kind: ProposalKind) -> None:
    """Raise Refusal unless this kind of proposal applies to the organisation's present status."""
    if not can_change_status(organisation, kind):
        is_exclusion = kind is ProposalKind.EXCLUSION
        raise Refusal("exclusion-already-out" if is_exclusion else "membership-not-now")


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
