"""Action items, which include the milestones, and the reports on them."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from datetime import date

from bot.features.roadmap.models import ActionItem, Report
from bot.framework.records.models import SearchEntry, Void
from storage.sql import Repository


class ActionItemRepository(Repository):
    def add(self, item: ActionItem) -> int:
        """Insert what never changes and return the id. `update` stores the rest."""
        return int(self._sql.value("insert_action_item", **asdict(item)))

    def update(self, item: ActionItem) -> None:
        flags = {
            "is_unassigned": int(item.is_unassigned),
            "is_due_chosen": int(item.is_due_chosen),
            "is_move_public": int(item.is_move_public),
            "is_for_everybody": int(item.is_for_everybody),
            "is_assignee_notified": int(item.is_assignee_notified),
            "has_owner_left_project": int(item.has_owner_left_project),
        }
        self._sql.change("update_action_item", **asdict(item) | flags)

    def delete(self, item_id: int) -> None:
        self._sql.change("delete_action_item", id=item_id)

    def find(self, item_id: int) -> ActionItem | None:
        return self._sql.find("find_action_item", ActionItem, id=item_id)

    def get(self, item_id: int) -> ActionItem:
        return self._sql.get("find_action_item", ActionItem, "button-expired", id=item_id)

    def find_id_by_code(self, code: str) -> int | None:
        """Return the id of the open milestone that was made from this entry of the template."""
        for item in self.list_open():
            if item.code == code:
                return item.id
        return None

    def list_for_meeting(self, meeting_id: int) -> list[ActionItem]:
        """Return a meeting's action items in the order of the agenda, except cancelled ones."""
        return self._sql.list_of("list_action_items_for_meeting", ActionItem, meeting_id=meeting_id)

    def list_milestones(self) -> list[ActionItem]:
        """Return the cluster's and the projects' milestones by due date, except cancelled ones."""
        return self._sql.list_of("list_milestones", ActionItem)

    def list_cluster_milestones(self) -> list[ActionItem]:
        """Return the same without the milestones of projects, which have no phase."""
        return [milestone for milestone in self.list_milestones() if milestone.phase]

    def list_done_by_repealed_decisions(self) -> list[ActionItem]:
        return self._sql.list_of("list_done_by_repealed_decisions", ActionItem)

    def list_open(self) -> list[ActionItem]:
        """Return the items that are open and published, by due date."""
        return self._sql.list_of("list_open_action_items", ActionItem)

    def list_current(self, since: date) -> list[ActionItem]:
        """Return done milestones, and the published items that are open or due from `since`."""
        return self._sql.list_of("list_current_action_items", ActionItem, since=since)

    def list_assignment_ids(self) -> list[int]:
        """Return the published items but the road map's own milestones, the open ones first."""
        return [row[0] for row in self._sql.all("list_assignment_ids")]

    def get_many(self, item_ids: Sequence[int]) -> dict[int, ActionItem]:
        ids = json.dumps(list(item_ids))
        items = self._sql.list_of("list_action_items_among", ActionItem, ids=ids)
        return {item.id: item for item in items}

    def list_to_tell(self) -> list[ActionItem]:
        """Return the published items that are open, or of whose end nobody has been told."""
        return self._sql.list_of("list_action_items_to_tell", ActionItem)

    def load_old_answers(self) -> dict[tuple[int, str], set[str]]:
        """Return {(item id, question key): its earlier answers}, with "" for an erased one."""
        old_answers = defaultdict(set)
        for item_id, field, old_value in self._sql.all("list_action_item_edits"):
            old_answers[item_id, field].add(old_value or "")
        return dict(old_answers)

    def add_report(self, report: Report) -> int:
        flags = {"is_entered": int(report.is_entered), "is_public": int(report.is_public)}
        return int(self._sql.value("insert_report", **asdict(report) | flags))

    def update_report(self, report: Report) -> None:
        columns = asdict(report) | {"is_entered": int(report.is_entered)}
        self._sql.change("update_report", **columns)

    def delete_report(self, report_id: int) -> None:
        self._sql.change("delete_report", id=report_id)

    def find_report(self, report_id: int) -> Report | None:
        return self._sql.find("find_report", Report, id=report_id)

    def list_reports(self, item_id: int) -> list[Report]:
        """Return the reports on an item, newest first."""
        return self._sql.list_of("list_reports", Report, id=item_id)

    def list_search_entries(self) -> Iterator[SearchEntry]:
        for item_id, due, title, result, owner, void in self._sql.all("list_searched_action_items"):
            day = date.fromisoformat(due)
            yield SearchEntry(item_id, title, [result, owner], day, void=Void.from_column(void))
