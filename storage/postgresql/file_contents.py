"""The bytes of stored files in the cluster's schema."""

from __future__ import annotations

from storage.file_contents import FileContents
from storage.postgresql.adapter import Adapter, Location, connect
from storage.store import Store

_UPSERT = """
INSERT INTO file_contents (sha256, content) VALUES (:digest, :content)
ON CONFLICT (sha256) DO UPDATE SET content = excluded.content
WHERE file_contents.content <> excluded.content
"""


class PostgresContents(FileContents):
    """Reads and writes on a connection of their own, so that a large file delays nobody else.

    The methods raise DatabaseUnavailableError if the server cannot be reached.
    """

    def __init__(self, location: Location) -> None:
        self._location = location

    def write(self, digest: str, content: bytes) -> None:
        with connect(self._location) as connection:
            write_content(connection, digest, content)

    def list_digests(self) -> list[str]:
        with connect(self._location) as connection:
            return list_digests(connection)

    def delete(self, store: Store, digest: str, /) -> None:
        store.sql.change_unnamed("DELETE FROM file_contents WHERE sha256 = :digest", digest=digest)

    def _load(self, digest: str) -> bytes | None:
        with connect(self._location) as connection:
            return read_content(connection, digest)


def write_content(connection: Adapter, digest: str, content: bytes) -> None:
    connection.execute(_UPSERT, {"digest": digest, "content": content})


def list_digests(connection: Adapter) -> list[str]:
    return [row[0] for row in connection.execute("SELECT sha256 FROM file_contents ORDER BY 1")]


def read_content(connection: Adapter, digest: str) -> bytes | None:
    """Return a content without verifying it. Binary transfer halves its size."""
    select = "SELECT content FROM file_contents WHERE sha256 = $1"
    with connection.translate_errors():
        row = connection.driver.execute(select, [digest], binary=True).fetchone()
    return row[0] if row else None
