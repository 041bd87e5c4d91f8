"""The real product on the page: a newcomer registers an organisation, an organiser accepts it."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest_asyncio
from playwright.async_api import BrowserContext, Page, expect

from bot.sandbox.demo.cluster import ORGANISERS
from bot.sandbox.demo.hints import NEWCOMER, REQUISITES
from tests.support import fork_server
from tests.support.bot_process import ended, free_port
from tests.support.sandbox_page import USES_BROWSER_LOOP, button, write
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

pytestmark = USES_BROWSER_LOOP


@pytest_asyncio.fixture(loop_scope="session")
async def product(tmp_path: Path) -> AsyncIterator[str]:
    """Start the sandbox as a person would, without the demo cluster, and yield its address."""
    settings = {"DATA_DIR": str(tmp_path / "data"), "HTTP_PORT": str(free_port())}
    process = fork_server.start(
        *(fork_server.veche, "sandbox", "--empty"),
        folder=tmp_path,
        environment=settings,
        output=tmp_path / "output.txt",
    )
    address = f"http://127.0.0.1:{settings['HTTP_PORT']}"
    await _ready(address)
    yield address
    process.terminate()
    assert await ended(process) == 0


async def _ready(address: str) -> None:
    async with (
        asyncio.timeout(HANG_TIMEOUT_SECONDS),
        httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client,
    ):
        while not await _answers(client, f"{address}/readyz"):
            await asyncio.sleep(0.1)


async def _answers(client: httpx.AsyncClient, url: str) -> bool:
    try:
        return (await client.get(url)).is_success
    except httpx.ConnectError:
        return False


async def test_a_newcomer_registers_an_organisation_and_an_organiser_accepts_it(
    product: str, context: BrowserContext
):
    organiser = await _entered(context, product, next(iter(ORGANISERS)))
    await expect(organiser.get_by_text("Вы — организатор кластера")).to_be_visible()

    newcomer = await _entered(context, product, NEWCOMER)
    await _describe_organisation(newcomer)
    await _introduce_oneself(newcomer)
    await expect(newcomer.get_by_text("Проверьте ответы")).to_be_visible()
    await _newest(newcomer, "Отправить заявку")
    await expect(
        newcomer.get_by_text("Заявка отправлена на проверку: ООО «Ромашка»")
    ).to_be_visible()

    await expect(organiser.get_by_text("Заявка № 1: ООО «Ромашка»")).to_be_visible()
    await _newest(organiser, "Принять")
    await expect(organiser.get_by_text("Итог: принята.")).to_be_visible()

    await expect(newcomer.get_by_text("Организация подтверждена: ООО «Ромашка».")).to_be_visible()
    await _newest(newcomer, "Моя организация")
    await expect(newcomer.get_by_text("Право голоса ждёт подтверждения")).to_be_visible()

    await write(newcomer, "/menu")
    await _newest(newcomer, "Открыть страницу")
    page = newcomer.frame_locator("iframe")
    await page.get_by_role("link", name="Меню").click()
    await page.get_by_role("link", name="Моя организация").click()
    await expect(page.get_by_role("heading", name="ООО «Ромашка»")).to_be_visible()


async def _entered(context: BrowserContext, address: str, person: int) -> Page:
    page = await context.new_page()
    await page.goto(f"{address}/?person={person}")
    for label in ("Начать", "Согласен(на)"):
        await button(page, label).click()
    await expect(button(page, "Подать заявку").or_(button(page, "Меню")).first).to_be_visible()
    return page


async def _describe_organisation(page: Page) -> None:
    await write(page, REQUISITES)
    await _newest(page, "Всё верно")
    await _newest(page, "Поставщик")
    await _asked(page, 3)
    await write(page, "Перевязочные материалы")


async def _introduce_oneself(page: Page) -> None:
    await _asked(page, 4)
    await write(page, "Нина Новичкова, директор")
    await button(page, "Отправить мой телефон").click()
    await page.get_by_role("dialog").get_by_role("button", name="Отправить").click()
    await _asked(page, 6)
    await write(page, "nina@example.org")


async def _asked(page: Page, number: int) -> None:
    await expect(page.get_by_text(f"Шаг {number} из")).to_be_visible()


async def _newest(page: Page, label: str) -> None:
    await page.locator("#messages").get_by_role("button", name=label, exact=True).last.click()
