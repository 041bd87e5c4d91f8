"""Publishing action items and notifying their assignees."""

from __future__ import annotations

from collections.abc import Sequence

from bot.meetings.action_items import views
from bot.meetings.action_items.rules import ActionItem
from bot.ui.request import Context, Notification


def notify_assignees(context: Context, items: Sequence[ActionItem], *, key: str) -> None:
    """Send each assigned organisation and person one message with all their items.

    `key` is the prefix of the outbox deduplication keys.
    """
    notifications = []
    for person in context.store.meetings.list_invitees():
        organisation_id = person.seat.organisation_id
        if assigned := [
            item for item in items if item.is_assigned_to_organisation(organisation_id)
        ]:
            notice = views.action_items_assigned_notice(assigned)
            notifications.append(
                Notification(person, notice, "assignments", f"{key}:{organisation_id}")
            )
    for person_id in dict.fromkeys(item.person_id for item in items if item.person_id):
        assigned = [item for item in items if item.person_id == person_id]
        notice = views.action_items_assigned_notice(assigned)
        assignee = context.store.people.get(person_id)
        notifications.append(Notification(assignee, notice, "assignments", f"{key}:by name"))
    context.notify_each(notifications)


def publish_meeting_action_items(context: Context, meeting_id: int, *, key: str) -> None:
    """Make a meeting's unpublished action items visible and notify their assignees."""
    action_items = context.store.action_items.list_for_meeting(meeting_id)
    unpublished = [item for item in action_items if not item.told_at]
    context.store.action_items.mark_published(meeting_id, context.now)
    notify_assignees(context, unpublished, key=key)
