"""Rules of what takes two organisers: another one agrees, or everybody has known for a day."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.people.second_approval.rules import (
    Proposal,
    ProposalKind,
    announcement_time,
    auto_approval_time,
    check_can_confirm_proposal,
    check_can_drop_proposal,
    check_proposal_open,
    eligible_approver_ids,
)
from bot.refusal import Refusal

ZONE = ZoneInfo("Asia/Novosibirsk")
WEDNESDAY = datetime(2026, 11, 25, 10, 0, tzinfo=ZONE)
PROPOSER, COLLEAGUE, CONCERNED, STRANGER = 10, 11, 12, 13
PROPOSED = Proposal(
    id=1,
    act=ProposalKind.VOTE,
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
    assert eligible_approver_ids(PROPOSED, organisers, conflicted_ids=[CONCERNED]) == [COLLEAGUE]


def test_another_organiser_confirms_or_drops():
    check_can_confirm_proposal(PROPOSED, COLLEAGUE, approver_ids=[COLLEAGUE])
    check_can_drop_proposal(PROPOSED, COLLEAGUE, approver_ids=[COLLEAGUE])


def test_the_proposer_may_think_better_of_it_and_not_confirm_it():
    check_can_drop_proposal(PROPOSED, PROPOSER, approver_ids=[COLLEAGUE])
    with pytest.raises(Refusal, match="proposal-needs-another"):
        check_can_confirm_proposal(PROPOSED, PROPOSER, approver_ids=[COLLEAGUE])


@pytest.mark.parametrize("check", [check_can_confirm_proposal, check_can_drop_proposal])
def test_whoever_is_concerned_is_told_so(check):
    with pytest.raises(Refusal, match="proposal-concerns-you"):
        check(PROPOSED, CONCERNED, seconds=[COLLEAGUE])


@pytest.mark.parametrize("check", [check_can_confirm_proposal, check_can_drop_proposal])
def test_what_is_settled_is_neither_confirmed_nor_dropped(check):
    with pytest.raises(Refusal, match="proposal-settled"):
        check(SETTLED, COLLEAGUE, seconds=[COLLEAGUE])


def test_an_open_proposal_is_open():
    check_proposal_open(PROPOSED)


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
    assert announcement_time(proposed(moment), has_approver=False, zone=ZONE) == expected


def test_another_organiser_has_three_days_to_answer():
    expected = datetime(2026, 11, 30, 17, 0, tzinfo=ZONE)  # the third day is a Saturday
    assert announcement_time(PROPOSED, has_approver=True, zone=ZONE) == expected


def test_it_takes_effect_a_day_after_the_notice():
    expected = datetime(2026, 11, 26, 17, 0, tzinfo=ZONE)
    assert auto_approval_time(PROPOSED, has_approver=False, zone=ZONE) == expected
    told = replace(PROPOSED, takes_effect_at=WEDNESDAY + timedelta(days=7))
    assert auto_approval_time(told, has_approver=False, zone=ZONE) == WEDNESDAY + timedelta(days=7)
