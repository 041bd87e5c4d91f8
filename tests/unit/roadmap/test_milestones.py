"""Milestone status, dependencies, permissions and reports."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.refusal import Refusal
from bot.roadmap.milestones import rules
from bot.roadmap.milestones.rules import (
    Milestone,
    MilestoneDetails,
    MilestoneReport,
    MilestoneStatus,
    Phase,
    ReportKind,
)

DUE = date(2016, 7, 29)
MILESTONE = Milestone(5, "m05", "", "", Phase.LEGAL_FORM, DUE, organisation_id=23, needs=(4,))
NOW = datetime(2016, 7, 5, 5, 0, tzinfo=UTC)
DAY = timedelta(days=1)


@pytest.mark.parametrize(
    "status", [MilestoneStatus.PLANNED, MilestoneStatus.IN_PROGRESS, MilestoneStatus.POSTPONED]
)
def test_a_milestone_is_overdue_from_the_day_after_its_due_date(status: MilestoneStatus):
    milestone = replace(MILESTONE, status=status)
    assert rules.display_status(milestone, DUE) == status
    assert rules.display_status(milestone, DUE + DAY) == "overdue"


@pytest.mark.parametrize(
    "status", [MilestoneStatus.REPORTED, MilestoneStatus.DONE, MilestoneStatus.CANCELLED]
)
def test_reported_or_finished_milestone_is_not_overdue(status: MilestoneStatus):
    assert rules.display_status(replace(MILESTONE, status=status), DUE + DAY) == status


def test_completion_unblocks_milestones_with_no_other_dependency():
    four = replace(MILESTONE, id=4, status=MilestoneStatus.DONE, needs=())
    five = MILESTONE
    eight = replace(MILESTONE, id=8, needs=(4, 5))
    cancelled = replace(MILESTONE, id=9, status=MilestoneStatus.CANCELLED)
    other = replace(MILESTONE, id=10, needs=(3,))
    assert rules.milestones_unblocked_by(4, [four, five, eight, cancelled, other]) == [five]
    done = replace(five, status=MilestoneStatus.DONE)
    assert rules.milestones_unblocked_by(5, [four, done, eight]) == [eight]


def catch_refusal_key(check: Callable[[], object]) -> str:
    with pytest.raises(Refusal) as caught:
        check()
    return caught.value.key


def milestone_with_status(status: MilestoneStatus) -> Milestone:
    return replace(MILESTONE, status=status)


def test_finished_milestone_accepts_no_reports():
    rules.check_is_unfinished(milestone_with_status(MilestoneStatus.REPORTED))
    assert (
        catch_refusal_key(
            lambda: rules.check_is_unfinished(milestone_with_status(MilestoneStatus.DONE))
        )
        == "milestone-is-done"
    )
    cancelled = milestone_with_status(MilestoneStatus.CANCELLED)
    assert catch_refusal_key(lambda: rules.check_is_open(cancelled)) == "milestone-is-cancelled"
    reported = milestone_with_status(MilestoneStatus.REPORTED)
    assert catch_refusal_key(lambda: rules.check_is_open(reported)) == "milestone-is-reported"


def test_only_a_planned_or_postponed_milestone_can_be_started():
    rules.check_may_start(milestone_with_status(MilestoneStatus.PLANNED))
    rules.check_may_start(milestone_with_status(MilestoneStatus.POSTPONED))
    begun = milestone_with_status(MilestoneStatus.IN_PROGRESS)
    assert catch_refusal_key(lambda: rules.check_may_start(begun)) == "milestone-is-in-work"


def test_only_a_completed_milestone_can_be_reopened():
    rules.check_may_reopen(milestone_with_status(MilestoneStatus.DONE))
    assert catch_refusal_key(lambda: rules.check_may_reopen(MILESTONE)) == "milestone-not-done"


def test_new_due_date_must_differ_and_not_be_in_the_past():
    rules.check_new_due_date(MILESTONE, DUE + DAY, today=DUE + DAY)
    late = DUE + 2 * DAY
    same = catch_refusal_key(lambda: rules.check_new_due_date(MILESTONE, DUE, today=DUE))
    past = catch_refusal_key(lambda: rules.check_new_due_date(MILESTONE, DUE + DAY, today=late))
    assert (same, past) == ("milestone-due-same", "milestone-due-past")


def make_report(kind: ReportKind, *, accepted: bool | None = None) -> MilestoneReport:
    settled = None if accepted is None else NOW
    return MilestoneReport(5, kind, by=1, at=NOW, id=1, settled_at=settled, is_accepted=accepted)


def test_milestone_details_expose_pending_and_completion_reports():
    pending, old = make_report(ReportKind.DONE), make_report(ReportKind.DONE, accepted=False)
    details = MilestoneDetails(
        milestone_with_status(MilestoneStatus.REPORTED), "ЦКР", reports=(old, pending)
    )
    assert details.pending_report(ReportKind.DONE) is pending
    assert details.pending_report(ReportKind.PROBLEM) is None
    assert details.completion_report is pending
    assert replace(details, milestone=MILESTONE).completion_report is None
