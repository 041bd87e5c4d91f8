"""What the screen of an agenda item depends on."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage
from bot.features.assembly.operations.agenda import get_current
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.action_items.services import list_visible
from bot.features.meetings.agenda import services
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Request


def is_on_web(request: Request) -> bool:
    return bool(request.sender.session)


@dataclass(frozen=True, kw_only=True)
class ItemState:
    """What the screen of an agenda item depends on, for one user."""

    meeting: Meeting
    agenda: Sequence[AgendaItem]
    item: AgendaItem
    current: AgendaItem
    """The item under discussion, which may be another one."""
    ballots: Sequence[Ballot]
    ballots_left_open: Sequence[Ballot]
    """The open ballots of other items, of which only those who run the meeting are reminded."""
    action_items: Sequence[ActionItem]
    is_running: bool
    is_runner: bool
    """Whether the user runs the meeting, and it can still be changed."""
    is_minuting: bool
    """Whether the user runs the meeting, and it has begun and has no minutes yet."""

    @property
    def is_current(self) -> bool:
        return self.item.id == self.current.id

    @property
    def previous(self) -> AgendaItem | None:
        if self.item.number <= 1:
            return None
        return self.agenda[self.item.number - 2]  # the numbers begin with 1

    @property
    def following(self) -> AgendaItem | None:
        if self.item.number >= len(self.agenda):
            return None
        return self.agenda[self.item.number]


def load_item_state(request: Request, item: AgendaItem) -> ItemState:
    meeting = request.store.meetings.get(item.meeting_id)
    agenda = request.store.agenda.list_for(meeting.id)
    is_runner = runs_meeting(request, meeting) and services.is_changeable(meeting)
    ballots = []
    ballots_left_open = []
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.agenda_item_id == item.id:
            ballots.append(ballot)
        elif ballot.is_open and is_runner:
            ballots_left_open.append(ballot)
    return ItemState(
        meeting=meeting,
        agenda=agenda,
        item=item,
        current=get_current(agenda, meeting),
        ballots=ballots,
        ballots_left_open=ballots_left_open,
        action_items=list_visible(request, meeting, item.id),
        is_running=meeting.stage(request.now) is MeetingStage.RUNNING,
        is_runner=is_runner,
        is_minuting=is_runner and services.is_being_minuted(request, meeting),
    )
