"""The stand-in kept in one SQLite file, so that the demo survives a restart."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from pathlib import Path

from pydantic import TypeAdapter

from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.models import World
from bot.threads import run_in_thread

SECONDS_BETWEEN_SAVES = 2.0
NUMBERS_SKIPPED_ON_LOAD = 1000
NUMBERS_THAT_THE_BOT_KEEPS = frozenset({"update", "message", "press", "file"})
_WORLD = TypeAdapter(World)
_TABLES = """
CREATE TABLE IF NOT EXISTS world (id INTEGER PRIMARY KEY CHECK (id = 1), state TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS files (file_id TEXT PRIMARY KEY, content BLOB NOT NULL);
"""


class Kept:
    def __init__(self, path: Path, telegram: Telegram) -> None:
        self._path = path
        self._telegram = telegram
        self._saved_revision = -1

    def load(self) -> bool:
        """Load what was saved; False when there is nothing.

        Numbers jump ahead: those used after the last save must not be used again, or the bot would
        take new updates for old ones.
        """
        if not self._path.exists():
            return False
        with closing(self._connect()) as connection:
            row = connection.execute("SELECT state FROM world").fetchone()
            contents = dict(connection.execute("SELECT file_id, content FROM files").fetchall())
        if row is None:
            return False
        world = _WORLD.validate_json(row[0])
        for key, stored in world.files.items():
            stored.content = contents[key]
        for counter in NUMBERS_THAT_THE_BOT_KEEPS & world.counters.keys():
            world.counters[counter] += NUMBERS_SKIPPED_ON_LOAD
        self._telegram.world = world
        self._telegram.changed("people")
        return True

    def save(self) -> None:
        """Write the world if it has changed."""
        if self._telegram.revision != self._saved_revision:
            self._saved_revision = self._telegram.revision
            self._write(*self._snapshot())

    async def keep_saving(self) -> None:
        """Save every few seconds, and once more when cancelled."""
        try:
            while True:
                await asyncio.sleep(SECONDS_BETWEEN_SAVES)
                if self._telegram.revision != self._saved_revision:
                    self._saved_revision = self._telegram.revision
                    await run_in_thread(self._write, *self._snapshot())
        finally:
            self.save()

    def _snapshot(self) -> tuple[str, dict[str, bytes]]:
        world = self._telegram.world
        contents = {file.file_id: file.content for file in world.files.values()}
        without_contents = {"files": {"__all__": {"content"}}}
        return _WORLD.dump_json(world, exclude=without_contents).decode(), contents

    def _write(self, state: str, contents: dict[str, bytes]) -> None:
        with closing(self._connect()) as connection, connection:
            known = {row[0] for row in connection.execute("SELECT file_id FROM files")}
            new = [(key, content) for key, content in contents.items() if key not in known]
            connection.executemany("INSERT INTO files VALUES (?, ?)", new)
            connection.execute("INSERT OR REPLACE INTO world VALUES (1, ?)", (state,))

    def _connect(self) -> sqlite3.Connection:
        self._path.parent.mkdir(parents=True, exist_ok=True)
        connection = sqlite3.connect(self._path)
        connection.executescript(_TABLES)
        return connection
