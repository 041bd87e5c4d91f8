"""Takes a cluster back to an earlier moment, many times as quickly as a `Snapshot`."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Self

from storage.sqlite import open_migrated
from tests.support.world import World, _read_stored_files, _write_stored_files

_CONNECTION_ATTRIBUTES = ("_writer", "_reader", "_write_store", "_read_store")


@dataclass(frozen=True)
class Checkpoint:
    """The database, the stored files and the time. The chats keep their later messages."""

    world: World
    database_copy: Path
    files: dict[Path, bytes]
    time: datetime
    message_ids: list[int]
    """Those of the chats' messages that were not deleted."""

    @classmethod
    async def save(cls, world: World) -> Self:
        assert await world.app.database.truncate_wal()
        path = world.settings.database_path
        copy = shutil.copyfile(path, path.with_name("checkpoint"))
        messages = world.telegram.data.messages
        message_ids = [id_ for id_, message in messages.items() if not message.deleted]
        files = _read_stored_files(world.settings.data_dir)
        return cls(world, copy, files, world.clock.now(), message_ids)

    async def restore(self) -> None:
        world, folder = self.world, self.world.settings.data_dir
        database, path = world.app.database, world.settings.database_path
        await database.close()
        shutil.copyfile(self.database_copy, path)
        reopened = await open_migrated(path)
        for name in _CONNECTION_ATTRIBUTES:
            setattr(database, name, getattr(reopened, name))
        await database.disable_fsync()
        await database.read(world.app.context.cluster.load)
        lost = {name: each for name, each in self.files.items() if not (folder / name).exists()}
        _write_stored_files(folder, lost)
        for message_id in self.message_ids:  # the restored cards expect to find them
            world.telegram.data.messages[message_id].deleted = False
        # The guard against a second tap has a clock that must not go back.
        world.telegram.seconds_looked += (world.clock.now() - self.time).total_seconds() + 60
        world.clock.current_time = self.time
        world.app.mailer.emails.clear()
