"""Finding the assignees of pasted action items, and which of a meeting's items a user sees."""

from __future__ import annotations

from datetime import date

from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.action_items import parser
from bot.features.roadmap.assignees import Assignees
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Context, Request


def list_visible(request: Request, meeting: Meeting, agenda_item_id: int) -> list[ActionItem]:
    """Return the action items of an agenda item that the user may see.

    Until the minutes are issued, only those who run the meeting see them.
    """
    all_items = request.store.action_items.list_for_meeting(meeting.id)
    items = [item for item in all_items if item.agenda_item_id == agenda_item_id]
    if runs_meeting(request, meeting):
        return items
    return [item for item in items if item.published_on]


def from_lines(context: Context, text: str) -> list[ActionItem]:
    """Return unsaved items for the form's answer.

    Raises:
        Refusal: If an assignee is unknown or ambiguous.
    """
    assignees = Assignees(context)
    items = []
    for number, line in enumerate(parser.parse_action_item_lines(text), 1):
        item = ActionItem(text=line.text, due=date.fromisoformat(line.due))
        items.append(assignees.assign(item, line.assignee, number))
    return items
