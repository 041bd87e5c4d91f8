"""Button callbacks of the roadmap domain."""

from __future__ import annotations

from enum import StrEnum

from bot.roadmap.milestones.rules import Phase
from bot.ui.callbacks import Callback


class OpenPhases(Callback, tag="rp"):
    """Show the progress of each phase."""


class OpenPhase(Callback, tag="rf"):
    page: int
    phase: Phase


class TakeBriefing(Callback, tag="lu"):
    """Generate the one-page briefing on the cluster's current state."""


class NewMilestone(Callback, tag="rn"):
    """Choose the organisation responsible for a new milestone."""

    page: int


class NewFor(Callback, tag="ro"):
    """Open the form for a new milestone of this organisation."""

    organisation_id: int


class TakeTemplate(Callback, tag="ra"):
    """Ask for the assembly date from which the template's due dates are calculated."""


class Pick(Callback, tag="rk"):
    """Choose the organisation for the next template role; an id of 0 is not chosen yet."""

    anchor: int
    """The date of the general assembly, as `date.toordinal()`."""
    host: int
    centre: int
    page: int


class Propose(Callback, tag="rt"):
    """Preview the roadmap that the template would create."""

    anchor: int
    host: int
    centre: int
    authority: int


class Make(Callback, tag="ry"):
    """Create the template's milestones."""

    anchor: int
    host: int
    centre: int
    authority: int


class View(StrEnum):
    """Which milestones the roadmap screen lists."""

    NEXT = "next"
    OVERDUE = "overdue"
    MINE = "mine"


class OpenRoadmap(Callback, tag="rl"):
    view: View
    page: int


class OnMilestone(Callback):
    """Base class of the callbacks that refer to one milestone."""

    milestone_id: int


class OpenMilestone(OnMilestone, tag="rc"):
    """Show the milestone's card."""


class OpenHistory(OnMilestone, tag="rh"):
    """Show the milestone's latest reports and events."""


class OpenFile(OnMilestone, tag="re"):
    """Download the file attached to the completion report."""


class Start(OnMilestone, tag="rw"):
    """Report that work on the milestone is in progress."""


class ReportDone(OnMilestone, tag="rd"):
    """Open the completion report form."""


class ReportProblem(OnMilestone, tag="rb"):
    """Open the problem report form."""


class SolveProblem(OnMilestone, tag="rs"):
    """Mark the reported problem as resolved."""


class AskToMove(OnMilestone, tag="rm"):
    """Ask for a new due date and the reason."""


class OnReport(OnMilestone):
    """Base class of the callbacks that accept or reject a report."""

    report_id: int


class ConfirmDone(OnReport, tag="rv"):
    """Accept a completion report."""


class ReturnDone(OnReport, tag="rx"):
    """Ask why a completion report is rejected."""


class ApproveMove(OnReport, tag="ru"):
    """Accept the requested due date."""


class RefuseMove(OnReport, tag="rj"):
    """Ask why the requested due date is rejected."""


class ChooseResponsible(OnMilestone, tag="rg"):
    """Choose another responsible organisation."""

    page: int


class Assign(OnMilestone, tag="ri"):
    """Make this organisation responsible for the milestone."""

    organisation_id: int


class Reopen(OnMilestone, tag="rr"):
    """Put a completed milestone back in progress."""


class Cancel(OnMilestone, tag="rz"):
    """Ask for the reason for cancelling the milestone."""
