"""Who may edit a representative's details, end a mandate or answer a vote handover."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.people.organisations.rules import Representative, RepresentativeField
from bot.refusal import Refusal

SELF_EDITABLE_DETAILS = (
    RepresentativeField.POSITION,
    RepresentativeField.PHONE,
    RepresentativeField.EMAIL,
)
"""People cannot edit their own name, because they were admitted under it."""


def check_can_hand_over(
    representatives: Sequence[Representative], *, from_person_id: int, to_representative_id: int
) -> Representative:
    """Return the colleague who would become the voting representative.

    Raises:
        Refusal: If the giver does not hold the vote, or the colleague is unknown or a contact.
    """
    holder = next((r for r in representatives if r.is_voting), None)
    if holder is None or holder.person_id != from_person_id:
        raise Refusal("organisation-vote-not-yours")
    colleague = next(
        (r for r in representatives if r.id == to_representative_id and not r.is_voting), None
    )
    if colleague is None or colleague.is_contact:
        raise Refusal("organisation-no-such-colleague")
    return colleague


def find_representative(people: Sequence[Representative], person_id: int) -> Representative | None:
    return next((person for person in people if person.person_id == person_id), None)


def get_editable_details(holder: Representative, editor_id: int) -> tuple[RepresentativeField, ...]:
    """Return the details that an authorised editor may change: not their own name, once given."""
    if holder.person_id == editor_id and holder.name:
        return SELF_EDITABLE_DETAILS
    return (RepresentativeField.NAME, *SELF_EDITABLE_DETAILS)


def check_detail_editable(
    detail: RepresentativeField, allowed: Collection[RepresentativeField]
) -> None:
    if detail not in allowed:
        raise Refusal("amendment-not-you")


MANDATE_RESTORED_JOB = "mandate restored"
"""Tells the holder what staff entered meanwhile. The key is the id of the `EndedMandate`."""


@dataclass(frozen=True)
class EndedMandate:
    """The record of an ended mandate. As a `Recipient` it addresses the former holder."""

    id: int
    representative_id: int
    organisation_id: int
    person_id: int
    name: str | None
    language: str
    had_vote: bool
    """Whether the holder was the voting representative."""
    reason: str
    ended_at: datetime
    given_back_at: datetime | None
    """When the mandate was restored, if it was."""


def can_change_mandate(
    representatives: Sequence[Representative],
    holder_person_id: int,
    actor_id: int,
    *,
    is_organiser: bool,
) -> bool:
    """Return whether the actor may end or restore a mandate, which is never their own.

    The voting representative may, and so may organisers who do not represent the organisation.
    """
    actor_mandate = find_representative(representatives, actor_id)
    is_entitled = is_organiser if actor_mandate is None else actor_mandate.is_voting
    return is_entitled and holder_person_id != actor_id


@dataclass(frozen=True)
class Handover:
    """An offer of an organisation's vote to a colleague. It moves only on acceptance."""

    id: int
    organisation_id: int
    to_id: int
    """The recipient's representative id."""
    from_person_id: int
    from_name: str | None
    to_person_id: int
    to_name: str | None
    settled_at: datetime | None
    """When the offer was closed; None while it is pending."""
    is_accepted: bool | None


def check_handover_pending(handover: Handover) -> None:
    if handover.settled_at is not None:
        raise Refusal("handover-over")


def check_can_answer_handover(handover: Handover, actor_id: int) -> None:
    """Raise Refusal unless the handover is pending and is offered to the actor."""
    check_handover_pending(handover)
    if handover.to_person_id != actor_id:
        raise Refusal("handover-not-yours")
