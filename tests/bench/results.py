"""Benchmark results, as a Markdown table and as `build/bench.json`."""

from __future__ import annotations

import json
import os
import platform
import statistics
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from bot.lib.version import VERSION

Pair = tuple[float, float]
"""A measurement, and that of its baseline in the same round."""

_REPORTED_FIELDS = ("name", "value", "unit", "against", "baseline", "ratio", "goal", "met")


@dataclass(frozen=True)
class Result:
    """One figure."""

    name: str
    value: float
    unit: str = ""
    goal: float | None = None
    """The limit for `ratio` if there is one, otherwise for `value`."""
    against: str | None = None
    """The name of the baseline that was measured in the same run."""
    baseline: float | None = None
    """The baseline's value, in the same unit."""

    @property
    def ratio(self) -> float | None:
        """`value` divided by the baseline's value; None without a baseline."""
        if self.baseline is None:
            return None
        return self.value / self.baseline

    @property
    def met(self) -> bool:
        """Whether the goal is met; True if there is none."""
        if self.goal is None:
            return True
        figure = self.value if self.ratio is None else self.ratio
        return figure <= self.goal


def compare(
    name: str,
    rounds: Sequence[Pair],
    unit: str,
    *,
    against: str,
    goal: float | None = None,
) -> Result:
    """Return the median of the rounds beside the baseline's; `goal` is the limit of their ratio."""
    value, baseline = medians(rounds)
    return Result(name, value, unit, goal, against, baseline)


def medians(pairs: Sequence[Pair]) -> Pair:
    values, baselines = zip(*pairs, strict=True)
    return statistics.median(values), statistics.median(baselines)


def p99(samples: Sequence[float]) -> float:
    return sorted(samples)[len(samples) * 99 // 100]


def format_table(results: Sequence[Result]) -> str:
    """Return a line about the machine and a Markdown table, for docs/benchmarks.md."""
    today, python = datetime.now(UTC).date(), platform.python_version()
    heading = f"Version {VERSION} on {today}: Python {python}, {os.cpu_count()} cores."
    rows = map(format_row, results)
    return "\n".join([heading, "", "| figure | goal | result |", "|---|---|---|", *rows])


def format_row(result: Result) -> str:
    """Return a row of the table. A ratio is shown with both of its sides."""
    text = _format_amount(result.value, result.unit)
    if result.baseline is not None:
        baseline = _format_amount(result.baseline, result.unit)
        text += f", {result.ratio:.2f} × {result.against} ({baseline})"
    if not result.met:
        text = f"**not met:** {text}"
    return f"| `{result.name}` | {_format_goal(result)} | {text} |"


def _format_goal(result: Result) -> str:
    if result.goal is None:
        return "none"
    unit = result.unit if result.baseline is None else "×"
    return f"≤ {result.goal:g} {unit}".strip()


def _format_amount(value: float, unit: str) -> str:
    """Round to three significant digits."""
    rounded = float(f"{value:.3g}")
    return f"{rounded:g} {unit}".strip()


def write_report(results: Sequence[Result], path: Path) -> None:
    report = {
        "machine": {
            "python": platform.python_version(),
            "system": platform.platform(),
            "processors": os.cpu_count(),
        },
        "results": [{name: getattr(each, name) for name in _REPORTED_FIELDS} for each in results],
    }
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(report, ensure_ascii=False, indent=2), encoding="utf-8")
