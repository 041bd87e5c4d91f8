"""What became of each copy of an announcement, and notes of those told outside the bot."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from bot.announcements.delivery_status.rules import Copy, Fate, Holder, Told, Unreached, fate
from storage.people.people import Reader, reader
from storage.sql import Repository, instant, maybe_instant, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.announcements.overview.rules import Announcement

MOST = 1_000_000


class Reports(Repository):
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


class Acknowledgements(Repository):
    """One acknowledgement for each person and announcement."""

    def ask(self, announcement_id: int, *, asks: bool) -> bool:
        """Put the button under an announcement or take it away; False when nothing changed."""
        return self._sql.change("ask_to_acknowledge", id=announcement_id, asks=asks) > 0

    def was_for(self, announcement_id: int, person_id: int) -> bool:
        """Tell whether an announcement was sent to a person, or is on its way."""
        values = {"about": str(announcement_id), "person_id": person_id}
        return self._sql.value("was_addressed", **values) is not None

    def record(self, announcement_id: int, person_id: int, now: datetime) -> bool:
        """Record that a person has read it; False the second time.

        So it has arrived, and is not sent again.
        """
        values = {"announcement_id": announcement_id, "person_id": person_id}
        if not self._sql.change("acknowledge", **values, at=now):
            return False
        self._sql.change("arrived_after_all", **values, now=now)
        return True

    def find(self, announcement_id: int, person_id: int) -> datetime | None:
        """Return when a person acknowledged it, or None."""
        values = {"announcement_id": announcement_id, "person_id": person_id}
        return maybe_instant(self._sql.value("when_acknowledged", **values))

    def list_silent(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Unreached]:
        """Return a page of the organisations that have not acknowledged it, by name."""
        rows = self._sql.all("list_uninformed", id=announcement_id, many=many, skipped=skipped)
        return [Unreached(row["id"], row["short_name"], row["source"]) for row in rows]

    def list_to_remind(self, announcement_id: int, *, person_id: int = 0) -> list[Reader]:
        """Return everybody whose organisation still owes an acknowledgement, or one of them."""
        which = {"id": announcement_id, "person_id": person_id}
        return self._sql.list_of("list_to_acknowledge", reader, **which)

    def list_owed(self, person_id: int) -> list[int]:
        """Return the announcements that a person's organisation waits to have acknowledged."""
        rows = self._sql.all("list_unacknowledged_by", person_id=person_id)
        return [row["id"] for row in rows if self.list_to_remind(row["id"], person_id=person_id)]
