"""The demo as the README starts it: the real command, with its own settings, in a real browser.

Other tests give the bot settings of their own, such as a public https address. These change nothing
but the port, and fail if a press gets no answer, Telegram refuses a call or a warning is logged.
"""

from __future__ import annotations

import asyncio
import os
import re
from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urljoin

import httpx
import pytest
import pytest_asyncio
from playwright.async_api import BrowserContext, Locator, Page, expect

from bot.config.settings import allowed_env_names
from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import CONTACT, NEWCOMER, ORGANISERS, REPRESENTATIVE_ID_BASE
from bot.sandbox.demo.content import load_content
from tests.support import fork_server
from tests.support.bot_process import free_port, wait_until
from tests.support.labels import en, ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button, send_text
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

pytestmark = USES_BROWSER_LOOP

MEMBER = REPRESENTATIVE_ID_BASE + 20
SUBMENUS = ("more-button", "menu-preferences", "page-later-arrow")
CODE = re.compile(r"\b\d{3,4}[ -]?\d{3,4}\b")
LOGGED_PROBLEM = re.compile(r"\b(?:warning|error|critical)\b *[\]\"]|Traceback", re.IGNORECASE)
NEWEST_SCREEN_JS = """() => {
  const message = [...document.querySelectorAll("#messages > li")].at(-1);
  if (!message?.querySelector(".rows")) return "";
  const parts = message.querySelectorAll(".text, .key");
  return [message.dataset.id, ...[...parts].map((part) => part.textContent)].join("|");
}"""
"""Returns the id, text and labels of the chat's last message; "" unless it has buttons."""


@dataclass(frozen=True)
class Demo:
    url: str
    label: Callable[[str], str]
    """Returns a text of the demo's language by its key."""
    log: Path

    def check_log(self) -> None:
        lines = self.log.read_text().splitlines()
        assert [line for line in lines if LOGGED_PROBLEM.search(line)] == []


@pytest_asyncio.fixture(loop_scope="session")
async def shipped(request, tmp_path: Path, context: BrowserContext) -> AsyncIterator[Demo]:
    """Run `python -m bot` with the given arguments, and check afterwards that nothing failed."""
    port = free_port()
    environment = {"HTTP_PORT": str(port)}
    for name, value in os.environ.items():
        if name not in allowed_env_names():
            environment[name] = value
    log = tmp_path / "log"
    log.touch()
    arguments = request.param.split()
    process = fork_server.start(
        fork_server.exec_cli, *arguments, folder=tmp_path, environment=environment, output=log
    )
    page_errors = []
    context.on("weberror", lambda error: page_errors.append(str(error.error)))
    demo = Demo(f"http://127.0.0.1:{port}", en if "en" in arguments else ru, log)
    try:
        await wait_until(lambda: demo.url in log.read_text() or not process.is_alive())
        assert process.is_alive(), log.read_text()
        yield demo
        assert await list_refused_calls(demo) == []
        process.terminate()
        process.join(HANG_TIMEOUT_SECONDS)
    finally:
        process.kill()
        process.join()
    demo.check_log()
    assert page_errors == []


async def list_refused_calls(demo: Demo) -> list[str]:
    """Return what Telegram refused, except edits that changed nothing, which are ordinary."""
    async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
        response = await client.get(f"{demo.url}/sandbox/log")
    refused = []
    for call in response.json()["calls"]:
        if call["status"] != httpx.codes.OK and "not modified" not in call["description"]:
            refused.append(f"{call['method']}: {call['description']}")
    return refused


class Chat:
    """One person's chat in the browser. Each action waits for the screen that it brings."""

    def __init__(self, demo: Demo, page: Page) -> None:
        self.demo = demo
        self.page = page

    @classmethod
    async def open(cls, demo: Demo, context: BrowserContext, person: int) -> Chat:
        """Open the chat at the main menu, after Start and consent if the person is new."""
        chat = cls(demo, await context.new_page())
        await chat.page.goto(f"{demo.url}/?person={person}")
        await expect(chat.page.locator("#title")).not_to_be_empty()
        if await chat.page.locator("#start").is_visible():
            await chat.page.locator("#start").click()
            await chat.wait_for_another_screen("")
            await chat.press(demo.label("consent-agree"))
        else:
            await chat.send("/menu")
        return chat

    @property
    def screen(self) -> Locator:
        return self.page.locator("#messages > li").last

    async def labels(self) -> list[str]:
        return await self.screen.locator("button.key").all_text_contents()

    async def wait_for_another_screen(self, before: str) -> None:
        """Fail as soon as a problem is logged; on silence without one, at the time limit."""
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            while await self.page.evaluate(NEWEST_SCREEN_JS) in {before, ""}:
                self.demo.check_log()
                await self.page.evaluate("new Promise(requestAnimationFrame)")

    async def send(self, text: str) -> None:
        before = await self.page.evaluate(NEWEST_SCREEN_JS)
        await send_text(self.page, text)
        await self.wait_for_another_screen(before)

    async def press(self, label: str) -> None:
        before = await self.page.evaluate(NEWEST_SCREEN_JS)
        await self.screen.get_by_role("button", name=label, exact=True).click()
        await self.wait_for_another_screen(before)

    async def return_to_menu(self) -> None:
        """Prefer the button: commands count towards the flood limit."""
        if self.demo.label("menu-button") in await self.labels():
            await self.press(self.demo.label("menu-button"))
        else:
            await self.send("/menu")


