"""A cache of setup steps that never hits fails no other test: it only doubles their cost."""

from __future__ import annotations

import pytest

from tests.support.snapshots import cached_step
from tests.support.world import World, make_settings


async def test_step_runs_once_for_all_new_worlds(tmp_path_factory: pytest.TempPathFactory) -> None:
    runs = []

    @cached_step
    async def step(world: World) -> None:
        runs.append(world)

    for _ in range(2):
        world = await World.open(make_settings(tmp_path_factory.mktemp("world")))
        try:
            await step(world)
        finally:
            await world.close()
    assert len(runs) == 1
