"""Fixtures for tests of the settings."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.config.settings import allowed_env_names


@pytest.fixture(autouse=True)
def isolated_environment(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """An empty working directory, and no setting in the environment."""
    for name in allowed_env_names():
        monkeypatch.delenv(name, raising=False)
    monkeypatch.chdir(tmp_path)
