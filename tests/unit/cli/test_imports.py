"""A command imports only what it uses."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


def list_imports(*arguments: str) -> set[str]:
    """Return the modules that a new interpreter imports, and the packages that hold them."""
    result = subprocess.run(
        [sys.executable, "-X", "importtime", *arguments],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
        timeout=HANG_TIMEOUT_SECONDS,
    )
    return {line.rpartition("|")[2].strip() for line in result.stderr.splitlines()}


@pytest.mark.parametrize("arguments", ["--version", "--help", "init --help"])
def test_help_and_version_import_no_features(arguments):
    imported = list_imports("-m", "bot", *arguments.split())
    assert "bot.cli.main" in imported
    assert not imported & {"bot.features", "bot.plugins", "bot.framework", "storage"}
    assert not imported & {"telegram", "pydantic"}
