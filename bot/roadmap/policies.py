"""Who may see and change milestones."""

from __future__ import annotations

from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _can_report(request: Request, milestone_id: int) -> bool:
    owner_id = request.store.roadmap.get(milestone_id).organisation_id
    return request.actor.is_organiser or request.may_act_for(owner_id)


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
