"""Rules of milestones: where one stands, what it opens, who may do what."""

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
def test_what_was_reported_or_is_over_is_not_overdue(status: MilestoneStatus):
    assert rules.display_status(replace(MILESTONE, status=status), DUE + DAY) == status


def test_a_milestone_opens_what_needs_nothing_else():
    four = replace(MILESTONE, id=4, status=MilestoneStatus.DONE, needs=())
    five = MILESTONE
    eight = replace(MILESTONE, id=8, needs=(4, 5))
    over = replace(MILESTONE, id=9, status=MilestoneStatus.CANCELLED)
    other = replace(MILESTONE, id=10, needs=(3,))
    assert rules.milestones_unblocked_by(4, [four, five, eight, over, other]) == [five]
    done = replace(five, status=MilestoneStatus.DONE)
    assert rules.milestones_unblocked_by(5, [four, done, eight]) == [eight]


def refused(check: Callable[[], object]) -> str:
    with pytest.raises(Refusal) as caught:
        check()
    return caught.value.key


def standing(status: MilestoneStatus) -> Milestone:
    return replace(MILESTONE, status=status)


def test_only_those_responsible_speak_of_a_milestone():
    rules.check_is_owner(MILESTONE, {1, 23})
    assert refused(lambda: rules.check_is_owner(MILESTONE, {1})) == "milestone-not-yours"


def test_what_is_finished_takes_no_more_reports():
    rules.check_is_unfinished(standing(MilestoneStatus.REPORTED))
    assert (
        refused(lambda: rules.check_is_unfinished(standing(MilestoneStatus.DONE)))
        == "milestone-is-done"
    )
    cancelled = standing(MilestoneStatus.CANCELLED)
    assert refused(lambda: rules.check_is_open(cancelled)) == "milestone-is-cancelled"
    reported = standing(MilestoneStatus.REPORTED)
    assert refused(lambda: rules.check_is_open(reported)) == "milestone-is-reported"


def test_work_begins_once_and_again_after_a_postponement():
    rules.check_may_start(standing(MilestoneStatus.PLANNED))
    rules.check_may_start(standing(MilestoneStatus.POSTPONED))
    begun = standing(MilestoneStatus.IN_PROGRESS)
    assert refused(lambda: rules.check_may_start(begun)) == "milestone-is-in-work"


def test_only_what_is_done_is_opened_again():
    rules.check_may_reopen(standing(MilestoneStatus.DONE))
    assert refused(lambda: rules.check_may_reopen(MILESTONE)) == "milestone-not-done"


def test_a_new_due_date_is_another_day_and_not_past():
    rules.check_new_due_date(MILESTONE, DUE + DAY, today=DUE + DAY)
    late = DUE + 2 * DAY
    same = refused(lambda: rules.check_new_due_date(MILESTONE, DUE, today=DUE))
    past = refused(lambda: rules.check_new_due_date(MILESTONE, DUE + DAY, today=late))
    assert (same, past) == ("milestone-due-same", "milestone-due-past")


def report(kind: ReportKind, *, accepted: bool | None = None) -> MilestoneReport:
    settled = None if accepted is None else NOW
    return MilestoneReport(5, kind, by=1, at=NOW, id=1, settled_at=settled, is_accepted=accepted)


def test_a_report_is_answered_once():
    waiting = report(ReportKind.DONE)
    assert rules.check_is_pending(waiting) is waiting
    for gone in (None, report(ReportKind.DONE, accepted=True)):
        key = refused(lambda gone=gone: rules.check_is_pending(gone))
        assert key == "milestone-report-settled"


def test_a_dossier_knows_what_waits_and_what_was_achieved():
    waiting, old = report(ReportKind.DONE), report(ReportKind.DONE, accepted=False)
    dossier = MilestoneDetails(standing(MilestoneStatus.REPORTED), "ЦКР", reports=(old, waiting))
    assert dossier.pending_report(ReportKind.DONE) is waiting
    assert dossier.pending_report(ReportKind.PROBLEM) is None
    assert dossier.completion_report is waiting
    assert replace(dossier, milestone=MILESTONE).completion_report is None
