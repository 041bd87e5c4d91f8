"""The figures of the benchmark of every feature, and its table of the worst actions."""

from __future__ import annotations

import csv
import sys
from dataclasses import replace
from functools import partial

from tests.bench.effort import Effort
from tests.bench.features.clusters import Size
from tests.bench.features.runs import RUNS, USUAL, Action, Run, list_unreached, run_size
from tests.bench.results import Result, format_row
from tests.support.paths import ROOT

MEMBER_HOLD_GOAL, STAFF_HOLD_GOAL, GROWTH_GOAL = 40, 100, 12
WORST_COUNT = 10
ALL_ACTIONS = ROOT / "build" / "actions.csv"


async def measure_usual(effort: Effort) -> list[Result]:
    run = await run_size(USUAL, effort)
    return [
        _longest_hold("actions.usual.member_hold", run, MEMBER_HOLD_GOAL, is_staff=False),
        _longest_hold("actions.usual.staff_hold", run, STAFF_HOLD_GOAL, is_staff=True),
    ]


async def measure_organisations(effort: Effort) -> list[Result]:
    size = replace(USUAL, organisations=USUAL.organisations * _factor(effort))
    return await _measure_growth("actions.organisations", size, effort)


async def measure_items(effort: Effort) -> list[Result]:
    size = replace(USUAL, items=USUAL.items * _factor(effort))
    return await _measure_growth("actions.items", size, effort)


def _factor(effort: Effort) -> int:
    """Return 10, but 1 for a quick run, which so needs only one cluster."""
    return effort.scale(10)


async def _measure_growth(name: str, size: Size, effort: Effort) -> list[Result]:
    usual, large = await run_size(USUAL, effort), await run_size(size, effort)
    times, memories = [], []
    for action in usual.costs.keys() & large.costs.keys():
        before, after = usual.get_baseline(action), large.costs[action]
        compare = partial(Result, goal=GROWTH_GOAL, against=f"the usual size, {action}")
        times.append(compare(f"{name}.time", after.seconds, "s", baseline=before.seconds))
        memories.append(compare(f"{name}.memory", after.megabytes, "MB", baseline=before.megabytes))
    return [
        _longest_hold(f"{name}.member_hold", large, MEMBER_HOLD_GOAL, is_staff=False),
        _pick_worst(times),
        _pick_worst(memories),
    ]


def _longest_hold(name: str, run: Run, goal: int, *, is_staff: bool) -> Result:
    press = 1000 * run.press_seconds
    results = [Result(name, 0, "ms", goal, "a press", press)]
    for action, cost in run.costs.items():
        if (action.who == "staff") == is_staff:
            against = f"a press, {action}"
            results.append(Result(name, 1000 * cost.hold_seconds, "ms", goal, against, press))
    return _pick_worst(results)


def _pick_worst(results: list[Result]) -> Result:
    """Return the result with the greatest ratio. Name on stderr all others that miss the goal."""
    worst, *others = sorted(results, key=lambda result: result.ratio, reverse=True)
    for result in others:
        if not result.met:
            print(f"also {format_row(result)}", file=sys.stderr)
    return worst


async def report_worst(effort: Effort) -> list[Result]:
    """Print the worst actions of the sizes that were measured, and what was not reached."""
    usual = await run_size(USUAL, effort)
    _write_all_actions()
    print(f"\n{_format_worst()}\n")
    unreached = list_unreached(usual)
    if effort.share == 1 and not effort.pattern:
        print(f"Not reached: {', '.join(unreached)}")
    return [
        Result("actions.worst.measured", len(usual.costs)),
        Result("actions.worst.unreached", len(unreached)),
    ]


def _format_worst() -> str:
    """Return a table of the actions with the longest holds, each script only once."""

    def longest_hold(action: Action) -> float:
        runs = [run for run in RUNS.values() if action in run.costs]
        return max(run.costs[action].hold_seconds / run.press_seconds for run in runs)

    worst_by_script: dict[str, Action] = {}
    for action in sorted(RUNS[USUAL].costs, key=longest_hold, reverse=True):
        worst_by_script.setdefault(action.script, action)
    lines = [
        "The longest hold and the processor time, both in presses, and the growth of memory:\n",
        f"| action | {' | '.join(map(str, RUNS))} |",
        "|---" * (1 + len(RUNS)) + "|",
    ]
    for action in list(worst_by_script.values())[:WORST_COUNT]:
        cells = [_format_cost(run, action) for run in RUNS.values()]
        lines.append(f"| {action} | {' | '.join(cells)} |")
    return "\n".join(lines)


def _format_cost(run: Run, action: Action) -> str:
    if action not in run.costs:
        return "not reached"
    cost, press = run.costs[action], run.press_seconds
    return f"{cost.hold_seconds / press:.0f}; {cost.seconds / press:.0f}; {cost.megabytes:.0f} MB"


def _write_all_actions() -> None:
    ALL_ACTIONS.parent.mkdir(exist_ok=True)
    with ALL_ACTIONS.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["size", "action", "hold, presses", "time, presses", "memory, MB"])
        for run in RUNS.values():
            for action, cost in run.costs.items():
                presses = (cost.hold_seconds / run.press_seconds, cost.seconds / run.press_seconds)
                amounts = (f"{amount:.1f}" for amount in (*presses, cost.megabytes))
                writer.writerow([run.size, action, *amounts])
