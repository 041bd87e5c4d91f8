"""Fixtures for tests of the outbox worker."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.engines import open_test_database
from tests.support.outbox import OutboxHarness


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxHarness]:
    database = await open_test_database(tmp_path / "veche.db")
    yield OutboxHarness(database, tmp_path / "veche.db")
    await database.close()
