"""Runs the bot and renders 50 DOCX minutes in it whenever a trigger file appears."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from threading import Thread

from bot.cli import main
from bot.core.inbound.reply import render_file
from bot.ui.screen import LazyFile
from tests.bench.docx_writer import render_large_minutes

DOCUMENT_COUNT = 50
TRIGGER_FILE = Path("render.trigger")


def render_on_trigger() -> None:
    while True:
        if TRIGGER_FILE.exists():
            asyncio.run(_render_batch())
            TRIGGER_FILE.unlink()
        time.sleep(0.01)


async def _render_batch() -> None:
    await asyncio.gather(
        *(
            render_file(LazyFile("minutes.docx", render_large_minutes))
            for _ in range(DOCUMENT_COUNT)
        )
    )


if __name__ == "__main__":
    Thread(target=render_on_trigger, daemon=True).start()
    main(["run"])
