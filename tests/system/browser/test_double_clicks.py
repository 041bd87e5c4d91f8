"""The second click of a double click, when the first has already replaced the page."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest_asyncio
from playwright.async_api import BrowserContext, Locator, Page, expect

from bot.features.assembly.models import BallotKind
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.steps import agenda
from tests.support.steps import assembly as steps
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, add_accounts
from tests.support.web_client import WebSite, create_session_cookie
from tests.support.world import World, make_settings

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path))
    add_accounts(world.telegram)
    await add_voters(world, 2, 3, 7)
    yield world
    await world.close()


@pytest_asyncio.fixture(loop_scope="session")
async def site_url(world: World) -> AsyncIterator[str]:
    async with serve_asgi(WebSite(world, "http://127.0.0.1").asgi_app) as url:
        yield url


async def open_as(
    world: World, context: BrowserContext, site_url: str, account: int, path: str
) -> Page:
    await context.add_cookies([await create_session_cookie(world, account, site_url)])
    page = await context.new_page()
    await page.goto(site_url + path)
    return page


async def click_again(control: Locator) -> None:
    """Let the second click of a double click land on a control, and wait for what it starts."""
    page = control.page
    await control.hover()
    await page.mouse.down(click_count=2)
    await page.mouse.up(click_count=2)
    await expect(page.locator("body[aria-busy]")).to_have_count(0)


async def test_second_click_does_not_press_a_button_that_has_just_appeared(
    world: World, context: BrowserContext, site_url: str
) -> None:
    meeting = await steps.add_meeting(world, "О плане")
    await steps.check_in(world, meeting)
    [item] = await agenda.list_items(world, meeting)
    page = await open_as(world, context, site_url, ORGANISER, f"/agenda/{item.id}")
    await button(page, ru("item-add-vote")).first.click()
    await button(page, ru("ballot-kind-motion")).click()
    await page.locator("#form").get_by_role("textbox").first.fill("Утвердить план")
    await page.locator("#form .actions .primary").click()

    await click_again(button(page, ru("hall-unanimously")))
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(0,)]

    await button(page, ru("hall-unanimously")).click()
    await expect(button(page, ru("hall-unanimously"))).to_have_count(0)
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(3,)]


async def test_second_click_on_the_same_option_unticks_it(
    world: World, context: BrowserContext, site_url: str
) -> None:
    vote = await steps.add_meeting(world, is_remote=True)
    options = steps.options("Томск", "Омск", "Бердск")
    ballot = await steps.add_ballot(
        world, vote, kind=BallotKind.RANKING, options=options, max_marks=3
    )
    page = await open_as(world, context, site_url, VOTER_BASE + 2, f"/ballots/{ballot.id}")
    ticked = page.locator(".option[aria-pressed=true]")
    await page.locator(".option").first.click()
    await expect(ticked).to_have_count(1)

    await click_again(page.locator(".option").nth(1))
    await expect(ticked).to_have_count(1)
    await click_again(page.locator(".option").first)
    await expect(ticked).to_have_count(0)


async def test_second_click_does_not_mark_the_next_organisation(
    world: World, context: BrowserContext, site_url: str
) -> None:
    meeting = await steps.add_meeting(world, "О плане")
    await steps.check_in(world, meeting)
    ballot = await steps.add_ballot(world, meeting)
    page = await open_as(world, context, site_url, ORGANISER, f"/ballots/{ballot.id}/hands")
    votes_for = page.locator(".segments > :first-child")
    await votes_for.first.click()
    await expect(votes_for.first).to_have_attribute("aria-pressed", "true")

    await click_again(votes_for.nth(1))
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(1,)]


async def test_marks_pressed_while_one_is_being_saved_are_saved_too(
    world: World, context: BrowserContext, site_url: str
) -> None:
    meeting = await steps.add_meeting(world, "О плане")
    await steps.check_in(world, meeting)
    ballot = await steps.add_ballot(world, meeting)
    for path, selector, is_set in (
        ("hands", ".segments > :first-child", "true"),
        ("hall", ".options.multiple .option", "false"),
    ):
        if path == "hall":
            ballot = await steps.add_ballot(world, meeting, "Утвердить смету")
        page = await open_as(world, context, site_url, ORGANISER, f"/ballots/{ballot.id}/{path}")
        marks = page.locator(selector)

        # One script presses them all, the first twice, before any answer can arrive.
        await marks.evaluate_all("(all) => [all[0], ...all].forEach((mark) => mark.click())")

        await expect(page.locator(f"{selector}[aria-pressed={is_set}]")).to_have_count(3)
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(3,)]
