"""The plug-in goes on with what version 1.1.0 stored."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    start_release,
)
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release("1.1.0", tmp_path) as world:
        yield world


@pytest.mark.essential
async def test_task_of_an_import_still_waits(upgraded: World):
    browser = await telegram_user_browser(upgraded, SECRETARY)
    assert "Технополис" in await browser.opens("/tasks")
