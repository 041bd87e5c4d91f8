"""When authority claims take effect, who reviews them, and when to warn of expiry."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from bot.people.organisations.rules import Authority, Basis, Representative
from bot.people.representatives.rules import can_change_mandate
from bot.refusal import Refusal
from bot.work_calendar import WorkCalendar

EXPIRY_WARNING_PERIOD = timedelta(days=14)
EXPIRY_WARNING_TIME = time(10)

UNREVIEWED_CLAIM_DELAY = timedelta(hours=24)
"""How long a contact's claim awaits review if nobody else has acted for the organisation."""


def is_authority_valid(authority: Authority, today: date) -> bool:
    """Return whether the authority holds today, its last day included; never for a contact."""
    if authority.basis is Basis.CONTACT:
        return False
    return authority.valid_until is None or today <= authority.valid_until


@dataclass(frozen=True)
class AuthorityClaim:
    """A person's statement that they act as head or under a power of attorney."""

    id: int
    representative_id: int
    claimed: Authority
    """The authority that the representative says they have."""
    previous: Authority
    """The authority to restore if the claim is rejected."""
    stated_at: datetime
    """When the claim was submitted."""
    holds_from: datetime | None
    """When the claim takes effect without review; None if only on acceptance."""
    began_at: datetime | None
    """When it actually took effect, if it has."""
    reviewer_name: str | None
    settled_at: datetime | None
    """When it was reviewed or superseded; None while it is pending."""
    is_accepted: bool | None
    reason: str
    """Why it was rejected, or ""."""

    @property
    def is_superseded(self) -> bool:
        """Whether a newer claim closed this one. A rejection always has a reason."""
        return self.is_accepted is False and not self.reason


def unreviewed_effective_at(
    holder: Representative, now: datetime, *, has_had_others: bool, was_rejected: bool = False
) -> datetime | None:
    """Return when a new claim takes effect without review; None if it needs acceptance.

    An acting representative's claim applies at once, so that a slow review cannot lock them out. A
    contact person has never shown any authority and needs acceptance, but waits only 24 hours if
    nobody else has acted for the organisation. After a rejection, every claim needs acceptance.
    """
    if was_rejected:
        return None
    if not holder.is_contact:
        return now
    return None if has_had_others else now + UNREVIEWED_CLAIM_DELAY


def can_review_claim(
    representatives: Sequence[Representative],
    claimant_id: int,
    reviewer_id: int,
    *,
    is_organiser: bool,
) -> bool:
    """Return whether one person may review another's authority claim.

    The voting representative may, and so may organisers who do not represent the organisation.
    Nobody reviews their own claim or that of a contact they added. Both ids are person ids.
    """
    is_entitled = can_change_mandate(
        representatives, claimant_id, reviewer_id, is_organiser=is_organiser
    )
    contacts = [person for person in representatives if person.is_contact]
    added_claimant = any(
        person.person_id == claimant_id and person.named_by == reviewer_id for person in contacts
    )
    return is_entitled and not added_claimant


def check_claim_pending(claim: AuthorityClaim) -> None:
    if claim.is_superseded:
        raise Refusal("power-of-attorney-superseded")
    if claim.settled_at is not None:
        raise Refusal("power-of-attorney-settled", name=claim.reviewer_name)


def next_expiry_warning_at(
    valid_until: date, now: datetime, calendar: WorkCalendar
) -> datetime | None:
    """Return the time of the next expiry warning after `now`, or None if none is left.

    Warnings are due at 10:00 local time 14 days before expiry and on the last valid day, each moved
    back to a working day.
    """
    days = (
        calendar.working_day_on_or_before(valid_until - EXPIRY_WARNING_PERIOD),
        calendar.working_day_on_or_before(valid_until),
    )
    warning_times = (datetime.combine(day, EXPIRY_WARNING_TIME, calendar.zone) for day in days)
    return next((warn_at for warn_at in warning_times if warn_at > now), None)


def is_last_warning(valid_until: date, today: date, calendar: WorkCalendar) -> bool:
    """Return whether the last working day of a power of attorney has been reached."""
    return calendar.working_day_on_or_before(valid_until) <= today


def is_expiring(authority: Authority, today: date) -> bool:
    """Return whether an authority has expired or will within EXPIRY_WARNING_PERIOD."""
    valid_until = authority.valid_until
    return valid_until is not None and valid_until <= today + EXPIRY_WARNING_PERIOD
