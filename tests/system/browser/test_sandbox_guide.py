"""The sandbox's getting-started guide, and recovery of text that failed to send."""

from __future__ import annotations

import re

import pytest
from playwright.async_api import expect

from bot.sandbox.demo.hints import Hint
from tests.support.sandbox_page import (
    FIND_UNLABELLED_JS,
    USES_BROWSER_LOOP,
    button,
    send_text,
    start_chat,
)
from tests.support.scripted_bot import ANNA, IVAN, SandboxHarness

pytestmark = USES_BROWSER_LOOP


@pytest.fixture
def demo(demo: SandboxHarness) -> SandboxHarness:
    """The demo with two hints in its guide."""
    demo.guide = {"join": Hint(IVAN), "meet": Hint(ANNA)}
    return demo


async def test_first_visit_shows_a_guide_that_links_to_each_person(visit):
    page = await visit(None, width=380, height=740)
    guide = page.get_by_role("region", name="С чего начать")
    await expect(guide).to_contain_text("Зарегистрировать организацию")
    await expect(page.get_by_role("textbox", name="Сообщение")).to_be_hidden()
    assert await page.evaluate(FIND_UNLABELLED_JS) == []
    await guide.get_by_role("button", name="Зарегистрировать организацию").click()
    await expect(page).to_have_url(re.compile(rf"person={IVAN}&hint=join$"))
    await expect(guide).to_be_hidden()
    await expect(page.get_by_text("Для пробы: ООО «Ромашка»")).to_be_visible()
    await page.go_back()
    await expect(guide).to_be_visible()


async def test_page_title_links_back_to_the_guide(visit):
    page = await start_chat(visit)
    await page.get_by_role("link", name="Песочница").click()
    await expect(page.get_by_text("Созвать собрание")).to_be_visible()
    await button(page, "English").click()
    await expect(page.get_by_text("Call a meeting")).to_be_visible()


async def test_unsent_text_is_restored_to_the_input(visit):
    page = await start_chat(visit)
    await page.evaluate(
        "() => { window.fetch = () => Promise.reject(new TypeError('no network')); }"
    )
    await send_text(page, "важное")
    await expect(page.get_by_role("textbox", name="Сообщение")).to_have_value("важное")
