"""What a newcomer meets first: the supported versions of Python, and a bare `pytest`."""

from __future__ import annotations

import json
import runpy
import subprocess
import sys
import tomllib

import pytest

from tests.support.paths import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
MINORS = [int(line.split(".")[1]) for line in PROJECT["classifiers"] if "Python :: 3." in line]
SUPPORTED = f"Python 3.{MINORS[0]} to 3.{MINORS[-1]}"


def test_pip_make_and_the_nightly_run_agree_on_the_versions():
    assert PROJECT["requires-python"] == f">=3.{MINORS[0]},<3.{MINORS[-1] + 1}"
    for name in ("Makefile", "bot/lib/version.py"):
        text = (ROOT / name).read_text("utf-8")
        assert f"(3, {MINORS[0]}) <= sys.version_info[:2] <= (3, {MINORS[-1]})" in text
        assert SUPPORTED in text
    matrix = json.dumps([f"3.{minor}" for minor in MINORS])
    assert matrix in (ROOT / ".github/workflows/nightly.yml").read_text("utf-8")


@pytest.mark.parametrize("minor", [MINORS[0] - 1, MINORS[-1] + 1])
def test_another_version_is_told_which_ones_work(minor):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "version_info", (3, minor, 0))
        patch.delitem(sys.modules, "bot.lib.version", raising=False)
        with pytest.raises(SystemExit, match=SUPPORTED):
            runpy.run_path(str(ROOT / "bot/__main__.py"))


def collect(*arguments: str) -> set[str]:
    command = [sys.executable, "-m", "pytest", "--collect-only", "--verbosity=-1", *arguments]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True)
    return {line for line in result.stdout.splitlines() if "::" in line}


def test_bare_pytest_runs_the_essential_tests_and_a_named_file_runs_whole():
    path = "tests/scenarios/features/ballots/test_secret_ballots.py"
    assert collect("--override-ini", f"testpaths={path}") < collect(path)


def test_pytest_collects_nothing_that_installs_veche_on_the_machine():
    with pytest.raises(subprocess.CalledProcessError) as failure:
        collect("tests/deploy")
    assert failure.value.returncode == pytest.ExitCode.NO_TESTS_COLLECTED
