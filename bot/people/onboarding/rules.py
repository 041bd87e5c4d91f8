"""Invitations: single-use links for becoming a representative or an organiser."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.people.applications.rules import acts_as
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.refusal import Refusal

GOOD_FOR = timedelta(days=7)

MOST_OPEN = 20
"""Per organisation."""

MOST_AT_ONCE = 500


class State(StrEnum):
    OPEN = "open"
    EXPIRED = "expired"
    REVOKED = "revoked"
    TAKEN = "taken"
    """Accepted by someone who has yet to finish the form or to be confirmed as an organiser."""
    CONFIRMED = "confirmed"
    DECLINED = "declined"


@dataclass(frozen=True)
class Invitation:
    """A single-use link that invites a representative or an organiser."""

    id: int
    organisation_id: int | None
    """None for an invitation to become an organiser."""
    contact_id: int | None
    """Representative id of the contact that it is addressed to, if any."""
    made_by: int
    made_at: datetime
    expires_at: datetime
    revoked_at: datetime | None
    taken_by: int | None
    """Id of the person who accepted it."""
    taken_at: datetime | None
    settled_at: datetime | None
    is_confirmed: bool | None
    """True once the invitee submitted the form or became an organiser.

    False if they were declined or erased; None until `settled_at` is set.
    """

    def state(self, now: datetime) -> State:
        """Return the state at `now`. An accepted invitation does not expire."""
        if self.settled_at is not None:
            return State.CONFIRMED if self.is_confirmed else State.DECLINED
        if self.revoked_at is not None:
            return State.REVOKED
        if self.taken_by is not None:
            return State.TAKEN
        return State.OPEN if now < self.expires_at else State.EXPIRED


def check_may_invite(
    organisation: Organisation,
    team: Sequence[Representative],
    person_id: int,
    *,
    is_organiser: bool,
) -> None:
    """Raise Refusal unless the organisation is active and the person may invite to it.

    Organisers and its voting representative may.
    """
    if not organisation.is_confirmed:
        raise Refusal("participants-none-such")
    if not (is_organiser or any(r.is_voting and r.person_id == person_id for r in team)):
        raise Refusal("invitation-not-yours")


def check_has_room(still_open: int) -> None:
    """Raise Refusal if an organisation already has `MAX_OPEN_INVITATIONS` unused links."""
    if still_open >= MOST_OPEN:
        raise Refusal("invitation-too-many", limit=MOST_OPEN)


def check_is_good(invitation: Invitation, now: datetime, *, by: int | None) -> None:
    """Raise Refusal unless the invitation is open, or reserved by this visitor and unfinished.

    Its creator cannot use it. `visitor_id` is None before consent.
    """
    state, is_theirs = invitation.state(now), by is not None and invitation.taken_by == by
    if state is State.OPEN and invitation.made_by == by:
        raise Refusal("invitation-own")
    if state is State.OPEN or (state is State.TAKEN and is_theirs):
        return
    if state in {State.EXPIRED, State.REVOKED}:
        raise Refusal(f"invitation-is-{state}")
    raise Refusal("invitation-is-done" if is_theirs else "invitation-used")


def contacts_of(team: Sequence[Representative]) -> list[Representative]:
    """Return those who are listed only as contacts, with no authority to act."""
    return [one for one in team if one.authority.basis is Basis.CONTACT]


def check_is_meant(
    invitation: Invitation,
    organisation: Organisation | None,
    team: Sequence[Representative],
    organisers: Collection[int],
    *,
    comes: int | None,
) -> None:
    """Raise Refusal if the inviter may no longer invite, or the visitor already has the role.

    An invitation to an inactive organisation is also refused. `organisation` is None for an
    organiser invitation; `visitor_id` is None before consent.
    """
    leads = {one.person_id for one in team if one.is_voting}
    if invitation.made_by not in {*organisers, *leads}:
        raise Refusal("invitation-is-revoked")
    if organisation is None:
        if comes in organisers:
            raise Refusal("arrival-is-organiser")
    elif not organisation.is_confirmed:
        raise Refusal("invitation-is-revoked")
    elif any(r.person_id == comes and r.authority.basis is not Basis.CONTACT for r in team):
        raise Refusal("application-already-acts")


def answers_of_contact(contact: Representative) -> dict[str, str]:
    """Prefill form answers from a contact's details, leaving out empty ones."""
    known = {key: getattr(contact, key) for key in ("name", "position", "phone", "email")}
    basis = acts_as(contact.position) if contact.position else None
    return {key: value for key, value in {**known, "basis": basis or ""}.items() if value}


def answers_of_colleague(mandate: Representative) -> dict[str, str]:
    """Prefill name, phone and email from the person's record at another organisation."""
    known = {key: getattr(mandate, key) for key in ("name", "phone", "email")}
    return {key: value for key, value in known.items() if value}
