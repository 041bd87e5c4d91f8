"""Milestones, their reports and the allowed status changes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum

from bot.home.weekly_digest.rules import DIGEST_HORIZON, DIGEST_WEEKDAY
from bot.refusal import Refusal

DEFAULT_OFFSET_DAYS = (-7, -3, -1, 0, 1, 3)
"""Reminder days relative to the due date, for milestones without their own.

The question about reminders in planning.ftl repeats these values.
"""
REMINDER_TIME = time(10)
"""In the cluster's time zone."""
MILESTONE_REMINDERS_JOB = "milestone reminders"
"""One job serves the whole roadmap; it is scheduled for the earliest reminder."""
MILESTONE_REMINDER_MESSAGE = "milestone reminder"
TASK_LEAD_DAYS = 14
"""How long before its due date a milestone appears in its owner's tasks."""

OVERDUE = "overdue"
"""Display status of an open milestone after its due date; never stored."""


class Phase(StrEnum):
    """A stage in turning a potential cluster into an officially recognised one."""

    INITIATION = "initiation"
    ASSEMBLY = "assembly"
    STRATEGY = "strategy"
    LEGAL_FORM = "legal_form"
    AGREEMENT = "agreement"
    FORMALISATION = "formalisation"


class MilestoneStatus(StrEnum):
    PLANNED = "planned"
    IN_PROGRESS = "in_progress"
    POSTPONED = "postponed"
    REPORTED = "reported"
    """Reported as done and awaiting an organiser's confirmation."""
    DONE = "done"
    CANCELLED = "cancelled"


OPEN_STATUSES = (MilestoneStatus.PLANNED, MilestoneStatus.IN_PROGRESS, MilestoneStatus.POSTPONED)
"""Statuses in which the milestone's owner has to act next."""


class ReportKind(StrEnum):
    """The type of a history entry. DONE, PROBLEM and POSTPONEMENT need an answer."""

    ADDED = "added"
    STARTED = "started"
    ASSIGNED = "assigned"
    REOPENED = "reopened"
    CANCELLED = "cancelled"
    DONE = "done"
    PROBLEM = "problem"
    POSTPONEMENT = "postponement"


@dataclass(frozen=True)
class Milestone:
    """A step of the roadmap with a due date and a responsible organisation, its owner."""

    id: int
    code: str
    """Identifies a template milestone, whose texts are in the locales; otherwise empty."""
    title: str
    yields: str
    """The expected deliverable."""
    phase: Phase
    due: date
    organisation_id: int
    offsets: tuple[int, ...] = ()
    """Reminder days relative to the due date (negative is before); empty for the defaults."""
    status: MilestoneStatus = MilestoneStatus.PLANNED
    done_on: date | None = None
    """None also if the template marked it as done, because nobody said when that was."""
    needs: tuple[int, ...] = ()
    """Ids of the prerequisite milestones."""
    project_title: str | None = None
    """Set for a milestone of a joint project, whose `phase` means nothing."""

    @property
    def is_open(self) -> bool:
        """Whether the owner has to act next: not reported, done or cancelled."""
        return self.status in OPEN_STATUSES

    @property
    def is_unfinished(self) -> bool:
        """Whether it is open or awaits an organiser's confirmation."""
        return self.is_open or self.status is MilestoneStatus.REPORTED

    @property
    def audit_details(self) -> dict[str, int]:
        """The ids of the milestone and its owner, as keyword arguments for `audit`."""
        return {"milestone": self.id, "organisation": self.organisation_id}


@dataclass(frozen=True)
class MilestoneReport:
    """An entry in a milestone's history: a report to be answered, or a plain event."""

    milestone_id: int
    kind: ReportKind
    by: int
    """The author's person id."""
    at: datetime
    id: int = 0
    note: str = ""
    file: str = ""
    was_due: date | None = None
    """The previous due date; like `new_due`, set only for a postponement."""
    new_due: date | None = None
    settled_at: datetime | None = None
    """When the report was answered; None while it is pending."""
    is_accepted: bool | None = None
    answer: str = ""
    """The reason for a rejection."""
    who: str | None = None
    """The author's name; None if erased or not loaded."""
    organisation: str = ""
    """Name of the organisation that the author represented; "" for an organiser."""
    source: str = ""
    """How the report reached the staff member who entered it; "" if made directly."""


