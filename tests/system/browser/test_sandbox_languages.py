"""The things to try and the two languages, in a browser, against a real sandbox process."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
import pytest_asyncio
from playwright.async_api import BrowserContext, Page, expect

from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import NEWCOMER
from bot.sandbox.demo.content import load_content
from tests.support import fork_server
from tests.support.bot_process import free_port, wait_for_exit
from tests.support.filled_demo import copy_filled_demo
from tests.support.labels import en, ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def sandbox_url(tmp_path: Path, options: list[str]) -> AsyncIterator[str]:
    """Start a sandbox from the command line and yield its URL."""
    if "en" in options:
        await copy_filled_demo(tmp_path, "en")
    settings = {"DATA_DIR": str(tmp_path / "data"), "HTTP_PORT": str(free_port())}
    process = fork_server.start(
        *(fork_server.run_cli, "sandbox", *options),
        folder=tmp_path,
        environment=settings,
        output=tmp_path / "output.txt",
    )
    address = f"http://127.0.0.1:{settings['HTTP_PORT']}"
    await _wait_until_ready(address)
    yield address
    process.terminate()
    assert await wait_for_exit(process) == 0


async def _wait_until_ready(address: str) -> None:
    async with (
        asyncio.timeout(HANG_TIMEOUT_SECONDS),
        httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client,
    ):
        while not await _is_responding(client, f"{address}/readyz"):
            await asyncio.sleep(0.1)


async def _is_responding(client: httpx.AsyncClient, url: str) -> bool:
    try:
        return (await client.get(url)).is_success
    except httpx.ConnectError:
        return False


@pytest.mark.parametrize("options", [["--language", "en"]])
async def test_english_demo_opens_with_four_things_to_try(
    sandbox_url: str, context: BrowserContext
):
    page = await _open_in_english(context, sandbox_url)
    await expect(page.locator("#guide li")).to_have_count(4)
    for label, screen in {
        "Vote on the legal form": en("guide-question"),
        "Call a meeting": "Who is meeting?",
        "Reach a milestone": load_content(Language.EN).overdue_milestone[0],
        "Register an organisation": "What is the organisation called?",
    }.items():
        await page.get_by_role("button", name=label).click()
        await expect(page.locator("#messages > *").last).to_contain_text(screen)
        assert re.findall("[А-я]+", await page.inner_text("body")) == []
        await page.go_back()
    await page.go_forward()
    await expect(button(page, en("newcomer-apply"))).to_be_visible()
    await expect(page.locator("#messages")).not_to_contain_text("INN")


@pytest.mark.parametrize("options", [["--empty"]])
async def test_english_browser_is_offered_the_english_demo_and_the_russian_one_is_kept(
    sandbox_url: str, context: BrowserContext
):
    await (await _open_chat_and_consent(context, sandbox_url, NEWCOMER)).close()
    page = await _open_in_english(context, sandbox_url)
    await expect(page.get_by_text("This demo cluster speaks Russian.")).to_be_visible()
    await button(page, "Open the English demo").click()
    await expect(button(page, "Open the Russian demo")).to_be_visible()
    await page.get_by_role("button", name="Set up the cluster").click()
    await expect(page.locator("#messages")).to_contain_text("Medical Technology Cluster")

    await page.go_back()
    await button(page, "Open the Russian demo").click()
    await page.get_by_role("link", name="Нина Новичкова").click()
    await expect(button(page, ru("newcomer-apply"))).to_be_visible()


async def _open_in_english(context: BrowserContext, address: str) -> Page:
    page = await context.new_page()
    await page.add_init_script("Object.defineProperty(navigator, 'language', { value: 'en-GB' })")
    await page.goto(address)
    return page


async def _open_chat_and_consent(context: BrowserContext, address: str, person: int) -> Page:
    page = await context.new_page()
    await page.goto(f"{address}/?person={person}")
    for label in ("Начать", ru("consent-agree")):
        await button(page, label).click()
    await expect(
        button(page, ru("newcomer-apply")).or_(button(page, ru("menu-meetings"))).first
    ).to_be_visible()
    return page
