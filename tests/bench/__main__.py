"""`make bench`: runs the benchmarks and writes `build/bench.json` and docs/benchmarks.md.

`make bench ARGS=vote` runs one group and only prints its results.
"""

from __future__ import annotations

import argparse
import compileall
import socket
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import httpx

from tests.bench import bursts, hostile, reports, web
from tests.bench.broadcast import measure_broadcast
from tests.bench.chaos import run_chaos
from tests.bench.check_in import measure_check_in
from tests.bench.concurrent_votes import count_votes_after_race
from tests.bench.connectedness import measure_connectedness
from tests.bench.documents import measure_latency_while_comparing
from tests.bench.failover import measure_failover
from tests.bench.jobs import measure_jobs
from tests.bench.many_clusters import measure_idle_clusters, measure_neighbour_latency
from tests.bench.reply_latency import measure_reply_latency
from tests.bench.results import (
    Result,
    ratio_at_least,
    ratio_at_most,
    update_document,
    value_at_most,
    write_report,
)
from tests.bench.search import measure_search_latency
from tests.bench.spreadsheets import measure_import
from tests.bench.startup import measure_startup, resident_megabytes, run_process
from tests.bench.tally import measure_tally_scaling
from tests.bench.votes import (
    measure_postgres_votes,
    measure_scaling,
    measure_secret_votes,
    measure_throughput,
)
from tests.bench.writer_hold import extract_baseline, measure_writer_hold
from tests.support.paths import ROOT

ROUNDS = 3
STARTUP_TIMEOUT_SECONDS = 30


def main() -> None:
    groups = {
        "start": bench_startup,
        "jobs": bench_jobs,
        "import": bench_import,
        "vote": bench_votes,
        "ballots": bench_ballots,
        "convene": bench_writer_hold,
        "checkin": bench_check_in,
        "concurrent-votes": bench_concurrent_votes,
        "clusters": bench_many_clusters,
        "postgres": bench_postgres,
        "page": bench_web_votes,
        "directory": bench_search,
        "connectedness": bench_connectedness,
        "broadcast": bench_broadcast,
        "crowd": bench_bursts,
        "reports": bench_reports,
        "charts": bench_charts,
        "documents": bench_documents,
        "failover": bench_failover,
        "hostile": bench_hostile_input,
        "chaos": bench_chaos,
    }
    parser = argparse.ArgumentParser(prog="make bench")
    parser.add_argument("part", nargs="?", choices=groups, help="run only this group")
    part = parser.parse_args().part
    selected = [groups[part]] if part else groups.values()
    for package in ("bot", "storage"):  # the baselines' libraries are compiled too
        compileall.compile_dir(ROOT / package, quiet=1)
    results = []
    for benchmark in selected:
        for result in benchmark():
            print(f"{result.name:36}{result.limit:12}{result.describe()}", flush=True)
            results.append(result)
    if part is None:
        write_report(results)
        update_document()


def bench_startup() -> list[Result]:
    first_starts, restarts, sizes = zip(
        *(measure_sandbox_restart() for _ in range(ROUNDS)), strict=True
    )
    pairs = [measure_startup() for _ in range(3 * ROUNDS)]  # single starts vary by a third
    return [
        value_at_most("start.first", statistics.median(first_starts), unit="s", goal=60.0),
        value_at_most("start.again", statistics.median(restarts), unit="s", goal=2.0),
        value_at_most("memory.at_rest", statistics.median(sizes), unit="MB", goal=110.0),
        ratio_at_most(
            "start.ready", [(ours[0], baseline[0]) for ours, baseline in pairs], unit="s", goal=3.0
        ),
        ratio_at_most(
            "start.memory",
            [(ours[1], baseline[1]) for ours, baseline in pairs],
            unit="MB",
            goal=2.0,
        ),
    ]


def bench_jobs() -> list[Result]:
    seconds = statistics.median(measure_jobs() for _ in range(ROUNDS))
    return [value_at_most("clockwork.due", seconds, unit="s", goal=60.0)]


def bench_import() -> list[Result]:
    ours, baseline = zip(*(measure_import() for _ in range(ROUNDS)), strict=True)
    seconds = statistics.median(ours)
    ratio = round(seconds / statistics.median(baseline), 3)
    result = value_at_most("import.rows", seconds, unit="s", goal=10.0)
    return [replace(result, against="calamine alone", ratio=ratio)]


