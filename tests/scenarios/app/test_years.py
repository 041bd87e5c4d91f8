"""Everyday pages do not work harder as the years go by."""

from __future__ import annotations

import pytest

from tests.support.statements import count_rows, count_statements
from tests.support.users import ORGANISER
from tests.support.world import World
from tests.support.yearly_growth import MEMBER, add_first_year, find_growth

EVERYDAY = ("/", "/help", "/tasks")
COMMANDS = ("/menu", "/help", "/desk")
LISTS = ("/announcements", "/meetings", "/ballots", "/participants", "/roadmap")


@pytest.fixture
async def cluster(world: World) -> World:
    return await add_first_year(world)


async def test_statements_do_not_grow_with_the_years(cluster: World) -> None:
    others = ("/minutes", "/decisions", "/bodies/1")
    paths = (*EVERYDAY, *LISTS, *others, "/action-items")
    texts = (*COMMANDS, *LISTS)
    assert await find_growth(cluster, count_statements, paths, texts) == {}


async def test_pages_load_no_rows_of_the_past_that_they_do_not_show(cluster: World) -> None:
    lists = ("/decisions", "/action-items")
    growth = await find_growth(cluster, count_rows, (*EVERYDAY, *lists), COMMANDS)
    whole_records = {"list_decisions", "list_ballots_of_decisions", "list_action_items_among"}
    for name, queries in growth.items():
        if name.endswith(lists):
            assert whole_records.isdisjoint(queries), name
        else:
            assert name.endswith("opens /"), queries
            assert set(queries) == {"list_milestones"}, "only the road map's progress counts all"


async def test_a_request_stops_being_a_task_two_months_after_its_deadline(cluster: World) -> None:
    await cluster.execute(
        "UPDATE responses SET due_at = :now WHERE subject_type = 'announcement'",
        now=cluster.clock.now(),
    )
    for days, is_task in ((59, True), (2, False)):
        cluster.clock.tick(days=days)
        for person in (MEMBER, ORGANISER):
            tasks = await cluster.says(person, "/desk")
            assert ("срок прошёл" in tasks.lower()) == is_task
