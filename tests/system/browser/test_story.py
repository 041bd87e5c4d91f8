"""A cluster's story on the shipped sandbox. Its steps are in tests/support/story/steps.py."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.async_api import Browser

from bot.framework.i18n import Language
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.story.cast import Camera, open_story
from tests.support.story.steps import play

pytestmark = USES_BROWSER_LOOP


@pytest.mark.nightly
async def test_an_empty_cluster_gets_as_far_as_its_dossier(browser: Browser, tmp_path: Path):
    async with open_story(browser, tmp_path, Language.RU, Camera()) as story:
        await play(story)
