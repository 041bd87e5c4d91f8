"""All pages and some searches with five years of data, against the same in the demo."""

from __future__ import annotations

import math
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx

from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.bench.effort import Effort
from tests.bench.pages import time_page
from tests.bench.results import Pair, Result, compare
from tests.support.demo import open_demo
from tests.support.web_client import FakeMailer, WebClient, telegram_user_browser
from tests.support.world import World
from tests.support.years import add_years

YEARS = 5
SAMPLES = 5
"""Of each page. The fastest counts, since other processes only add to the time."""
SEARCHES = (
    "стерилизация",
    "стерелизация",
    "нигденевстречается",
    "протокол № 8 за 2022 год",
    "когда собрание?",
    "У меня вопрос по бюджету и поставке медицинских изделий к следующему собранию",
)
"""A common word, a typo, a word that is nowhere, a citation, a section and a sentence."""
CARDS = (
    *("/participants/2", "/participants/2/links", "/bodies/1", "/bodies/1/meetings"),
    *("/meetings/1", "/minutes/1", "/ballots/1", "/decisions/1", "/documents/1"),
)
DATA_EXPORT = "/my-data"
"""Not measured: it makes a file of every record that names the user, so it must grow with them."""


async def measure(effort: Effort) -> list[Result]:
    member = load_participants()[1].person
    with TemporaryDirectory() as old_folder, TemporaryDirectory() as demo_folder:
        async with open_demo(Path(old_folder)) as old:
            settings = old.settings.model_copy(update={"data_dir": Path(demo_folder)})
            demo = await World.open(settings, mail=FakeMailer())
            try:
                await demo.restore_snapshot(await old.take_snapshot())
                await add_years(old, range(YEARS), organiser=ORGANISERS[0], chair=member)
                times = await _time_pages(old, demo, member, effort.scale(SAMPLES))
            finally:
                await demo.close()
    with_years, without = zip(*times.values(), strict=True)
    sums = (sum(with_years), sum(without))
    most_grown = max(times, key=lambda name: times[name][0] / times[name][1])
    return [
        compare("years.growth", [sums], "ms", against="the demo", goal=3),
        compare("years.worst_page", [times[most_grown]], "ms", against=f"the demo, {most_grown}"),
    ]


def _list_paths(world: World) -> list[str]:
    """Return every page without a parameter, some cards and the searches."""
    routes = world.app.context.features.routes
    pages = {route.path for route in routes if route.path and "{}" not in route.path}
    return [*sorted(pages - {DATA_EXPORT}), *CARDS, *(f"/search?q={text}" for text in SEARCHES)]


async def _time_pages(old: World, demo: World, member: int, samples: int) -> dict[str, Pair]:
    """Return each page's times in both clusters, and name the slowest pages on stderr."""
    pages: list[tuple[str, str, list[WebClient]]] = []
    for role, account in (("member", member), ("organiser", ORGANISERS[0])):
        browsers = [await telegram_user_browser(world, account) for world in (old, demo)]
        for path in _list_paths(old):
            response = await browsers[0].client.get(path)
            if response.status_code in {httpx.codes.FORBIDDEN, httpx.codes.NOT_FOUND}:
                assert role == "member" or path not in CARDS, path
            else:
                pages.append((f"{role} {path}", path, browsers))
    times = {name: (math.inf, math.inf) for name, _, _ in pages}
    for _ in range(samples):  # in rounds, so that a busy moment does not spoil all of one page
        for name, path, browsers in pages:
            with_years, without = [await time_page(each.client, path) for each in browsers]
            best_with_years, best_without = times[name]
            times[name] = (min(best_with_years, with_years), min(best_without, without))
    for name, (with_years, without) in sorted(times.items(), key=lambda item: item[1])[-10:]:
        print(f"{with_years:.0f} ms, {without:.0f} ms in the demo: {name}", file=sys.stderr)
    return times
