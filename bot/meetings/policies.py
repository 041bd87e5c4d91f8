"""Who may see and change meetings, their minutes, materials and action items."""

from __future__ import annotations

from bot.meetings.action_items.rules import ActionItem
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _runs_meeting(request: Request, meeting_id: int) -> bool:
    return request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting_id)


def _runs_agenda_item(request: Request, item_id: int) -> bool:
    meeting_id, _ = request.store.agendas.get_item(item_id)
    return _runs_meeting(request, meeting_id)


def can_see_meeting(request: Request, meeting_id: int) -> bool:
    return request.has_permission(Permission.SEE_MEETINGS, meeting_id=meeting_id)


def _can_read_minutes(request: Request, meeting_id: int) -> bool:
    return request.store.minutes.get(meeting_id).is_approved or _runs_meeting(request, meeting_id)


_MEETING = Policy(
    any_object={
        Permission.LIST_MEETINGS,
        Permission.MANAGE,
        Permission.RSVP,
        Permission.RUN_MEETINGS,
        Permission.SEE_MEETINGS,
    },
    only_if={
        Permission.READ_MINUTES: Condition(_can_read_minutes, "minutes-not-approved-yet"),
        Permission.RUN_AGENDA: Condition(_runs_meeting),
        Permission.SEE_NON_RESPONDERS: Condition(_runs_meeting),
        Permission.ASK_ORGANISERS: Condition(can_see_meeting, "meeting-missing"),
    },
)


def is_assignee(request: Request, item: ActionItem) -> bool:
    """Return whether an action item is for the user or an organisation that they act for."""
    return request.may_act_for(item.organisation_id) or item.person_id == request.actor.id


def _can_see_action_item(request: Request, action_item_id: int) -> bool:
    is_published = request.store.action_items.get(action_item_id).told_at is not None
    return is_published or request.has_permission(Permission.MANAGE)


def _can_complete_action_item(request: Request, action_item_id: int) -> bool:
    item = request.store.action_items.get(action_item_id)
    is_own = item.told_at is not None and is_assignee(request, item)
    return is_own or request.has_permission(Permission.MANAGE)


_ACTION_ITEM = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.SEE_MEETINGS: Condition(_can_see_action_item, "action-missing"),
        Permission.REPRESENT: Condition(_can_complete_action_item, "action-not-yours"),
    },
)


def _can_see_material(request: Request, material_id: int) -> bool:
    return can_see_meeting(request, request.store.materials.get(material_id).meeting_id)


def _is_own_file(request: Request, file_id: int) -> bool:
    return request.store.files.find_owner_id(file_id) == request.actor.id


POLICIES = {
    "meeting": _MEETING,
    "agenda_item": Policy(
        any_object={Permission.MANAGE},
        only_if={Permission.RUN_AGENDA: Condition(_runs_agenda_item)},
    ),
    "material": Policy(
        any_object={Permission.MANAGE},
        only_if={Permission.SEE_MEETINGS: Condition(_can_see_material, "materials-missing")},
    ),
    "action_item": _ACTION_ITEM,
    "file": Policy(only_if={Permission.MANAGE: Condition(_is_own_file, "files-missing")}),
}
