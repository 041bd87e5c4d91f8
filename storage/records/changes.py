"""The history of all records. Unlike the journal, its values can be erased."""

from __future__ import annotations

import json
from collections.abc import Iterable
from datetime import datetime

from bot.framework.records.models import Action, Change, Edit, Subject
from storage.sql import Repository


class ChangeRepository(Repository):
    def add(
        self,
        subject: Subject,
        action: Action,
        author_id: int | None,
        now: datetime,
        *,
        field: str | None = None,
        old_value: str | None = None,
        new_value: str | None = None,
        needs_notice: bool = False,
    ) -> None:
        """Add an entry. With `needs_notice`, `take_to_tell` returns it once."""
        self._sql.change(
            "insert_change",
            **subject._asdict(),
            action=action,
            author_id=author_id,
            at=now,
            field=field,
            old_value=old_value,
            new_value=new_value,
            needs_notice=int(needs_notice),
        )

    def add_edits(self, edits: Iterable[Edit], author_id: int, now: datetime) -> None:
        """Add many edits, of which nobody is told, with one statement."""
        rows = []
        for edit in edits:
            values = {"field": edit.field, "old": edit.old_value, "new": edit.new_value}
            rows.append({**edit.subject._asdict(), **values})
        self._sql.change("insert_edits", edits=json.dumps(rows), author_id=author_id, at=now)

    def list_for(self, subject: Subject) -> list[Change]:
        """Return a record's history, newest first."""
        return self._sql.list_of("list_changes", Change, **subject._asdict())

    def find(self, subject: Subject, action: Action) -> Change | None:
        """Return the entry of a record's creation, cancellation or deletion."""
        return self._sql.find("find_change", Change, **subject._asdict(), action=action)

    def find_last_author_id(self, subject: Subject) -> int | None:
        """Return who wrote or last edited a record, by the id that the person has now."""
        author_id: int | None = self._sql.value("find_last_author", **subject._asdict())
        return author_id

    def list_to_tell(self, subject: Subject) -> list[Change]:
        """Return the edits that recipients have yet to hear of, oldest first."""
        return self._sql.list_of("list_changes_to_tell", Change, **subject._asdict())

    def take_to_tell(self, subject: Subject) -> list[Change]:
        """Return the edits that recipients have yet to hear of, oldest first, and mark them.

        The next call does not return them again, so the caller must queue the message about them.
        """
        changes = self.list_to_tell(subject)
        self._sql.change("mark_changes_told", **subject._asdict())
        return changes

    def undo_cancellation(self, subject: Subject) -> None:
        """Remove the cancellation from a record's history, so that it can be edited again."""
        self._sql.change("delete_cancellation", **subject._asdict())

    def erase_values(self, subject: Subject) -> None:
        """Erase the values of all edits. Who changed which field, and when, remains."""
        self._sql.change("erase_change_values", **subject._asdict())
