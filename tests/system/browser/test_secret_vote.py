"""A secret vote on a phone, where the options are longer than the screen."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest_asyncio
from playwright.async_api import BrowserContext, expect

from bot.features.assembly.models import BallotKind, Procedure
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.steps import assembly as steps
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.story.tabs import PHONE
from tests.support.users import add_accounts
from tests.support.web_client import WebSite, create_session_cookie
from tests.support.world import World, make_settings

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path))
    add_accounts(world.telegram)
    yield world
    await world.close()


async def test_choosing_brings_the_confirmation_into_view(
    world: World, context: BrowserContext
) -> None:
    await add_voters(world, 2, 3, 7)
    vote = await steps.add_meeting(world, is_remote=True)
    options = steps.options(*(f"Площадка № {number} в Академгородке" for number in range(1, 11)))
    ballot = await steps.add_ballot(
        world, vote, kind=BallotKind.CHOICE, options=options, procedure=Procedure.SECRET
    )
    async with serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url:
        await context.add_cookies([await create_session_cookie(world, VOTER_BASE + 2, url)])
        page = await context.new_page()
        await page.set_viewport_size(PHONE)
        await page.goto(f"{url}/ballots/{ballot.id}")
        await page.locator(".option").first.click()
        await expect(page.get_by_role("button", name=ru("ballot-confirm"))).to_be_in_viewport()
