"""Creates test databases from a template that is migrated once per process."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from storage.database import Database
from storage.migrate import migrate
from storage.sqlite import open_database


async def open_test_database(path: Path) -> Database:
    """Open the database at `path`, first creating an empty one if there is none."""
    if not path.exists():
        path.write_bytes(_empty_database_bytes())
    return await open_database(path)


@cache
def _empty_database_bytes() -> bytes:
    with TemporaryDirectory() as folder:
        path = Path(folder) / "veche.db"
        migrate(path)
        return path.read_bytes()
