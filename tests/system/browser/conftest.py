"""Fixtures for tests that drive a real browser."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, async_playwright, expect

from tests.support.programs import require_program
from tests.support.sandbox_page import Visit, press_deliberately
from tests.support.scripted_bot import IVAN, SandboxHarness, ScriptedBot, serve_sandbox
from tests.support.timeouts import HANG_TIMEOUT_MS


@pytest.fixture
def demo() -> SandboxHarness:
    """A sandbox with the scripted bot attached."""
    demo = SandboxHarness()
    demo.bot = ScriptedBot(demo.telegram)
    return demo


@pytest_asyncio.fixture(loop_scope="session", scope="session")
async def browser() -> AsyncIterator[Browser]:
    """A Chromium instance shared by all browser tests."""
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
    """A fresh browser profile with the Russian locale."""
    context = await browser.new_context(
        locale="ru-RU", viewport={"width": 1200, "height": 800}, reduced_motion="reduce"
    )
    context.set_default_timeout(HANG_TIMEOUT_MS)
    await press_deliberately(context)
    yield context
    await context.close()


@pytest_asyncio.fixture(loop_scope="session")
async def visit(context: BrowserContext, demo: SandboxHarness) -> AsyncIterator[Visit]:
    """A function that opens a person's sandbox chat in a new tab.

    Any page error or console message fails the test.
    """
    console_messages: list[str] = []
    async with serve_sandbox(demo) as url:

        async def visit(person: int | None = IVAN, extra_query: str = "", **viewport: int) -> Page:
            page = await context.new_page()
            page.on("pageerror", lambda error: console_messages.append(str(error)))
            page.on("console", lambda message: console_messages.append(message.text))
            if viewport:
                await page.set_viewport_size(
                    {"width": viewport["width"], "height": viewport["height"]}
                )
            await page.goto(f"{url}/" + (f"?person={person}{extra_query}" if person else ""))
            await expect(page.locator("#title")).not_to_be_empty()
            return page

        yield visit
        await context.close()
    assert console_messages == []
