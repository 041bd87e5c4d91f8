"""Who may see and change milestones."""

from __future__ import annotations

from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _can_report(request: Request, milestone_id: int) -> bool:
    owner_id = request.store.roadmap.get(milestone_id).organisation_id
    is_owner = owner_id in {own.id for own in request.list_own_organisations()}
    return is_owner or request.has_permission(Permission.MANAGE)


POLICIES = {
    "milestone": Policy(
        any_object={Permission.READ, Permission.MANAGE},
        only_if={
            Permission.REPRESENT: Condition(_can_report, "milestone-not-yours"),
            Permission.SEE_NON_RESPONDERS: has_permission(Permission.MANAGE),
            Permission.ASK_ORGANISERS: has_permission(Permission.READ),
        },
    )
}
