"""The cluster of the road map's scenarios."""

from __future__ import annotations

import pytest

from tests.support.steps.voters import add_voters
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """Three organisations on Monday, 2 March 2026; see `steps.roadmap.OWNER`."""
    await add_voters(world, 2, 3, 4)
    return world
