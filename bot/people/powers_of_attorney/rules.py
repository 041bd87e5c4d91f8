"""By what right somebody acts: stating it anew, checking it, and the end of a power of attorney."""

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
"""How long the word of a contact for whom nobody else acts waits for an organiser at most."""


@dataclass(frozen=True)
class Power:
    """What a representative stated of their authority, and what it takes the place of.

    It holds from `holds_from` on, or, without that, once it is checked. `began_at` says since when
    it does. `settler` is the name of whoever checked it.
    """

    id: int
    representative_id: int
    stated: Authority
    before: Authority
    stated_at: datetime
    holds_from: datetime | None
    began_at: datetime | None
    settler: str
    settled_at: datetime | None
    is_accepted: bool | None
    reason: str


def holds_from(
    holder: Representative, team: Sequence[Representative], now: datetime
) -> datetime | None:
    """Return from when a new authority holds that nobody has checked; None: not before.

    Whoever acts already goes on at once, so that nobody is shut out on the day by an organiser who
    does not look. A contact has never shown any right: their word waits for a check, for a day at
    most where nobody else acts for the organisation.
    """
    if holder.authority.basis is not Basis.CONTACT:
        return now
    has_colleagues = any(each.authority.basis is not Basis.CONTACT for each in team)
    return None if has_colleagues else now + WAITS_FOR_A_CHECK


def may_check(
    team: Sequence[Representative], holder: int, person_id: int, *, is_organiser: bool
) -> bool:
    """Tell whether somebody may check the authority of its `holder`: never their own.

    Whoever named a contact does not make them a representative alone. Organisers may who do not act
    for the organisation themselves, and its main representative.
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
    """Return when people hear next that a power of attorney ends: 14 days before, and on the day.

    Where nobody works on that day, the working day before it.
    """
    days = (_working(until - WARNED_BEFORE), _working(until))
    moments = (datetime.combine(day, WARNED_AT, tzinfo=zone) for day in days)
    return next((moment for moment in moments if moment > now), None)


def _working(day: date) -> date:
    while not is_working(day):
        day -= timedelta(days=1)
    return day


def is_last_warning(until: date, today: date) -> bool:
    return _working(until) <= today


def is_ending(authority: Authority, today: date) -> bool:
    """Tell whether an authority has run out or will within the days of the warning."""
    until = authority.valid_until
    return until is not None and until <= today + WARNED_BEFORE
