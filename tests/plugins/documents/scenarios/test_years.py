"""Its pages do not work harder as the years go by."""

from __future__ import annotations

import pytest

from tests.support.statements import count_statements
from tests.support.world import World
from tests.support.yearly_growth import add_first_year, find_growth


@pytest.fixture
async def cluster(world: World) -> World:
    return await add_first_year(world)


async def test_statements_do_not_grow_with_the_years(cluster: World) -> None:
    paths = ("/documents",)
    growth = await find_growth(cluster, count_statements, paths, ("/documents",))
    assert growth == {}
