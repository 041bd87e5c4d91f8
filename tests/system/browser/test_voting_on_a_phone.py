"""Voting on a phone, where the options are longer than the screen."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio
from playwright.async_api import BrowserContext, Page, expect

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


@asynccontextmanager
async def open_ballot(world: World, context: BrowserContext, **fields: Any) -> AsyncIterator[Page]:
    """Yield a voter's page of a new ballot with ten options."""
    await add_voters(world, 2, 3, 7)
    vote = await steps.add_meeting(world, is_remote=True)
    options = steps.options(*(f"Площадка № {number} в Академгородке" for number in range(1, 11)))
    ballot = await steps.add_ballot(world, vote, options=options, **fields)
    async with serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url:
        await context.add_cookies([await create_session_cookie(world, VOTER_BASE + 2, url)])
        page = await context.new_page()
        await page.set_viewport_size(PHONE)
        await page.goto(f"{url}/ballots/{ballot.id}")
        yield page


async def test_choosing_in_secret_brings_the_confirmation_into_view(
    world: World, context: BrowserContext
) -> None:
    async with open_ballot(
        world, context, kind=BallotKind.CHOICE, procedure=Procedure.SECRET
    ) as page:
        await page.locator(".option").first.click()
        await expect(page.get_by_role("button", name=ru("ballot-confirm"))).to_be_in_viewport()


async def test_an_open_vote_shows_its_receipt_and_leaves_the_option_under_the_finger(
    world: World, context: BrowserContext
) -> None:
    async with open_ballot(world, context, kind=BallotKind.CHOICE) as page:
        option = page.locator(".option").first
        place_before = await option.bounding_box()
        await option.click()
        await expect(page.locator(".receipt")).to_be_in_viewport(ratio=1)
        place_after = await option.bounding_box()
        receipt = await page.locator(".receipt").bounding_box()
        next_option = await page.locator(".option").nth(1).bounding_box()
    assert place_after["y"] == pytest.approx(place_before["y"], abs=1)
    assert receipt["y"] + receipt["height"] <= next_option["y"]


async def test_confirming_a_ranking_brings_its_receipt_into_view(
    world: World, context: BrowserContext
) -> None:
    async with open_ballot(world, context, kind=BallotKind.RANKING, max_marks=10) as page:
        await page.locator(".option").first.click()
        await page.get_by_role("button", name=ru("ballot-confirm")).click()
        await expect(page.locator(".receipt")).to_be_in_viewport()
