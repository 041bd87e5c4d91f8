"""Drawing charts in the worker process, and caching them."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import date
from threading import Event
from unittest.mock import Mock

from bot.lib.charts.gantt import Gantt, GanttRow, Mark
from bot.lib.reports import chart_cache, render_process
from bot.lib.reports.chart_cache import ChartCache
from bot.sandbox.telegram.api_objects import image_size

AWKWARD_NAME = "От $5 \\frac{ до $7 🚀\x07\n汉 " + "очень длинное название " * 10
DAY = date(2026, 3, 2).toordinal()
ROW = GanttRow(
    number=1,
    title=AWKWARD_NAME,
    phase="Стратегия",
    start=DAY - 30,
    day=DAY,
    day_text="02.03.2026",
    mark=Mark.DONE,
    state="выполнено",
)
CHART = Gantt(
    alt_text="График",
    rows=(ROW,),
    today=DAY,
    today_text="сегодня",
    title_header="Мероприятие",
    day_header="Срок",
    month_names="янв,фев,мар,апр,май,июн,июл,авг,сен,окт,ноя,дек",
    quarter_names="I,II,III,IV",
    bar_note="",
)


def test_chart_is_drawn_in_the_child_process():
    assert image_size(render_process.render(CHART)) == CHART.size()


def test_size_of_an_equal_chart_is_not_worked_out_again(monkeypatch):
    size = CHART.size()
    monkeypatch.setattr(Gantt, "lay_out", Mock(side_effect=AssertionError))
    assert replace(CHART).size() == size


async def test_least_recently_used_chart_is_dropped(monkeypatch):
    monkeypatch.setattr(chart_cache, "MAX_CACHED_CHARTS", 2)
    cache = ChartCache(draw := Mock(return_value=b"png"))
    for title in "abacab":
        await cache.png_for_message(replace(CHART, alt_text=title))
    assert [call.args[0].alt_text for call in draw.call_args_list] == list("abcb")


async def test_page_waits_for_a_chart_that_a_busy_machine_draws_late(monkeypatch):
    may_finish = Event()
    cache = ChartCache(lambda _chart: may_finish.wait() and b"png")
    cache.request(CHART)
    monkeypatch.setattr(chart_cache.PendingPicture, "age_seconds", 120)
    asyncio.get_running_loop().call_soon(may_finish.set)
    assert await cache.png_for_page(CHART.content_hash()) == b"png"


async def test_failed_chart_is_drawn_again_only_after_a_while(monkeypatch):
    cache = ChartCache(Mock(side_effect=[render_process.RenderError, b"png"]))
    assert [await cache.png_for_message(CHART) for _ in range(2)] == [None, None]
    monkeypatch.setattr(chart_cache, "RETRY_AFTER_SECONDS", -1)
    assert await cache.png_for_message(CHART) == b"png"
