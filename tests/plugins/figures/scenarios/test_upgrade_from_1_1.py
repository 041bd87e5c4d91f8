"""The plug-in goes on with what version 1.1.0 stored."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.plugins.figures.release import ANSWERING_MEMBER
from tests.support.labels import ru
from tests.support.releases.saved import (
    start_release,
)
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release("1.1.0", tmp_path) as world:
        yield world


@pytest.mark.essential
async def test_half_an_answer_to_a_request_for_figures_is_completed(upgraded: World):
    await upgraded.says(ANSWERING_MEMBER, "888")
    await upgraded.presses(ANSWERING_MEMBER, ru("form-send-figure_answer"))

    saved = await upgraded.rows(
        """SELECT c.name, v.value FROM register_cells v
        JOIN register_columns c ON c.id = v.column_id
        WHERE v.value IN ('777', '888') ORDER BY v.value"""
    )
    assert saved == [("Работники", "777"), ("Выручка", "888")]
