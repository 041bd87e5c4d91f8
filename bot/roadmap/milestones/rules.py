"""Milestones of the road map: where each stands, what it waits for, who may change it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum

from bot.refusal import Refusal

OVERDUE = "overdue"
"""Where an unfinished milestone stands after its due date; derived, never kept."""


class Phase(StrEnum):
    """A part of the way from a potential cluster to an official one."""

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
    DONE = "done"
    CANCELLED = "cancelled"


OPEN = (MilestoneStatus.PLANNED, MilestoneStatus.IN_PROGRESS, MilestoneStatus.POSTPONED)
"""The responsible organisation has the next word."""

UNFINISHED = (*OPEN, MilestoneStatus.REPORTED)


class Kind(StrEnum):
    """What was said or done about a milestone; the last three wait for an answer."""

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
    """One line of the road map.

    `code` names a milestone of the template, whose words are in both languages; others have a title
    of their own. `offsets` are its own days of reminders, empty for the usual ones. `needs` are the
    milestones that come before it.
    """

    id: int
    code: str
    title: str
    yields: str
    phase: Phase
    due: date
    organisation_id: int
    offsets: tuple[int, ...] = ()
    status: MilestoneStatus = MilestoneStatus.PLANNED
    done_on: date | None = None
    needs: tuple[int, ...] = ()

    @property
    def named(self) -> dict[str, int]:
        """The milestone and its organisation, as entries of the journal name them."""
        return {"milestone": self.id, "organisation": self.organisation_id}


@dataclass(frozen=True)
class Report:
    """What was said or done about a milestone; `settled_at` is None while it waits for an answer.

    `was_due` and `new_due` are set for a postponement. `answer` says why it was not accepted.
    `organisation` is the one for which the person `who` spoke, "" for an organiser. `source` says
    how the word of the responsible reached an organiser who entered it.
    """

    milestone_id: int
    kind: Kind
    by: int
    at: datetime
    id: int = 0
    note: str = ""
    file: str = ""
    was_due: date | None = None
    new_due: date | None = None
    settled_at: datetime | None = None
    is_accepted: bool | None = None
    answer: str = ""
    who: str = ""
    organisation: str = ""
    source: str = ""


@dataclass(frozen=True)
class Dossier:
    """A milestone with everything known of it; reports are oldest first."""

    milestone: Milestone
    responsible: str
    needs: tuple[Milestone, ...] = ()
    reports: tuple[Report, ...] = field(default_factory=tuple)

    def waiting(self, kind: Kind) -> Report | None:
        """Return the report of a kind that waits for an answer."""
        found = (r for r in self.reports if r.kind is kind and r.settled_at is None)
        return next(found, None)

    @property
    def achievement(self) -> Report | None:
        """The last report of done that was not returned: the card shows its note and file."""
        found = [r for r in self.reports if r.kind is Kind.DONE and r.is_accepted is not False]
        is_shown = self.milestone.status in {MilestoneStatus.REPORTED, MilestoneStatus.DONE}
        return found[-1] if found and is_shown else None


def entered_as_done(dossier: Dossier) -> Report | None:
    """Return the report of done that an organiser entered: the responsible may take it back."""
    done = dossier.waiting(Kind.DONE)
    return done if done and done.source else None


def standing(milestone: Milestone, today: date) -> str:
    """Return where a milestone stands today: its status, or "overdue" after its last day."""
    is_late = milestone.status in OPEN and milestone.due < today
    return OVERDUE if is_late else milestone.status.value


def opened_by(done: int, milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return what can begin now that a milestone is done: everything else it needs is finished."""
    unfinished = {m.id for m in milestones if m.status in UNFINISHED}
    return [
        m
        for m in milestones
        if m.id in unfinished and done in m.needs and not unfinished & {*m.needs}
    ]


def check_is_theirs(milestone: Milestone, organisations: Collection[int]) -> None:
    """Refuse people of other organisations than the responsible one."""
    if milestone.organisation_id not in organisations:
        raise Refusal("milestone-not-yours")


def check_is_unfinished(milestone: Milestone) -> None:
    if milestone.status is MilestoneStatus.DONE:
        raise Refusal("milestone-is-done")
    if milestone.status is MilestoneStatus.CANCELLED:
        raise Refusal("milestone-is-cancelled")


def check_is_open(milestone: Milestone) -> None:
    """Refuse what is finished, or waits for an organiser to confirm that it is."""
    check_is_unfinished(milestone)
    if milestone.status is MilestoneStatus.REPORTED:
        raise Refusal("milestone-is-reported")


def check_may_start(milestone: Milestone) -> None:
    check_is_open(milestone)
    if milestone.status is MilestoneStatus.IN_PROGRESS:
        raise Refusal("milestone-is-in-work")


def check_may_reopen(milestone: Milestone) -> None:
    if milestone.status is not MilestoneStatus.DONE:
        raise Refusal("milestone-not-done")


def check_new_due(milestone: Milestone, due: date, *, today: date) -> None:
    check_due(due, today=today)
    if due == milestone.due:
        raise Refusal("milestone-due-same")


def check_due(due: date, *, today: date) -> None:
    if due < today:
        raise Refusal("milestone-due-past", day=due)


def check_is_waiting(report: Report | None) -> Report:
    """Return a report that waits for an answer; refuses when somebody has answered."""
    if report is None or report.settled_at is not None:
        raise Refusal("milestone-report-settled")
    return report
