"""The buttons of the road map, action items and reports."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.framework.callbacks import Callback

Day = Annotated[str, 12]
"""A date in ISO format, as a browser sends it."""


class Place(StrEnum):
    """The screen that a button is on, and to which it returns."""

    CARD = "c"
    TABLE = "t"


class ShowRoadmap(Callback, tag="road"):
    pass


class ShowMilestonesInProgress(Callback, tag="roadnow"):
    """List the milestones among which staff look for the one that is done."""


class ShowProgress(Callback, tag="roadsum"):
    pass


class ShowGantt(Callback, tag="gantt"):
    page: int
    """Counted from 1."""


class ApplyTemplate(Callback, tag="roadtpl"):
    pass


class NewReachedMilestone(Callback, tag="roadreached"):
    """Add something that was never planned, and is done already."""


class ChooseReachedAfterMessage(Callback, tag="roadtyped"):
    """Ask which milestone an organiser's held message reports as done."""

    inbox_item_id: int


class MarkReachedAfterMessage(Callback, tag="roadtypeddone"):
    inbox_item_id: int
    form_subject: int
    """The id of the milestone, or 0 for something that was never planned."""


class NewRoadmapItem(Callback, tag="roadnew"):
    pass


class ShowActionItem(Callback, tag="act"):
    action_item_id: int


class ShowActionItems(Callback, tag="acts"):
    """List the action items of an agenda item. Its handler is in the assembly."""

    agenda_item_id: int


class SetDone(Callback, tag="actdone"):
    """Close an item, or reopen one that is reported, done or cancelled."""

    action_item_id: int
    enabled: int
    place: Place


class MarkReached(Callback, tag="actreach"):
    """Ask for a milestone's result and day, and then close it."""

    action_item_id: int


class KeepDone(Callback, tag="actkeep"):
    """Leave a milestone done, although the decision that completed it was repealed."""

    action_item_id: int


class TellNow(Callback, tag="actnow"):
    """Send the waiting news of reached milestones, this one among them."""

    action_item_id: int


class SetOwner(Callback, tag="actwho"):
    action_item_id: int
    option: int
    """The id of a participant, or 0 for the staff."""


class SetDue(Callback, tag="actdue"):
    action_item_id: int
    day: Day
    """The new due date or, for an item that is done, the day of that; see `Choice.date_button`."""


class NewReport(Callback, tag="repnew"):
    action_item_id: int
    acting_for: int


class ShowReport(Callback, tag="rep"):
    report_id: int
