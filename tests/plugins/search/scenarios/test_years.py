"""Its pages do not work harder as the years go by."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.statements import count_rows, count_statements
from tests.support.world import World
from tests.support.yearly_growth import add_first_year, find_growth


@pytest.fixture
async def cluster(world: World) -> World:
    return await add_first_year(world)


async def test_statements_do_not_grow_with_the_years(cluster: World) -> None:
    paths = ("/search?q=стерилизация",)
    growth = await find_growth(
        cluster, count_statements, paths, ("стерилизация", "когда собрание?"), ru("inbox-search")
    )
    assert growth == {}


async def test_a_search_loads_no_whole_records_that_it_does_not_show(cluster: World) -> None:
    growth = await find_growth(cluster, count_rows, ("/search?q=нигденевстречается",), ())
    whole_records = {"list_decisions", "list_ballots_of_decisions", "list_action_items_among"}
    for name, queries in growth.items():
        assert whole_records.isdisjoint(queries), name
