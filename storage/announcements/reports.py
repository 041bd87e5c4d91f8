"""What became of each copy of an announcement, and notes of those told outside the bot."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from bot.announcements.delivery_status.rules import Copy, Fate, Holder, Told, Unreached, fate
from storage.sql import Records, instant, maybe_instant, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.announcements.overview.rules import Announcement

MOST = 1_000_000


class Reports(Records):
    """The report of an announcement, and the notes that complete it."""

    def list_copies(self, announcement: Announcement) -> list[Copy]:
        """Return every copy by organisation, with the organisations for which nobody acts."""
        copies = [
            (row["folded_name"], row["organisation_id"], _copy(row))
            for row in self._sql.all("list_copies", id=announcement.id)
        ]
        copies += [
            (row["folded_name"], row["id"], _missing(row))
            for row in self._rows(announcement, many=MOST)
            if not row["was_written_to"]
        ]
        return [copy for *_, copy in sorted(copies, key=lambda each: each[:2])]

    def list_unreached(
        self, announcement: Announcement, *, many: int, skipped: int = 0
    ) -> list[Unreached]:
        """Return a page of the organisations that it did not and will not reach, by name."""
        rows = self._rows(announcement, many=many, skipped=skipped)
        return [_unreached(row) for row in rows]

    def list_holders(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Holder]:
        """Return a page of those who keep a text that was taken back or corrected."""
        page = {"id": announcement_id, "many": many, "skipped": skipped}
        return self._sql.list_of("list_holders", partial(record, Holder), **page)

    def _rows(self, announcement: Announcement, *, many: int, skipped: int = 0) -> list[Any]:
        if announcement.sent_at is None:
            return []
        values = {"id": announcement.id, "sent_at": announcement.sent_at}
        return self._sql.all("list_unreached", **values, many=many, skipped=skipped)

    def note_told(
        self, announcement_id: int, organisation_id: int, source: str, *, by: int, now: datetime
    ) -> bool:
        """Note that an organisation was told; False when somebody has noted it before."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("note_told", **values, source=source, at=now, by_person_id=by) > 0


def _copy(row: Any) -> Copy:  # noqa: ANN401 - a row of the driver
    return record(
        Copy,
        row,
        organisation=row["short_name"],
        person=row["name"],
        fate=fate(row["state"], row["why"], maybe=row["maybe"]),
        at=maybe_instant(row["settled_at"]),
        told=_told(row),
    )


def _missing(row: Any) -> Copy:  # noqa: ANN401 - a row of the driver
    return Copy(row["short_name"], "", Fate.NOBODY, told=_told(row))


def _unreached(row: Any) -> Unreached:  # noqa: ANN401 - a row of the driver
    return Unreached(row["id"], row["short_name"], row["source"] or "")


def _told(row: Any) -> Told | None:  # noqa: ANN401 - a row of the driver
    return record(Told, row, at=instant(row["told_at"])) if row["source"] else None
