"""Storage of action items (table `assignments`)."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from bot.meetings.action_items.rules import ActionItem, ActionItemState
from storage.sql import Repository, from_row, row_to_dict

_action_item_from_row = partial(from_row, ActionItem)


class ActionItemRepository(Repository):
    """Action items. An item is published once its assignees have been notified."""

    def add(self, action_item: ActionItem, *, actor_id: int, now: datetime) -> int:
        """Insert an action item and return its id."""
        names = ("meeting_id", "item", "ballot_id", "organisation_id", "person_id", "text", "due")
        values = {name: getattr(action_item, name) for name in (*names, "told_at")}
        return int(self._sql.value("insert_action_item", **values, by=actor_id, at=now))

    def get(self, action_item_id: int) -> ActionItem:
        return self._sql.get(
            "get_action_item", _action_item_from_row, "duties-none-such", id=action_item_id
        )

    def list_for_meeting(self, meeting_id: int) -> list[ActionItem]:
        """Return a meeting's action items in agenda order, except cancelled ones."""
        return self._sql.list_of(
            "list_action_items_for_meeting", _action_item_from_row, meeting_id=meeting_id
        )

    def list_open(self) -> list[ActionItem]:
        """Return all published, open action items, earliest due date first."""
        return self._sql.list_of("list_open_action_items", _action_item_from_row)

    def list_open_for_organisation(self, organisation_id: int) -> list[ActionItem]:
        """Return published, open items that name this organisation or no organisation.

        Includes items assigned to individual people.
        """
        params = {"organisation_id": organisation_id}
        return self._sql.list_of(
            "list_open_action_items_for_organisation", _action_item_from_row, **params
        )

    def list_open_for_person(self, person_id: int) -> list[ActionItem]:
        """Return published, open items originally assigned to a person, by due date."""
        return self._sql.list_of(
            "list_open_action_items_for_person", _action_item_from_row, person_id=person_id
        )

    def list_for_person(self, person_id: int) -> list[dict[str, object]]:
        """Return `text` and `at` of every item ever assigned to a person, for `/mydata`."""
        return self._sql.list_of("list_action_items_for_person", row_to_dict, person_id=person_id)

    def mark_published(self, meeting_id: int, now: datetime) -> None:
        """Record that the assignees of a meeting's open items have been notified."""
        self._sql.change("mark_action_items_published", meeting_id=meeting_id, at=now)

    def close(
        self, action_item_id: int, state: ActionItemState, *, actor_id: int, now: datetime
    ) -> bool:
        """Mark an action item as done or dropped; return False if it was not open."""
        return (
            self._sql.change(
                "close_action_item", id=action_item_id, state=state, by=actor_id, at=now
            )
            > 0
        )

    def reopen(self, action_item_id: int) -> bool:
        """Reopen a done action item; return False if it was not done."""
        return self._sql.change("reopen_action_item", id=action_item_id) > 0
