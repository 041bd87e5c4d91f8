"""Action items, of which milestones are a kind, and the reports on them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum

SOON = timedelta(days=7)
"""How near its due date an item counts as due soon."""


class Phase(StrEnum):
    """The part of founding and running a cluster to which a milestone belongs."""

    INITIATION = "initiation"
    ASSEMBLY = "assembly"
    STRATEGY = "strategy"
    LEGAL_FORM = "legal_form"
    AGREEMENT = "agreement"
    FORMALISATION = "formalisation"
    DEVELOPMENT = "development"


class State(StrEnum):
    """The stored state. `ActionItemStage` adds what follows from the date and the reports."""

    OPEN = "open"
    DONE = "done"
    CANCELLED = "cancelled"


class ActionItemStage(StrEnum):
    """The state on a given day, with an open item told apart by its reports and its date."""

    PLANNED = "planned"
    SOON = "soon"
    OVERDUE = "overdue"
    REPORTED = "reported"
    DONE = "done"
    CANCELLED = "cancelled"


@dataclass(frozen=True, kw_only=True)
class ActionItem:
    """Who does what by when: a meeting's action item, or a `Milestone` of the road map.

    Without an organisation or `is_for_everybody`, it is the staff's.
    """

    id: int = 0
    text: str
    due: date
    result: str | None = None
    """What is expected, in more words."""
    achieved_result: str | None = None
    """What staff entered as the outcome of a milestone that is done."""
    organisation_id: int | None = None
    person_id: int | None = None
    """The assignee. It reads as None once they have left the organisation, which keeps the item."""
    is_for_everybody: bool = False
    """Whether each voter of the meeting's body, or else of the cluster, reports for itself."""
    is_unassigned: bool = False
    """Whether it has no owner yet. Staff watch its date, but it is not among their own tasks."""
    phase: Phase | None = None
    project_id: int | None = None
    has_owner_left_project: bool = False
    agenda_item_id: int | None = None
    code: str | None = None
    """The entry of the template from which it was made, or another domain's name for it."""
    is_due_chosen: bool = False
    """Whether somebody moved its date by hand, so that recalculating the template keeps it."""
    state: State = State.OPEN
    started_on: date | None = None
    """Since when a milestone had been in progress before it was postponed; None for any other."""
    done_on: date | None = None
    decision_id: int | None = None
    """The decision that completed it."""
    published_on: date | None = None
    """The day it became visible; None while it waits for the minutes of its meeting."""

    is_assignee_notified: bool = False
    """Whether its present assignees have been told that it is theirs."""
    notified_stage: ActionItemStage | None = None
    """The stage of which people last heard. Their next message tells the difference."""
    notified_due: date | None = None
    """The due date of which people last heard."""
    is_move_public: bool = False
    """Whether staff chose to tell everybody of a new date or a corrected result, not yet told."""
    private_reason_id: int | None = None
    """The entry of its history with an untold reason for a move, which only its owner is to get."""
    public_reason_id: int | None = None
    """The same for a reason that staff chose to tell everybody."""
    changed_by: int | None = None
    """Who made the last change, and so need not hear of it."""

    body_id: int | None = None
    """The id of its meeting's body. Read only, like the fields below."""
    organisation: str | None = None
    """The name of its organisation."""
    person: str | None = None
    """The name of the person to whom it was given, even if they have left since."""
    project: str | None = None
    """The title of its project."""
    is_reported: bool = False
    """Whether all who were asked have reported."""
    has_owner_left: bool = False
    """Whether its organisation has left the cluster or the project."""
    is_for_observer: bool = False
    """Whether its organisation is an observer, whom staff approach in place of the bot."""

    @property
    def is_milestone(self) -> bool:
        return bool(self.phase or self.project_id)

    @property
    def is_open(self) -> bool:
        return self.state is State.OPEN

    @property
    def awaits_report(self) -> bool:
        return self.is_open and not self.is_reported

    @property
    def day(self) -> date:
        """When it was done or, until then, when it is due."""
        return self.done_on or self.due

    @property
    def is_for_staff(self) -> bool:
        return not (self.organisation_id or self.is_for_everybody)

    @property
    def concerns_everybody(self) -> bool:
        """Whether it is everybody's or has no owner, so that all hear when its date is near."""
        return self.is_for_everybody or self.is_unassigned

    @property
    def has_public_reports(self) -> bool:
        """Whether a report that is sent now is for all members: that of a milestone's one owner."""
        return self.is_milestone and not self.is_for_everybody

    def shows_to_all(self, report: Report) -> bool:
        """Return whether all members read a report: it was public when sent, and would be now."""
        is_owners = report.organisation_id == self.organisation_id
        return report.is_public and self.has_public_reports and is_owners

    @property
    def is_backdated(self) -> bool:
        """Whether it was entered after its date, as history of which nobody is asked or told.

        A meeting's action item is still owed if the minutes came later than its date.
        """
        is_past = self.published_on is not None and self.due < self.published_on
        return is_past and (self.is_milestone or not self.agenda_item_id)

    def without_untold_move(self) -> ActionItem:
        """Return it without what staff chose to say of a move, once that is told or undone."""
        return replace(self, is_move_public=False, private_reason_id=None, public_reason_id=None)

    def stage(self, today: date) -> ActionItemStage:
        if not self.is_open:
            return ActionItemStage(self.state)
        if self.is_reported:
            return ActionItemStage.REPORTED
        if self.due < today:
            return ActionItemStage.OVERDUE
        if self.due <= today + SOON:
            return ActionItemStage.SOON
        return ActionItemStage.PLANNED


Milestone = ActionItem
"""A point of the road map: an action item with a phase or a project, so that `is_milestone` holds.

Both are rows of `action_items`, with one form and one record type.
"""


@dataclass(frozen=True, kw_only=True)
class Report:
    """What an organisation says it has done for an action item."""

    id: int = 0
    action_item_id: int
    organisation_id: int
    html: str
    """The text, as sanitised Telegram HTML. Empty if a filed reply had only files."""
    files: str
    """The references of its files, separated by spaces."""
    is_entered: bool
    """Whether staff entered it for the organisation."""
    at: datetime
    done_on: date | None = None
    """The day on which the work was done. Only the form of a milestone's report asks for it."""
    is_public: bool = False
    """Whether it was sent for all members to read. No later change of its item makes it so."""
    organisation: str = ""
    """The name of the organisation. Read only."""


def select_open(items: Iterable[ActionItem]) -> list[ActionItem]:
    return [item for item in items if item.is_open]
