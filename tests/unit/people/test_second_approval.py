"""Proposals take effect after a second approval or a day after a public notice."""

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
from tests.support.samples.calendar import CALENDAR

ZONE = ZoneInfo("Asia/Novosibirsk")
WEDNESDAY = datetime(2026, 11, 25, 10, 0, tzinfo=ZONE)
PROPOSER, COLLEAGUE, AFFECTED, STRANGER = 10, 11, 12, 13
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
DECIDED = replace(PROPOSED, settled_at=WEDNESDAY)


def make_proposal_at(at: datetime) -> Proposal:
    return replace(PROPOSED, proposed_at=at)


def test_approvers_exclude_the_proposer_and_affected_people():
    organisers = [PROPOSER, COLLEAGUE, AFFECTED]
    assert eligible_approver_ids(PROPOSED, organisers, conflicted_ids=[AFFECTED]) == [COLLEAGUE]


def test_another_organiser_can_approve_or_reject():
    check_can_confirm_proposal(PROPOSED, COLLEAGUE, approver_ids=[COLLEAGUE])
    check_can_drop_proposal(PROPOSED, COLLEAGUE, objector_ids=[COLLEAGUE])


def test_proposer_can_withdraw_but_not_approve():
    check_can_drop_proposal(PROPOSED, PROPOSER, objector_ids=[COLLEAGUE])
    with pytest.raises(Refusal, match="proposal-needs-another"):
        check_can_confirm_proposal(PROPOSED, PROPOSER, approver_ids=[COLLEAGUE])


def test_affected_organiser_cannot_approve_or_reject():
    with pytest.raises(Refusal, match="proposal-not-independent"):
        check_can_confirm_proposal(PROPOSED, AFFECTED, approver_ids=[COLLEAGUE])
    with pytest.raises(Refusal, match="proposal-concerns-you"):
        check_can_drop_proposal(PROPOSED, AFFECTED, objector_ids=[COLLEAGUE])


def test_decided_proposal_cannot_be_approved_or_rejected():
    with pytest.raises(Refusal, match="proposal-settled"):
        check_can_confirm_proposal(DECIDED, COLLEAGUE, approver_ids=[COLLEAGUE])
    with pytest.raises(Refusal, match="proposal-settled"):
        check_can_drop_proposal(DECIDED, COLLEAGUE, objector_ids=[COLLEAGUE])


def test_undecided_proposal_passes_the_open_check():
    check_proposal_open(PROPOSED)


@pytest.mark.parametrize(
    ("at", "notice_time"),
    [
        ("2026-11-25 10:00", "2026-11-25 17:00"),
        ("2026-11-25 17:00", "2026-11-26 17:00"),
        ("2026-11-27 18:00", "2026-11-30 17:00"),  # Friday evening, Monday
        ("2026-11-28 09:00", "2026-11-30 17:00"),
    ],
)
def test_without_an_approver_notice_goes_out_at_17_on_a_working_day(at: str, notice_time: str):
    proposed_at, expected = (
        datetime.fromisoformat(value).replace(tzinfo=ZONE) for value in (at, notice_time)
    )
    assert (
        announcement_time(make_proposal_at(proposed_at), has_approver=False, calendar=CALENDAR)
        == expected
    )


def test_another_organiser_has_three_days_to_answer():
    expected = datetime(2026, 11, 30, 17, 0, tzinfo=ZONE)  # the third day is a Saturday
    assert announcement_time(PROPOSED, has_approver=True, calendar=CALENDAR) == expected


def test_proposal_takes_effect_a_day_after_the_notice():
    expected = datetime(2026, 11, 26, 17, 0, tzinfo=ZONE)
    assert auto_approval_time(PROPOSED, has_approver=False, calendar=CALENDAR) == expected
    announced = replace(PROPOSED, takes_effect_at=WEDNESDAY + timedelta(days=7))
    assert auto_approval_time(
        announced, has_approver=False, calendar=CALENDAR
    ) == WEDNESDAY + timedelta(days=7)
