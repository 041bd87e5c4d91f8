"""A migrated database file for each test, opened as the product opens it."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.database import Cabinet
from tests.support.empty_database import open_empty


@pytest.fixture
async def cabinet(tmp_path: Path) -> AsyncIterator[Cabinet]:
    """An empty cluster."""
    path = tmp_path / "veche.db"
    database = await open_empty(path)
    yield Cabinet(database, path)
    await database.close()
