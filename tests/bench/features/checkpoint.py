"""Takes a cluster back to an earlier moment, many times as quickly as a `Snapshot`."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Self

from tests.support.world import World, _read_stored_files, _write_stored_files


@dataclass(frozen=True)
class Checkpoint:
    """The database, the stored files and the time. The chats keep their later messages."""

    world: World
    database: bytes
    files: dict[Path, bytes]
    time: datetime
    message_ids: list[int]
    """Those of the chats' messages that were not deleted."""

    @classmethod
    async def save(cls, world: World) -> Self:
        assert await world.app.database.truncate_wal()
        database = world.settings.database_path.read_bytes()
        messages = world.telegram.data.messages
        message_ids = [id_ for id_, message in messages.items() if not message.deleted]
        files = _read_stored_files(world.settings.data_dir)
        return cls(world, database, files, world.clock.now(), message_ids)

    async def restore(self) -> None:
        world, folder = self.world, self.world.settings.data_dir
        await self._restore_database()
        await world.app.database.read(world.app.context.cluster.load)
        lost = {name: each for name, each in self.files.items() if not (folder / name).exists()}
        _write_stored_files(folder, lost)
        for message_id in self.message_ids:  # the restored cards expect to find them
            world.telegram.data.messages[message_id].deleted = False
        # The guard against a second tap has a clock that must not go back.
        world.telegram.seconds_looked += (world.clock.now() - self.time).total_seconds() + 60
        world.clock.current_time = self.time
        world.app.mailer.emails.clear()

    async def _restore_database(self) -> None:
        """Overwrite the file under the idle connections, which so keep their prepared statements.

        It keeps its length, which the log's index remembers. SQLite ignores the surplus pages.
        """
        database = self.world.app.database
        assert await database.truncate_wal()
        with self.world.settings.database_path.open("r+b") as file:
            file.write(self.database)
        for connection in (database._writer, database._reader):  # drop the cached pages
            await connection.call(partial(connection.raw.executescript, "PRAGMA shrink_memory"))
