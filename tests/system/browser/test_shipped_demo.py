"""The demo as the README starts it: the real command, with its own settings, in a real browser.

Other tests give the bot settings of their own, such as a public https address. These change nothing
but the port and the date, and fail if a press gets no answer, Telegram refuses a call or a warning
is logged.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path
from urllib.parse import urljoin

import pytest
import pytest_asyncio
from playwright.async_api import BrowserContext, Page, expect

from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import CONTACT, NEWCOMER, ORGANISERS, REPRESENTATIVE_ID_BASE
from bot.sandbox.demo.content import load_content
from tests.support.filled_demo import copy_filled_demo
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button
from tests.support.shipped_demo import (
    CODE,
    Chat,
    Demo,
    open_tab,
    open_website_from_chat,
    run_demo,
    submit,
)

pytestmark = USES_BROWSER_LOOP

MEMBER = REPRESENTATIVE_ID_BASE + 20
SUBMENUS = ("more-button", "menu-preferences", "page-later-arrow")


@pytest_asyncio.fixture(loop_scope="session")
async def shipped(request, tmp_path: Path, context: BrowserContext) -> AsyncIterator[Demo]:
    arguments = request.param.split()
    await copy_filled_demo(tmp_path, "en" if "en" in arguments else "ru")
    async with run_demo(arguments, tmp_path, context) as demo:
        yield demo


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


async def read_account(site: Page) -> str:
    await site.goto(urljoin(site.url, "/account"))
    assert "/login" not in site.url
    return await site.locator("main").inner_text()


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


async def find_and_open_website(chat: Chat) -> Page:
    """The menus of some roles have the button under "More"."""
    if chat.demo.label("menu-website") not in await chat.labels():
        await chat.press(chat.demo.label("more-button"))
    return await open_website_from_chat(chat)


async def check_both_ways_in(chat: Chat) -> None:
    """The link from the chat and the mailbox's code must open one and the same account."""
    site = await find_and_open_website(chat)
    account = await read_account(site)
    await site.close()
    site = await sign_in_by_mailbox(chat)
    assert "@example.org" in account
    assert await read_account(site) == account
    await site.close()


async def check_newcomer_gets_in(chat: Chat) -> None:
    """The bot does not know a newcomer's mailbox, so the website asks for consent again."""
    site = await find_and_open_website(chat)
    await read_account(site)
    await site.close()
    site = await sign_in_by_mailbox(chat)
    await button(site, chat.demo.label("consent-agree")).click()
    await expect(site.get_by_text(chat.demo.label("menu-apply")).first).to_be_attached()
    await site.close()


async def check_start_page(shipped: Demo, context: BrowserContext) -> None:
    """One press opens each job, or a person's account, on the website."""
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
    await site.close()
    await start.close()
    await context.clear_cookies()


@pytest.mark.nightly
@pytest.mark.parametrize("shipped", [""], indirect=True, ids=["make run"])
async def test_every_menu_button_answers_and_everybody_gets_in(shipped, context):
    await check_start_page(shipped, context)
    for person in (ORGANISERS[0], MEMBER, NEWCOMER):
        chat = await Chat.open(shipped, context, person)
        pressed = await press_every_menu_button(chat)
        assert {ru("menu-website"), ru("menu-help"), ru("menu-language")} <= set(pressed)
        if person == NEWCOMER:
            await check_newcomer_gets_in(chat)
        else:
            await check_both_ways_in(chat)
        await chat.page.close()


@pytest.mark.parametrize("shipped", ["sandbox --language en"], indirect=True)
async def test_the_english_demo_opens_the_website_too(shipped, context):
    for person in (ORGANISERS[1], CONTACT):
        chat = await Chat.open(shipped, context, person)
        await check_both_ways_in(chat)
        await chat.page.close()
