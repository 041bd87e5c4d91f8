"""The notices that the demo's members get every day fit one screen of a phone."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.framework.i18n import Language
from bot.framework.rendered import RenderedScreen
from tests.support.demo import open_demo
from tests.support.heights import PHONE_LINES, measure_height

ORDINARY_KINDS = {"notice", "reminder", "absentee result", "roadmap news"}
"""A notice is that of an announcement, poll, ballot, meeting or request. Minutes may scroll."""


@pytest.mark.parametrize("language", Language)
async def test_ordinary_notices_fit_a_phone(tmp_path: Path, language: Language) -> None:
    async with open_demo(tmp_path, language) as world:
        messages = await world.rows("SELECT DISTINCT kind, body FROM outbox")

    assert {kind for kind, _body in messages} >= ORDINARY_KINDS
    too_tall = {}
    for kind, body in messages:
        if kind in ORDINARY_KINDS:
            notice = RenderedScreen.from_json(body)
            height = measure_height(notice.html, len(notice.buttons))
            if height > PHONE_LINES:
                too_tall[notice.html] = height
    assert too_tall == {}
