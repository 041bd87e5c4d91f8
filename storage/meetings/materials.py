"""Files of meetings in their editions, and which organisations have taken them."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.agenda.rules import Material
from bot.refusal import Refusal
from storage.sql import Records, instant, record

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime


class Materials(Records):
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


_material = partial(record, Material)
