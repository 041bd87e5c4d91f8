"""Repositories for the delivery reports and acknowledgements of announcements."""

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
    """Who received an announcement, and who was notified outside the bot."""

    def list_copies(self, announcement: Announcement) -> list[Copy]:
        """Return each recipient's status, ordered by organisation name.

        An addressed organisation without any recipient gets one NO_RECIPIENT entry.
        """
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
        """Return a page of addressed organisations with no delivered or queued copy, by name."""
        rows = self._rows(announcement, many=many, skipped=skipped)
        return [_unreached(row) for row in rows]

    def list_holders(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Holder]:
        """Return a page of the recipients whose copy could not be corrected or withdrawn."""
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
        """Record how an organisation was notified outside the bot; False if already recorded."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("note_told", **values, source=source, at=now, by_person_id=by) > 0


def _copy(row: Any) -> Copy:  # noqa: ANN401 - database rows are untyped
    return record(
        Copy,
        row,
        organisation=row["short_name"],
        person=row["name"],
        fate=fate(row["state"], row["why"], maybe=row["maybe"]),
        at=maybe_instant(row["settled_at"]),
        told=_told(row),
    )


def _missing(row: Any) -> Copy:  # noqa: ANN401 - database rows are untyped
    return Copy(row["short_name"], "", Fate.NOBODY, told=_told(row))


def _unreached(row: Any) -> Unreached:  # noqa: ANN401 - database rows are untyped
    return Unreached(row["id"], row["short_name"], row["source"] or "")


def _told(row: Any) -> Told | None:  # noqa: ANN401 - database rows are untyped
    return record(Told, row, at=instant(row["told_at"])) if row["source"] else None


class Acknowledgements(Repository):
    """Read confirmations, at most one per person and announcement."""

    def ask(self, announcement_id: int, *, asks: bool) -> bool:
        """Set whether recipients must acknowledge; return False if unchanged or not a draft."""
        return self._sql.change("ask_to_acknowledge", id=announcement_id, asks=asks) > 0

    def was_for(self, announcement_id: int, person_id: int) -> bool:
        """Return whether a copy was queued for the person and not cancelled before sending."""
        values = {"about": str(announcement_id), "person_id": person_id}
        return self._sql.value("was_addressed", **values) is not None

    def record(self, announcement_id: int, person_id: int, now: datetime) -> bool:
        """Record that the person has read the announcement; return False if already recorded.

        A delivery with an unknown outcome is marked as sent, so that it is not repeated.
        """
        values = {"announcement_id": announcement_id, "person_id": person_id}
        if not self._sql.change("acknowledge", **values, at=now):
            return False
        self._sql.change("arrived_after_all", **values, now=now)
        return True

    def find(self, announcement_id: int, person_id: int) -> datetime | None:
        """Return when the person acknowledged the announcement, or None."""
        values = {"announcement_id": announcement_id, "person_id": person_id}
        return maybe_instant(self._sql.value("when_acknowledged", **values))

    def list_silent(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Unreached]:
        """Return a page of recipient organisations in which nobody has acknowledged, by name."""
        rows = self._sql.all("list_uninformed", id=announcement_id, many=many, skipped=skipped)
        return [Unreached(row["id"], row["short_name"], row["source"]) for row in rows]

    def list_to_remind(self, announcement_id: int, *, person_id: int = 0) -> list[Reader]:
        """Return reachable recipients whose organisation has yet to acknowledge.

        Organisations notified outside the bot are skipped. A non-zero `person_id` limits the result
        to that person.
        """
        which = {"id": announcement_id, "person_id": person_id}
        return self._sql.list_of("list_to_acknowledge", reader, **which)

    def list_owed(self, person_id: int) -> list[int]:
        """Return announcements that the person got and their organisation must acknowledge."""
        rows = self._sql.all("list_unacknowledged_by", person_id=person_id)
        return [row["id"] for row in rows if self.list_to_remind(row["id"], person_id=person_id)]
