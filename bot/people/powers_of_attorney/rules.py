"""When authority claims take effect, who reviews them, and when to warn of expiry."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, tzinfo

from bot.people.organisations.rules import Authority, Basis, Representative
from bot.quiet_hours import is_working
from bot.refusal import Refusal

WARNED_BEFORE = timedelta(days=14)
WARNED_AT = time(10)

WAITS_FOR_A_CHECK = timedelta(hours=24)
"""How long a contact's claim awaits review if nobody else acts for the organisation."""


@dataclass(frozen=True)
class Power:
    """A person's statement that they act as head or under a power of attorney."""

    id: int
    representative_id: int
    stated: Authority
    before: Authority
    """The authority to restore if the claim is rejected."""
    stated_at: datetime
    holds_from: datetime | None
    """When the claim takes effect without review; None if only on acceptance."""
    began_at: datetime | None
    """When it actually took effect, if it has."""
    settler: str
    settled_at: datetime | None
    """When it was reviewed or superseded; None while it is pending."""
    is_accepted: bool | None
    reason: str
    """Why it was rejected, or ""."""


def holds_from(
    holder: Representative, team: Sequence[Representative], now: datetime
) -> datetime | None:
    """Return when a new claim takes effect without review; None if it needs acceptance.

    An acting representative's claim applies at once, so that a slow review cannot lock them out. A
    contact person has never shown any authority and needs acceptance, but waits only 24 hours if
    nobody else acts for the organisation.
    """
    if holder.authority.basis is not Basis.CONTACT:
        return now
    has_colleagues = any(each.authority.basis is not Basis.CONTACT for each in team)
    return None if has_colleagues else now + WAITS_FOR_A_CHECK


def may_check(
    team: Sequence[Representative], holder: int, person_id: int, *, is_organiser: bool
) -> bool:
    """Return whether one person may review another's authority claim.

    The voting representative may, and so may organisers who do not represent the organisation.
    Nobody reviews their own claim or that of a contact they added. Both ids are person ids.
    """
    own = next((one for one in team if one.person_id == person_id), None)
    has_power = is_organiser if own is None else own.is_voting
    contacts = [each for each in team if each.authority.basis is Basis.CONTACT]
    has_named = any(each.person_id == holder and each.named_by == person_id for each in contacts)
    return has_power and holder != person_id and not has_named


def check_is_open(power: Power) -> None:
    if power.settled_at is not None:
        raise Refusal("power-settled", name=power.settler)


def next_warning(until: date, now: datetime, zone: tzinfo) -> datetime | None:
    """Return the time of the next expiry warning after `now`, or None if none is left.

    Warnings are due at 10:00 local time 14 days before expiry and on the last valid day, each moved
    back to a working day.
    """
    days = (_working(until - WARNED_BEFORE), _working(until))
    moments = (datetime.combine(day, WARNED_AT, tzinfo=zone) for day in days)
    return next((moment for moment in moments if moment > now), None)


def _working(day: date) -> date:
    while not is_working(day):
        day -= timedelta(days=1)
    return day


def is_last_warning(until: date, today: date) -> bool:
    """Return whether the last working day of a power of attorney has been reached."""
    return _working(until) <= today


def is_ending(authority: Authority, today: date) -> bool:
    """Return whether an authority has expired or will within EXPIRY_WARNING_PERIOD."""
    until = authority.valid_until
    return until is not None and until <= today + WARNED_BEFORE
