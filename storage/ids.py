"""The highest id that each table has given out. An id is never given out twice."""

from __future__ import annotations

from collections.abc import Mapping

from storage.sql import Repository

_RAISE_LAST_ID = "UPDATE sqlite_sequence SET seq = :id WHERE name = :name AND seq < :id"
_INSERT_LAST_ID = """
INSERT INTO sqlite_sequence (name, seq) SELECT :name, :id
WHERE :name NOT IN (SELECT name FROM sqlite_sequence)
"""


class IdRepository(Repository):
    """Compares the records of two databases, and carries id counters from one to the other."""

    def list_last(self) -> dict[str, int]:
        """Return the highest id by table, even if its row is deleted; unused tables are absent."""
        return dict(self._sql.all("list_last_ids"))

    def list_record_keys(self) -> set[tuple[str, str]]:
        """Return (kind, identity) of each record, by which two copies of a cluster are compared."""
        return {(row[0], row[1]) for row in self._sql.all("list_record_keys")}

    def reserve(self, last_ids: Mapping[str, int]) -> None:
        """Raise each table's counter, so that its new ids exceed the given one.

        This works only on SQLite, which is the format of backups.
        """
        for table, last_id in last_ids.items():
            self._sql.change_unnamed(_RAISE_LAST_ID, name=table, id=last_id)
            self._sql.change_unnamed(_INSERT_LAST_ID, name=table, id=last_id)
