"""Invitations: single-use links for becoming a representative or an organiser."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.people.applications.rules import infer_basis
from bot.people.organisations.rules import Organisation, Representative
from bot.refusal import Refusal

INVITATION_TTL = timedelta(days=7)

MAX_OPEN_INVITATIONS = 20
"""Per organisation."""

MAX_BULK_INVITATIONS = 500

EMAIL_BURST = 10
"""How many emails a listed address can get without delay within `EMAIL_BURST_WINDOW`."""
EMAIL_BURST_WINDOW = timedelta(days=1)
EMAIL_INTERVAL = timedelta(hours=2)
"""The time between further emails."""


class InvitationState(StrEnum):
    OPEN = "open"
    EXPIRED = "expired"
    REVOKED = "revoked"
    TAKEN = "taken"
    """Accepted by someone who has yet to finish the form or to be confirmed as an organiser."""
    CONFIRMED = "confirmed"
    """The invitee submitted the form or became an organiser."""
    DECLINED = "declined"
    """The invitee was rejected as an organiser, or erased their data."""


@dataclass(frozen=True)
class Invitation:
    """A single-use link that invites a representative or an organiser."""

    id: int
    organisation_id: int | None
    """None for an invitation to become an organiser."""
    contact_id: int | None
    """Representative id of the contact that it is addressed to, if any."""
    made_by: int
    """Person id of the inviter."""
    made_at: datetime
    expires_at: datetime
    revoked_at: datetime | None
    taken_by: int | None
    """Id of the person who accepted it."""
    taken_at: datetime | None
    settled_at: datetime | None
    """When it was confirmed or declined."""
    is_confirmed: bool | None
    """True once the invitee submitted the form or became an organiser.

    False if they were declined or erased; None until `settled_at` is set.
    """
    emailed_to: int | None = None
    """Representative id of the contact to whose current address the bot sent the link.

    It outlasts the invitation, and stays if a colleague of the contact accepts.
    """

    def state(self, now: datetime) -> InvitationState:
        """Return the state at `now`. An accepted invitation does not expire."""
        if self.settled_at is not None:
            return InvitationState.CONFIRMED if self.is_confirmed else InvitationState.DECLINED
        if self.revoked_at is not None:
            return InvitationState.REVOKED
        if self.taken_by is not None:
            return InvitationState.TAKEN
        return InvitationState.OPEN if now < self.expires_at else InvitationState.EXPIRED


@dataclass(frozen=True)
class NewInvitation:
    """An invitation to save. For the ids, see `Invitation`."""

    code: str
    """The secret of the link."""
    made_by: int
    made_on: str | None
    """The inviter's channel, whose removal revokes the link; None if the bot emails the link."""
    organisation_id: int | None = None
    contact_id: int | None = None
    emailed_to: int | None = None


class EmailStatus(StrEnum):
    """What became of the invitation emailed to a contact's current address."""

    UNSENT = "unsent"
    SENT = "sent"
    FAILED = "failed"
    """The latest email was rejected or bounced."""
    EXPIRED = "expired"
    REVOKED = "revoked"


@dataclass(frozen=True)
class EmailContact:
    """A contact who has not joined. Their address receives email but does not sign in."""

    id: int
    """The representative id."""
    person_id: int
    language: str
    organisation_id: int
    organisation_name: str
    email: str
    source: str
    named_by: int | None
    """Id of the person who entered the address."""
    status: EmailStatus
    invitation_id: int | None
    code: str | None
    """None unless the invitation can be renewed: nobody has accepted or revoked it."""


@dataclass(frozen=True)
class JoiningProgress:
    """Numbers of participants. `invited` includes `joined`."""

    total: int
    invited: int
    joined: int


def check_open_invitation_limit(open_count: int) -> None:
    """Raise Refusal if an organisation already has `MAX_OPEN_INVITATIONS` unused links."""
    if open_count >= MAX_OPEN_INVITATIONS:
        raise Refusal("invitation-too-many", limit=MAX_OPEN_INVITATIONS)


def next_email_time(recent: Sequence[datetime], now: datetime) -> datetime:
    """Return when a listed address may get another email.

    `recent` holds the due times of its emails within `EMAIL_BURST_WINDOW`, and of postponed ones.
    """
    return now if len(recent) < EMAIL_BURST else max(now, max(recent) + EMAIL_INTERVAL)


def check_invitation_available(
    invitation: Invitation, now: datetime, *, visitor_id: int | None
) -> None:
    """Raise Refusal unless the invitation is open, or reserved by this visitor and unfinished.

    Its creator cannot use it. `visitor_id` is None before consent.
    """
    state = invitation.state(now)
    is_theirs = visitor_id is not None and invitation.taken_by == visitor_id
    if state is InvitationState.OPEN and invitation.made_by == visitor_id:
        raise Refusal("invitation-own")
    if state is InvitationState.OPEN or (state is InvitationState.TAKEN and is_theirs):
        return
    if state in {InvitationState.EXPIRED, InvitationState.REVOKED}:
        raise Refusal(f"invitation-is-{state}")
    raise Refusal("invitation-is-done" if is_theirs else "invitation-used")


def filter_contacts(representatives: Sequence[Representative]) -> list[Representative]:
    """Return the contacts who can be invited: those who have no account yet."""
    return [person for person in representatives if person.is_contact and not person.has_account]


def find_contact(people: Sequence[Representative], contact_id: int | None) -> Representative | None:
    """Return the contact with this representative id; None if gone or no longer a contact."""
    return next((contact for contact in filter_contacts(people) if contact.id == contact_id), None)


def check_invitation_applicable(
    invitation: Invitation,
    organisation: Organisation | None,
    representatives: Sequence[Representative],
    organiser_ids: Collection[int],
    *,
    visitor_id: int | None,
) -> None:
    """Raise Refusal if the inviter may no longer invite, or the visitor already has the role.

    An invitation to an inactive organisation is also refused. `organisation` is None for an
    organiser invitation; `visitor_id` is None before consent.
    """
    voting_ids = {person.person_id for person in representatives if person.is_voting}
    if invitation.made_by not in {*organiser_ids, *voting_ids}:
        raise Refusal("invitation-is-revoked")
    if organisation is None:
        if visitor_id in organiser_ids:
            raise Refusal("invitee-is-organiser")
    elif not organisation.is_confirmed:
        raise Refusal("invitation-is-revoked")
    elif any(r.person_id == visitor_id and not r.is_contact for r in representatives):
        raise Refusal("application-already-acts")


def answers_from_contact(contact: Representative) -> dict[str, str]:
    """Prefill form answers from a contact's details, leaving out empty ones."""
    answers = answers_from_other_mandate(contact)
    if contact.position:
        answers["position"] = contact.position
        if basis := infer_basis(contact.position):
            answers["basis"] = basis
    return answers


def answers_from_other_mandate(person: Representative) -> dict[str, str]:
    """Prefill name, phone and email from the person's record at another organisation."""
    answers = {"name": person.name, "phone": person.phone, "email": person.email}
    return {key: value for key, value in answers.items() if value}
