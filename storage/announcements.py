"""Announcements, with the organisations and group chats that each is for."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Sequence
from dataclasses import asdict

from bot.features.announcements.models import Announcement, Headline
from bot.features.announcements.rules import find_subject
from bot.framework.records.models import SearchEntry, Void
from bot.lib.parsing.rich_text import strip_html
from storage.sql import Repository, from_micros, from_optional_micros, from_row


class AnnouncementRepository(Repository):
    def add(self, announcement: Announcement) -> int:
        """Insert a row with the required columns and return its id; `update` stores the rest."""
        params = {"html": announcement.html, "send_at": announcement.send_at}
        return int(self._sql.value("insert_announcement", **params))

    def update(self, announcement: Announcement) -> None:
        """Overwrite an announcement and its groups; `replace_recipients` stores the ticked."""
        params = asdict(announcement)
        del params["ticked_ids"]
        group_ids = json.dumps(params.pop("group_ids"))
        self._sql.change("update_announcement", **params)
        self._sql.change("delete_announcement_groups", id=announcement.id)
        self._sql.change("insert_announcement_groups", id=announcement.id, ids=group_ids)

    def replace_recipients(self, announcement_id: int, organisation_ids: Sequence[int]) -> None:
        ids = json.dumps(organisation_ids)
        self._sql.change("delete_announcement_organisations", id=announcement_id)
        self._sql.change("insert_announcement_organisations", id=announcement_id, ids=ids)

    def list_recipient_ids(self, announcement_id: int) -> tuple[int, ...]:
        """Return the ticked organisations or, once it is sent, its body's members at that time."""
        ids = self._sql.value("list_announcement_organisations", id=announcement_id)
        return tuple(sorted(json.loads(ids)))

    def delete(self, announcement_id: int) -> None:
        self._sql.change("delete_announcement_organisations", id=announcement_id)
        self._sql.change("delete_announcement_groups", id=announcement_id)
        self._sql.change("delete_announcement", id=announcement_id)

    def find(self, announcement_id: int) -> Announcement | None:
        row = self._sql.one("find_announcement", id=announcement_id)
        if row is None:
            return None
        ticked_ids: tuple[int, ...] = ()
        if row["body_id"] is None:
            ticked_ids = self.list_recipient_ids(announcement_id)
        groups = self._sql.all("list_announcement_groups", id=announcement_id)
        return from_row(
            Announcement,
            row,
            ticked_ids=ticked_ids,
            acknowledge_by=from_optional_micros(row["due_at"]),
            group_ids=tuple(group["group_chat_id"] for group in groups),
        )

    def list_all(self) -> list[Headline]:
        """Return the scheduled announcements, then the others, newest first."""
        return self._sql.list_of("list_announcements", Headline)

    def list_unsent(self) -> list[Headline]:
        """Return the scheduled and the held announcements, the earliest first."""
        return self._sql.list_of("list_unsent_announcements", Headline)

    def list_sent_to(self, organisation_ids: Sequence[int]) -> list[Headline]:
        """Return what these organisations may read, except what was cancelled, newest first."""
        ids = json.dumps(organisation_ids)
        return self._sql.list_of("list_announcements_sent_to", Headline, ids=ids)

    def list_search_entries(
        self, own_ids: Collection[int], *, is_staff: bool
    ) -> Iterator[SearchEntry]:
        """Yield the announcements that a user may read. `own_ids` are their organisations."""
        rows = self._sql.all(
            "list_searched_announcements", ids=json.dumps(list(own_ids)), is_staff=int(is_staff)
        )
        for announcement_id, at, typed_subject, html, void in rows:
            subject = find_subject(typed_subject, html).subject
            yield SearchEntry(
                announcement_id,
                subject,
                [strip_html(html)],
                from_micros(at),
                number=announcement_id,
                void=Void.from_column(void),
            )
