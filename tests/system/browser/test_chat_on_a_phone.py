"""The everyday screens of the chat, measured in pixels on a phone."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.async_api import expect

from bot.framework.i18n import Language
from tests.support.chat_flows import ChatFlows
from tests.support.demo import open_demo
from tests.support.sandbox_page import USES_BROWSER_LOOP, Visit
from tests.support.scripted_bot import IVAN, SandboxHarness

pytestmark = USES_BROWSER_LOOP

MAY_SCROLL = {
    *("signed", "secret", "secret-confirm"),
    *("check-in", "check-in-marked", "hands-marking"),
    *("poll-review", "ballot-review", "meeting-review", "minutes-review"),
    *("tasks-organiser", "road-map", "not-answered", "reminded", "minutes-chair"),
    *("milestone-pick", "ballot-card", "minutes-issued"),
}
"""Meaning beats height (product rule 7), so nothing is cut to make these fit.

By line: the words of a decision are never folded, the hall's list is one message, a review quotes
the recipient's whole card, and a list has ten rows to a page. The last line is for staff alone:
every open milestone is listed, and their cards also say what was sent and what it binds.
"""
MEASURE_JS = """(message) => ({
  excess: message.offsetHeight - document.querySelector("#scroll").clientHeight,
  cut: [...message.querySelectorAll(".key span")]
    .filter((label) => label.scrollWidth > label.clientWidth)
    .map((label) => label.textContent),
})"""


@pytest.mark.parametrize("language", Language)
@pytest.mark.nightly
async def test_notices_are_in_view_as_a_whole_and_no_label_is_cut(
    language: Language, tmp_path: Path, demo: SandboxHarness, visit: Visit
) -> None:
    async with open_demo(tmp_path, language) as world:
        screens = await ChatFlows(world).walk()
    demo.telegram.start(IVAN)
    page = await visit(width=390, height=844)

    misfits = {}
    for name, message in screens.items():
        keyboard = {"inline_keyboard": message.inline_keyboard or []}
        sent = demo.bot.call(
            "sendMessage",
            chat_id=IVAN,
            text=message.text,
            reply_markup=keyboard,
        )
        # The bot sends only HTML, so the fake takes no entities. The page has not read it yet.
        demo.telegram.data.messages[sent["message_id"]].entities = message.entities
        shown = page.locator(f'#messages > li[data-id="{sent["message_id"]}"]')
        await expect(shown).to_be_visible()
        quotes = [entity for entity in message.entities if entity["type"].endswith("blockquote")]
        await expect(shown.locator("blockquote")).to_have_count(len(quotes))
        size = await shown.evaluate(MEASURE_JS)
        if size["cut"] or (size["excess"] > 0 and name not in MAY_SCROLL):
            misfits[name] = size
    assert not misfits, str(misfits)
