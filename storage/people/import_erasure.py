"""Erases uploaded lists of participants. Erasure reaches every table, also a plug-in's."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from storage.files import FileRepository
from storage.sql import Repository

IMPORT_TTL = timedelta(days=7)
IMPORT_TASK_TTL = timedelta(days=180)


class ImportErasure(Repository):
    """Deletes lists, which name many people, with everything that quotes them."""

    def delete_of_person(self, person_id: int) -> None:
        self._delete_copies(self._sql.all("delete_import_of_person", person_id=person_id))

    def delete_expired(self, now: datetime) -> None:
        self._delete_copies(self._sql.all("delete_expired_imports", before=now - IMPORT_TTL))
        self._sql.change("delete_expired_import_tasks", before=now - IMPORT_TASK_TTL)

    def _delete_copies(self, deleted_rows: Sequence[Any]) -> None:
        """Delete what else holds the content of deleted imports: sent previews and the files."""
        for row in deleted_rows:
            self._sql.change("erase_import_previews", person_id=row["sent_by"])
        references = [row["file"] for row in deleted_rows if row["file"]]
        FileRepository(self._sql).delete_unused(references)
