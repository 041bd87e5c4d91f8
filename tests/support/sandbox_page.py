"""Helpers for the sandbox's chat page in a browser."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import pytest
from playwright.async_api import BrowserContext, Locator, Page, expect

USES_BROWSER_LOOP = pytest.mark.asyncio(loop_scope="session")
Visit = Callable[..., Awaitable[Page]]
FIND_UNLABELLED_JS = """
() => [...document.querySelectorAll("button, input, select, textarea, a, summary")]
  .filter((e) => e.checkVisibility() && !e.ariaLabel && !e.labels?.length && !e.textContent.trim()
    && !e.querySelector("img[alt]:not([alt=''])"))
  .map((e) => e.outerHTML)
"""
"""Returns the HTML of visible controls that have no accessible name."""


def button(page: Page, name: str) -> Locator:
    """Locate a button by its exact label."""
    return page.get_by_role("button", name=name, exact=True)


async def start_chat(visit: Visit) -> Page:
    """Open Ivan's chat, press Start and wait for the greeting."""
    page = await visit()
    await page.get_by_role("button", name="Начать", exact=True).click()
    await expect(page.get_by_text("Здравствуйте!")).to_be_visible()
    return page


async def send_text(page: Page, text: str) -> None:
    """Type a message and send it with Enter."""
    await page.get_by_role("textbox", name="Сообщение").fill(text)
    await page.keyboard.press("Enter")


async def press_deliberately(context: BrowserContext) -> None:
    """Let the bot's clock move before each press in the chat, as if the person had looked first."""
    await context.add_init_script("""{
      const send = window.fetch;
      window.fetch = (url, options) => /^.sandbox.*press$/.test(url)
        ? send(url, { ...options, body: options.body.replace('"quick":true', '"quick":false') })
        : send(url, options);
    }""")
