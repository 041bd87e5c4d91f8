"""Saves the fake Telegram to a SQLite file so that the demo survives a restart."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from pathlib import Path

from pydantic import TypeAdapter

from bot.lib.threads import run_in_thread
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import TelegramData

SAVE_INTERVAL_SECONDS = 2.0
IDS_SKIPPED_ON_LOAD = 1000
COUNTERS_SEEN_BY_BOT = frozenset({"update", "message", "press", "file"})
_DATA_ADAPTER = TypeAdapter(TelegramData)
_SCHEMA = """
CREATE TABLE IF NOT EXISTS telegram (id INTEGER PRIMARY KEY CHECK (id = 1), state TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS files (file_id TEXT PRIMARY KEY, content BLOB NOT NULL);
"""


class TelegramPersistence:
    def __init__(self, path: Path, telegram: FakeTelegram) -> None:
        self._path = path
        self._telegram = telegram
        self._saved_revision = -1

    def load(self) -> bool:
        """Restore the saved state; return False if there is none.

        Id counters skip ahead: if ids issued after the last save were reused, the bot would treat
        new updates as duplicates.
        """
        if not self._path.exists():
            return False
        with closing(self._connect()) as connection:
            row = connection.execute("SELECT CAST(state AS BLOB) FROM telegram").fetchone()
            contents = dict(connection.execute("SELECT file_id, content FROM files").fetchall())
        if row is None:
            return False
        data = _DATA_ADAPTER.validate_json(row[0])
        for file_id, stored in data.files.items():
            stored.content = contents[file_id]
        for counter in COUNTERS_SEEN_BY_BOT & data.counters.keys():
            data.counters[counter] += IDS_SKIPPED_ON_LOAD
        self._telegram.data = data
        self._telegram.notify_change("people")
        return True

    def save(self) -> None:
        """Write the state to disk if it has changed since the last save."""
        if self._telegram.revision != self._saved_revision:
            self._saved_revision = self._telegram.revision
            self._write(*self._snapshot())

    async def autosave(self) -> None:
        """Save changes every two seconds, and once more when cancelled."""
        try:
            while True:
                await asyncio.sleep(SAVE_INTERVAL_SECONDS)
                if self._telegram.revision != self._saved_revision:
                    self._saved_revision = self._telegram.revision
                    await run_in_thread(self._write, *self._snapshot())
        finally:
            self.save()

    def _snapshot(self) -> tuple[bytes, dict[str, bytes]]:
        """Return the state as UTF-8 JSON, and the contents of the files by their ids.

        The JSON takes megabytes, so it stays bytes and is never decoded to a string.
        """
        data = self._telegram.data
        contents = {file.file_id: file.content for file in data.files.values()}
        without_contents = {"files": {"__all__": {"content"}}}
        return _DATA_ADAPTER.dump_json(data, exclude=without_contents), contents

    def _write(self, state: bytes, contents: dict[str, bytes]) -> None:
        with closing(self._connect()) as connection, connection:
            saved_ids = {row[0] for row in connection.execute("SELECT file_id FROM files")}
            for file_id, content in contents.items():
                if file_id not in saved_ids:
                    connection.execute("INSERT INTO files VALUES (?, ?)", (file_id, content))
            connection.execute(
                "INSERT OR REPLACE INTO telegram VALUES (1, CAST(? AS TEXT))", (state,)
            )

    def _connect(self) -> sqlite3.Connection:
        self._path.parent.mkdir(parents=True, exist_ok=True)
        connection = sqlite3.connect(self._path)
        connection.executescript(_SCHEMA)
        return connection
