"""Forms with scripts on and off. `test_every_form.py` goes through all of them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, expect

from tests.support.http_server import serve_asgi
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, add_accounts
from tests.support.web_client import WebSite, create_session_cookie
from tests.support.world import World, make_settings

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path))
    add_accounts(world.telegram)
    await samples.add_members(world)
    yield world
    await world.close()


@pytest_asyncio.fixture(loop_scope="session")
async def site_url(world: World) -> AsyncIterator[str]:
    async with serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url:
        yield url


async def open_as_organiser(
    world: World, context: BrowserContext, site_url: str, path: str
) -> Page:
    await context.add_cookies([await create_session_cookie(world, ORGANISER, site_url)])
    page = await context.new_page()
    await page.goto(site_url + path)
    return page


async def press(page: Page, label: str) -> None:
    """Press a button of the page, which may be under "…"."""
    if not await button(page, label).count():
        await page.locator(".heading .menu > summary").click()
    await button(page, label).first.click()


@pytest.mark.parametrize("has_scripts", [True, False])
async def test_a_switch_brings_up_its_questions(
    world: World, browser: Browser, site_url: str, has_scripts: bool
) -> None:
    async with await browser.new_context(java_script_enabled=has_scripts) as context:
        page = await open_as_organiser(world, context, site_url, "/people/1")
        await press(page, ru("record-edit"))
        number = page.locator("[name=listing_power_number]")
        await expect(number).to_have_count(1)
        await expect(number).to_be_visible(visible=not has_scripts)

        await page.locator("#listing_power-field").click()
        await number.fill("17-Д")
        await page.locator("[name=listing_power_date]").fill("2026-03-01")
        await page.locator("[name=listing_power_until]").fill("2026-12-31")
        await page.locator("#form .actions .primary").click()
        await expect(page.locator("#form")).to_have_count(0)
        await expect(page.locator("#status")).to_contain_text(ru("record-saved"))
        await expect(page.locator("main")).to_contain_text("17-Д")


async def test_a_warning_lists_its_consequences_and_yes_saves(
    world: World, context: BrowserContext, site_url: str
) -> None:
    meeting = await samples.hold_meeting(world)
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, samples.CHAIR)
    page = await open_as_organiser(world, context, site_url, f"/meetings/{meeting.id}/attendance")
    present = "SELECT organisation_id FROM seats WHERE is_present"
    before = await world.rows(present)
    await press(page, ru("attendance-tick"))
    await page.locator("[name=attendance_ticks]:checked").first.click()
    await page.locator("#form .actions .primary").click()

    yes = button(page, ru("correction-yes"))
    await expect(yes).to_be_visible()
    text = await page.locator("main").inner_text()
    assert has_text(text, "minutes-will-keep", minutes=..., topics=...)
    assert await world.rows(present) == before

    await yes.click()
    await expect(yes).to_have_count(0)
    assert len(await world.rows(present)) == len(before) - 1


async def test_unsent_answers_stay_in_their_fields_when_a_list_of_options_grows(
    world: World, context: BrowserContext, site_url: str
) -> None:
    page = await open_as_organiser(world, context, site_url, "/announcements")
    await press(page, ru("announcement-new"))
    await page.locator("[name=announcement_text]").fill("Автобус отходит в девять")
    await page.locator("#form .defaults > summary").click()
    await page.locator("[name=announcement_audience][value='0']").check()
    await page.locator("[name=announcement_recipients][type=checkbox]").last.check()
    read_answers = "form => [...new FormData(form)].filter(([name]) => /^announcement/.test(name))"
    before = await page.locator("#form").evaluate(read_answers)

    await add_voters(world, 20)
    await page.reload()

    assert await page.locator("#form").evaluate(read_answers) == before
