"""An empty database: its file is made once, since every migration takes its time."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from storage.database import Database, open_database
from storage.migrations.migrate import migrate


async def open_empty(path: Path) -> Database:
    """Open a new database of the newest schema, or the one that is there."""
    if not path.exists():
        path.write_bytes(_newest())
    return await open_database(path)


@cache
def _newest() -> bytes:
    with TemporaryDirectory() as folder:
        path = Path(folder) / "veche.db"
        migrate(path)
        return path.read_bytes()
