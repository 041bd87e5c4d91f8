"""The items of the inbox and their answers."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime

from bot.features.inbox.models import HELD_TTL, InboxAnswer, InboxItem
from storage.files import FileRepository
from storage.sql import Repository

MAX_LISTED_ITEMS = 500


class InboxRepository(Repository):
    def save(self, item: InboxItem) -> InboxItem:
        """Insert an item without an id, or overwrite one; return it as stored."""
        params = asdict(item) | {"is_unverified": int(item.is_unverified)}
        if not item.id:
            params["id"] = self._sql.value("insert_inbox_item", **params)
        self._sql.change("update_inbox_item", **params)
        return self._sql.get("find_inbox_item", InboxItem, "button-expired", id=params["id"])

    def find(self, item_id: int) -> InboxItem | None:
        return self._sql.find("find_inbox_item", InboxItem, id=item_id)

    def find_latest(self, person_id: int) -> InboxItem | None:
        """Return the item that a person last added to or sent."""
        return self._sql.find("find_latest_inbox_item", InboxItem, person_id=person_id)

    def list_sent(self) -> list[InboxItem]:
        """Return the open items, oldest first, and then the latest closed ones, newest first."""
        open_items = self._sql.list_of("list_open_inbox_items", InboxItem)
        closed = self._sql.list_of("list_closed_inbox_items", InboxItem, limit=MAX_LISTED_ITEMS)
        return open_items + closed

    def find_oldest_open(self) -> InboxItem | None:
        return self._sql.find("find_oldest_open_inbox_item", InboxItem)

    def count_open(self) -> int:
        return int(self._sql.value("count_open_inbox_items"))

    def has_email(self, person_id: int, message_id: str) -> bool:
        """Return whether the person's email with this Message-ID is in the inbox."""
        rows = self._sql.all("list_inbox_email_ids", person_id=person_id)
        stored_id = message_id or "-"  # how an email without an id is stored
        return any(stored_id in row["email_ids"].split() for row in rows)

    def lacks_file(self, reference: str) -> bool:
        """Return whether an item or an answer refers to a file that is not saved yet."""
        return bool(self._sql.value("is_inbox_file_unsaved", reference=reference))

    def delete(self, item_id: int) -> None:
        """Delete an item together with its answers."""
        self._sql.change("delete_inbox_item", id=item_id)

    def delete_expired(self, now: datetime) -> None:
        """Delete, with their files, the held items that were never sent."""
        rows = self._sql.all("list_expired_inbox_items", before=now - HELD_TTL)
        references: list[str] = []
        for row in rows:
            self.delete(row["id"])
            references += row["files"].split()
        FileRepository(self._sql).delete_unused(references)

    def add_answer(self, item_id: int, author_id: int, html: str, files: str, at: datetime) -> int:
        params = {"item_id": item_id, "author_id": author_id, "html": html, "files": files}
        return int(self._sql.value("insert_inbox_answer", **params, sent_at=at))

    def update_answer(self, answer_id: int, author_id: int, html: str, files: str) -> None:
        self._sql.change(
            "update_inbox_answer", id=answer_id, author_id=author_id, html=html, files=files
        )

    def delete_answer(self, answer_id: int) -> None:
        self._sql.change("delete_inbox_answer", id=answer_id)

    def find_answer(self, answer_id: int) -> InboxAnswer | None:
        return self._sql.find("find_inbox_answer", InboxAnswer, id=answer_id)

    def list_answers(self, item_id: int) -> list[InboxAnswer]:
        return self._sql.list_of("list_inbox_answers", InboxAnswer, item_id=item_id)
