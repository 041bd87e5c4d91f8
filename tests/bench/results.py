"""Benchmark results, their report in `build/bench.json` and their table in docs/benchmarks.md."""

from __future__ import annotations

import json
import os
import platform
import re
import statistics
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, datetime

from bot.version import VERSION
from tests.support.paths import ROOT

REPORT_PATH = ROOT / "build" / "bench.json"
DOCUMENT_PATH = ROOT / "docs" / "benchmarks.md"
_LAST_RUN = re.compile(r"(?<=## The last run\n\n).*?(?=\n## )", re.DOTALL)
_NAME_AND_DESCRIPTION = re.compile(r"^\| `(.+?)` \| (.+?) \|", re.MULTILINE)


@dataclass(frozen=True)
class Result:
    """One measurement, as written to the report."""

    name: str
    value: float
    unit: str
    goal: float | None
    """The limit for `value` or, in most comparisons, for `ratio`; None if there is none."""
    met: bool
    against: str | None = None
    """The name of the baseline measured in the same run, if any."""
    ratio: float | None = None
    """`value` divided by the baseline's value."""
    limit: str = "none"
    """The goal with its direction and unit, such as "≤ 2 s"."""

    def describe(self) -> str:
        """Return, for example, "not met: 120 MB, 2.6 × python-telegram-bot"."""
        text = f"{self.value:g} {self.unit}".strip()
        if self.ratio is not None:
            text += f", {self.ratio:.2f} × {self.against}"
        return text if self.met else f"**not met:** {text}"


def value_at_most(name: str, value: float, *, unit: str, goal: float) -> Result:
    limit = f"≤ {goal:g} {unit}".strip()
    return Result(name, _round(value), unit, goal, met=value <= goal, limit=limit)


def ratio_at_least(
    name: str, series: tuple[Sequence[float], Sequence[float]], *, against: str, goal: float | None
) -> Result:
    """Compare the medians of (our, baseline) rates per second; `goal` is the lowest ratio."""
    ours, baseline = (statistics.median(samples) for samples in series)
    ratio = round(ours / baseline, 3)
    met, limit = (True, "none") if goal is None else (ratio >= goal, f"≥ {goal:g} ×")
    return Result(name, _round(ours), "a second", goal, met, against, ratio, limit)


def ratio_at_most(
    name: str,
    pairs: list[tuple[float, float]],
    *,
    unit: str,
    goal: float | None,
    against: str = "python-telegram-bot",
) -> Result:
    """Compare the medians of (our, baseline) pairs; `goal` is the highest ratio, if any."""
    ours, baseline = (statistics.median(samples) for samples in zip(*pairs, strict=True))
    ratio = round(ours / baseline, 3)
    met, limit = (True, "none") if goal is None else (ratio <= goal, f"≤ {goal:g} ×")
    return Result(name, _round(ours), unit, goal, met, against, ratio, limit)


def _round(value: float) -> float:
    return float(f"{value:.3g}")


def write_report(results: Sequence[Result]) -> None:
    report = {
        "version": VERSION,
        "date": datetime.now(UTC).date().isoformat(),
        "machine": {
            "python": platform.python_version(),
            "system": platform.platform(),
            "processors": os.cpu_count(),
        },
        "results": [asdict(result) for result in results],
    }
    REPORT_PATH.parent.mkdir(exist_ok=True)
    REPORT_PATH.write_text(json.dumps(report, ensure_ascii=False, indent=2), encoding="utf-8")


def update_document() -> None:
    """Rewrite the section "The last run" from the report. Only the descriptions are retained."""
    report = json.loads(REPORT_PATH.read_text(encoding="utf-8"))
    document = DOCUMENT_PATH.read_text(encoding="utf-8")
    descriptions = dict(_NAME_AND_DESCRIPTION.findall(document))
    python, processors = report["machine"]["python"], report["machine"]["processors"]
    lines = [
        f"Version {report['version']} on {report['date']}: Python {python}, {processors} cores.",
        "",
        "| figure | what it measures | goal | result |",
        "|---|---|---|---|",
    ]
    for result in (Result(**fields) for fields in report["results"]):
        description = descriptions.get(result.name, "not described yet")
        lines.append(f"| `{result.name}` | {description} | {result.limit} | {result.describe()} |")
    section = "\n".join(lines) + "\n"
    DOCUMENT_PATH.write_text(_LAST_RUN.sub(lambda _: section, document), encoding="utf-8")
