"""Runs the bot with a load (argv[1]) that starts whenever a trigger file appears."""

from __future__ import annotations

import asyncio
import sys
import time
from functools import cache
from pathlib import Path
from threading import Thread
from uuid import uuid4

from bot.chart import Bar, Chart
from bot.cli import main
from bot.core.inbound.reply import render_file
from bot.core.workers.word_process import compare_word_files
from bot.reports.chart_cache import charts
from bot.ui.screen import LazyFile
from tests.bench.docx_writer import render_large_minutes
from tests.support.samples.word import long_text, word_file

DOCUMENT_COUNT = 50
CHART_COUNT = 20
TRIGGER_FILE = Path("render.trigger")
WARM_FILE = Path("first-result.done")


def render_on_trigger() -> None:
    loads = {"minutes": _render_minutes, "charts": _draw_charts, "versions": _compare_versions}
    while True:
        if TRIGGER_FILE.exists():
            asyncio.run(loads[sys.argv[1]]())
            TRIGGER_FILE.unlink()
        time.sleep(0.01)


async def _draw_charts() -> None:
    bars = tuple(Bar(f"Веха № {n}", n, n + 2, "в работе", "accent") for n in range(15))
    drawings = [charts.request(Chart(uuid4().hex, "", bars)) for _ in range(CHART_COUNT)]
    for drawing in drawings:
        assert await asyncio.wrap_future(drawing.png)
        WARM_FILE.touch()


async def _compare_versions() -> None:
    assert await compare_word_files(*_versions())
    WARM_FILE.touch()


@cache
def _versions() -> tuple[bytes, bytes]:
    """Return two files of 100 pages that differ in half of their paragraphs."""
    old = long_text(100)
    new = [block.replace("ка", "ко") if isinstance(block, str) else block for block in old]
    return word_file(*old), word_file(*new)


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
