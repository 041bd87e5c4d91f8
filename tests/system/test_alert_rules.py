"""The example alert rules are valid and fire when they should."""

from __future__ import annotations

import subprocess

import pytest

from tests.support.paths import ROOT
from tests.support.programs import require_program


@pytest.mark.parametrize(
    ("command", "path"), [("check", "deploy/alerts.yml"), ("test", "tests/system/alerts_test.yml")]
)
def test_promtool_accepts_the_rules(command: str, path: str) -> None:
    arguments = [require_program("promtool"), command, "rules", str(ROOT / path)]
    result = subprocess.run(arguments, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
