"""What a paper costs, and how long people wait for an answer while fifty are drawn."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import uvloop

from bot.ballots.callbacks import AskToCastVote
from tests.bench.cluster import account_of, prepare
from tests.bench.docx_load import WANTED
from tests.bench.startup import running, settings
from tests.bench.stub import Stub, listening, press
from tests.bench.votes import CODEC
from tests.support.paths import ROOT

ORGANISATIONS = 1_000
PRESSES = 300
WARM = 20
"""How many presses come first and do not count."""

DRAWING = [sys.executable, "-m", "tests.bench.docx_load"]
WRITING = [sys.executable, "-m", "tests.bench.docx_writer"]
BARE = [sys.executable, "-m", "tests.bench.baseline_docx"]


def cost() -> tuple[tuple[float, float], tuple[float, float]]:
    """Return (milliseconds, megabytes) of minutes, ours and those of plain python-docx."""
    seconds, megabytes, parts = _measured(WRITING)
    bare_seconds, bare_megabytes = _measured(BARE, json.dumps(parts))
    return (seconds * 1000, megabytes), (bare_seconds * 1000, bare_megabytes)


def _measured(command: list[str], told: str = "") -> Any:
    done = subprocess.run(
        command, cwd=ROOT, check=True, input=told, stdout=subprocess.PIPE, text=True
    )
    return json.loads(done.stdout)


def waits() -> tuple[float, float]:
    """Return the 99th of a hundred waits, in seconds, while papers are drawn and at rest.

    Two processes of the bot get one press in turn.
    """
    return uvloop.run(_waits())


async def _waits() -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        busy, idle = Path(folder) / "busy", Path(folder) / "idle"
        (busy / "data").mkdir(mode=0o700, parents=True)
        file = busy / "data" / "veche.db"
        [ballot] = await prepare(file, organisations=ORGANISATIONS, ballots=1)
        shutil.copytree(busy, idle)
        pairs = []
        async with _bot(busy) as drawing, _bot(idle) as resting:
            for number in range(1, WARM + PRESSES + 1):
                if number > WARM:
                    (busy / WANTED).touch()
                wait = await _wait(drawing, ballot, number)
                pairs.append((wait, await _wait(resting, ballot, number)))
    of_drawing, of_resting = (sorted(side) for side in zip(*pairs[WARM:], strict=True))
    slow = PRESSES * 99 // 100
    return of_drawing[slow], of_resting[slow]


@asynccontextmanager
async def _bot(home: Path) -> AsyncIterator[Stub]:
    async with listening() as (stub, api):
        with running(DRAWING, home, settings(api)):
            await stub.is_asked()
            yield stub


async def _wait(stub: Stub, ballot: int, of: int) -> float:
    """Press, and return the seconds until the answer and the edit."""
    await stub.is_asked()
    return await stub.hand_out(
        [press(of, account_of(of), CODEC.encode(AskToCastVote(ballot, of, "for")))]
    )