async def press_every_menu_button(chat: Chat) -> list[str]:
    """Press all that the menu and its submenus show, and return those labels."""
    submenus = [chat.demo.label(key) for key in SUBMENUS]
    menu = await chat.labels()
    paths = [(label,) for label in menu]
    for path in paths:  # grows as submenus are opened
        for label in path:
            await chat.press(label)
        if path[-1] in submenus:
            known = {each[-1] for each in paths} | {chat.demo.label("menu-button")}
            paths += [(*path, label) for label in await chat.labels() if label not in known]
        if await chat.labels() != menu:
            await chat.return_to_menu()
    return [path[-1] for path in paths]


async def open_tab(link: Locator) -> Page:
    async with link.page.context.expect_page() as opened:
        await link.click()
    return await opened.value


async def submit(site: Page) -> None:
    """Press the button of a sign-in page, which is in the browser's language, not the demo's."""
    await site.locator("main button.primary").click()


async def read_account(site: Page) -> str:
    await site.goto(urljoin(site.url, "/account"))
    assert "/login" not in site.url
    return await site.locator("main").inner_text()


async def open_website_from_chat(chat: Chat) -> Page:
    label = chat.demo.label
    if label("menu-website") not in await chat.labels():
        await chat.press(label("more-button"))
    await chat.press(label("menu-website"))
    site = await open_tab(chat.screen.get_by_role("link"))
    await submit(site)
    await site.wait_for_url(lambda url: "/login" not in url)
    return site


async def sign_in_by_mailbox(chat: Chat) -> Page:
    """Ask for a code as the mailbox offers, and read it in the email's HTML."""
    await chat.page.context.clear_cookies()
    mailbox = await open_tab(chat.page.locator("#own-mail"))
    site = await open_tab(mailbox.locator("header a"))
    await submit(site)
    await site.wait_for_url("**/login/code")
    await mailbox.reload()
    email = await mailbox.frame_locator("iframe").first.get_by_text(CODE).first.inner_text()
    await site.locator("#code").fill(CODE.findall(email)[0])
    await submit(site)
    await site.wait_for_url(lambda url: "/login" not in url)
    await mailbox.close()
    return site


async def check_both_ways_in(chat: Chat) -> None:
    """The link from the chat and the mailbox's code must open one and the same account."""
    site = await open_website_from_chat(chat)
    account = await read_account(site)
    await site.close()
    site = await sign_in_by_mailbox(chat)
    assert "@example.org" in account
    assert await read_account(site) == account
    await site.close()


async def check_newcomer_gets_in(chat: Chat) -> None:
    """The bot does not know a newcomer's mailbox, so the website asks for consent again."""
    site = await open_website_from_chat(chat)
    await read_account(site)
    await site.close()
    site = await sign_in_by_mailbox(chat)
    await button(site, chat.demo.label("consent-agree")).click()
    await expect(site.get_by_text(chat.demo.label("menu-apply")).first).to_be_attached()
    await site.close()


@pytest.mark.parametrize("shipped", [""], indirect=True, ids=["make run"])
async def test_every_menu_button_answers_and_everybody_gets_in(shipped, context):
    for person in (ORGANISERS[0], MEMBER, NEWCOMER):
        chat = await Chat.open(shipped, context, person)
        pressed = await press_every_menu_button(chat)
        assert {ru("menu-website"), ru("menu-help"), ru("menu-language")} <= set(pressed)
        if person == NEWCOMER:
            await check_newcomer_gets_in(chat)
        else:
            await check_both_ways_in(chat)
        await chat.page.close()


@pytest.mark.parametrize(
    ("shipped", "people"),
    [("sandbox --language en", (ORGANISERS[1], CONTACT)), ("sandbox --empty", ORGANISERS[:1])],
    indirect=["shipped"],
)
async def test_the_other_demos_open_the_website_too(shipped, context, people):
    for person in people:
        chat = await Chat.open(shipped, context, person)
        await check_both_ways_in(chat)
        await chat.page.close()


@pytest.mark.parametrize("shipped", [""], indirect=True, ids=["make run"])
async def test_start_page_opens_each_job_on_the_website_in_one_press(shipped, context):
    content = load_content(Language.RU)
    expected_titles = {
        "Зарегистрировать организацию": "Согласие на обработку",
        "Созвать собрание": ru("menu-meetings"),
        "Выбрать правовую форму": ru("guide-question"),
        "Выполнить мероприятие": content.overdue_milestone[0],
    }
    start = await context.new_page()
    await start.goto(shipped.url)
    await expect(start.locator("#guide li h4")).to_have_text(list(expected_titles))
    for job, title in expected_titles.items():
        site = await open_tab(start.get_by_role("link", name=f"На сайте: {job}"))
        await expect(site.locator("main")).to_contain_text(title)
        await site.close()

    person = start.locator("#people > li", has=start.locator(f'a[href="/?person={MEMBER}"]'))
    name = await person.locator(".name").inner_text()
    site = await open_tab(person.locator(".to-site"))
    await expect(site.locator(".account .name")).to_have_text(name)
