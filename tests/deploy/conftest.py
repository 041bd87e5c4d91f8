"""Fixtures of `make test-deploy`, which installs Veche on this machine and deletes it again."""

from __future__ import annotations

import pytest

from tests.deploy.machine import find_obstacles


@pytest.fixture(scope="session", autouse=True)
def throw_away_machine(pytestconfig: pytest.Config) -> None:
    """Ends the run before anything is changed, unless the machine may be used."""
    if not pytestconfig.getoption("--deploy"):  # pytest collects a file that is named
        pytest.exit("Only `make test-deploy` runs tests/deploy.", returncode=1)
    if obstacles := find_obstacles():
        pytest.exit(
            "These tests install and delete Veche, so they are for a throw-away machine. "
            f"They do not run here: {'; '.join(obstacles)}.",
            returncode=1,
        )
