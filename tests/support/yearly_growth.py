"""Measures how much harder pages work after another year."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from contextlib import AbstractContextManager

from tests.support.snapshots import cached_step
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World
from tests.support.years import add_years

MEMBER = 502


Counting = Callable[[], AbstractContextManager[Counter[str]]]


async def measure(
    world: World,
    counting: Counting,
    paths: tuple[str, ...],
    texts: tuple[str, ...],
    label: str = "",
) -> dict[str, Counter[str]]:
    """Return the counts of each page of the website and each text in the chat, for both roles.

    `label` is that of a button to press after each text.
    """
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
                if label:
                    await world.presses(person, label)
    return counts


async def find_growth(
    world: World,
    counting: Counting,
    paths: tuple[str, ...],
    texts: tuple[str, ...],
    label: str = "",
) -> dict[str, Counter[str]]:
    """Return by how much each query's count has risen after another year."""
    await measure(world, counting, (), ("/menu",))  # the first message does some one-off work
    before = await measure(world, counting, paths, texts, label)
    await add_years(world, range(1, 2), organiser=ORGANISER, chair=MEMBER)
    after = await measure(world, counting, paths, texts, label)
    return {name: growth for name in after if (growth := after[name] - before[name])}


@cached_step
async def add_first_year(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    await add_years(world, range(1), organiser=ORGANISER, chair=MEMBER)
    return world
