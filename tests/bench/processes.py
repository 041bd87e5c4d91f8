"""Runs Veche, the baseline bots and other programs as processes."""

from __future__ import annotations

import asyncio
import os
import sys
import tempfile
from asyncio.subprocess import Process
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from tests.bench.cluster import ORGANISER
from tests.bench.fallbacks import check_no_fallback
from tests.bench.stub_api import StubApi, serve_stub_api
from tests.support.bot_process import free_port
from tests.support.paths import ROOT

VECHE = (sys.executable, "-m", "bot")
BASELINES = {
    "python-telegram-bot": (sys.executable, "-m", "tests.bench.baseline_ptb"),
}
BARE_BROADCAST = (sys.executable, "-m", "tests.bench.baseline_ptb_broadcast")
LOG_TAIL_BYTES = 3000


@dataclass(frozen=True)
class RunningBot:
    api: StubApi
    pid: int
    port: int
    """The port of its web server."""


@asynccontextmanager
async def run_bot(
    folder: Path, command: Sequence[str] = VECHE, api: StubApi | None = None, **settings: str
) -> AsyncIterator[RunningBot]:
    """Run a bot on the data in `folder` against a stub; yield once it polls for updates."""
    async with serve_stub_api(api or StubApi()) as stub:
        port = free_port()  # only now, or the stub could be given the same port
        environment = cluster_settings(stub) | {"HTTP_PORT": str(port)} | settings
        async with run_process(command, folder, environment) as process:
            await stub.wait_for_poll()
            yield RunningBot(stub, process.pid, port)


def cluster_settings(api: StubApi) -> dict[str, str]:
    return {
        "BOT_TOKEN": "4200000000:AAtest-token-of-the-stub-opens-nothing",
        "TELEGRAM_API_URL": api.url,
        "ORGANISERS": str(ORGANISER),
        "OPERATOR_NAME": "Bench",
        "OPERATOR_ADDRESS": "Bench",
    }


@asynccontextmanager
async def run_process(
    command: Sequence[str], folder: Path, settings: Mapping[str, str]
) -> AsyncIterator[Process]:
    """Run a command in `folder` during the block, with `settings` as its environment.

    An exception in the block gets the end of the process's output as a note. A fallback in that
    output raises AssertionError.
    """
    environment = {"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT), **settings}
    with tempfile.TemporaryFile() as log:
        process = await asyncio.create_subprocess_exec(
            *command, cwd=folder, env=environment, stdout=log, stderr=log
        )
        try:
            yield process
            log.seek(0)
            check_no_fallback(log.read().decode(errors="replace"))
        except BaseException as error:
            log.seek(0)
            tail = log.read()[-LOG_TAIL_BYTES:].decode(errors="replace")
            error.add_note(f"Output of {' '.join(command)}:\n{tail}")
            raise
        finally:
            with suppress(ProcessLookupError):
                process.terminate()
            await process.wait()


def processor_seconds(pid: int) -> float:
    """Return the processor time that all threads of a process have used. Source: proc(5)."""
    stat = Path(f"/proc/{pid}/stat").read_text(encoding="ascii")
    user_ticks, system_ticks = stat.rpartition(")")[2].split()[11:13]
    return (int(user_ticks) + int(system_ticks)) / os.sysconf("SC_CLK_TCK")


def resident_megabytes(pid: int, field: str = "VmRSS") -> float:
    """Return the memory that a process has now, or with "VmHWM" the most that it has had."""
    status = Path(f"/proc/{pid}/status").read_text(encoding="ascii")
    kilobytes = next(line.split()[1] for line in status.splitlines() if line.startswith(field))
    return int(kilobytes) / 1024
