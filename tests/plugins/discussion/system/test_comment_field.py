"""The comment field under a ballot, in a real browser."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest_asyncio
from playwright.async_api import BrowserContext, expect

from bot.sandbox.demo.hints import UNDECIDED_VOTER
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.steps.keyboard import (
    activate,
    open_as,
    open_section,
    type_into,
)
from tests.support.web_client import WebSite
from tests.support.world import World

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def demo_site(tmp_path: Path) -> AsyncIterator[tuple[World, str]]:
    async with (
        open_demo(tmp_path) as world,
        serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url,
    ):
        yield world, url


async def test_a_vote_is_cast_and_changed_without_losing_a_comment(
    context: BrowserContext, demo_site
) -> None:
    director = await open_as(context, demo_site, UNDECIDED_VOTER)
    await open_section(director, "menu-ballots")
    await activate(director.get_by_role("link", name=ru("guide-question")))
    comment = director.get_by_label(ru("discussion-field"))
    await type_into(comment, "Ещё думаем")
    for position in (0, 1):
        option = director.locator(".option").nth(position)
        await activate(option, "Space")
        await expect(option).to_have_attribute("aria-pressed", "true")
        await expect(option).to_be_focused()
        await expect(comment).to_have_value("Ещё думаем")