@dataclass(frozen=True)
class MilestoneDetails:
    """A milestone with its owner's name, its prerequisites and its reports, oldest first."""

    milestone: Milestone
    owner_name: str
    prerequisites: tuple[Milestone, ...] = ()
    reports: tuple[MilestoneReport, ...] = ()

    def pending_report(self, kind: ReportKind) -> MilestoneReport | None:
        """Return the unanswered report of this kind, if any."""
        pending = (report for report in self.reports if report.settled_at is None)
        return next((report for report in pending if report.kind is kind), None)

    @property
    def completion_report(self) -> MilestoneReport | None:
        """The latest unrejected completion report; None unless reported or done."""
        unrejected = [report for report in self.reports if report.is_accepted is not False]
        completions = [report for report in unrejected if report.kind is ReportKind.DONE]
        is_completed = self.milestone.status in {MilestoneStatus.REPORTED, MilestoneStatus.DONE}
        return completions[-1] if completions and is_completed else None


def find_manual_completion_report(details: MilestoneDetails) -> MilestoneReport | None:
    """Return the pending completion report if staff entered it; the owner may retract it."""
    report = details.pending_report(ReportKind.DONE)
    return report if report and report.source else None


def first_overdue_day(milestone: Milestone) -> date:
    return milestone.due + timedelta(days=1)


def is_overdue(milestone: Milestone, today: date) -> bool:
    """Return whether a milestone is past its due date and not reported, done or cancelled."""
    return milestone.is_open and today >= first_overdue_day(milestone)


def overdue_milestones(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    return [milestone for milestone in milestones if is_overdue(milestone, today)]


def display_status(milestone: Milestone, today: date) -> str:
    """Return the status value, or "overdue" for an open milestone past its due date."""
    return OVERDUE if is_overdue(milestone, today) else milestone.status.value


def milestones_unblocked_by(completed_id: int, milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return the unfinished dependants of a milestone that have no prerequisite left."""
    unfinished = [milestone for milestone in milestones if milestone.is_unfinished]
    unfinished_ids = {milestone.id for milestone in unfinished}
    dependants = [milestone for milestone in unfinished if completed_id in milestone.needs]
    return [milestone for milestone in dependants if unfinished_ids.isdisjoint(milestone.needs)]


def check_is_unfinished(milestone: Milestone) -> None:
    """Raise Refusal if the milestone is done or cancelled."""
    if milestone.status is MilestoneStatus.DONE:
        raise Refusal("milestone-is-done")
    if milestone.status is MilestoneStatus.CANCELLED:
        raise Refusal("milestone-is-cancelled")


def check_is_open(milestone: Milestone) -> None:
    """Raise Refusal if the milestone is done, cancelled or awaiting confirmation."""
    check_is_unfinished(milestone)
    if milestone.status is MilestoneStatus.REPORTED:
        raise Refusal("milestone-is-reported")


def check_may_start(milestone: Milestone) -> None:
    """Raise Refusal unless the milestone is planned or postponed."""
    check_is_open(milestone)
    if milestone.status is MilestoneStatus.IN_PROGRESS:
        raise Refusal("milestone-is-in-work")


def check_may_reopen(milestone: Milestone) -> None:
    """Raise Refusal unless the milestone is done."""
    if milestone.status is not MilestoneStatus.DONE:
        raise Refusal("milestone-not-done")


def check_new_due_date(milestone: Milestone, due: date, *, today: date) -> None:
    """Raise Refusal if the date is in the past or equals the current due date."""
    check_due_not_past(due, today=today)
    if due == milestone.due:
        raise Refusal("milestone-due-same")


def check_due_not_past(due: date, *, today: date) -> None:
    if due < today:
        raise Refusal("milestone-due-past", day=due)


def next_reminder_time(milestone: Milestone, *, after: datetime) -> datetime | None:
    """Return the first reminder time after `after`, in UTC; None if finished or none is left.

    `after` must be in the cluster's time zone.
    """
    days = _reminder_dates(milestone)
    times = [datetime.combine(day, REMINDER_TIME, after.tzinfo).astimezone(UTC) for day in days]
    return min((remind_at for remind_at in times if remind_at > after), default=None)


def is_in_weekly_digest(milestone: Milestone, today: date) -> bool:
    """Return whether today is Monday and the weekly task digest covers the milestone."""
    return today.weekday() == DIGEST_WEEKDAY and milestone.due - today < DIGEST_HORIZON


def is_latest_reminder(milestone: Milestone, day: str, *, today: date) -> bool:
    """Return whether the milestone is unfinished and no reminder fell due after ISO date `day`."""
    days = _reminder_dates(milestone)
    return bool(days) and not any(day < str(other_day) <= str(today) for other_day in days)


def _reminder_dates(milestone: Milestone) -> list[date]:
    if not milestone.is_unfinished:
        return []
    offsets = milestone.offsets or DEFAULT_OFFSET_DAYS
    return [milestone.due + timedelta(offset) for offset in offsets]