def bench_votes() -> list[Result]:
    ours, aiogram, ptb = zip(*(measure_throughput() for _ in range(ROUNDS)), strict=True)
    latencies = [measure_scaling() for _ in range(ROUNDS)]
    return [
        ratio_at_least("vote.throughput", (ours, ptb), against="python-telegram-bot", goal=1.0),
        ratio_at_least("vote.throughput", (ours, aiogram), against="aiogram", goal=None),
        ratio_at_most("vote.growth", latencies, unit="s", goal=1.2, against="100 organisations"),
    ]


def bench_ballots() -> list[Result]:
    latencies = [measure_secret_votes() for _ in range(ROUNDS)]
    costs = [measure_tally_scaling() for _ in range(ROUNDS)]
    return [
        ratio_at_most("vote.secret", latencies, unit="s", goal=3.0, against="an open vote"),
        ratio_at_most("tally.growth", costs, unit="ms", goal=1.2, against="100 organisations"),
    ]


def bench_postgres() -> list[Result]:
    latencies = [measure_postgres_votes() for _ in range(ROUNDS)]
    return [ratio_at_most("postgres.vote", latencies, unit="s", goal=2.0, against="SQLite")]


def bench_many_clusters() -> list[Result]:
    with tempfile.TemporaryDirectory() as folder:
        measure_sandbox_start(Path(folder))  # builds the demo cluster
        demo_dir = Path(folder, "data", "sandbox")
        rounds = [
            (measure_idle_clusters(demo_dir, 100), measure_idle_clusters(demo_dir, 1))
            for _ in range(ROUNDS)
        ]
    sizes = [(hundred[0], one[0]) for hundred, one in rounds]
    idle_cpu = statistics.median(hundred[1] for hundred, _ in rounds)
    latencies = [measure_neighbour_latency() for _ in range(ROUNDS)]
    return [
        ratio_at_most("clusters.memory", sizes, unit="MB", goal=4.0, against="one cluster"),
        value_at_most("clusters.idle_cpu", idle_cpu, unit="%", goal=5.0),
        ratio_at_most("clusters.neighbour_p99", latencies, unit="s", goal=1.5, against="at rest"),
    ]


def bench_writer_hold() -> list[Result]:
    with extract_baseline() as old:
        rounds = [(measure_writer_hold(ROOT), measure_writer_hold(old)) for _ in range(ROUNDS)]
    return [
        ratio_at_most(
            f"{name}.writer_hold",
            [(ours[name], baseline[name]) for ours, baseline in rounds],
            unit="s",
            goal=goal,
            against="version 0.9.0",
        )
        for name, goal in (("convene", 0.2), ("close", None))
    ]


def bench_check_in() -> list[Result]:
    own = [measure_check_in(is_by_staff=False) for _ in range(ROUNDS)]
    by_staff = [measure_check_in(is_by_staff=True) for _ in range(ROUNDS)]
    baseline = "30 organisations"
    return [
        ratio_at_most("checkin.growth", own, unit="ms", goal=2.0, against=baseline),
        ratio_at_most("checkin.staff_growth", by_staff, unit="ms", goal=2.0, against=baseline),
    ]


def bench_concurrent_votes() -> list[Result]:
    return [value_at_most("doors.votes", count_votes_after_race(), unit="", goal=1)]


def bench_web_votes() -> list[Result]:
    web_latencies, telegram_latencies, page_sizes = zip(
        *(web.measure_web_votes() for _ in range(ROUNDS)), strict=True
    )
    pairs = [*zip(web_latencies, telegram_latencies, strict=True)]
    return [
        ratio_at_most("page.vote", pairs, unit="s", goal=None, against="the same vote in Telegram"),
        value_at_most("page.weight", max(page_sizes) / 1000, unit="KB", goal=50),
    ]


def bench_search() -> list[Result]:
    latencies, baseline = measure_search_latency(), "100 organisations"
    return [ratio_at_most("directory.growth", latencies, unit="s", goal=2.0, against=baseline)]


def bench_connectedness() -> list[Result]:
    costs, baseline = [measure_connectedness() for _ in range(ROUNDS)], "100 organisations"
    return [ratio_at_most("connectedness.growth", costs, unit="ms", goal=2.0, against=baseline)]


def bench_broadcast() -> list[Result]:
    seconds, duration_ratio, rejected = measure_broadcast()
    rounds = [measure_reply_latency() for _ in range(ROUNDS)]
    ours = [sample["ours"] for sample in rounds]
    return [
        value_at_most("broadcast.enqueue", seconds, unit="s", goal=1.0),
        value_at_most("broadcast.wall", duration_ratio, unit="", goal=1.03),
        value_at_most("broadcast.refused", rejected, unit="", goal=0),
        ratio_at_most(
            "broadcast.interactive_p99", ours, unit="s", goal=1.2, against="itself at rest"
        ),
        *(
            ratio_at_most(
                f"{bot}.interactive_p99",
                [sample[bot] for sample in rounds],
                unit="s",
                goal=None,
                against="itself at rest",
            )
            for bot in ("python-telegram-bot", "aiogram")
        ),
    ]


