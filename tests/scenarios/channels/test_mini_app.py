"""The members' pages inside Telegram: it says who has opened them, and nobody else can."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path
from urllib.parse import parse_qsl, urlencode

import httpx
import pytest
from aiogram.utils.web_app import safe_parse_webapp_init_data
from starlette.applications import Starlette

from bot.sandbox.telegram.mini_app import signed_opening
from bot.web_app import build_web_routes
from tests.support import users
from tests.support.steps.people import accepted, seat_organisers
from tests.support.web_client import ADDRESS, Browser, Mail, Office
from tests.support.world import World, settings_for

ANNA, TOKEN = users.APPLICANT, "4200000000:the-token-of-this-bot"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A new cluster whose pages open inside Telegram."""
    opened = await World.open(settings_for(tmp_path, public_url=ADDRESS), mail=Mail())
    for account, (first, last, language) in users.NAMES.items():
        opened.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    yield opened
    await opened.app.close()


def phone(world: World) -> Browser:
    """The browser inside Telegram, with nothing kept."""
    office = Office(world)
    given = {"secret": "s" * 32, "public_url": ADDRESS, "send_email": None, "bot_token": TOKEN}
    routes = build_web_routes(world.app, **given, now=world.clock.now, clock=world.clock.seconds)
    browser = office.browser()
    browser.client = httpx.AsyncClient(
        transport=httpx.ASGITransport(Starlette(routes=routes)),
        base_url=ADDRESS,
        follow_redirects=True,
        headers={"accept-language": "ru"},
    )
    return browser


def signed(world: World, token: str = TOKEN, person: int = ANNA) -> str:
    return signed_opening(world.telegram.person(person), token=token, now=world.clock.now())


async def opened(browser: Browser, data: str) -> str:
    """Open the page as Telegram does; its own script sends what Telegram has signed."""
    await browser.opens("/app/login")
    return await browser.sends(browser.forms[0], data=data)


async def test_whoever_opens_the_page_in_telegram_is_there_with_no_login(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    browser = phone(world)
    assert "Мои задачи" in await opened(browser, signed(world))
    assert who.short_name in await browser.presses("Моя организация")
    assert "/leave" not in browser.page


async def test_the_button_stands_in_the_menu_of_the_chat(world: World) -> None:
    await seat_organisers(world)
    await world.says(users.ORGANISER, "/menu")
    [*_, [page]] = world.telegram.history(users.ORGANISER)[-1]["buttons"]
    assert page == {"text": "Открыть страницу", "web_app": {"url": f"{ADDRESS}/app/login"}}


async def test_a_stranger_agrees_there_by_the_name_that_telegram_tells(world: World) -> None:
    browser = phone(world)
    assert "Коротко о согласии" in await opened(browser, signed(world))
    first, last, _ = users.NAMES[ANNA]
    assert f"{first} {last}" in await browser.presses("Согласен(на)")


async def test_what_telegram_has_not_signed_lets_nobody_in(world: World) -> None:
    data = signed(world)
    for forged in (
        "",
        signed(world, token="4200000000:another-token"),
        data.replace(str(ANNA), str(users.ORGANISER)),
        urlencode([(name, value) for name, value in parse_qsl(data) if name != "hash"]),
    ):
        assert "Войти не получилось" in await opened(phone(world), forged)


async def test_what_was_signed_works_once_and_not_for_long(world: World) -> None:
    data, late = signed(world), signed(world)
    browser = phone(world)
    await opened(browser, data)
    assert "Войти не получилось" in await opened(phone(world), data)
    assert "Коротко о согласии" in await opened(browser, data), "its own browser may load it again"
    world.clock.tick(minutes=11)
    assert "Войти не получилось" in await opened(phone(world), late)


async def test_only_telegram_may_frame_these_pages_and_no_others(world: World) -> None:
    browser = phone(world)
    framed = await browser.client.get("/app/login")
    assert "frame-ancestors https://web.telegram.org" in framed.headers["content-security-policy"]
    own = await Office(world).browser().client.get("/login")
    assert "frame-ancestors 'none'" in own.headers["content-security-policy"]
    browser.client.follow_redirects = False
    entered = await browser.client.post("/app/login", data={"data": signed(world)})
    [cookie] = entered.headers.get_list("set-cookie")
    assert re.search(
        r"^__Host-framed=.*; Path=/; HttpOnly; Secure; SameSite=None; Partitioned$", cookie
    )
    other = await browser.client.post(
        "/app/login", data={"data": signed(world)}, headers={"sec-fetch-site": "cross-site"}
    )
    assert "set-cookie" not in other.headers


def test_the_stand_in_signs_as_telegram_does(world: World) -> None:
    """A second library reads it: ours could be wrong in the same way on both sides."""
    user = safe_parse_webapp_init_data(TOKEN, signed(world)).user
    assert user is not None
    assert user.id == ANNA
