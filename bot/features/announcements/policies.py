"""Who may read and change an announcement."""

from __future__ import annotations

from bot.features.announcements.models import Announcement
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request


def _may_read(request: Request, announcement: Announcement) -> bool:
    """Let staff read everything, and members what was sent to all or to their organisation."""
    if request.actor.is_organiser:
        return True
    own_ids = set(request.list_own_ids())
    if not announcement.is_sent or not own_ids:
        return False
    if announcement.is_for_everybody:
        return True
    return not own_ids.isdisjoint(request.store.announcements.list_recipient_ids(announcement.id))


POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_read, "announcement-not-yours"),
    },
)
