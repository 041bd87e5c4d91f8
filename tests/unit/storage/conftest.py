"""Fixtures for storage tests."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.database import DatabaseHarness
from tests.support.engines import open_test_database


@pytest.fixture
async def db(tmp_path: Path) -> AsyncIterator[DatabaseHarness]:
    """An empty database file with the current schema."""
    path = tmp_path / "veche.db"
    database = await open_test_database(path)
    yield DatabaseHarness(database, path)
    await database.close()
