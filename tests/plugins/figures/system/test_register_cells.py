"""The demo's register in a browser: its cells by keyboard, with and without JavaScript."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path

import pytest
from playwright.async_api import Browser, Page, Route, expect

from bot.sandbox.demo.cluster import ORGANISERS
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.web_client import WebSite, create_session_cookie

pytestmark = USES_BROWSER_LOOP


@pytest.mark.parametrize("has_script", [True, False])
async def test_cell_is_changed_by_keyboard_and_stays_in_view(
    browser: Browser, tmp_path: Path, *, has_script: bool
) -> None:
    async def app(scope, receive, send) -> None:
        if scope["type"] == "http":
            await site.asgi_app(scope, receive, send)

    async with (
        open_demo(tmp_path) as world,
        serve_asgi(app) as url,
        await browser.new_context(java_script_enabled=has_script) as context,
    ):
        site = WebSite(world, url)
        await context.add_cookies([await create_session_cookie(world, ORGANISERS[0], url)])
        page = await context.new_page()
        await page.goto(f"{url}/participants")
        fee = page.locator("tbody tr").last.locator(".locked .editable").first
        field = fee.get_by_role("textbox")

        await (fee.locator("summary") if has_script else fee).press("Enter")
        await expect(field).to_be_focused()
        await page.keyboard.press("Control+A")
        await page.keyboard.type("50 тыс.")
        await page.keyboard.press("Enter")
        await expect(field).to_have_attribute("aria-invalid", "true")
        await expect(field).to_have_value("50 тыс.")
        await expect(field).to_be_in_viewport()

        await fee.get_by_role("button", name=ru("cell-accept", value="")).press("Enter")
        await expect(fee.locator("summary")).to_have_text("50\xa0000")
        await expect(fee).to_be_in_viewport()
        await expect(field).to_be_hidden()
        if has_script:
            await check_filling_down(page)
            await check_typing_before_the_editor_arrives(page)


async def check_filling_down(page: Page) -> None:
    """Type a column as in a spreadsheet, without waiting for the server."""
    fees = page.locator("tbody tr > :nth-child(3) summary")
    await fees.first.press("ArrowDown")
    await page.keyboard.type("11000\n22000,5\n33000\n")
    for position, text in enumerate(["11\xa0000", "22\xa0000,5", "33\xa0000"], 1):
        await expect(fees.nth(position)).to_have_text(text, timeout=20_000)
    await expect(fees.nth(4)).to_be_focused()
    await expect(fees.nth(4)).to_be_in_viewport()


async def check_typing_before_the_editor_arrives(page: Page) -> None:
    """On a slow line, a value is saved even if the user has already clicked elsewhere."""
    may_answer = asyncio.Event()

    async def hold(route: Route) -> None:
        await may_answer.wait()
        await route.continue_()

    await page.route(re.compile("edit="), hold)
    fee = page.locator("tbody tr > :nth-child(3) summary").nth(6)
    await fee.press("4")
    await page.keyboard.type("4000\n")
    await page.locator("h1").click()
    may_answer.set()
    await expect(fee).to_have_text("44\xa0000")
