"""Runs the bot and renders "minutes" or "charts" (argv[1]) whenever a trigger file appears."""

from __future__ import annotations

import asyncio
import sys
import time
from pathlib import Path
from threading import Thread
from uuid import uuid4

from bot.chart import Bar, Chart
from bot.cli import main
from bot.core.inbound.reply import render_file
from bot.reports.chart_cache import charts
from bot.ui.screen import LazyFile
from tests.bench.docx_writer import render_large_minutes

DOCUMENT_COUNT = 50
CHART_COUNT = 20
TRIGGER_FILE = Path("render.trigger")
WARM_FILE = Path("first-chart.done")


def render_on_trigger() -> None:
    while True:
        if TRIGGER_FILE.exists():
            asyncio.run(_draw_charts() if sys.argv[1] == "charts" else _render_minutes())
            TRIGGER_FILE.unlink()
        time.sleep(0.01)


async def _draw_charts() -> None:
    bars = tuple(Bar(f"Веха № {n}", n, n + 2, "в работе", "accent") for n in range(15))
    drawings = [charts.request(Chart(uuid4().hex, "", bars)) for _ in range(CHART_COUNT)]
    for drawing in drawings:
        assert await asyncio.wrap_future(drawing.png)
        WARM_FILE.touch()


async def _render_minutes() -> None:
    await asyncio.gather(
        *(
            render_file(LazyFile("minutes.docx", render_large_minutes))
            for _ in range(DOCUMENT_COUNT)
        )
    )


if __name__ == "__main__":
    Thread(target=render_on_trigger, daemon=True).start()
    main(["run"])
