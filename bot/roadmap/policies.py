"""Who may see and change milestones."""

from __future__ import annotations

from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _can_report(request: Request, milestone_id: int) -> bool:
    owner_id = request.store.roadmap.get(milestone_id).organisation_id
    is_owner = owner_id in {own.id for own in request.list_own_organisations()}
    return is_owner or request.has_permission(Permission.MANAGE_ROADMAP)


POLICIES = {
    "milestone": Policy(
        any_object={Permission.SEE_ROADMAP, Permission.MANAGE_ROADMAP, Permission.RECORD_RESPONSES},
        only_if={
            Permission.REPORT_PROGRESS: Condition(_can_report, "milestone-not-yours"),
            Permission.SEE_NON_RESPONDERS: has_permission(Permission.RECORD_RESPONSES),
            Permission.ASK_ORGANISERS: has_permission(Permission.SEE_ROADMAP),
        },
    )
}
