"""The main pages and a vote in Firefox. All other browser tests use Chromium."""

from __future__ import annotations

import asyncio
from pathlib import Path

from bot.sandbox.demo.cluster import ORGANISERS
from bot.sandbox.demo.hints import LEGAL_FORM_BALLOT_ID, UNDECIDED_VOTER
from tests.support.demo import open_demo
from tests.support.firefox import Firefox, open_firefox
from tests.support.http_server import serve_asgi
from tests.support.plugins import collect
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.web_client import WebSite, create_session_cookie
from tests.support.world import World

BALLOT_PATH = f"/ballots/{LEGAL_FORM_BALLOT_ID}"
MAIN_PATHS = (
    *("/", "/meetings", "/meetings/1", "/ballots", BALLOT_PATH, "/decisions", "/roadmap"),
    *("/participants", "/participants/1", "/announcements"),
    *collect("pages", "MAIN_PATH"),
)
WIDTHS = (500, 1280)
"""A window of Firefox cannot be narrower. The first is narrow enough for the phone's layout."""
DESCRIBE_PAGE_JS = """
  const root = document.documentElement;
  return document.fonts.ready.then((fonts) => ({
    scrollsSideways: root.scrollWidth > root.clientWidth,
    menuPosition: getComputedStyle(document.querySelector(".sections")).position,
    hasFonts: [...fonts].some((font) => font.status === "loaded"),
  }));
"""
FIND_CHOSEN_OPTION_JS = """return document.querySelector('.option[aria-pressed="true"]')?.value"""


async def sign_in(firefox: Firefox, world: World, account: int, url: str) -> None:
    cookie = await create_session_cookie(world, account, url)
    await firefox.call("Navigate", url=f"{url}/login")
    await firefox.call("AddCookie", cookie={"name": cookie["name"], "value": cookie["value"]})


async def test_main_pages_and_a_vote(tmp_path: Path) -> None:
    async with (
        open_demo(tmp_path) as world,
        serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url,
        open_firefox(tmp_path / "profile") as firefox,
    ):
        await sign_in(firefox, world, ORGANISERS[0], url)
        for width, menu_position in zip(WIDTHS, ("fixed", "static"), strict=True):
            await firefox.call("SetWindowRect", width=width, height=800)
            expected = {"scrollsSideways": False, "menuPosition": menu_position, "hasFonts": True}
            for path in MAIN_PATHS:
                await firefox.call("Navigate", url=url + path)
                assert await firefox.evaluate(DESCRIBE_PAGE_JS) == expected, (path, width)

        await sign_in(firefox, world, UNDECIDED_VOTER, url)
        await firefox.call("Navigate", url=url + BALLOT_PATH)
        assert await firefox.evaluate(FIND_CHOSEN_OPTION_JS) is None
        await firefox.evaluate("window.isSameDocument = true")
        first_option = await firefox.evaluate("return document.querySelector('.option').value")
        await firefox.click(".option")
        chosen = None
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            while chosen is None:
                chosen = await firefox.evaluate(FIND_CHOSEN_OPTION_JS)
        assert chosen == first_option
        assert await firefox.evaluate("return window.isSameDocument"), "the site's script failed"
