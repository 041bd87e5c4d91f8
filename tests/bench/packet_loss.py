"""Replies on a line that drops whole connections, or single packets at random."""

from __future__ import annotations

import asyncio
import random
import re
import ssl
import statistics
import sys
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, closing
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.bench.actions import cast_vote
from tests.bench.cluster import ORGANISER, create_cluster
from tests.bench.effort import Effort
from tests.bench.fallbacks import check_no_fallback
from tests.bench.line import FIRST_MEMBER, ROUND_TRIP_MS, ask_question
from tests.bench.packet_line import SERVER_ADDRESS, PacketLine, open_packet_line
from tests.bench.processes import VECHE, run_bot
from tests.bench.results import Result
from tests.bench.stub_api import StubApi

DROPS = 12
QUIET_SECONDS_BEFORE_DROP = 2
PROBE_CYCLE_SECONDS = 1 + ROUND_TRIP_MS / 1000
"""From one probe to the next. The drops are spread over it, so that one comes at the worst time."""
LOSS = 0.05
LOSSY_ROUND_TRIP_MS = 600
LOSSY_REPLIES = 100
MEAN_PAUSE_SECONDS = 2
WITHOUT_PROBES = (
    sys.executable,
    "-c",
    "import runpy, socket; del socket.TCP_USER_TIMEOUT; runpy.run_module('bot', {}, '__main__')",
)
"""Veche as it runs on a system that lacks the socket options."""
PROBLEM_IN_LOG = re.compile(r"\b(warning|error|critical)\b", re.IGNORECASE)


@dataclass(frozen=True)
class BotOnLine:
    api: StubApi
    line: PacketLine
    log: Path


@dataclass(frozen=True)
class LossyRun:
    latencies_ms: list[float]
    doubled_messages: int
    problems: list[str]
    """The warnings and errors in the log, and the messages to the organiser."""


async def measure_drop(effort: Effort) -> list[Result]:
    drops = effort.scale(DROPS)
    latencies_ms = []
    async with run_on_line(VECHE, ROUND_TRIP_MS, members=drops) as bot:
        for number in range(drops):
            await asyncio.sleep(QUIET_SECONDS_BEFORE_DROP + PROBE_CYCLE_SECONDS * number / drops)
            bot.line.forget_connections()
            latencies_ms.append(await cast_vote(bot.api, FIRST_MEMBER + number))
        check_no_fallback(bot.log.read_text())
    return [Result("line.drop", max(latencies_ms) / 1000, "s", goal=5)]


async def measure_lossy(effort: Effort) -> list[Result]:
    replies = effort.scale(LOSSY_REPLIES)
    ours, baseline = await run_lossy([VECHE, WITHOUT_PROBES], effort.rounds, replies)
    mean = statistics.mean(ours.latencies_ms)
    baseline_mean = statistics.mean(baseline.latencies_ms)
    return [
        Result("line.lossy", mean, "ms", against="without probes", baseline=baseline_mean),
        Result("line.lossy.doubled", ours.doubled_messages, goal=0),
        Result("line.lossy.problems", len(ours.problems), goal=0),
    ]


async def run_lossy(commands: Sequence[Sequence[str]], copies: int, replies: int) -> list[LossyRun]:
    """Run copies of each command side by side, each on its own line; return a sum for each."""
    async with AsyncExitStack() as stack:
        groups = []
        for command in commands:
            bots = []
            for seed in range(copies):
                run = run_on_line(command, LOSSY_ROUND_TRIP_MS, members=replies, seed=seed)
                bots.append(await stack.enter_async_context(run))
            groups.append(bots)
        return await asyncio.gather(*(_use_with_loss(bots, replies) for bots in groups))


async def _use_with_loss(bots: Sequence[BotOnLine], replies: int) -> LossyRun:
    log_starts = [len(bot.log.read_text()) for bot in bots]
    actions = []
    for seed, bot in enumerate(bots):
        bot.line.loss = LOSS
        bot.api.sent.clear()
        chance = random.Random(seed)
        for member in range(FIRST_MEMBER, FIRST_MEMBER + replies):
            delay = chance.uniform(0, replies * MEAN_PAUSE_SECONDS)
            actions.append(_act_later(bot.api, member, delay))
    latencies_ms = await asyncio.gather(*actions)

    doubled_messages = 0
    problems = []
    for bot, log_start in zip(bots, log_starts, strict=True):
        messages = Counter(chat for _, chat, _ in bot.api.sent)
        doubled_messages += messages.total() - len(messages)
        problems += filter(PROBLEM_IN_LOG.search, bot.log.read_text()[log_start:].splitlines())
        problems += [body.decode() for _, chat, body in bot.api.sent if chat == ORGANISER]
    return LossyRun(latencies_ms, doubled_messages, problems)


async def _act_later(api: StubApi, member: int, delay_seconds: float) -> float:
    await asyncio.sleep(delay_seconds)
    if member % 2:
        return await cast_vote(api, member)
    return await ask_question(api, member)


@asynccontextmanager
async def run_on_line(
    command: Sequence[str], round_trip_ms: int, *, members: int, seed: int = 0
) -> AsyncIterator[BotOnLine]:
    """Run a bot in one namespace and the stub in another; yield once it has answered a vote."""
    async with AsyncExitStack() as stack:
        line = await stack.enter_async_context(open_packet_line(round_trip_ms / 1000, seed))
        folder = Path(stack.enter_context(TemporaryDirectory()))
        await create_cluster(folder, FIRST_MEMBER + members)
        certificate = await _create_certificate(folder)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate)
        api = StubApi()
        loop = asyncio.get_running_loop()
        server = await loop.create_server(api.create_connection, sock=line.listener, ssl=tls)
        stack.enter_context(closing(server))
        settings = {
            "TELEGRAM_API_URL": f"https://{SERVER_ADDRESS}:{line.listener.getsockname()[1]}",
            "SSL_CERT_FILE": str(certificate),
        }
        log = folder / "bot.log"
        with_log = ("sh", "-c", f'exec "$@" > {log.name} 2>&1', "sh", *command)
        async with run_bot(folder, (*line.client_prefix, *with_log), api, **settings):
            await cast_vote(api, FIRST_MEMBER + members)
            yield BotOnLine(api, line, log)


async def _create_certificate(folder: Path) -> Path:
    """Return a file with a self-signed certificate for the stub's address, and its key."""
    path = folder / "stub.pem"
    arguments = (
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stub "
        f"-addext subjectAltName=IP:{SERVER_ADDRESS} -keyout - -out -"
    )
    process = await asyncio.create_subprocess_exec(
        "openssl",
        *arguments.split(),
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
    )
    output, errors = await process.communicate()
    assert process.returncode == 0, errors
    path.write_bytes(output)
    return path
