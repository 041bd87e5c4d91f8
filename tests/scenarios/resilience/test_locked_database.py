"""Another program holds the database: nobody is answered, and the operator's monitor is told."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.bot_process import until
from tests.support.world import World

HELD = "another program holds the database"


async def test_a_bot_that_can_answer_nobody_is_not_ready_until_it_can_again(world: World) -> None:
    await enter(world, users.APPLICANT)
    assert HELD not in world.app.readiness_problems()
    with closing(sqlite3.connect(world.settings.database_path, isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        said = asyncio.create_task(world.says(users.APPLICANT, "/menu"))
        await until(lambda: HELD in world.app.readiness_problems())
        other.execute("ROLLBACK")
        assert "Анна" in await said
    assert HELD not in world.app.readiness_problems()
