"""Uses the website in a browser with nothing but the keyboard."""

from __future__ import annotations

from playwright.async_api import BrowserContext, Locator, Page, expect

from tests.support.labels import ru
from tests.support.web_client import create_session_cookie
from tests.support.world import World

MAX_TAB_PRESSES = 150


HAS_VISIBLE_FOCUS_JS = """(element) =>
  element === document.activeElement && getComputedStyle(element).outlineStyle !== "none"
"""


async def open_as(context: BrowserContext, site: tuple[World, str], account: int) -> Page:
    world, url = site
    await context.add_cookies([await create_session_cookie(world, account, url)])
    page = await context.new_page()
    await page.add_init_script("setInterval = () => {}")  # a refresh could move the focus
    await page.goto(url)
    return page


async def tab_to(target: Locator) -> None:
    """Press Tab until the target has the focus, and shows it."""
    await expect(target).to_be_visible()
    for _press in range(MAX_TAB_PRESSES):
        if await target.evaluate(HAS_VISIBLE_FOCUS_JS):
            return
        await target.page.keyboard.press("Tab")
    raise AssertionError(f"Tab does not reach {target}")


async def activate(target: Locator, key: str = "Enter") -> None:
    """Reach a link or button, press it, and wait for the page that it brings."""
    await tab_to(target)
    await target.page.keyboard.press(key)
    await expect(target.page.locator("body[aria-busy]")).to_have_count(0)


async def open_section(page: Page, key: str) -> None:
    await activate(page.locator(".sections").get_by_role("link", name=ru(key)))


async def type_into(field: Locator, text: str) -> None:
    await tab_to(field)
    await field.page.keyboard.type(text)
