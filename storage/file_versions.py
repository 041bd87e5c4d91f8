"""Numbered versions of a file, for meeting materials and documents alike."""

from __future__ import annotations

from datetime import datetime

from storage.sql import Repository


class FileVersionRepository(Repository):
    """The table `material_editions`. A document is a row of `materials` without a meeting."""

    def add(
        self,
        material_id: int,
        reference: str,
        *,
        note: str,
        actor_id: int,
        now: datetime,
        announced_at: datetime | None = None,
    ) -> int:
        """Add the next version and return its number, from 1. Earlier versions are kept.

        The file becomes shared, so it survives the erasure of its uploader's data.
        """
        self._sql.change("clear_file_owner", reference=reference)
        params = {"note": note, "by": actor_id, "at": now, "told_at": announced_at}
        edition: int = self._sql.value(
            "insert_file_version", material_id=material_id, reference=reference, **params
        )
        return edition
