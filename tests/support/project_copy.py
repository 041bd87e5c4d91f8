"""A copy of the project, to which a test adds a plug-in or from which it deletes some."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Collection
from pathlib import Path

from bot.lib.plugins import list_installed, list_needs
from tests.support.paths import ROOT


def copy_project(folder: Path, *, without: Collection[str] = ()) -> None:
    """Copy the project, but for these plug-ins and those that need them."""
    for name in ("bot", "storage", "locales", "tests", "docs", "deploy"):
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__"))
    for path in (ROOT / "pyproject.toml", ROOT / ".env.example", *ROOT.glob("*.md")):
        shutil.copy(path, folder)
    for name in list_installed():
        if not {name, *list_needs(name)}.isdisjoint(without):
            shutil.rmtree(folder / "bot/plugins" / name)
            shutil.rmtree(folder / "tests/plugins" / name)


def assert_passes(folder: Path, command: str) -> None:
    """Run `python -m <command>` in the copy, without the clusters that this run has cached."""
    environment = dict(os.environ)
    environment.pop("TEST_RUN_FOLDER", None)
    arguments = [sys.executable, "-m", *command.split()]
    result = subprocess.run(
        arguments, cwd=folder, env=environment, capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr
