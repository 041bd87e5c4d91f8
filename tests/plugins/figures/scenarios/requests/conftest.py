"""A cluster with three voters, an observer and two columns by year."""

from __future__ import annotations

import pytest

from tests.plugins.figures.steps import set_up_figures
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_figures(world)
    return world
