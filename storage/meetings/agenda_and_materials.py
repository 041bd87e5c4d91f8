"""Storage of agenda changes and meeting materials."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime

from bot.meetings.agenda_and_materials.rules import Material
from bot.meetings.overview.rules import AgendaItem
from bot.refusal import Refusal
from storage.file_versions import FileVersionRepository
from storage.sql import Repository, from_micros, from_row


class AgendaRepository(Repository):
    """Changes to the agendas of announced meetings."""

    def get_item(self, item_id: int) -> tuple[int, AgendaItem]:
        """Return (meeting id, item); raise Refusal if the item is not on an agenda."""
        meeting_id = self._sql.value("find_agenda_item_meeting_id", id=item_id)
        if meeting_id is None:
            raise Refusal("agenda-item-gone")
        return meeting_id, next(item for item in self._list_items(meeting_id) if item.id == item_id)

    def get_current(self, meeting_id: int) -> AgendaItem:
        """Return the item under discussion; the first one if none was set or it was removed."""
        items = self._list_items(meeting_id)
        current_id = self._sql.value("find_current_agenda_item_id", meeting_id=meeting_id)
        return next((item for item in items if item.id == current_id), items[0])

    def set_current(self, meeting_id: int, number: int) -> None:
        self._sql.change("update_current_agenda_item", meeting_id=meeting_id, number=number)

    def _list_items(self, meeting_id: int) -> list[AgendaItem]:
        return self._sql.list_of("list_agenda_items", AgendaItem, meeting_id=meeting_id)

    def save(
        self, meeting_id: int, agenda: Sequence[AgendaItem], *, actor_id: int, now: datetime
    ) -> None:
        """Replace a meeting's agenda, keeping a snapshot of the previous one.

        Items with id 0 are inserted. Unopened ballots, notes and action items follow their item to
        its new number; those of a removed item get number 0, the meeting as a whole.
        """
        old_agenda = self._list_items(meeting_id)
        snapshot = json.dumps([asdict(item) for item in old_agenda], ensure_ascii=False)
        self._sql.change(
            "insert_agenda_change", meeting_id=meeting_id, agenda=snapshot, at=now, by=actor_id
        )
        self._sql.change("clear_agenda_item_numbers", meeting_id=meeting_id)
        for item in agenda:
            values = {"meeting_id": meeting_id, **asdict(item)}
            if item.id:
                self._sql.change("update_agenda_item", **values)
            else:
                self._sql.value("insert_agenda_item", **values)
        new_numbers = {item.id: item.number for item in agenda}
        moved = {
            item.number: new_numbers.get(item.id, 0)
            for item in old_agenda
            if new_numbers.get(item.id) != item.number
        }
        params = {"meeting_id": meeting_id, "moved": json.dumps(moved)}
        self._sql.change("renumber_ballot_items", **params)
        self._sql.change("renumber_minutes_text_items", **params)
        self._sql.change("renumber_action_item_agenda_links", **params)

    def carry_over_ballots(
        self, previous_id: int, meeting_id: int, numbers_by_title: Mapping[str, int]
    ) -> None:
        """Move a previous meeting's unopened ballots to this one's items of the same title."""
        for row in self._sql.all("list_ballots_to_carry_over", meeting_id=previous_id):
            if item_number := numbers_by_title.get(row["title"]):
                params = {"meeting_id": meeting_id, "item": item_number}
                self._sql.change("carry_over_ballot", id=row["ballot_id"], **params)

    def mark_changes_announced(self, meeting_id: int, now: datetime) -> list[AgendaItem] | None:
        """Mark pending changes as announced and return the agenda as it was before them.

        Returns None if there were no pending changes.
        """
        snapshot = self._sql.value("find_last_announced_agenda", meeting_id=meeting_id)
        self._sql.change("mark_agenda_changes_announced", meeting_id=meeting_id, at=now)
        if snapshot is None:
            return None
        items = json.loads(snapshot)  # older snapshots hold "" and 0 for missing values
        return [from_row(AgendaItem, item, minutes=item["minutes"] or None) for item in items]

    def save_late_item_reason(self, item_id: int, reason: str) -> None:
        """Save why the chair allows a decision on an item that was not in the notice."""
        self._sql.change("update_agenda_item_reason", id=item_id, reason=reason)


class MaterialRepository(Repository):
    """Files attached to meetings, and their downloads."""

    def add(
        self,
        meeting_id: int,
        reference: str,
        *,
        item_id: int | None = None,
        note: str = "",
        actor_id: int,
        now: datetime,
        announced_at: datetime | None = None,
    ) -> int:
        """Insert a material with its first version and return its id.

        Without `item_id` it belongs to the whole meeting. Without `announced_at` it is included in
        the next change notice.
        """
        material_id = int(
            self._sql.value("insert_material", meeting_id=meeting_id, item_id=item_id)
        )
        FileVersionRepository(self._sql).add(
            material_id, reference, note=note, actor_id=actor_id, now=now, announced_at=announced_at
        )
        return material_id

    def list_for_meeting(self, meeting_id: int) -> list[Material]:
        """Return the latest versions: those for the whole meeting first, then by item."""
        return self._sql.list_of("list_materials", Material, meeting_id=meeting_id)

    def get(self, material_id: int) -> Material:
        meeting_id = self._sql.value("find_material_meeting_id", id=material_id)
        for material in self.list_for_meeting(meeting_id) if meeting_id else ():
            if material.id == material_id:
                return material
        raise Refusal("materials-missing")

    def remove(self, material_id: int, now: datetime) -> bool:
        """Mark a material as removed; return False if it already was."""
        return self._sql.change("remove_material", id=material_id, at=now) > 0

    def mark_announced(self, meeting_id: int, now: datetime) -> list[Material]:
        """Mark a meeting's new and updated materials as announced, and return them."""
        rows = self._sql.all("list_unannounced_material_ids", meeting_id=meeting_id)
        unannounced_ids = {row["id"] for row in rows}
        self._sql.change("mark_materials_announced", meeting_id=meeting_id, at=now)
        materials = self.list_for_meeting(meeting_id)
        return [material for material in materials if material.id in unannounced_ids]

    def record_download(
        self, meeting_id: int, organisation_ids: Iterable[int], now: datetime
    ) -> None:
        """Save `now` as the time when these organisations last downloaded the materials."""
        for organisation_id in organisation_ids:
            self._sql.change(
                "upsert_material_download",
                meeting_id=meeting_id,
                organisation_id=organisation_id,
                at=now,
            )

    def list_download_times(self, meeting_id: int) -> dict[int, datetime]:
        """Map organisation ids to when they last downloaded the meeting's materials."""
        rows = self._sql.all("list_material_downloads", meeting_id=meeting_id)
        return {row["organisation_id"]: from_micros(row["at"]) for row in rows}
