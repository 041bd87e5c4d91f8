"""Everyday pages do not work harder as the years go by."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from contextlib import AbstractContextManager

import pytest

from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.statements import count_rows, count_statements
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World
from tests.support.years import add_years

MEMBER = 502
EVERYDAY = ("/", "/help", "/tasks")
COMMANDS = ("/menu", "/help", "/desk")
LISTS = ("/announcements", "/meetings", "/ballots", "/documents", "/participants", "/roadmap")

Counting = Callable[[], AbstractContextManager[Counter[str]]]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    await add_years(world, range(1), organiser=ORGANISER, chair=MEMBER)
    return world


async def measure(
    world: World, counting: Counting, paths: tuple[str, ...], texts: tuple[str, ...]
) -> dict[str, Counter[str]]:
    """Return the counts of each page of the website and each text in the chat, for both roles."""
    counts = {}
    for person in (MEMBER, ORGANISER):
        browser = await telegram_user_browser(world, person)
        for path in paths:
            with counting() as counts[f"{person} opens {path}"]:
                await browser.opens(path)
        for text in texts:
            world.clock.tick(minutes=3)
            await world.settle()
            with counting() as counts[f"{person} types {text}"]:
                await world.says(person, text)
                if not text.startswith("/"):
                    await world.presses(person, ru("inbox-search"))
    return counts


async def find_growth(
    world: World, counting: Counting, paths: tuple[str, ...], texts: tuple[str, ...]
) -> dict[str, Counter[str]]:
    """Return by how much each query's count has risen after another year."""
    await measure(world, counting, (), ("/menu",))  # the first message does some one-off work
    before = await measure(world, counting, paths, texts)
    await add_years(world, range(1, 2), organiser=ORGANISER, chair=MEMBER)
    after = await measure(world, counting, paths, texts)
    return {name: growth for name in after if (growth := after[name] - before[name])}


async def test_statements_do_not_grow_with_the_years(cluster: World) -> None:
    others = ("/minutes", "/decisions", "/polls", "/connectedness", "/needs", "/bodies/1")
    paths = (*EVERYDAY, *LISTS, *others, "/action-items", "/search?q=стерилизация")
    texts = (*COMMANDS, *LISTS, "стерилизация", "когда собрание?")
    assert await find_growth(cluster, count_statements, paths, texts) == {}


async def test_pages_load_no_rows_of_the_past_that_they_do_not_show(cluster: World) -> None:
    lists = ("/decisions", "/action-items", "/search?q=нигденевстречается")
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
