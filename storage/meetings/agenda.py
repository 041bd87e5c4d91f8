"""What organisers do before a meeting: they change its agenda and choose its reminders."""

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
    """Changes of agendas, and the reminders of single meetings."""

    def get_item(self, item_id: int) -> tuple[int, Item]:
        """Return an item with the id of its meeting; one that was taken out is refused."""
        meeting_id = self._sql.value("find_meeting_of_item", id=item_id)
        if meeting_id is None:
            raise Refusal("agenda-item-gone")
        return meeting_id, next(i for i in self._agenda(meeting_id) if i.id == item_id)

    def _agenda(self, meeting_id: int) -> list[Item]:
        return self._sql.list_of("list_agenda", partial(record, Item), meeting_id=meeting_id)

    def arrange(self, meeting_id: int, agenda: Sequence[Item], *, by: int, now: datetime) -> None:
        """Put an agenda in the place of the last one, which stays on record; new items have no id.

        Whatever is kept by the number of an item goes with it: ballots that wait, words for the
        minutes, assignments. What hung at an item that is out belongs to the meeting as a whole.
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
        """Let the ballots that a meeting did not come to wait for another one, at the same items.

        `items` are the numbers of its items by their titles.
        """
        for row in self._sql.all("list_given_back", meeting_id=before):
            if item := items.get(row["title"]):
                at = {"meeting_id": meeting_id, "item": item}
                self._sql.change("put_off_ballot", id=row["ballot_id"], **at)

    def take_told(self, meeting_id: int, now: datetime) -> list[Item] | None:
        """Return the agenda that people know, and note that they are told of its changes.

        None where they know it as it is.
        """
        written = self._sql.value("find_told_agenda", meeting_id=meeting_id)
        self._sql.change("note_agenda_told", meeting_id=meeting_id, at=now)
        return [Item(**item) for item in json.loads(written)] if written else None

    def record_reason(self, item_id: int, reason: str) -> None:
        """Keep why the chair lets an item be decided that came after the notice."""
        self._sql.change("record_reason", id=item_id, reason=reason)

    def choose_reminder(self, meeting_id: int, kind: str, *, is_on: bool) -> None:
        self._sql.change("choose_reminder", meeting_id=meeting_id, kind=kind, is_on=is_on)

    def list_reminder_choices(self, meeting_id: int) -> Mapping[str, bool]:
        """Return which reminders were turned on or off for a meeting."""
        rows = self._sql.all("list_reminder_choices", meeting_id=meeting_id)
        return {row["kind"]: bool(row["is_on"]) for row in rows}

    def count_attendance(self) -> Mapping[int, int]:
        """Return at how many meetings each organisation has been."""
        return {row["organisation_id"]: row["many"] for row in self._sql.all("count_attendance")}


class Materials(Repository):
    """What people read before a meeting."""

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
        """Keep a file and return its id; people are still to be told, unless they were."""
        id_ = int(self._sql.value("add_material", meeting_id=meeting_id, item_id=item_id))
        self._edition(id_, reference, note=note, by=by, at=now, told_at=told_at)
        return id_

    def renew(self, material_id: int, reference: str, *, note: str, by: int, now: datetime) -> None:
        """Put a new edition in the place of the last one, which stays on record."""
        self._edition(material_id, reference, note=note, by=by, at=now, told_at=None)

    def _edition(self, material_id: int, reference: str, **about: object) -> None:
        self._sql.change("add_edition", material_id=material_id, reference=reference, **about)
        self._sql.change("share_file", reference=reference)

    def list_of(self, meeting_id: int) -> list[Material]:
        """Return the newest editions: for the whole meeting first, then by item."""
        return self._sql.list_of("list_materials", _material, meeting_id=meeting_id)

    def get(self, material_id: int) -> Material:
        meeting_id = self._sql.value("find_meeting_of_material", id=material_id)
        for material in self.list_of(meeting_id) if meeting_id else ():
            if material.id == material_id:
                return material
        raise Refusal("materials-none-such")

    def remove(self, material_id: int, now: datetime) -> bool:
        """Take a file away; False when it was taken away before."""
        return self._sql.change("remove_material", id=material_id, at=now) > 0

    def take_untold(self, meeting_id: int, now: datetime) -> list[Material]:
        """Return the files of which people are to be told, and note that they are."""
        rows = self._sql.all("list_untold_materials", meeting_id=meeting_id)
        new = {row["id"] for row in rows}
        self._sql.change("note_materials_told", meeting_id=meeting_id, at=now)
        return [material for material in self.list_of(meeting_id) if material.id in new]

    def note_taken(self, meeting_id: int, organisations: Iterable[int], now: datetime) -> None:
        """Note that some organisations have taken the files as they are now."""
        for organisation in organisations:
            self._sql.change(
                "note_request", meeting_id=meeting_id, organisation_id=organisation, at=now
            )

    def list_taken(self, meeting_id: int) -> dict[int, datetime]:
        """Return when each organisation last took the files."""
        rows = self._sql.all("list_requests", meeting_id=meeting_id)
        return {row["organisation_id"]: instant(row["at"]) for row in rows}
