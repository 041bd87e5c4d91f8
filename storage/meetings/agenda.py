"""Storage of agenda changes, reminder settings and meeting materials."""

from __future__ import annotations

import json
from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.agenda.rules import Material
from bot.meetings.overview.rules import Item
from bot.refusal import Refusal
from storage.sql import Repository, instant, record

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from datetime import datetime


_material = partial(record, Material)


class Preparation(Repository):
    """Agenda changes and per-meeting reminder settings."""

    def get_item(self, item_id: int) -> tuple[int, Item]:
        """Return (meeting id, item); raise Refusal if the item is not on an agenda."""
        meeting_id = self._sql.value("find_meeting_of_item", id=item_id)
        if meeting_id is None:
            raise Refusal("agenda-item-gone")
        return meeting_id, next(i for i in self._agenda(meeting_id) if i.id == item_id)

    def _agenda(self, meeting_id: int) -> list[Item]:
        return self._sql.list_of("list_agenda", partial(record, Item), meeting_id=meeting_id)

    def arrange(self, meeting_id: int, agenda: Sequence[Item], *, by: int, now: datetime) -> None:
        """Replace a meeting's agenda, keeping a snapshot of the previous one.

        Items with id 0 are inserted. Unopened ballots, notes and action items follow their item to
        its new number; those of a removed item get number 0, the meeting as a whole.
        """
        was = self._agenda(meeting_id)
        written = json.dumps([asdict(item) for item in was], ensure_ascii=False)
        self._sql.change(
            "keep_agenda_as_it_was", meeting_id=meeting_id, agenda=written, at=now, by=by
        )
        self._sql.change("take_numbers_away", meeting_id=meeting_id)
        for item in agenda:
            values = {"meeting_id": meeting_id, **asdict(item)}
            if item.id:
                self._sql.change("arrange_item", **values)
            else:
                self._sql.value("add_agenda_item", **values)
        places = {item.id: item.number for item in agenda}
        moved = {i.number: places.get(i.id, 0) for i in was if places.get(i.id) != i.number}
        how = {"meeting_id": meeting_id, "moved": json.dumps(moved)}
        self._sql.change("move_ballots", **how)
        self._sql.change("move_minutes_texts", **how)
        self._sql.change("move_assignments", **how)

    def put_off_ballots(self, before: int, meeting_id: int, items: Mapping[str, int]) -> None:
        """Move a previous meeting's unopened ballots to this one's items of the same title."""
        for row in self._sql.all("list_given_back", meeting_id=before):
            if item := items.get(row["title"]):
                at = {"meeting_id": meeting_id, "item": item}
                self._sql.change("put_off_ballot", id=row["ballot_id"], **at)

    def take_told(self, meeting_id: int, now: datetime) -> list[Item] | None:
        """Mark pending changes as announced and return the agenda as it was before them.

        Returns None if there were no pending changes.
        """
        written = self._sql.value("find_told_agenda", meeting_id=meeting_id)
        self._sql.change("note_agenda_told", meeting_id=meeting_id, at=now)
        return [Item(**item) for item in json.loads(written)] if written else None

    def record_reason(self, item_id: int, reason: str) -> None:
        """Save why the chair allows a decision on an item that was not in the notice."""
        self._sql.change("record_reason", id=item_id, reason=reason)

    def choose_reminder(self, meeting_id: int, kind: str, *, is_on: bool) -> None:
        """Turn one kind of reminder on or off for a meeting. Does not reschedule jobs."""
        self._sql.change("choose_reminder", meeting_id=meeting_id, kind=kind, is_on=is_on)

    def list_reminder_choices(self, meeting_id: int) -> Mapping[str, bool]:
        """Map the reminder kinds that were set for a meeting to whether they are enabled."""
        rows = self._sql.all("list_reminder_choices", meeting_id=meeting_id)
        return {row["kind"]: bool(row["is_on"]) for row in rows}

    def count_attendance(self) -> Mapping[int, int]:
        """Map organisation ids to the number of meetings they have attended."""
        return {row["organisation_id"]: row["many"] for row in self._sql.all("count_attendance")}


class Materials(Repository):
    """Files attached to meetings, with their versions and downloads."""

    def add(
        self,
        meeting_id: int,
        reference: str,
        *,
        item_id: int | None = None,
        note: str = "",
        by: int,
        now: datetime,
        told_at: datetime | None = None,
    ) -> int:
        """Insert a material with its first version and return its id.

        Without `item_id` it belongs to the whole meeting. Without `announced_at` it is included in
        the next change notice.
        """
        id_ = int(self._sql.value("add_material", meeting_id=meeting_id, item_id=item_id))
        self._edition(id_, reference, note=note, by=by, at=now, told_at=told_at)
        return id_

    def renew(self, material_id: int, reference: str, *, note: str, by: int, now: datetime) -> None:
        """Add a new, unannounced version of a material, keeping the earlier ones."""
        self._edition(material_id, reference, note=note, by=by, at=now, told_at=None)

    def _edition(self, material_id: int, reference: str, **about: object) -> None:
        self._sql.change("add_edition", material_id=material_id, reference=reference, **about)
        self._sql.change("share_file", reference=reference)

    def list_of(self, meeting_id: int) -> list[Material]:
        """Return the latest versions: those for the whole meeting first, then by item."""
        return self._sql.list_of("list_materials", _material, meeting_id=meeting_id)

    def get(self, material_id: int) -> Material:
        meeting_id = self._sql.value("find_meeting_of_material", id=material_id)
        for material in self.list_of(meeting_id) if meeting_id else ():
            if material.id == material_id:
                return material
        raise Refusal("materials-none-such")

    def remove(self, material_id: int, now: datetime) -> bool:
        """Mark a material as removed; return False if it already was."""
        return self._sql.change("remove_material", id=material_id, at=now) > 0

    def take_untold(self, meeting_id: int, now: datetime) -> list[Material]:
        """Mark a meeting's new and updated materials as announced, and return them."""
        rows = self._sql.all("list_untold_materials", meeting_id=meeting_id)
        new = {row["id"] for row in rows}
        self._sql.change("note_materials_told", meeting_id=meeting_id, at=now)
        return [material for material in self.list_of(meeting_id) if material.id in new]

    def note_taken(self, meeting_id: int, organisations: Iterable[int], now: datetime) -> None:
        """Save `now` as the time when these organisations last downloaded the materials."""
        for organisation in organisations:
            self._sql.change(
                "note_request", meeting_id=meeting_id, organisation_id=organisation, at=now
            )

    def list_taken(self, meeting_id: int) -> dict[int, datetime]:
        """Map organisation ids to when they last downloaded the meeting's materials."""
        rows = self._sql.all("list_requests", meeting_id=meeting_id)
        return {row["organisation_id"]: instant(row["at"]) for row in rows}
