"""Button callbacks of the roadmap domain."""

from __future__ import annotations

from enum import StrEnum

from bot.roadmap.milestones.rules import Phase
from bot.ui.callbacks import Callback


class OpenPhases(Callback, tag="rp"):
    """The phases with what is done in each."""


class OpenPhase(Callback, tag="rf"):
    page: int
    phase: Phase


class TakeBriefing(Callback, tag="lu"):
    """Draw the page as things stand now."""


class NewMilestone(Callback, tag="rn"):
    """A new milestone: ask for the responsible organisation, from a page on."""

    page: int


class NewFor(Callback, tag="ro"):
    """A new milestone of this organisation: ask for the rest."""

    organisation_id: int


class TakeTemplate(Callback, tag="ra"):
    """The template: ask for the day of the assembly."""


class Pick(Callback, tag="rk"):
    """Ask for the next responsible organisation of the template; 0 is not chosen yet."""

    anchor: int
    host: int
    centre: int
    page: int


class Propose(Callback, tag="rt"):
    """All three are chosen: show what the template would make."""

    anchor: int
    host: int
    centre: int
    authority: int


class Make(Callback, tag="ry"):
    """Make the road map from the template."""

    anchor: int
    host: int
    centre: int
    authority: int


class View(StrEnum):
    """What part of the road map is shown."""

    NEXT = "next"
    OVERDUE = "overdue"
    MINE = "mine"


class OpenRoadmap(Callback, tag="rl"):
    """The road map, or a part of it, from a page on."""

    view: View
    page: int


class OnMilestone(Callback):
    """Base of all buttons about one milestone."""

    milestone_id: int


class OpenMilestone(OnMilestone, tag="rc"):
    """Its card."""


class OpenHistory(OnMilestone, tag="rh"):
    """What was said and done about it."""


class OpenFile(OnMilestone, tag="re"):
    """The file that came with the report of done."""


class Start(OnMilestone, tag="rw"):
    """Work on it has begun."""


class ReportDone(OnMilestone, tag="rd"):
    """It is done: ask for a note."""


class ReportProblem(OnMilestone, tag="rb"):
    """Something is in the way: ask what."""


class SolveProblem(OnMilestone, tag="rs"):
    """Nothing is in the way any more."""


class AskToMove(OnMilestone, tag="rm"):
    """Another due date: ask which and why."""


class OnReport(OnMilestone):
    """Base of the buttons that answer a report."""

    report_id: int


class ConfirmDone(OnReport, tag="rv"):
    """It is done."""


class ReturnDone(OnReport, tag="rx"):
    """It is not done: ask what is missing."""


class ApproveMove(OnReport, tag="ru"):
    """Approve another due date."""


class RefuseMove(OnReport, tag="rj"):
    """The due date stays: ask for the reason."""


class ChooseResponsible(OnMilestone, tag="rg"):
    """Ask which organisation is responsible from now on."""

    page: int


class Assign(OnMilestone, tag="ri"):
    """Make an organisation responsible."""

    organisation_id: int


class Reopen(OnMilestone, tag="rr"):
    """Take up again what was done."""


class Cancel(OnMilestone, tag="rz"):
    """Cancel it: ask for the reason."""
