"""Storage of action items (table `assignments`)."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime

from bot.meetings.action_items.rules import ActionItem, ActionItemState
from storage.sql import Repository


class ActionItemRepository(Repository):
    """Action items. An item is published once its assignees have been notified."""

    def add(self, action_item: ActionItem, *, actor_id: int, now: datetime) -> int:
        """Insert an action item and return its id."""
        return int(
            self._sql.value("insert_action_item", **asdict(action_item), by=actor_id, at=now)
        )

    def get(self, item_id: int) -> ActionItem:
        return self._sql.get("get_action_item", ActionItem, "action-missing", id=item_id)

    def list_for_meeting(self, meeting_id: int) -> list[ActionItem]:
        """Return a meeting's action items in agenda order, except cancelled ones."""
        return self._sql.list_of("list_action_items_for_meeting", ActionItem, meeting_id=meeting_id)

    def list_open(self) -> list[ActionItem]:
        """Return all published, open action items, earliest due date first."""
        return self._sql.list_of("list_open_action_items", ActionItem)

    def list_open_for_organisations(self, organisation_ids: Collection[int]) -> list[ActionItem]:
        """Return the published, open items for these organisations or all, except personal ones."""
        ids = json.dumps(list(organisation_ids))
        items = self._sql.list_of("list_open_action_items_for_organisation", ActionItem, ids=ids)
        return [item for item in items if organisation_ids and item.person_id is None]

    def list_open_for_people(self, person_ids: Collection[int]) -> list[ActionItem]:
        """Return published, open items originally assigned to these people, by due date."""
        ids = json.dumps(list(person_ids))
        return self._sql.list_of("list_open_action_items_for_people", ActionItem, ids=ids)

    def mark_published(self, meeting_id: int, now: datetime) -> None:
        """Record that the assignees of a meeting's open items have been notified."""
        self._sql.change("mark_action_items_published", meeting_id=meeting_id, at=now)

    def close(self, item_id: int, state: ActionItemState, *, actor_id: int, now: datetime) -> bool:
        """Mark an action item as done or dropped; return False if it was not open."""
        updated = self._sql.change(
            "close_action_item", id=item_id, state=state, by=actor_id, at=now
        )
        return updated > 0

    def reopen(self, item_id: int) -> bool:
        """Reopen a done action item; return False if it was not done."""
        return self._sql.change("reopen_action_item", id=item_id) > 0
