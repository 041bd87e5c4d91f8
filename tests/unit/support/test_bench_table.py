"""The benchmarks' table and report show every missed goal."""

from __future__ import annotations

import json
from pathlib import Path

from tests.bench.results import Result, compare, format_table, write_report

RESULTS = (
    compare("growth", [(9, 2), (6, 4), (5, 9)], "ms", against="a small one", goal=1.2),
    compare("memory", [(1234, 617)], "MB", against="another bot"),
    Result("kill", 2.061, "s", goal=5),
)


def test_table_compares_medians_shows_both_sides_and_marks_misses() -> None:
    assert format_table(RESULTS).splitlines()[-3:] == [
        "| `growth` | ≤ 1.2 × | **not met:** 6 ms, 1.50 × a small one (4 ms) |",
        "| `memory` | none | 1230 MB, 2.00 × another bot (617 MB) |",
        "| `kill` | ≤ 5 s | 2.06 s |",
    ]


def test_report_has_the_documented_fields(tmp_path: Path) -> None:
    write_report(RESULTS, tmp_path / "bench.json")
    report = json.loads((tmp_path / "bench.json").read_text(encoding="utf-8"))
    assert report.keys() == {"machine", "results"}
    assert report["results"][0] == {
        "name": "growth",
        "value": 6,
        "unit": "ms",
        "against": "a small one",
        "baseline": 4,
        "ratio": 1.5,
        "goal": 1.2,
        "met": False,
    }
