"""The slowest page or search with five years of data, against the slowest in the demo."""

from __future__ import annotations

import math
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx

from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.bench.effort import Effort
from tests.bench.results import Result, compare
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
                slowest = await _find_slowest(old, demo, member, effort.scale(SAMPLES))
            finally:
                await demo.close()
    return [compare("years.growth", [slowest], "ms", against="the demo", goal=3)]


def _list_paths(world: World) -> list[str]:
    """Return every page without a parameter, some cards and the searches."""
    routes = world.app.context.features.routes
    pages = {route.path for route in routes if route.path and "{}" not in route.path}
    return [*sorted(pages - {DATA_EXPORT}), *CARDS, *(f"/search?q={text}" for text in SEARCHES)]


async def _find_slowest(old: World, demo: World, member: int, samples: int) -> tuple[float, float]:
    """Return the times of both clusters' slowest pages, and name the slowest ones on stderr."""
    pages: list[tuple[str, str, list[WebClient]]] = []
    for role, account in (("member", member), ("organiser", ORGANISERS[0])):
        browsers = [await telegram_user_browser(world, account) for world in (old, demo)]
        for path in _list_paths(old):
            response = await browsers[0].client.get(path)
            if response.status_code in {httpx.codes.FORBIDDEN, httpx.codes.NOT_FOUND}:
                assert role == "member" or path not in CARDS, path
            else:
                pages.append((f"{role} {path}", path, browsers))
    times = {name: [math.inf, math.inf] for name, _, _ in pages}
    for _ in range(samples):  # in rounds, so that a busy moment does not spoil all of one page
        for name, path, browsers in pages:
            pair = [await _time_page(each, path) for each in browsers]
            times[name] = list(map(min, times[name], pair))
    for name, (with_years, without) in sorted(times.items(), key=lambda item: item[1])[-10:]:
        print(f"{with_years:.0f} ms, {without:.0f} ms in the demo: {name}", file=sys.stderr)
    with_years, without = map(max, zip(*times.values(), strict=True))
    return with_years, without


async def _time_page(browser: WebClient, path: str) -> float:
    """Return the milliseconds of processor time from the request to the whole HTML."""
    started_at = time.process_time()
    response = await browser.client.get(path)
    duration = time.process_time() - started_at
    assert response.status_code == httpx.codes.OK, f"{path}: {response.status_code}"
    return 1000 * duration
