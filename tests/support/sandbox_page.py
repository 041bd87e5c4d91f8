"""Helpers for the sandbox's chat page, in a browser and through its control API."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

import httpx
import pytest
from playwright.async_api import Locator, Page, expect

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


async def post_action(client: httpx.AsyncClient, path: str, **fields: object) -> dict[str, object]:
    """POST to the control API, expect success, let the bot reply and return the JSON."""
    response = await client.post(f"/sandbox{path}", json=fields)
    assert response.is_success, response.text
    await asyncio.sleep(0)
    return dict(response.json())


async def get_chat(
    client: httpx.AsyncClient, person: int, chat: int | None = None
) -> dict[str, object]:
    """Return a person's view of a chat as JSON; by default their chat with the bot."""
    query = {} if chat is None else {"chat": chat}
    response = await client.get(f"/sandbox/people/{person}", params=query)
    assert response.is_success, response.text
    return dict(response.json())


def chat_texts(view: dict[str, object]) -> list[str]:
    """Return the message texts in a result of `get_chat`."""
    history = view["history"]
    assert isinstance(history, list)
    return [message["text"] for message in history]
