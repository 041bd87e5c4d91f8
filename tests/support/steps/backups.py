"""Steps that take a backup and restart from it."""

from __future__ import annotations

import asyncio
from pathlib import Path

from bot.app.admin.engine import select_engine
from bot.app.admin.restore import restore_backup
from tests.support.world import World


def take_backup(world: World) -> Path:
    target = world.settings.data_dir / f"{world.clock.now():%H%M%S}.zip"
    return select_engine(world.settings).back_up(target, world.clock.now()).path


async def restart_from_backup(
    world: World, backup: Path, *, is_database_lost: bool = False
) -> World:
    await world.app.close()
    if is_database_lost:
        world.settings.database_path.unlink()
    clock_file = world.settings.data_dir / "clock.txt"
    clock_file.write_text(world.clock.now().isoformat())
    settings = world.settings.model_copy(update={"test_clock_file": clock_file})
    await asyncio.to_thread(restore_backup, settings, backup)
    restored = await World.open(world.settings, clock=world.clock, telegram=world.telegram)
    await restored.settle()
    restored.clock.tick(seconds=10)
    await restored.settle()
    return restored
