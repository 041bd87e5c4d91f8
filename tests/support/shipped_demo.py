"""Runs the demo as the README starts it, and drives its chat in a browser."""

from __future__ import annotations

import asyncio
import os
import re
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Self

import httpx
from playwright.async_api import BrowserContext, Locator, Page, expect

from bot.config.settings import allowed_env_names
from bot.framework.screen import Marker
from bot.sandbox.demo.driver import name_buttons
from bot.sandbox.telegram.text import plain_spaces
from tests.support import fork_server
from tests.support.bot_process import free_port, wait_until
from tests.support.labels import en, ru
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

CODE = re.compile(r"\b\d{3,4}[ -]?\d{3,4}\b")
LOGGED_PROBLEM = re.compile(r"\b(?:warning|error|critical)\b *[\]\"]|Traceback", re.IGNORECASE)
MARKER_OR_COUNT = re.compile(rf"^(?:{'|'.join(Marker)}) | · \d+$")
READ_TEXT_JS = """(message) => {
  const text = message.querySelector(".text")?.cloneNode(true);
  for (const quotation of text?.querySelectorAll("blockquote") ?? []) {
    quotation.before("\\n");
    quotation.after("\\n");
  }
  return text?.textContent ?? "";
}"""
"""Returns a message's text, with its fold open and on lines of its own."""
NEWEST_SCREEN_JS = """() => {
  const message = [...document.querySelectorAll("#messages > li")].at(-1);
  if (!message?.querySelector(".rows")) return "";
  const parts = [...message.querySelectorAll(".text, .key")];
  return [message.dataset.id, ...parts.map((part) => part.className + part.textContent)].join("|");
}"""
"""Returns the id, text and buttons of the chat's last message; "" unless it has buttons."""


@dataclass(frozen=True)
class Demo:
    url: str
    """The address of the chat page."""
    label: Callable[..., str]
    """Returns a text of the demo's language by its key and variables."""
    log: Path
    """The file with all that the process has printed."""

    def check_log(self) -> None:
        lines = self.log.read_text().splitlines()
        assert [line for line in lines if LOGGED_PROBLEM.search(line)] == []


@asynccontextmanager
async def run_demo(
    arguments: list[str], folder: Path, context: BrowserContext
) -> AsyncIterator[Demo]:
    """Run `python -m bot` with the given arguments, and check afterwards that nothing failed."""
    port = free_port()
    environment = {"HTTP_PORT": str(port)}
    for name, value in os.environ.items():
        if name not in allowed_env_names():
            environment[name] = value
    log = folder / "log"
    log.touch()
    process = fork_server.start(
        fork_server.exec_cli, *arguments, folder=folder, environment=environment, output=log
    )
    page_errors = []
    context.on("weberror", lambda error: page_errors.append(str(error.error)))
    demo = Demo(f"http://127.0.0.1:{port}", en if "en" in arguments else ru, log)
    try:
        await wait_until(lambda: "is open" in log.read_text() or not process.is_alive())
        assert process.is_alive(), log.read_text()
        yield demo
        assert await list_refused_calls(demo) == []
        process.terminate()
        process.join(HANG_TIMEOUT_SECONDS)
    finally:
        process.kill()
        process.join()
    demo.check_log()
    assert page_errors == []


async def list_refused_calls(demo: Demo) -> list[str]:
    """Return what Telegram refused, except edits that changed nothing, which are ordinary."""
    async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
        response = await client.get(f"{demo.url}/sandbox/log")
    refused = []
    for call in response.json()["calls"]:
        if call["status"] != httpx.codes.OK and "not modified" not in call["description"]:
            refused.append(f"{call['method']}: {call['description']}")
    return refused


async def read_labels(message: Locator) -> list[str]:
    """Return what a message's buttons offer, without markers and counts.

    A number is read as the title of its list item.
    """
    text = plain_spaces(await message.evaluate(READ_TEXT_JS))
    buttons = []
    for label in await message.locator("button.key").all_text_contents():
        buttons.append((MARKER_OR_COUNT.sub("", plain_spaces(label)), ""))
    return [label for label, _data in name_buttons(text, buttons)]


async def press_button(message: Locator, label: str) -> None:
    """Press a button as `read_labels` names it. "Place" also finds the item "Place: Room 5"."""
    labels = await read_labels(message)
    found = [each for each in labels if each == label or each.startswith(f"{label}: ")]
    assert found, f"no button {label!r} among {labels}"
    await message.locator("button.key").nth(labels.index(found[0])).click()


class Chat:
    """One person's chat in the browser. Each action waits for the screen that it brings."""

    def __init__(self, demo: Demo, page: Page) -> None:
        self.demo = demo
        self.page = page

    @classmethod
    async def open(cls, demo: Demo, context: BrowserContext, person: int) -> Self:
        """Open the chat at the main menu, after Start and consent if the person is new."""
        chat = cls(demo, await context.new_page())
        await chat.page.goto(f"{demo.url}/?person={person}")
        await expect(chat.page.locator("#title")).not_to_be_empty()
        if await chat.page.locator("#start").is_visible():
            await chat.page.locator("#start").click()
            await chat.wait_for_another_screen("")
        else:
            await chat.send("/menu")
        if demo.label("consent-agree") in await chat.labels():
            await chat.press(demo.label("consent-agree"))
        return chat

    @property
    def screen(self) -> Locator:
        return self.page.locator("#messages > li").last

    async def labels(self) -> list[str]:
        return await read_labels(self.screen)

    async def wait_for_another_screen(self, before: str) -> None:
        """Fail as soon as a problem is logged; on silence without one, at the time limit."""
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            while await self.page.evaluate(NEWEST_SCREEN_JS) in {before, ""}:
                self.demo.check_log()
                await self.page.evaluate("new Promise(requestAnimationFrame)")

    async def write(self, text: str) -> None:
        """Send a text without waiting for its answer."""
        await self.page.locator("#text").fill(text)
        await self.page.keyboard.press("Enter")

    async def send(self, text: str) -> None:
        before = await self.page.evaluate(NEWEST_SCREEN_JS)
        await self.write(text)
        await self.wait_for_another_screen(before)

    async def press(self, label: str) -> None:
        before = await self.page.evaluate(NEWEST_SCREEN_JS)
        await press_button(self.screen, label)
        await self.wait_for_another_screen(before)

    async def return_to_menu(self) -> None:
        """Prefer the button: commands count towards the flood limit."""
        if self.demo.label("menu-button") in await self.labels():
            await self.press(self.demo.label("menu-button"))
        else:
            await self.send("/menu")


async def open_tab(link: Locator) -> Page:
    async with link.page.context.expect_page() as opened:
        await link.click()
    return await opened.value


async def submit(site: Page) -> None:
    """Press the button of a sign-in page, which is in the browser's language, not the demo's."""
    await site.locator("main button.primary").click()


async def open_website_from_chat(chat: Chat) -> Page:
    """Press the button that the chat's last message must show, and sign in."""
    await chat.press(chat.demo.label("menu-website"))
    site = await open_tab(chat.screen.get_by_role("link"))
    await submit(site)
    await site.wait_for_url(lambda url: "/login" not in url)
    return site
