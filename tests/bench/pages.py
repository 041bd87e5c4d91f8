"""The processor time of the demo's main pages, against a bare page."""

from __future__ import annotations

import statistics
import sys
import time
from collections import defaultdict
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx

from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.bench import baseline_page
from tests.bench.effort import Effort
from tests.bench.results import Result
from tests.support.demo import open_demo
from tests.support.web_client import telegram_user_browser

PATHS = (
    *("/", "/meetings", "/meetings/1", "/ballots", "/ballots/1"),
    *("/decisions", "/roadmap", "/participants", "/participants/2", "/documents"),
)
SAMPLES = 10
"""Of each page. The fastest counts, since other processes only add to the time."""


async def measure(effort: Effort) -> list[Result]:
    transport = httpx.ASGITransport(baseline_page.APP)
    with TemporaryDirectory() as folder:
        async with (
            open_demo(Path(folder)) as world,
            httpx.AsyncClient(transport=transport, base_url="http://localhost") as bare_client,
        ):
            browsers = {
                "member": await telegram_user_browser(world, load_participants()[1].person),
                "organiser": await telegram_user_browser(world, ORGANISERS[0]),
            }
            times = defaultdict(list)
            bare_times = defaultdict(list)
            for _, role, path in product(range(effort.scale(SAMPLES)), browsers, PATHS):
                times[role, path].append(await time_page(browsers[role].client, path))
                bare_times[role, path].append(await time_page(bare_client, "/"))
    for (role, path), samples in times.items():
        print(f"{role} {path}: {min(samples):.1f} ms", file=sys.stderr)
    cost = statistics.mean(map(min, times.values()))
    baseline = statistics.mean(map(min, bare_times.values()))
    return [Result("pages.cost", cost, "ms", against="a bare page", baseline=baseline)]


async def time_page(client: httpx.AsyncClient, path: str) -> float:
    """Return the milliseconds of processor time from the request to the whole HTML."""
    started_at = time.process_time()
    response = await client.get(path)
    duration = time.process_time() - started_at
    assert response.status_code == httpx.codes.OK, f"{path}: {response.status_code}"
    assert response.url.path != "/login", path
    return 1000 * duration
