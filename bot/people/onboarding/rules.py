"""Invitations: a link for one person, who comes to act for an organisation or as an organiser."""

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
"""How many links for one organisation may wait for somebody."""

MOST_AT_ONCE = 500


class State(StrEnum):
    """What has become of a link; somebody who TOOK it has not answered everything yet."""

    OPEN = "open"
    EXPIRED = "expired"
    REVOKED = "revoked"
    TAKEN = "taken"
    CONFIRMED = "confirmed"
    DECLINED = "declined"


@dataclass(frozen=True)
class Invitation:
    """One link.

    Without `organisation_id` it makes an organiser. `contact_id` is the line of a card that it was
    made for. Whoever took it has `settled` it once they act for the organisation, have applied for
    that, or are an organiser; else `is_confirmed` is False.
    """

    id: int
    organisation_id: int | None
    contact_id: int | None
    made_by: int
    made_at: datetime
    expires_at: datetime
    revoked_at: datetime | None
    taken_by: int | None
    taken_at: datetime | None
    settled_at: datetime | None
    is_confirmed: bool | None

    def state(self, now: datetime) -> State:
        """Return what has become of it by now."""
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
    """Refuse whoever is neither an organiser nor the main representative."""
    if not organisation.is_confirmed:
        raise Refusal("participants-none-such")
    if not (is_organiser or any(r.is_voting and r.person_id == person_id for r in team)):
        raise Refusal("invitation-not-yours")


def check_has_room(still_open: int) -> None:
    """Refuse one link more than may wait for an organisation."""
    if still_open >= MOST_OPEN:
        raise Refusal("invitation-too-many", limit=MOST_OPEN)


def check_is_good(invitation: Invitation, now: datetime, *, by: int | None) -> None:
    """Refuse a link that is over or that somebody else has taken.

    `by` is who opens it, None for somebody unknown. Whoever took it may come back to it.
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
    """Return who is named on a card and has not come to the bot yet."""
    return [one for one in team if one.authority.basis is Basis.CONTACT]


def check_is_meant(
    invitation: Invitation,
    organisation: Organisation | None,
    team: Sequence[Representative],
    organisers: Collection[int],
    *,
    comes: int | None,
) -> None:
    """Refuse a link whose maker may not invite any more, and whoever is there already.

    `comes` is who opens it, None for somebody unknown.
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
    """Return what a card says of somebody, as the answers of the form; what is missing is asked."""
    known = {key: getattr(contact, key) for key in ("name", "position", "phone", "email")}
    basis = acts_as(contact.position) if contact.position else None
    return {key: value for key, value in {**known, "basis": basis or ""}.items() if value}


def answers_of_colleague(mandate: Representative) -> dict[str, str]:
    """Return what somebody has told who acts for another organisation already."""
    known = {key: getattr(mandate, key) for key in ("name", "phone", "email")}
    return {key: value for key, value in known.items() if value}
