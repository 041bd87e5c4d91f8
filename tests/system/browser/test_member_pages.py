"""The members' pages as people use them: in a real browser, on a telephone and at a desk.

One cluster and one server are there for all; each test has people of its own in it.
"""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Awaitable, Callable

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, expect

from bot.sandbox.demo.cluster import requisites_of
from tests.support import users
from tests.support.http_server import serving
from tests.support.sandbox_page import UNLABELLED, USES_BROWSER_LOOP, button
from tests.support.steps import ballots, meetings
from tests.support.timeouts import HANG_TIMEOUT_MS
from tests.support.web_client import Mail, Office, logged_in
from tests.support.world import World, settings_for

pytestmark = USES_BROWSER_LOOP

VERA, HEAVIEST = "vera@ministry.example", 50_000
PHONE, DESK = 390, 1280
POLL = 11_000
"""Milliseconds in which an open page looks for news."""

MEETS, REPORTS = ballots.FIRST + 8, ballots.FIRST + 9
Enter = Callable[..., Awaitable[Page]]


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def cluster(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[World]:
    """A cluster with a ballot, a meeting and a milestone, that people enter by page and by mail."""
    settings = settings_for(tmp_path_factory.mktemp("own"), public_url="https://cluster.example")
    world = await World.open(settings, mail=Mail())
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await ballots.seat_voters(world, 2, 3, 4, 5, 8, 9)
    await ballots.call(world)
    await meetings.call(world)
    await world.says(users.ORGANISER, "/roadmap")
    await world.presses(users.ORGANISER, "Новая веха", users.participant(9).short_name)
    await world.says(users.ORGANISER, "Каталог", "Инициирование", "04.03.2026", "Список")
    await world.presses(users.ORGANISER, "Пропустить", "Пропустить", "Добавить веху")
    yield world
    await world.app.close()


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def address(cluster: World) -> AsyncIterator[str]:
    """The address of the pages."""
    async with serving(Office(cluster, "http://127.0.0.1").site) as where:
        yield where


@pytest_asyncio.fixture(loop_scope="session")
async def enter(browser: Browser, cluster: World, address: str) -> AsyncIterator[Enter]:
    """Opens the page of somebody who is logged in; a complaint of the browser fails the test."""
    complaints: list[str] = []
    opened: list[BrowserContext] = []

    async def enter(who: int | None, *, width: int = PHONE, scripts: bool = True) -> Page:
        context = await browser.new_context(
            locale="ru-RU",
            viewport={"width": width, "height": 800},
            java_script_enabled=scripts,
        )
        opened.append(context)
        context.set_default_timeout(HANG_TIMEOUT_MS)
        if who is not None:
            await context.add_cookies([await logged_in(cluster, who, address)])
        page = await context.new_page()
        page.on("pageerror", lambda error: complaints.append(str(error)))
        page.on("console", lambda said: complaints.append(said.text))
        await page.goto(address)
        return page

    yield enter
    for context in opened:
        await context.close()
    assert complaints == []


async def answer(page: Page, *texts: str) -> None:
    """Write into the field of the question, and go on when the next one is there."""
    for text in texts:
        asked = await page.locator("h1").inner_text()
        await page.locator("#text").fill(text)
        await button(page, "Дальше").click()
        await expect(page.locator("h1")).not_to_have_text(asked)


@pytest.mark.parametrize(
    ("number", "width", "scripts"),
    [(2, PHONE, True), (3, PHONE, False), (4, DESK, True), (5, DESK, False)],
)
async def test_an_organisation_votes(
    enter: Enter, cluster: World, *, number: int, width: int, scripts: bool
) -> None:
    page = await enter(ballots.FIRST + number, width=width, scripts=scripts)
    await page.locator("main .task").get_by_role("link").first.click()
    await button(page, "За").first.click()
    await button(page, "Подтвердить голос").click()
    await expect(page.locator("h1")).to_contain_text("Голос принят")
    cluster.clock.tick(seconds=21)
    await page.reload()
    await expect(page.locator("aside")).to_contain_text("Голос принят")
    assert await page.evaluate("document.documentElement.scrollWidth") == width
    name = users.participant(number).short_name
    votes = await cluster.rows(
        "SELECT v.choice FROM votes v JOIN organisations o ON o.id = v.organisation_id"
        f" WHERE o.short_name = '{name}'"
    )
    assert votes == [("for",)]


async def test_a_count_changes_by_itself_but_not_while_somebody_writes(
    enter: Enter, cluster: World
) -> None:
    page = await enter(MEETS)
    await page.clock.install()
    await page.reload()
    await page.locator("main .task").get_by_role("link", name="Голосование № 1").click()
    counted = page.get_by_text("Проголосовало").first
    before = await counted.inner_text()
    await ballots.vote(cluster, REPORTS, "За")
    await page.locator("#search").fill("Обь")
    await page.clock.run_for(POLL)
    assert await counted.inner_text() == before
    await page.locator("#search").fill("")
    await page.clock.run_for(POLL)
    await expect(counted).not_to_have_text(before)
    await page.goto(f"{page.url.partition('/p/')[0]}/mistyped")
    await page.clock.run_for(POLL)
    await page.wait_for_load_state("networkidle")
    await expect(page.get_by_role("alert")).to_contain_text("Такой страницы нет")


async def test_a_newcomer_registers_by_mail_and_page_alone(enter: Enter, cluster: World) -> None:
    page, who = await enter(None), users.participant(6)
    await page.get_by_label("Электронная почта").fill("вера")
    await button(page, "Получить письмо").click()
    await expect(page.get_by_role("alert")).to_contain_text("нет знака «@»")
    await expect(page.get_by_label("Электронная почта")).to_have_value("вера")
    await page.get_by_label("Электронная почта").fill(VERA)
    await button(page, "Получить письмо").click()
    await expect(page.get_by_role("status")).to_contain_text("Письмо отправлено")
    mail = cluster.app.mailer
    assert isinstance(mail, Mail)
    [link] = re.findall(r"/login/\S+", mail.letters[VERA][-1].text)
    await page.goto(page.url.partition("/login")[0] + link)
    for label in ("Войти", "Согласен(на)"):
        await button(page, label).click()
    await page.locator("main").get_by_role("button", name="Подать заявку").click()
    await answer(page, requisites_of(who))
    await button(page, "Всё верно").click()
    await button(page, "Поставщик").click()
    await expect(page.get_by_text("Шаг 3 из 8")).to_be_visible()
    await answer(page, "Перевязочные материалы", "Вера Полевая, директор")
    await page.locator("#text").fill("123")
    await button(page, "Дальше").click()
    await expect(page.get_by_role("alert")).to_contain_text("Номер телефона слишком короткий")
    await expect(page.locator("#text")).to_have_value("123")
    await expect(page.locator("#text")).to_be_focused()
    await answer(page, "+7 913 000-00-01", VERA)
    await button(page, "Отправить заявку").click()
    await expect(page.locator("h1")).to_contain_text("Заявка отправлена на проверку")


async def test_an_official_replies_to_an_invitation(enter: Enter) -> None:
    page = await enter(MEETS)
    notice = page.locator("aside details", has_text="Ответьте, пожалуйста, до")
    await notice.get_by_role("button", name="Буду онлайн").click()
    await expect(page.locator("main")).to_contain_text("Буду онлайн")
    await page.get_by_role("link", name="Меню").click()
    await page.get_by_role("navigation").get_by_role("link", name="Собрания").click()
    await expect(page.locator("h1")).to_have_text("Собрания кластера")
    await page.go_back()
    await expect(page.locator("main")).to_contain_text("Буду онлайн")


async def test_a_milestone_is_reported_by_the_keyboard_alone(enter: Enter) -> None:
    page = await enter(REPORTS, width=DESK)
    await page.keyboard.press("Tab")
    await expect(page.get_by_role("link", name="К содержанию")).to_be_focused()
    await page.keyboard.press("Enter")
    await page.get_by_role("navigation").get_by_role("link", name="Дорожная карта").press("Enter")
    await page.locator("main").get_by_role("link", name="Веха № 1").press("Enter")
    await button(page, "Отметить выполнение").press("Enter")
    await expect(page.locator("h1")).to_be_focused()
    await page.keyboard.press("Tab")
    await page.keyboard.type("Каталог готов")
    await page.keyboard.press("Tab")
    await page.keyboard.press("Enter")
    await button(page, "Пропустить").press("Enter")
    await page.get_by_role("button", name="Отправить отчёт").press("Enter")
    await expect(page.locator("main")).to_contain_text("Каталог готов")


async def test_an_organiser_spends_a_day_at_the_desk(enter: Enter) -> None:
    page = await enter(users.ORGANISER, width=DESK)
    sent: list[int] = []
    page.on("response", lambda answer: sent.append(int(answer.headers.get("content-length", 0))))
    await page.reload()
    assert 0 < sum(sent) < HEAVIEST
    assert await page.evaluate(UNLABELLED) == []
    menu = page.get_by_role("navigation")
    await menu.get_by_role("link", name="Таблицы Excel").click()
    await page.get_by_label("Показать строки со словами").fill(users.participant(3).inn)
    await button(page, "Показать").click()
    await expect(page.locator("tbody tr")).to_have_count(1)
    async with page.expect_download() as file:
        await page.get_by_role("link", name="Скачать Excel").click()
    assert (await file.value).suggested_filename.startswith("Участники")
    await menu.get_by_role("link", name="Собрания").click()
    await page.locator("main .items a").click()
    await page.get_by_role("link", name="Вести собрание").click()
    await page.get_by_role("link", name="Открыть таблицей").click()
    await expect(page.locator("h1")).to_contain_text("Ответы на приглашения")

    await menu.get_by_role("link", name="Объявления").click()
    await button(page, "Новое объявление").click()
    await page.locator("#text").fill("Повестка в приложении")
    agenda = {"name": "Повестка.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7 agenda"}
    await page.locator("#file").set_input_files([agenda])
    await button(page, "Дальше").click()
    await expect(page.locator("main")).to_contain_text("Повестка в приложении")
    async with page.expect_download() as file:
        await page.get_by_role("link", name="Повестка.pdf").click()
    assert (await file.value).suggested_filename == "Повестка.pdf"
