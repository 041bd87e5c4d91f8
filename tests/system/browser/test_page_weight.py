"""What a browser downloads from the demo through the shipped proxies."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.async_api import BrowserContext, Page

from bot.sandbox.demo.cluster import ORGANISERS
from bot.sandbox.demo.hints import LEGAL_FORM_BALLOT_ID
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.plugins import collect
from tests.support.proxies import PROXIES, run_proxy
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.web_client import WebSite, create_session_cookie

pytestmark = USES_BROWSER_LOOP

MAX_FIRST_VISIT_BYTES = 250_000
MAX_LATER_PAGE_BYTES = 30_000
MAX_REGISTER_HTML_BYTES = 60_000
"""Uncompressed, with the demo's 24 organisations and all the columns of staff."""
LATER_PATHS = (
    *("/meetings", "/meetings/1", "/ballots", f"/ballots/{LEGAL_FORM_BALLOT_ID}", "/decisions"),
    *("/roadmap", "/participants", "/participants/1", "/announcements"),
    *collect("pages", "MAIN_PATH"),
)
TRANSFERS_JS = """async () => {
  await document.fonts.ready;
  const entries = performance.getEntries().filter((entry) => entry.transferSize);
  return Object.fromEntries(entries.map((entry) => [entry.name, entry.transferSize]));
}"""


async def measure(page: Page, url: str) -> dict[str, int]:
    """Open a page, and return the bytes that came over the network, by address."""
    response = await page.goto(url)
    assert response
    assert response.ok, url
    assert response.headers["content-encoding"] in {"gzip", "zstd"}
    return await page.evaluate(TRANSFERS_JS)


@pytest.mark.parametrize("proxy", list(PROXIES))
async def test_fonts_and_styles_come_once_and_pages_are_small(
    context: BrowserContext, tmp_path: Path, proxy: str
) -> None:
    async with (
        open_demo(tmp_path) as world,
        serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as bot_url,
        run_proxy(proxy, tmp_path, urlsplit(bot_url).port) as port,
    ):
        url = f"http://127.0.0.1:{port}"
        await context.add_cookies([await create_session_cookie(world, ORGANISERS[0], url)])
        page = await context.new_page()
        await page.add_init_script("setInterval = () => {}")  # a refresh would add to the size

        first_visit = await measure(page, url)
        assert any(address.endswith(".woff2") for address in first_visit)
        assert sum(first_visit.values()) <= MAX_FIRST_VISIT_BYTES, first_visit
        for path in LATER_PATHS:
            transfers = await measure(page, url + path)
            assert list(transfers) == [url + path]
            assert transfers[url + path] <= MAX_LATER_PAGE_BYTES
        register = await context.request.get(f"{url}/participants")
        assert len(await register.body()) <= MAX_REGISTER_HTML_BYTES
        await page.close()
