"""A cluster with two organisations and a connected group."""

from __future__ import annotations

import pytest

from tests.support.steps.announcements import ANNA, BORIS, set_up_audience
from tests.support.steps.groups import connect_group
from tests.support.users import STRANGER
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.fixture
async def group(cluster: World) -> int:
    """The Telegram id of the assembly's group, which also holds an outsider."""
    return await connect_group(cluster, ANNA, BORIS, STRANGER)
