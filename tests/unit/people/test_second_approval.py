"""Rules of what takes two organisers: another one agrees, or everybody has known for a day."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.people.second_approval.rules import (
    Act,
    Proposal,
    check_is_open,
    check_may_confirm,
    check_may_drop,
    effective_at,
    list_seconds,
    notice_at,
)
from bot.refusal import Refusal

ZONE = ZoneInfo("Asia/Novosibirsk")
WEDNESDAY = datetime(2026, 11, 25, 10, 0, tzinfo=ZONE)
PROPOSER, COLLEAGUE, CONCERNED, STRANGER = 10, 11, 12, 13
PROPOSED = Proposal(
    id=1,
    act=Act.VOTE,
    organisation_id=5,
    application_id=None,
    reason="",
    proposed_by=PROPOSER,
    proposed_at=WEDNESDAY,
    takes_effect_at=None,
    settled_at=None,
)
SETTLED = replace(PROPOSED, settled_at=WEDNESDAY)


def proposed(at: datetime) -> Proposal:
    return replace(PROPOSED, proposed_at=at)


def test_neither_the_proposer_nor_whoever_is_concerned_confirms():
    organisers = [PROPOSER, COLLEAGUE, CONCERNED]
    assert list_seconds(PROPOSED, organisers, concerned=[CONCERNED]) == [COLLEAGUE]


def test_another_organiser_confirms_or_drops():
    check_may_confirm(PROPOSED, COLLEAGUE, seconds=[COLLEAGUE])
    check_may_drop(PROPOSED, COLLEAGUE, seconds=[COLLEAGUE])


def test_the_proposer_may_think_better_of_it_and_not_confirm_it():
    check_may_drop(PROPOSED, PROPOSER, seconds=[COLLEAGUE])
    with pytest.raises(Refusal, match="proposal-needs-another"):
        check_may_confirm(PROPOSED, PROPOSER, seconds=[COLLEAGUE])


@pytest.mark.parametrize("check", [check_may_confirm, check_may_drop])
def test_whoever_is_concerned_is_told_so(check):
    with pytest.raises(Refusal, match="proposal-concerns-you"):
        check(PROPOSED, CONCERNED, seconds=[COLLEAGUE])


@pytest.mark.parametrize("check", [check_may_confirm, check_may_drop])
def test_what_is_settled_is_neither_confirmed_nor_dropped(check):
    with pytest.raises(Refusal, match="proposal-settled"):
        check(SETTLED, COLLEAGUE, seconds=[COLLEAGUE])


def test_an_open_proposal_is_open():
    check_is_open(PROPOSED)


@pytest.mark.parametrize(
    ("at", "noticed"),
    [
        ("2026-11-25 10:00", "2026-11-25 17:00"),
        ("2026-11-25 17:00", "2026-11-26 17:00"),
        ("2026-11-27 18:00", "2026-11-30 17:00"),  # Friday evening, Monday
        ("2026-11-28 09:00", "2026-11-30 17:00"),
    ],
)
def test_without_another_organiser_everybody_is_told_the_same_working_day(at: str, noticed: str):
    moment, expected = (datetime.fromisoformat(one).replace(tzinfo=ZONE) for one in (at, noticed))
    assert notice_at(proposed(moment), has_second=False, zone=ZONE) == expected


def test_another_organiser_has_three_days_to_answer():
    expected = datetime(2026, 11, 30, 17, 0, tzinfo=ZONE)  # the third day is a Saturday
    assert notice_at(PROPOSED, has_second=True, zone=ZONE) == expected


def test_it_takes_effect_a_day_after_the_notice():
    expected = datetime(2026, 11, 26, 17, 0, tzinfo=ZONE)
    assert effective_at(PROPOSED, has_second=False, zone=ZONE) == expected
    told = replace(PROPOSED, takes_effect_at=WEDNESDAY + timedelta(days=7))
    assert effective_at(told, has_second=False, zone=ZONE) == WEDNESDAY + timedelta(days=7)
