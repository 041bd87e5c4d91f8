"""Who may read and change action items and reports."""

from __future__ import annotations

from bot.features.roadmap.models import ActionItem, Report
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.records import authorship
from bot.framework.request import Request


def _may_on_meeting(request: Request, permission: Permission, item: ActionItem) -> bool:
    """Apply the assembly's policy to the agenda item under which it was given."""
    if item.agenda_item_id is None:
        return False
    policy = request.app.features.policies["agenda_item"]
    agenda_item = policy.load(request, item.agenda_item_id)
    return policy.only_if[permission].holds(request, agenda_item)


def _may_edit(request: Request, item: ActionItem) -> bool:
    """Let staff edit any item, and a meeting's chair and secretary its items but milestones."""
    if request.actor.is_organiser:
        return True
    return not item.is_milestone and _may_on_meeting(request, Permission.RUN_MEETING, item)


def _may_read(request: Request, item: ActionItem) -> bool:
    if not item.published_on:
        return _may_edit(request, item)
    is_insider = request.has_permission(Permission.READ)
    return is_insider or _may_on_meeting(request, Permission.SEE_MEETINGS, item)


def may_read_report(request: Request, item: ActionItem, report: Report, own_ids: set[int]) -> bool:
    """Return whether the user may read a report on this item.

    All members read the report of a milestone's single owner. Any other report is only for its
    organisation and the staff, such as one that was sent before the item became a milestone.

    Args:
        own_ids: The ids of the user's organisations.
    """
    is_own = report.organisation_id in own_ids
    return request.actor.is_organiser or item.shows_to_all(report) or is_own


def _may_open_report(request: Request, report: Report) -> bool:
    item = request.store.action_items.get(report.action_item_id)
    own_ids = set(request.list_own_ids())
    return may_read_report(request, item, report, own_ids)


def _may_edit_report(request: Request, report: Report) -> bool:
    """Let its author change a report. Staff may delete any, but reword only what they entered."""
    return request.actor.is_organiser or authorship.is_own(request, report)


ITEM_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_read),
        Permission.SEE_MEETINGS: Condition(_may_read),
        Permission.REPRESENT: Condition(_may_read),
        Permission.RUN_MEETING: Condition(_may_edit),
    },
)
REPORT_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_open_report),
        Permission.REPRESENT: Condition(_may_edit_report, "report-not-yours"),
    },
)
