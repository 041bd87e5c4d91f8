"""Every page fits a phone and a desktop, keeps the words of its title whole, and passes axe."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.async_api import Browser

from bot.sandbox.demo.cluster import NEWCOMER, ORGANISERS
from bot.sandbox.demo.hints import UNDECIDED_VOTER
from tests.support.crawl.run import assert_crawl_finds_nothing
from tests.support.demo import open_demo
from tests.support.page_checks import PageSamples, address_pattern, find_page_problems
from tests.support.plugins import ALL_FEATURES
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.web_client import WebClient, WebSite, parse_links, telegram_user_browser

pytestmark = USES_BROWSER_LOOP

PAGES_PER_ADDRESS_PATTERN = 4


async def follow_links(browser: WebClient, samples: PageSamples) -> None:
    """Open a few pages of every kind that links lead to, and one that does not exist."""
    paths = ["/", "/no-such-page"]
    for path in paths:  # grows as links are found
        response = await browser.client.get(path)
        if not response.headers["content-type"].startswith("text/html"):
            continue
        samples.add(response.url.path, response.text)
        for link in parse_links(response.text):
            target = link.action.partition("#")[0]
            patterns = [address_pattern(known) for known in paths]
            is_wanted = patterns.count(address_pattern(target)) < PAGES_PER_ADDRESS_PATTERN
            is_page = target.startswith("/") and not target.startswith(
                ("/file", "/paper", "/chart/")
            )
            if is_page and is_wanted and target not in paths:
                paths.append(target)


@pytest.mark.nightly
async def test_linked_pages_of_the_demo(browser: Browser, tmp_path: Path) -> None:
    samples = PageSamples()
    async with open_demo(tmp_path) as world:
        await follow_links(WebSite(world).new_client(), samples)
        for account in (ORGANISERS[0], UNDECIDED_VOTER, NEWCOMER):
            await follow_links(await telegram_user_browser(world, account), samples)
    assert {"/", "/login", "/ballots/{}", "/meetings/{}", "/roadmap"} <= samples.pages.keys()
    problems = await find_page_problems(browser, samples.pages)
    assert not problems, "\n".join(problems)


@pytest.mark.nightly
@pytest.mark.timeout(4 * 3600)
async def test_every_route_as_every_role_on_the_web(browser: Browser, tmp_path: Path) -> None:
    samples = PageSamples()
    await assert_crawl_finds_nothing(tmp_path, "web", is_imported=False, samples=samples)
    form_paths = {f"/forms/{route.form.name}" for route in ALL_FEATURES.forms}
    assert form_paths <= {name.removesuffix("/{}") for name in samples.pages}
    problems = await find_page_problems(browser, samples.pages)
    assert not problems, "\n".join(problems)


async def test_the_check_finds_a_wide_page_and_a_nameless_button(browser: Browser) -> None:
    page = """<html lang="ru"><title>Broken</title><main><h1>Broken</h1>
        <svg width="500" aria-hidden="true"></svg><button></button></main>"""
    problems = " ".join(await find_page_problems(browser, {"broken": page}))
    assert "broken at 320 px: scrolls sideways" in problems
    assert "broken at 1280 px: scrolls sideways" not in problems
    assert "button-name" in problems


async def test_many_long_buttons_leave_room_for_the_title(browser: Browser) -> None:
    buttons = '<button class="button">Напомнить 11 неответившим</button>' * 4
    page = f"""<html lang="ru"><title>Ballot</title><main><div class="heading"><div class="wrap">
        <div class="titles"><div><h1>Создать специализированную организацию</h1></div></div>
        <div class="actions">{buttons}</div></div></div></main>"""
    assert await find_page_problems(browser, {"ballot": page}) == []
