"""A meeting and a vote on the website with nothing but Tab, Enter, Space and typing."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest_asyncio
from playwright.async_api import BrowserContext, expect

from bot.sandbox.demo.cluster import ORGANISERS
from bot.sandbox.demo.hints import UNDECIDED_VOTER
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.steps.keyboard import (
    activate,
    open_as,
    open_section,
    tab_to,
    type_into,
)
from tests.support.web_client import WebSite
from tests.support.world import World

pytestmark = USES_BROWSER_LOOP

TITLE = "Стратегическая сессия"


@pytest_asyncio.fixture(loop_scope="session")
async def demo_site(tmp_path: Path) -> AsyncIterator[tuple[World, str]]:
    async with (
        open_demo(tmp_path) as world,
        serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url,
    ):
        yield world, url


async def test_a_meeting_is_called_and_answered(context: BrowserContext, demo_site) -> None:
    world, _url = demo_site
    secretary = await open_as(context, demo_site, ORGANISERS[0])
    await open_section(secretary, "menu-meetings")
    await activate(button(secretary, ru("meeting-new")))
    await tab_to(secretary.locator("[name=meeting_body]").first)
    await secretary.keyboard.press("Space")
    await type_into(secretary.locator("#meeting_title"), TITLE)
    day = world.clock.now() + timedelta(weeks=5)
    await tab_to(secretary.locator("#meeting_start"))
    # The order of the keys in the browser's own date field depends on the machine's locale.
    await secretary.locator("#meeting_start").fill(f"{day:%Y-%m-%d}T11:00")
    await tab_to(secretary.locator("[name=meeting_format]").first)
    await secretary.keyboard.press("Space")
    await type_into(secretary.locator("#meeting_place"), "Технопарк")
    await type_into(secretary.locator("#form textarea").first, "О стратегии")
    await activate(secretary.locator("#form .primary"))
    await activate(secretary.locator("section.form .primary"))
    await expect(secretary.locator("h1")).to_have_text(TITLE)

    director = await open_as(context, demo_site, UNDECIDED_VOTER)
    await open_section(director, "menu-meetings")
    await activate(director.get_by_role("link", name=TITLE))
    await activate(director.locator(".option").first)
    await expect(director.locator('.option[aria-pressed="true"]')).to_have_count(1)


async def test_a_vote_is_cast_and_changed(context: BrowserContext, demo_site) -> None:
    director = await open_as(context, demo_site, UNDECIDED_VOTER)
    await open_section(director, "menu-ballots")
    await activate(director.get_by_role("link", name=ru("guide-question")))
    for position in (0, 1):
        option = director.locator(".option").nth(position)
        await activate(option, "Space")
        await expect(option).to_have_attribute("aria-pressed", "true")
        await expect(option).to_be_focused()
