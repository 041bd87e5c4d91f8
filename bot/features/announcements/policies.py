"""Who may read and change an announcement."""

from __future__ import annotations

from bot.features.announcements.models import Announcement
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request


def _may_read(request: Request, announcement: Announcement) -> bool:
    """Staff read all; members what was sent to everybody or to their organisation."""
    if request.actor.is_organiser:
        return True
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    is_addressed = announcement.is_for_everybody or own_ids & {*announcement.organisation_ids}
    return bool(announcement.is_sent and own_ids and is_addressed)


POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_read, "announcement-not-yours"),
    },
)
