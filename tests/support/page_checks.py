"""Checks pages in a real browser: for sideways scrolling, for a split title, and with axe."""

from __future__ import annotations

import re
from collections.abc import Mapping
from urllib.parse import unquote

from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Browser, Page
from starlette.applications import Starlette
from starlette.responses import HTMLResponse
from starlette.routing import Mount, Route

from bot.channels.web.static_files import STATIC_PATH, CachedStaticFiles
from tests.support.http_server import serve_asgi
from tests.support.timeouts import HANG_TIMEOUT_MS

WIDTHS = (320, 1280)
_BLANK_PAGE = f"""<!doctype html><meta name="viewport" content="width=device-width">
<link rel="stylesheet" href="{STATIC_PATH}/page.css">"""
_SHOW_PAGE_JS = """async (html) => {
  const page = new DOMParser().parseFromString(html, "text/html");
  document.title = page.title;
  document.documentElement.lang = page.documentElement.lang;
  document.body.replaceWith(page.body);
  document.body.offsetWidth;  // starts the loading of fonts
  await document.fonts.ready;
}"""
"""Replaces the body, as the site's own script does, so that axe is loaded only once."""
_FIND_PROBLEMS_JS = """async (rules) => {
  const problems = [];
  if (document.documentElement.scrollWidth > innerWidth) {
    const elements = [...document.querySelectorAll("body *")];
    const widest = elements.findLast((each) => each.getBoundingClientRect().right > innerWidth);
    problems.push(`scrolls sideways: ${widest?.outerHTML.slice(0, 200)}`);
  }
  const title = document.querySelector(".heading h1")?.firstChild;
  for (const word of title?.data?.matchAll(/(?<!\\S)\\p{L}{2,20}(?!\\p{L})/gu) ?? []) {
    const range = new Range();
    range.setStart(title, word.index);
    range.setEnd(title, word.index + word[0].length);
    if (range.getClientRects().length > 1) problems.push(`splits a word of the title: ${word}`);
  }
  const options = { resultTypes: ["violations"], preload: false };
  if (rules) options.runOnly = rules;
  const { violations } = await axe.run(options);
  for (const { id, nodes } of violations) problems.push(`${id}: ${nodes[0].html.slice(0, 200)}`);
  return problems;
}"""
_ELEMENT = re.compile(r'<(\w+)(?:[^>]*? class="([^"]*)")?')


class PageSamples:
    """Keeps, of the pages at each kind of address, the one with the most kinds of element.

    It also keeps any page with an element that no earlier page had.
    """

    def __init__(self) -> None:
        self.pages: dict[str, str] = {}
        """The HTML by a name that says where it was seen."""
        self._element_counts: dict[str, int] = {}
        self._known_elements: set[tuple[str, str]] = set()

    def add(self, path: str, html: str) -> None:
        name = address_pattern(path)
        elements = set(_ELEMENT.findall(html))
        if len(elements) > self._element_counts.get(name, 0):
            self._element_counts[name] = len(elements)
            self.pages[name] = html
        elif elements - self._known_elements:
            self.pages[f"{path} ({len(self.pages)})"] = html
        self._known_elements |= elements


def address_pattern(path: str) -> str:
    """Return a path without its ids and query: "/meetings/{}" or "/p/tag"."""
    path = re.split("[?#]", unquote(path))[0]
    return re.sub(r"(?<=/)\d+(?=/|$)", "{}", path.partition(":")[0])


async def find_page_problems(browser: Browser, pages: Mapping[str, str]) -> list[str]:
    """Return what is wrong with these pages at each of WIDTHS, the narrow one in the dark."""
    site = Starlette(
        routes=[
            Route("/", lambda _request: HTMLResponse(_BLANK_PAGE)),
            Mount(STATIC_PATH, CachedStaticFiles()),
        ]
    )
    problems = []
    async with serve_asgi(site) as url, await browser.new_context() as context:
        context.set_default_timeout(HANG_TIMEOUT_MS)
        tab = await context.new_page()
        await tab.goto(url)
        await Axe().run(tab)  # loads axe into the tab
        for width, scheme in zip(WIDTHS, ("dark", "light"), strict=True):
            await tab.set_viewport_size({"width": width, "height": 800})
            await tab.emulate_media(color_scheme=scheme)
            for name, html in pages.items():
                for problem in await _check(tab, html):
                    problems.append(f"{name} at {width} px: {problem}")
    return problems


async def _check(tab: Page, html: str) -> list[str]:
    await tab.evaluate(_SHOW_PAGE_JS, html)
    return await tab.evaluate(_FIND_PROBLEMS_JS)


async def find_email_problems(browser: Browser, emails: Mapping[str, str]) -> list[str]:
    """Return which of these emails scroll sideways or lack contrast on a phone, light or dark."""
    problems = []
    async with await browser.new_context(viewport={"width": min(WIDTHS), "height": 800}) as context:
        context.set_default_timeout(HANG_TIMEOUT_MS)
        tab = await context.new_page()
        await tab.set_content(next(iter(emails.values())))  # all have the same style sheet
        await Axe().run(tab)  # loads axe into the tab
        for scheme in ("light", "dark"):
            await tab.emulate_media(color_scheme=scheme)
            for name, html in emails.items():
                await tab.evaluate(_SHOW_PAGE_JS, html)
                for problem in await tab.evaluate(_FIND_PROBLEMS_JS, ["color-contrast"]):
                    problems.append(f"{name}, {scheme}: {problem}")
    return problems
