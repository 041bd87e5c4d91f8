"""The bot as it runs; fifty minutes are drawn in it whenever the file `wanted` appears."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from threading import Thread

from bot.cli import main
from bot.core.inbound.reply import render_file
from bot.ui.screen import LazyFile
from tests.bench.docx_writer import draw

DOCUMENTS = 50
WANTED = Path("wanted")


def draw_when_wanted() -> None:
    while True:
        if WANTED.exists():
            asyncio.run(_draw())
            WANTED.unlink()
        time.sleep(0.01)


async def _draw() -> None:
    await asyncio.gather(*(render_file(LazyFile("minutes.docx", draw)) for _ in range(DOCUMENTS)))


if __name__ == "__main__":
    Thread(target=draw_when_wanted, daemon=True).start()
    main(["run"])
