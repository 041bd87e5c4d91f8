"""Every kind of email fits a phone and can be read there, light and dark."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from playwright.async_api import Browser

from bot.channels.email.rendering import render_email
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedRow, RenderedScreen
from tests.support.demo import open_demo
from tests.support.email_frames import FRAME
from tests.support.email_samples import collect_samples
from tests.support.page_checks import find_email_problems
from tests.support.sandbox_page import USES_BROWSER_LOOP

pytestmark = USES_BROWSER_LOOP

WORD = "W" * 120


def build_email_of_long_words() -> str:
    row = RenderedRow((WORD, WORD), number=100)
    blocks = (
        RenderedBlock("heading", WORD, eyebrow=WORD),
        RenderedBlock("text", f"https://example.org/{WORD}\n<pre>{WORD}</pre>"),
        RenderedBlock("facts", rows=(row,)),
        RenderedBlock("table", WORD, rows=(row,), is_numbered=True),
    )
    button = RenderedButton(WORD, "", "https://example.org")
    frame = replace(FRAME, letterhead=WORD, sender_name=WORD, footer=(WORD,))
    return render_email(RenderedScreen("", blocks=blocks, actions=(button, button)), frame).html


@pytest.mark.nightly
async def test_no_email_scrolls_sideways_or_lacks_contrast(
    browser: Browser, tmp_path: Path
) -> None:
    async with open_demo(tmp_path) as world:
        samples = await collect_samples(world)
    emails = {sample.name: sample.email.html for sample in samples}
    emails["long words"] = build_email_of_long_words()
    assert await find_email_problems(browser, emails) == []
