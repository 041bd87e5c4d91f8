"""The processor time of the demo's main pages, against a bare page and the previous release."""

from __future__ import annotations

import asyncio
import os
import statistics
import sys
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import product
from pathlib import Path

import httpx

from tests.bench import baseline_page, page_timer
from tests.bench.effort import Effort
from tests.bench.previous import PREVIOUS_VERSION, previous_checkout
from tests.bench.results import Result
from tests.support.paths import ROOT

PATHS = (
    *("/", "/meetings", "/meetings/1", "/ballots", "/ballots/1"),
    *("/decisions", "/roadmap", "/participants", "/participants/2", "/documents"),
)
ROLES = ("member", "organiser")
SAMPLES = 10
"""Of each page. The fastest counts, since other processes only add to the time."""
CURRENT = "this version"
BARE = "a bare page"

Timer = Callable[[str, str], Awaitable[float]]
"""Takes a role and a path, and returns the page's processor time in milliseconds."""


async def measure(effort: Effort) -> list[Result]:
    async with AsyncExitStack() as stack:
        timers = {
            CURRENT: await stack.enter_async_context(_open_demo_of(ROOT)),
            BARE: await stack.enter_async_context(_open_bare_page()),
        }
        if previous := previous_checkout():
            timers[PREVIOUS_VERSION] = await stack.enter_async_context(_open_demo_of(previous))
        costs = await _measure_in_turns(timers, effort.scale(SAMPLES))
    cost = costs.pop(CURRENT)
    goals = {BARE: None, PREVIOUS_VERSION: 0.5}
    return [
        Result("pages.cost", cost, "ms", goals[name], against=name, baseline=baseline)
        for name, baseline in costs.items()
    ]


async def _measure_in_turns(timers: dict[str, Timer], samples: int) -> dict[str, float]:
    """Return each timer's mean for a page, and show the single pages on stderr."""
    pages = list(product(ROLES, PATHS))
    times = defaultdict(list)
    for _, page, name in product(range(samples), pages, timers):
        times[name, page].append(await timers[name](*page))
    for page in pages:
        figures = ", ".join(f"{name} {min(times[name, page]):.1f} ms" for name in timers)
        print(f"{' '.join(page)}: {figures}", file=sys.stderr)
    return {name: statistics.mean(min(times[name, page]) for page in pages) for name in timers}


@asynccontextmanager
async def _open_demo_of(checkout: Path) -> AsyncIterator[Timer]:
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-P", page_timer.__file__),
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout)},
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
    )
    requests = process.stdin
    answers = process.stdout
    assert requests is not None
    assert answers is not None

    async def time_page(role: str, path: str) -> float:
        requests.write(f"{role} {path}\n".encode())
        answer = await answers.readline()
        assert answer, f"the demo in {checkout} has ended"
        return float(answer)

    try:
        yield time_page
    finally:
        requests.close()
        await process.wait()


@asynccontextmanager
async def _open_bare_page() -> AsyncIterator[Timer]:
    transport = httpx.ASGITransport(baseline_page.APP)
    async with httpx.AsyncClient(transport=transport, base_url="http://localhost") as client:
        yield lambda _role, _path: page_timer.time_page(client, "/")
