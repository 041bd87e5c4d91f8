"""Button callbacks of the roadmap domain."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowRoadmap(Callback, tag="rl"):
    """Show the progress, the timeline and all milestones."""


class ShowRoadmapProgress(Callback, tag="rps"):
    """Show the progress and the next few milestones."""


class DownloadBriefing(Callback, tag="lu"):
    """Generate the briefing on the cluster's current state."""


class ChooseNewMilestoneOwner(Callback, tag="rn"):
    """Choose the organisation responsible for a new milestone."""


class CreateMilestone(Callback, tag="ro"):
    """Open the form for a new milestone of this organisation."""

    organisation_id: int


class StartTemplate(Callback, tag="ra"):
    """Ask for the assembly date from which the template's due dates are calculated."""


class ChooseTemplateOwner(Callback, tag="rk"):
    """Choose the organisation for the next template role; an id of 0 is not chosen yet."""

    assembly_ordinal: int
    """The date of the general assembly, as `date.toordinal()`."""
    host_id: int
    centre_id: int


class PreviewTemplate(Callback, tag="rt"):
    """Preview the roadmap that the template would create."""

    assembly_ordinal: int
    host_id: int
    centre_id: int
    authority_id: int


class ApplyTemplate(PreviewTemplate, tag="ry"):
    """Create the template's milestones."""


class MilestoneCallback(Callback):
    """Base class of the callbacks that refer to one milestone."""

    milestone_id: int


class ShowMilestone(MilestoneCallback, tag="rc"):
    """Show the milestone's card."""


class ShowMilestoneHistory(MilestoneCallback, tag="rh"):
    """Show the milestone's reports and events."""


class DownloadCompletionFile(MilestoneCallback, tag="re"):
    """Download the file attached to the completion report."""


class MarkInProgress(MilestoneCallback, tag="rw"):
    """Report that work on the milestone is in progress."""


class ReportCompletion(MilestoneCallback, tag="rd"):
    """Open the completion report form."""


class ReportProblem(MilestoneCallback, tag="rb"):
    """Open the problem report form."""


class ResolveProblem(MilestoneCallback, tag="rs"):
    """Mark the reported problem as resolved."""


class ChangeDueDate(MilestoneCallback, tag="rm"):
    """Ask for a new due date and the reason."""


class ReportCallback(MilestoneCallback):
    """Base class of the callbacks that accept or reject a report."""

    report_id: int


class ConfirmCompletion(ReportCallback, tag="rv"):
    """Accept a completion report."""


class RejectCompletion(ReportCallback, tag="rx"):
    """Ask why a completion report is rejected."""


class ApprovePostponement(ReportCallback, tag="ru"):
    """Accept the requested due date."""


class RejectPostponement(ReportCallback, tag="rj"):
    """Ask why the requested due date is rejected."""


class ChooseMilestoneOwner(MilestoneCallback, tag="rg"):
    """Choose another responsible organisation."""


class ReassignMilestone(MilestoneCallback, tag="ri"):
    """Make this organisation responsible for the milestone."""

    organisation_id: int


class ReopenMilestone(MilestoneCallback, tag="rr"):
    """Put a completed milestone back in progress."""


class CancelMilestone(MilestoneCallback, tag="rz"):
    """Ask for the reason for cancelling the milestone."""