def bench_bursts() -> list[Result]:
    seconds, unanswered, rejected = zip(
        *(bursts.measure_start_burst() for _ in range(ROUNDS)), strict=True
    )
    min_seconds = bursts.USER_COUNT / bursts.MESSAGES_PER_SECOND
    voting = [bursts.measure_vote_burst() for _ in range(ROUNDS)]
    return [
        value_at_most("crowd.start", statistics.median(seconds) / min_seconds, unit="", goal=1.1),
        value_at_most("crowd.unanswered", max(unanswered), unit="", goal=0),
        value_at_most("crowd.refused", max(rejected), unit="", goal=0),
        ratio_at_most(
            "crowd.vote", voting, unit="s", goal=1.5, against="itself without a broadcast"
        ),
    ]


def bench_reports() -> list[Result]:
    rounds = [reports.measure_docx_cost() for _ in range(ROUNDS)]
    times, sizes = ([(o[index], p[index]) for o, p in rounds] for index in (0, 1))
    pairs, baseline = (
        [reports.measure_latency_under_load("minutes") for _ in range(ROUNDS)],
        "itself at rest",
    )
    return [
        ratio_at_most("minutes.docx", times, unit="ms", goal=1.0, against="python-docx"),
        ratio_at_most("minutes.memory", sizes, unit="MB", goal=1.0, against="python-docx"),
        ratio_at_most("papers.interactive_p99", pairs, unit="s", goal=1.5, against=baseline),
    ]


def bench_charts() -> list[Result]:
    pairs = [reports.measure_latency_under_load("charts") for _ in range(ROUNDS)]
    return [
        ratio_at_most("charts.interactive_p99", pairs, unit="s", goal=1.5, against="itself at rest")
    ]


def bench_documents() -> list[Result]:
    pairs = [measure_latency_while_comparing() for _ in range(ROUNDS)]
    baseline = "itself at rest"
    return [ratio_at_most("documents.interactive_p99", pairs, unit="s", goal=1.5, against=baseline)]


def bench_hostile_input() -> list[Result]:
    pairs = [hostile.measure_latency_under_attack() for _ in range(ROUNDS)]
    baseline = "itself at rest"
    return [ratio_at_most("hostile.interactive_p99", pairs, unit="s", goal=2.0, against=baseline)]


def bench_failover() -> list[Result]:
    kills, freezes = measure_failover(ROUNDS)
    return [
        value_at_most("failover.kill", max(kills), unit="s", goal=5.0),
        value_at_most("failover.freeze", max(freezes), unit="s", goal=15.0),
    ]


def bench_chaos() -> list[Result]:
    summary = run_chaos()
    return [
        value_at_most("chaos.lost", summary.lost, unit="", goal=0),
        value_at_most("chaos.undeclared", summary.unmarked_duplicates, unit="", goal=0),
        Result("chaos.declared", summary.marked_duplicates, "", None, met=True),
        Result("chaos.kills", summary.kills, "", 150, met=summary.kills >= 150, limit="≥ 150"),
    ]


def measure_sandbox_restart() -> tuple[float, float, float]:
    """Return (seconds of the first start, seconds of a restart, idle MB after it).

    The first start also builds the demo cluster.
    """
    with tempfile.TemporaryDirectory() as folder:
        first, _ = measure_sandbox_start(Path(folder))
        second, size = measure_sandbox_start(Path(folder))
        return first, second, size


def measure_sandbox_start(folder: Path) -> tuple[float, float]:
    """Return (seconds until the sandbox is ready, resident MB two seconds later)."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
    started_at = time.perf_counter()
    command = [sys.executable, "-m", "bot", "sandbox", "--port", str(port)]
    with run_process(command, folder, {"BOT_TOKEN": ""}) as process:
        wait_until(lambda: is_ready(port))
        ready = time.perf_counter() - started_at
        time.sleep(2)
        return ready, resident_megabytes(process.pid)


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + STARTUP_TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.01)


def is_ready(port: int) -> bool:
    try:
        response = httpx.get(f"http://127.0.0.1:{port}/readyz", trust_env=False, timeout=5)
    except httpx.TransportError:
        return False
    return response.status_code == httpx.codes.OK


if __name__ == "__main__":
    main()
