"""Plug-ins can be deleted, some or all of them, without an edit. `make test-plugins` runs this."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.plugins import INSTALLED
from tests.support.project_copy import assert_passes, copy_project

DELETIONS = {"all": INSTALLED, "figures": ("figures",)}
"""`figures` takes along the two plug-ins that need it, and leaves the others."""


@pytest.mark.timeout(4 * 3600)
@pytest.mark.parametrize("deleted", DELETIONS.values(), ids=DELETIONS)
def test_types_tests_demo_and_crawl_pass(tmp_path: Path, deleted: tuple[str, ...]):
    """The essential scenarios fill the demo."""
    copy_project(tmp_path, without=deleted)
    assert_passes(tmp_path, "mypy")
    assert_passes(tmp_path, "pytest -q -m essential tests/unit tests/scenarios tests/plugins")
    assert_passes(tmp_path, "pytest -q tests/system/test_every_route.py -k complete")
