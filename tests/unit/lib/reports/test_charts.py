"""Drawing charts in the worker process, and caching them."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from dataclasses import replace
from threading import Event
from unittest.mock import Mock

import pytest

from bot.lib.chart import Arc, Bar, Chart, Line, Node
from bot.lib.reports import chart_cache, render_process
from bot.lib.reports.chart_cache import ChartCache
from bot.sandbox.telegram.api_objects import image_size
from tests.support.paths import ROOT

NO_VOTES = Chart("Итог", "", (Bar("За", 0, 0, "0", "muted"),), Line(0, "нужно"))
AWKWARD_TITLE = "От $5 \\frac{ до $7 🚀\x07\n汉 " + "очень длинное название " * 10
MAIN_PROCESS = f"""
import sys, bot.cli.main, bot.app.server.serve, bot.sandbox.run
from bot.lib.chart import Bar, Chart, Line
from bot.lib.reports.chart_cache import charts
assert charts.request({replace(NO_VOTES, title=AWKWARD_TITLE)!r}).png.result()
assert not {{"matplotlib", "numpy"}} & set(sys.modules)
"""


def test_chart_is_drawn_without_warnings_or_matplotlib_in_the_main_process():
    result = subprocess.run(
        [sys.executable, "-c", MAIN_PROCESS], cwd=ROOT, capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stderr
    assert "Warning" not in result.stderr


@pytest.mark.parametrize("arcs", [(), (Arc(0, 29, is_dashed=False), Arc(2, 1, is_dashed=True))])
def test_map_is_drawn_with_long_names_and_with_or_without_arcs(arcs: tuple[Arc, ...]):
    nodes = (Node(AWKWARD_TITLE, "accent"), *[Node("ООО «А»", "bad")] * 29)
    chart = Chart("Связи", "", nodes=nodes, arcs=arcs, legend=("Стрелка — к получателю",))
    assert image_size(render_process.render(chart)) == chart.size()


async def test_least_recently_used_chart_is_dropped(monkeypatch):
    monkeypatch.setattr(chart_cache, "MAX_CACHED_CHARTS", 2)
    cache = ChartCache(draw := Mock(return_value=b"png"))
    for title in "abacab":
        await cache.png_for_message(replace(NO_VOTES, title=title))
    assert [call.args[0].title for call in draw.call_args_list] == list("abcb")


async def test_page_waits_for_a_chart_that_a_busy_machine_draws_late(monkeypatch):
    may_finish = Event()
    cache = ChartCache(lambda _chart: may_finish.wait() and b"png")
    cache.request(NO_VOTES)
    monkeypatch.setattr(chart_cache.PendingPicture, "age_seconds", 120)
    asyncio.get_running_loop().call_soon(may_finish.set)
    assert await cache.png_for_page(NO_VOTES.content_hash()) == b"png"


async def test_failed_chart_is_drawn_again_only_after_a_while(monkeypatch):
    cache = ChartCache(Mock(side_effect=[render_process.RenderError, b"png"]))
    assert [await cache.png_for_message(NO_VOTES) for _ in range(2)] == [None, None]
    monkeypatch.setattr(chart_cache, "RETRY_AFTER_SECONDS", -1)
    assert await cache.png_for_message(NO_VOTES) == b"png"
