"""The members' web pages in a real browser, at phone and desktop widths.

The tests share one cluster and one server.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Awaitable, Callable
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, Route, expect

from bot.sandbox.demo.cluster import requisites_text
from storage.sql import from_micros
from tests.support import users
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.steps import absentee, meetings
from tests.support.steps.assembly import add_body, cast_vote, load_ballot
from tests.support.steps.roadmap import add_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.timeouts import HANG_TIMEOUT_MS
from tests.support.web_client import FakeMailer, WebSite, create_session_cookie, find_emailed_code
from tests.support.world import World, make_settings

pytestmark = USES_BROWSER_LOOP

VERA = "vera@ministry.example"
PHONE_WIDTH, DESKTOP_WIDTH = 390, 1280
POLL_WAIT_MS = 11_000
"""Long enough for an open page to poll for changes once."""

INVITEE, MILESTONE_OWNER = VOTER_BASE + 8, VOTER_BASE + 9
OpenPage = Callable[..., Awaitable[Page]]


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def cluster(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[World]:
    """A cluster with a ballot, a meeting and a milestone, and with email enabled."""
    settings = make_settings(tmp_path_factory.mktemp("own"), public_url="https://cluster.example")
    world = await World.open(settings, mail=FakeMailer())
    users.add_accounts(world.telegram)
    await add_voters(world, 2, 3, 4, 5, 8, 9)
    await meetings.call_meeting(world)
    await absentee.send_vote(world)
    await add_item(
        world, "Каталог", users.participant(9).short_name, "04.03.2026", ru("phase-initiation")
    )
    yield world
    await world.app.close()


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def site_url(cluster: World) -> AsyncIterator[str]:
    async with serve_asgi(WebSite(cluster, "http://127.0.0.1").asgi_app) as url:
        yield url


@pytest_asyncio.fixture(loop_scope="session")
async def open_page(browser: Browser, cluster: World, site_url: str) -> AsyncIterator[OpenPage]:
    """Yield a function that opens the home page as an account (None: signed out).

    Any page error or console message fails the test.
    """
    browser_errors: list[str] = []
    contexts: list[BrowserContext] = []

    async def open_as(
        account: int | None, *, width: int = PHONE_WIDTH, scripts: bool = True
    ) -> Page:
        context = await browser.new_context(
            locale="ru-RU",
            viewport={"width": width, "height": 800},
            java_script_enabled=scripts,
        )
        contexts.append(context)
        context.set_default_timeout(HANG_TIMEOUT_MS)
        await context.route("**/chart*/*", lambda route: route.fulfill())  # tests draw no charts
        if account is not None:
            await context.add_cookies([await create_session_cookie(cluster, account, site_url)])
        page = await context.new_page()
        page.on("pageerror", lambda error: browser_errors.append(str(error)))
        page.on("console", lambda message: browser_errors.append(message.text))
        await page.goto(site_url)
        return page

    yield open_as
    for context in contexts:
        await context.close()
    # Chromium remarks on it if a field is focused before a slow page has been drawn.
    assert [error for error in browser_errors if not error.startswith("Autofocus processing")] == []


@pytest.mark.parametrize(
    ("number", "width", "scripts"),
    [
        (2, PHONE_WIDTH, True),
        (3, PHONE_WIDTH, False),
        (4, DESKTOP_WIDTH, True),
        (5, DESKTOP_WIDTH, False),
    ],
)
async def test_an_organisation_votes(
    open_page: OpenPage, cluster: World, *, number: int, width: int, scripts: bool
) -> None:
    page = await open_page(VOTER_BASE + number, width=width, scripts=scripts)
    await page.goto(f"{page.url}ballots/1")
    await button(page, ru("ballot-choice-for")).first.click()
    await expect(page.get_by_role("status")).to_contain_text("Голос принят")
    assert await page.evaluate("document.documentElement.scrollWidth") == width
    name = users.participant(number).short_name
    votes = await cluster.rows(
        "SELECT v.choice FROM votes v JOIN organisations o ON o.id = v.organisation_id"
        f" WHERE o.short_name = '{name}'"
    )
    assert votes == [("for",)]


async def test_turnout_refreshes_except_while_the_user_is_typing(
    open_page: OpenPage, cluster: World
) -> None:
    page = await open_page(INVITEE, width=DESKTOP_WIDTH)
    await page.clock.install()
    await page.goto(f"{page.url}ballots/1")
    turnout = page.locator("aside .figures").first
    before = await turnout.text_content() or ""
    await cast_vote(cluster, await load_ballot(cluster, 1), MILESTONE_OWNER, "for")
    search = page.get_by_role("searchbox")
    await search.fill("Обь")
    await page.clock.run_for(POLL_WAIT_MS)
    assert await turnout.text_content() == before
    await search.fill("")
    await search.blur()
    await page.clock.run_for(POLL_WAIT_MS)
    await expect(turnout).not_to_have_text(before)


async def test_newcomer_registers_by_email_and_web_only(
    open_page: OpenPage, cluster: World
) -> None:
    page, participant = await open_page(None), users.participant(6)
    await page.locator("header").get_by_role("link", name=ru("page-login")).click()
    await page.get_by_label(ru("page-email")).fill("вера")
    await button(page, ru("page-send-code")).click()
    await expect(page.get_by_role("alert")).to_contain_text("нет знака «@»")
    await expect(page.get_by_label(ru("page-email"))).to_have_value("вера")
    await page.get_by_label(ru("page-email")).fill(VERA)
    await button(page, ru("page-send-code")).click()
    await expect(page.locator("main")).to_contain_text(VERA)
    mail = cluster.app.mailer
    assert isinstance(mail, FakeMailer)
    await page.locator("[name=code]").fill(find_emailed_code(mail.emails[VERA][-1].text))
    for label in (ru("page-login"), ru("consent-agree")):
        await button(page, label).click()
    await page.locator("main").get_by_role("button", name=ru("menu-apply")).click()
    await page.locator("#applicant_organisation").fill(requisites_text(participant))
    await page.get_by_label(ru("cluster-role-supplier")).check()
    await page.locator("#applicant_name").fill("Вера Полевая, директор")
    await page.locator("#applicant_phone").fill("123")
    await button(page, ru("form-send-application")).click()
    await expect(page.get_by_role("alert")).to_be_focused()
    await expect(page.locator("#applicant_phone")).to_have_accessible_description(
        re.compile("короткий")
    )
    await expect(page.locator("#applicant_phone")).to_have_value("123")
    await page.locator("#applicant_phone").fill("+7 913 000-00-01")
    await button(page, ru("form-send-application")).click()
    await expect(page.locator("main")).to_contain_text("Заявка отправлена")
    await expect(page.locator("main")).to_contain_text(participant.short_name)


async def test_invitee_sends_an_rsvp(open_page: OpenPage, site_url: str) -> None:
    page = await open_page(INVITEE)
    await page.clock.install()
    await page.goto(f"{site_url}/meetings/1")
    await button(page, ru("rsvp-online")).click()
    await expect(page.locator(".receipt")).to_contain_text("Ваш ответ записан")
    await expect(page.locator("#status")).to_have_count(0)
    await button(page, ru("rsvp-colleague")).click()
    await expect(page.locator("#status")).to_contain_text("коллег")
    async with page.expect_request_finished():
        await page.clock.run_for(POLL_WAIT_MS)
    await expect(page.locator("#status")).to_contain_text("коллег")
    await page.locator(".sections").get_by_role("link", name=ru("menu-meetings")).click()
    await expect(page).to_have_url(f"{site_url}/meetings")
    await page.go_back()
    await expect(page.locator("h1")).to_have_text(meetings.TITLE)


async def test_a_reader_in_another_zone_sees_the_deadline_by_their_own_clock(
    browser: Browser, cluster: World, site_url: str
) -> None:
    [(ends_at,)] = await cluster.rows("SELECT ends_at FROM meetings WHERE id = 2")
    in_moscow = from_micros(ends_at).astimezone(ZoneInfo("Europe/Moscow"))
    for zone, expected in (("Europe/Moscow", f"{in_moscow:%H:%M}"), ("Asia/Novosibirsk", "none")):
        async with await browser.new_context(locale="ru-RU", timezone_id=zone) as context:
            await context.add_cookies([await create_session_cookie(cluster, INVITEE, site_url)])
            page = await context.new_page()
            await page.goto(f"{site_url}/ballots/1")
            deadline = page.locator(".meta time")
            note = await deadline.evaluate("time => getComputedStyle(time, '::after').content")
            assert expected in note


async def test_milestone_can_be_reported_with_the_keyboard_only(open_page: OpenPage) -> None:
    page = await open_page(MILESTONE_OWNER, width=DESKTOP_WIDTH)
    await page.keyboard.press("Tab")
    await expect(page.get_by_role("link", name=ru("page-skip"))).to_be_focused()
    await page.keyboard.press("Enter")
    await page.locator(".sections").get_by_role("link", name=ru("menu-roadmap")).press("Enter")
    await expect(page.locator("h1")).to_have_text(ru("menu-roadmap"))
    await page.locator("main").get_by_role("link", name="Каталог").press("Enter")
    await button(page, ru("report-new")).press("Enter")
    await expect(page.locator("h1")).to_be_focused()
    await page.keyboard.press("Tab")
    await page.keyboard.type("Каталог готов")
    await page.get_by_role("button", name=ru("action-today")).press("Enter")
    await page.get_by_role("button", name=ru("form-send-report")).press("Enter")
    await expect(page.locator("main")).to_contain_text("Каталог готов")


async def test_a_slow_page_does_not_replace_one_that_was_opened_later(open_page: OpenPage) -> None:
    page = await open_page(MILESTONE_OWNER, width=DESKTOP_WIDTH)
    held_requests: asyncio.Queue[Route] = asyncio.Queue()
    await page.route("**/roadmap", held_requests.put)
    menu = page.locator(".sections")
    await menu.get_by_role("link", name=ru("menu-roadmap")).press("Enter")
    slow_request = await held_requests.get()
    await menu.get_by_role("link", name=ru("menu-meetings")).press("Enter")
    await expect(page.locator("h1")).to_have_text(ru("menu-meetings"))

    async with page.expect_event("requestfinished"):
        await slow_request.continue_()
    # One more round trip lets the page's script deal with the late answer.
    await page.evaluate("fetch('/meetings').then(response => response.text())")
    assert await page.locator("h1").inner_text() == ru("menu-meetings")


async def test_organiser_attaches_a_file_to_an_announcement(
    open_page: OpenPage,
) -> None:
    page = await open_page(users.ORGANISER, width=DESKTOP_WIDTH)
    menu = page.locator(".sections")
    await menu.get_by_role("link", name=ru("menu-messages")).click()
    await button(page, ru("announcement-new")).click()
    await page.locator("#announcement_text").fill("Повестка в приложении")
    agenda = {"name": "Повестка.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7 agenda"}
    await page.locator("[type=file]").set_input_files([agenda])
    await button(page, ru("page-next")).click()
    await button(page, ru("form-send-announcement")).click()
    await expect(page.locator("main")).to_contain_text("Повестка в приложении")
    async with page.expect_download() as file:
        await page.get_by_role("link", name="Повестка.pdf").click()
    assert (await file.value).suggested_filename == "Повестка.pdf"


async def test_picker_filters_and_keeps_the_chosen_in_sight(
    open_page: OpenPage, cluster: World
) -> None:
    await add_voters(cluster, 6, 7)  # a short list has no search
    page = await open_page(users.ORGANISER, width=PHONE_WIDTH)
    await page.goto(f"{page.url}bodies")
    await button(page, ru("body-new")).first.click()
    picker = page.locator("#body_members-field")
    first_name = users.participant(2).short_name
    await picker.get_by_role("checkbox", name=first_name).check()
    await picker.get_by_role("searchbox").fill(users.participant(3).short_name)
    await expect(picker.get_by_role("checkbox")).to_have_count(1)

    await picker.get_by_role("button", name=first_name).click()

    await expect(picker.locator(":checked")).to_have_count(0)


async def test_one_press_saves_a_generated_file(open_page: OpenPage) -> None:
    page = await open_page(users.ORGANISER, width=DESKTOP_WIDTH)
    home_url = page.url
    await page.locator("footer").get_by_role("link", name=ru("page-my-data")).click()
    async with page.expect_download() as file:
        await page.get_by_role("link", name=ru("mydata-open")).click()
    assert (await file.value).suggested_filename == "my-data.html"

    await page.goto(f"{home_url}spreadsheets")
    async with page.expect_download() as file:
        await page.locator("main a.title").first.click()
    assert (await file.value).suggested_filename.endswith(".xlsx")
    await expect(page.locator("body")).not_to_have_attribute("aria-busy", "true")


@pytest.mark.parametrize(
    ("word_count", "place_of_refusal"),
    [(10_000, "#inbox_text-notes"), (40_000, "main [role=alert]")],
    ids=["too long for the form", "too large for a request"],
)
async def test_refused_text_stays_in_its_field(
    browser: Browser, cluster: World, site_url: str, word_count: int, place_of_refusal: str
) -> None:
    async with await browser.new_context(locale="ru-RU") as context:
        context.set_default_timeout(HANG_TIMEOUT_MS)
        await context.add_cookies([await create_session_cookie(cluster, INVITEE, site_url)])
        page, text = await context.new_page(), " ".join(["слово"] * word_count)
        await page.goto(f"{site_url}/c/help")
        await button(page, ru("inbox-write")).first.click()
        await page.locator("#inbox_text").fill(text)
        await page.locator("#inbox_text").press("Control+Enter")
        await expect(page.locator(place_of_refusal)).to_contain_text("Сократите")
        await expect(page.locator("#inbox_text")).to_have_value(text)


async def test_by_election_hides_the_sitting_members(open_page: OpenPage, cluster: World) -> None:
    body_id = await add_body(cluster, "Совет", [1])
    page = await open_page(users.ORGANISER, width=DESKTOP_WIDTH)
    await page.goto(f"{page.url}bodies/{body_id}")
    await button(page, ru("body-elect")).first.click()
    candidates = page.locator("#ballot_candidates-field")
    sitting_member = candidates.get_by_text(users.participant(2).short_name)
    await expect(candidates).to_be_visible()
    await page.get_by_label(ru("ballot-election-effect-add")).check()
    await expect(sitting_member).to_be_hidden()
    await page.get_by_label(ru("ballot-election-effect-replace")).check()
    await expect(sitting_member).to_be_visible()
