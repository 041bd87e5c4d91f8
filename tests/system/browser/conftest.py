"""Fixtures for tests that drive a real browser."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, async_playwright, expect

from tests.support.programs import require_program
from tests.support.sandbox_page import Visit
from tests.support.scripted_bot import IVAN, Demo, ScriptedBot, served
from tests.support.timeouts import HANG_TIMEOUT_MS


@pytest.fixture
def demo() -> Demo:
    """A demo with a bot that answers."""
    demo = Demo()
    demo.bot = ScriptedBot(demo.telegram)
    return demo


@pytest_asyncio.fixture(loop_scope="session", scope="session")
async def browser() -> AsyncIterator[Browser]:
    """One browser for all tests of the page."""
    expect.set_options(timeout=HANG_TIMEOUT_MS)
    arguments = ["--no-sandbox"] if os.geteuid() == 0 else []
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=arguments, timeout=HANG_TIMEOUT_MS
        )
        yield browser
        await browser.close()


@pytest_asyncio.fixture(loop_scope="session")
async def context(browser: Browser) -> AsyncIterator[BrowserContext]:
    """A fresh profile of a Russian speaker, whose tabs know of each other."""
    context = await browser.new_context(
        locale="ru-RU", viewport={"width": 1200, "height": 800}, reduced_motion="reduce"
    )
    context.set_default_timeout(HANG_TIMEOUT_MS)
    yield context
    await context.close()


@pytest_asyncio.fixture(loop_scope="session")
async def visit(context: BrowserContext, demo: Demo) -> AsyncIterator[Visit]:
    """Opens the page at an address; a complaint of the browser fails the test."""
    complaints: list[str] = []
    async with served(demo) as address:

        async def visit(person: int | None = IVAN, rest: str = "", **size: int) -> Page:
            page = await context.new_page()
            page.on("pageerror", lambda error: complaints.append(str(error)))
            page.on("console", lambda said: complaints.append(said.text))
            if size:
                await page.set_viewport_size({"width": size["width"], "height": size["height"]})
            await page.goto(f"{address}/" + (f"?person={person}{rest}" if person else ""))
            await expect(page.locator("#title")).not_to_be_empty()
            return page

        yield visit
        await context.close()
    assert complaints == []
