"""Powers of attorney: effective date, verification and expiry warnings."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.people.organisations.rules import Authority, Basis, Representative
from bot.people.powers_of_attorney.rules import (
    UNREVIEWED_CLAIM_DELAY,
    AuthorityClaim,
    can_review_claim,
    check_claim_pending,
    is_expiring,
    is_last_warning,
    next_expiry_warning_at,
    unreviewed_effective_at,
)
from bot.refusal import Refusal
from tests.support.samples.calendar import CALENDAR

NOW = datetime(2026, 3, 2, 3, tzinfo=UTC)
TODAY = date(2026, 3, 2)
ZONE = ZoneInfo("Asia/Novosibirsk")
HEAD, CONTACT = Authority(Basis.HEAD), Authority(Basis.CONTACT)


def make_representative(
    number: int, authority: Authority = HEAD, *, is_voting: bool = False
) -> Representative:
    blank_fields = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")
    return Representative(
        number, 1, number, **blank_fields, authority=authority, is_voting=is_voting
    )


def test_renewal_applies_at_once_but_a_contact_awaits_verification():
    expired = make_representative(
        1, Authority(Basis.POWER_OF_ATTORNEY, "", TODAY, TODAY - timedelta(days=1))
    )
    assert unreviewed_effective_at(expired, NOW, has_had_others=True) == NOW
    contact = make_representative(1, CONTACT)
    assert (
        unreviewed_effective_at(contact, NOW, has_had_others=False) == NOW + UNREVIEWED_CLAIM_DELAY
    )
    assert unreviewed_effective_at(contact, NOW, has_had_others=True) is None


def test_nobody_can_verify_their_own_authority():
    team = [make_representative(1, is_voting=True), make_representative(2)]
    assert can_review_claim(team, 2, 1, is_organiser=False)
    assert can_review_claim(team, 2, 9, is_organiser=True)
    assert not can_review_claim(team, 1, 1, is_organiser=True)
    assert not can_review_claim(team, 1, 2, is_organiser=True)
    assert not can_review_claim(team, 2, 9, is_organiser=False)


def test_person_who_added_a_contact_cannot_verify_their_authority():
    contact = replace(make_representative(1, CONTACT), named_by=9)
    assert not can_review_claim([contact], 1, 9, is_organiser=True)
    assert can_review_claim([contact], 1, 8, is_organiser=True)
    assert can_review_claim([replace(contact, authority=HEAD)], 1, 9, is_organiser=True)


def test_people_are_warned_two_weeks_before_and_on_the_last_working_day():
    until = date(2026, 4, 5)  # a Sunday
    first = next_expiry_warning_at(until, NOW, CALENDAR)
    assert first == datetime(2026, 3, 20, 10, tzinfo=ZONE)
    last = next_expiry_warning_at(until, first, CALENDAR)
    assert last == datetime(2026, 4, 3, 10, tzinfo=ZONE)
    assert next_expiry_warning_at(until, last, CALENDAR) is None
    assert not is_last_warning(until, first.date(), CALENDAR)
    assert is_last_warning(until, last.date(), CALENDAR)


@pytest.mark.parametrize(("days", "expected"), [(-1, True), (14, True), (15, False)])
def test_authority_counts_as_expiring_from_two_weeks_before(days: int, expected: bool):
    until = TODAY + timedelta(days=days)
    assert is_expiring(Authority(Basis.POWER_OF_ATTORNEY, "", TODAY, until), TODAY) is expected
    assert not is_expiring(HEAD, TODAY)


def test_power_of_attorney_is_verified_only_once():
    power = AuthorityClaim(1, 1, HEAD, CONTACT, NOW, NOW, None, "", None, None, "")
    check_claim_pending(power)
    with pytest.raises(Refusal, match="power-of-attorney-settled"):
        check_claim_pending(replace(power, settled_at=NOW))
