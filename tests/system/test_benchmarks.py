"""Every benchmark runs at its smallest size, and has the goal that docs/benchmarks.md gives it.

The figures mean nothing at this size, so none is checked.
"""

from __future__ import annotations

import re
import subprocess
import sys

import pytest

from tests.bench.__main__ import BENCHMARKS
from tests.bench.packet_line import NO_NAMESPACES
from tests.support.paths import ROOT

ON_EVERY_CHANGE = "broadcast.unlimited"
"""It is short, and takes the steps that the others share: a cluster, the stub and the chat."""
NIGHTLY = [
    pytest.param(name, marks=pytest.mark.nightly) for name in BENCHMARKS if name != ON_EVERY_CHANGE
]
NAME_AND_GOAL = re.compile(r"^\| `([\w.]+)` \| (none|[≤≥][^|]+) \|", re.MULTILINE)


@pytest.mark.parametrize("name", [ON_EVERY_CHANGE, *NIGHTLY])
def test_benchmark_runs_and_has_its_documented_goal(name: str) -> None:
    command = [sys.executable, "-m", "tests.bench", "--quick", name]
    run = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    if NO_NAMESPACES in run.stderr:  # as in a container
        pytest.skip(NO_NAMESPACES)
    assert run.returncode == 0, run.stderr

    document = (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8")
    _, descriptions = document.split("## What is measured")
    printed = set(NAME_AND_GOAL.findall(run.stdout))
    assert printed
    assert printed <= set(NAME_AND_GOAL.findall(descriptions))
