"""Who may read and change links and joint projects."""

from __future__ import annotations

from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request
from bot.plugins.cooperation.models import Link, Project


def is_insider(request: Request, link: Link) -> bool:
    """Return whether the user is staff, or is listed for a side, even if only as a contact."""
    own_ids = set(request.list_own_ids())
    return request.actor.is_organiser or not own_ids.isdisjoint(link.side_ids)


def may_read_link(request: Request, link: Link) -> bool:
    return link.is_confirmed or is_insider(request, link)


def _may_change_link(request: Request, link: Link) -> bool:
    if request.actor.is_organiser:
        return True
    return not set(link.side_ids).isdisjoint(request.list_acting_ids())


def _may_change_project(request: Request, project: Project) -> bool:
    return request.actor.is_organiser or request.may_act_for(project.lead_id)


LINK_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(may_read_link, "link-not-yours"),
        Permission.REPRESENT: Condition(_may_change_link, "link-not-yours"),
    },
)
PROJECT_POLICY = Policy(
    any_object={Permission.READ, Permission.MANAGE},
    only_if={Permission.REPRESENT: Condition(_may_change_project, "project-not-yours")},
)
