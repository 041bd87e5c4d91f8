"""`make bench`: prints the figures of docs/benchmarks.md and writes `build/bench.json`.

The exit code is 1 if a benchmark or a script could not be run, or met a fallback that it did not
provoke. A missed goal is a result, not an error.
"""

from __future__ import annotations

import argparse
import asyncio
import compileall
import gc
import sys
import time
import traceback
from dataclasses import replace

from structlog.testing import capture_logs

from tests.bench import (
    attachment,
    broadcasts,
    buttons,
    cards,
    check_in,
    groups,
    hostile,
    line,
    packet_loss,
    pages,
    reading,
    recovery,
    startup,
    votes,
    years,
)
from tests.bench.effort import FULL, QUICK, Effort
from tests.bench.fallbacks import check_no_fallback
from tests.bench.features import figures, files, issuing, runs
from tests.bench.results import Result, format_row, format_table, write_report
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

BENCHMARKS = {
    "line.reply": line.measure_reply,
    "line.crowd": line.measure_crowd,
    "line.drop": packet_loss.measure_drop,
    "line.lossy": packet_loss.measure_lossy,
    "start": startup.measure,
    "vote.throughput": votes.measure_throughput,
    "vote.growth": votes.measure_growth,
    "vote.unsigned": votes.measure_unsigned,
    "buttons.growth": buttons.measure,
    "postgres.vote": votes.measure_postgres,
    "checkin.growth": check_in.measure,
    "pages.cost": pages.measure,
    "years.growth": years.measure,
    "broadcast.at_limit": broadcasts.measure_at_limit,
    "broadcast.unlimited": broadcasts.measure_unlimited,
    "broadcast.interactive_p99": broadcasts.measure_reply_latency,
    "attachment": attachment.measure,
    "cards.close": cards.measure_closing,
    "crowd.start": broadcasts.measure_crowd_start,
    "crowd.vote": broadcasts.measure_crowd_vote,
    "read.message": reading.measure,
    "group.presses": groups.measure,
    "hostile.interactive_p99": hostile.measure,
    "actions.usual": figures.measure_usual,
    "actions.organisations": figures.measure_organisations,
    "actions.items": figures.measure_items,
    "actions.worst": figures.report_worst,
    "files": files.measure,
    "issuing": issuing.measure_issue,
    "failover.kill": recovery.measure_failover,
    "chaos.lost": recovery.measure_chaos,
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="make bench", epilog=f"names: {', '.join(BENCHMARKS)}")
    parser.add_argument("prefix", nargs="*", help="run only the names that start like this")
    parser.add_argument("--quick", action="store_true", help="only check that the benchmarks run")
    parser.add_argument(
        "--only", default="", metavar="PATTERN", help="time only the `actions` that match it"
    )
    options = parser.parse_args()
    names = [name for name in BENCHMARKS if name.startswith(tuple(options.prefix or [""]))]
    if not names:
        parser.error(f"no such benchmark; the names are {', '.join(BENCHMARKS)}")
    for package in ("bot", "storage"):  # the baselines' libraries are compiled too
        compileall.compile_dir(ROOT / package, quiet=1)
    gc.freeze()  # or this process's own garbage collections would be measured as latency
    effort = replace(QUICK if options.quick else FULL, pattern=options.only)
    results, failures = [], []
    for name in names:
        try:
            results += asyncio.run(run_benchmark(name, effort))
        except Exception:  # noqa: BLE001 - the other benchmarks can still run
            traceback.print_exc()
            failures.append(name)
    failures += runs.list_failures()
    print(f"\n{format_table(results)}")
    if not (options.prefix or options.quick or options.only):
        write_report(results, ROOT / "build" / "bench.json")
    if failures:
        print("Could not be run:", *failures, sep="\n", file=sys.stderr)
    return 1 if failures else 0


async def run_benchmark(name: str, effort: Effort) -> list[Result]:
    """Run one benchmark, and show its results and duration on stderr as progress."""
    started_at = time.monotonic()
    is_limited_by_script = name.startswith("actions.")
    async with asyncio.timeout(None if is_limited_by_script else HANG_TIMEOUT_SECONDS):
        with capture_logs() as entries:  # of the clusters that run in this process
            results = await BENCHMARKS[name](effort)
    check_no_fallback("\n".join(map(str, entries)))
    rows = "\n".join(map(format_row, results))
    print(f"{rows} took {time.monotonic() - started_at:.0f} s", file=sys.stderr)
    return results


if __name__ == "__main__":
    sys.exit(main())
