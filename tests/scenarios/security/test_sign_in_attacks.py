"""Attacks on emailed codes and on the chat's link to the website."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr
from structlog.testing import capture_logs

from bot.channels.web.sessions import Authenticator, Visitor
from bot.config.keys import web_signing_key
from bot.features.people.accounts import services
from bot.lib.address import email_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.accounts import (
    emailed_code,
    mailbox,
    open_world_with_mail,
    prove_email,
    request_code,
    website_link,
)
from tests.support.steps.people import list_by_email, register_organisers
from tests.support.web_client import SECRET, WebClient, WebSite
from tests.support.world import World

ORGANISATION = "ООО «Почтовое»"
NAME, EMAIL = "Орлова Вера Павловна", "orlova@lad.example"
UNKNOWN_EMAIL = "nobody@lad.example"
VERA, MALLORY = users.APPLICANT, users.STRANGER
SIGNED_OUT = ru("page-send-code")
WRONG_CODE = "00000000"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """Vera is listed by email. She and Mallory have started the bot."""
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        await list_by_email(world, NAME, EMAIL)
        for account in (VERA, MALLORY):
            await start_and_consent(world, account)
        yield world


async def ask_on_the_site(world: World, email: str = EMAIL) -> WebClient:
    browser = WebSite(world).new_client()
    await browser.asks_for_code(email)
    return browser


@pytest.mark.essential
async def test_code_works_only_where_it_was_asked_for(world: World) -> None:
    await request_code(world, MALLORY, EMAIL)
    mallory = await ask_on_the_site(world)
    chat_code = await request_code(world, VERA, EMAIL)
    vera = await ask_on_the_site(world)
    site_code = emailed_code(world, EMAIL)
    for code in (chat_code, site_code):
        assert "Код не подошёл" in await world.says(MALLORY, code)
        assert "Код не подошёл" in await mallory.types_code(code)
    assert "Код не подошёл" in await vera.types_code(chat_code)
    assert ORGANISATION in await world.says(VERA, chat_code)
    assert "Доброе утро, Вера" in await vera.types_code(site_code)


async def test_code_for_one_address_does_not_prove_another(world: World) -> None:
    own_code = await request_code(world, MALLORY, UNKNOWN_EMAIL)
    await request_code(world, MALLORY, EMAIL)
    assert ORGANISATION not in await world.says(MALLORY, own_code)
    mallory = await ask_on_the_site(world, "mallory@evil.example")
    await mallory.asks_for_code(EMAIL)
    await mallory.enters_code("mallory@evil.example")
    await mallory.presses(ru("consent-agree"))
    assert NAME not in await mallory.opens("/account")


async def test_five_wrong_guesses_end_a_code(world: World) -> None:
    code = await request_code(world, VERA, EMAIL)
    assert "Осталась 1 попытка" in await world.says(VERA, *[WRONG_CODE] * 4)
    assert "попытки закончились" in await world.says(VERA, f"{WRONG_CODE}, {code}")
    assert ORGANISATION not in await world.says(VERA, code)
    vera = await ask_on_the_site(world)
    for _ in range(5):
        await vera.types_code(WRONG_CODE)
    assert "больше не действует" in await vera.enters_code(EMAIL)


async def test_code_expires_and_is_used_once(world: World) -> None:
    code, vera = await request_code(world, VERA, EMAIL), await ask_on_the_site(world)
    world.clock.tick(minutes=20)
    assert "больше не действует" in await world.says(VERA, code)
    assert "больше не действует" in await vera.enters_code(EMAIL)
    vera, copy = await ask_on_the_site(world), WebSite(world).new_client()
    copy.client.cookies.update(vera.client.cookies)
    await copy.opens("/login/code")
    assert "нужно ваше согласие" in await vera.enters_code(EMAIL)
    assert "больше не действует" in await copy.enters_code(EMAIL)


async def test_known_and_unknown_addresses_get_the_same_answers(world: World) -> None:
    async def probe(account: int, email: str) -> list[str]:
        answers = []
        for _ in range(6):  # past the limits
            await request_code(world, account, email)
            answers += [world.screen(account), await world.says(account, WRONG_CODE)]
        browser = await ask_on_the_site(world, email)
        answers += [browser.text, await browser.types_code(WRONG_CODE)]
        own_name = world.telegram.get_person(account).name  # it heads the account's card
        return [answer.replace(email, "…").partition(own_name)[0] for answer in answers]

    await start_and_consent(world, users.COLLEAGUE)
    assert await probe(MALLORY, EMAIL) == await probe(users.COLLEAGUE, UNKNOWN_EMAIL)


async def test_requests_in_the_chat_are_limited_but_do_not_lock_out_a_listed_person(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(services, "CODES_FOR_ALL_OUTSIDERS", 3)
    spellings = [f"orlova+{number}@lad.example" for number in range(6)]
    sent = [bool(await request_code(world, MALLORY, email)) for email in spellings]
    assert sent == [True] * 3 + [False] * 3
    assert "слишком много" in world.screen(MALLORY) + world.alert(MALLORY)
    assert await request_code(world, VERA, "other@example.org") == ""
    assert ORGANISATION in await prove_email(world, VERA, EMAIL)


async def test_code_is_neither_stored_nor_logged_nor_passed_to_the_organisers(world: World) -> None:
    with capture_logs() as logs:
        await ask_on_the_site(world)
        site_email, site_code = mailbox(world, EMAIL)[-1], emailed_code(world, EMAIL)
        assert "только там, где его запросили" in await world.says(MALLORY, site_code)
        await world.says(MALLORY, f"Что это? {site_email}")
        chat_code = await request_code(world, VERA, EMAIL)
        await world.says(VERA, chat_code)
    tables = ("sign_in_codes", "account_messages", "outbox", "drafts", "inbox_items")
    stored = str([await world.rows(f"SELECT * FROM {table}") for table in (*tables, "journal")])
    for code in (site_code, chat_code):
        assert code not in stored + str(logs)
    assert site_code not in str([email.subject for email in world.app.mailer.emails[EMAIL]])


async def test_shared_mailbox_becomes_nobodys_address(world: World) -> None:
    await world.execute("UPDATE people SET is_shared_mailbox = 1 WHERE name = :name", name=NAME)
    assert "общий ящик" in await prove_email(world, VERA, EMAIL)
    browser = await WebSite(world).new_client().logs_in(EMAIL)
    assert "общий ящик" in browser.text
    assert SIGNED_OUT in await browser.opens("/participants")
    assert await world.rows(f"SELECT verified_at FROM identities WHERE address = '{EMAIL}'") == [
        (None,)
    ]


async def test_listed_address_gives_no_access_before_its_code_and_consent(world: World) -> None:
    mallory = await ask_on_the_site(world)
    assert SIGNED_OUT in await mallory.opens("/participants")
    vera = await WebSite(world).new_client().logs_in(EMAIL, "/participants")
    assert "нужно ваше согласие" in await vera.opens("/participants")
    facts = await world.app.database.read(
        lambda store: store.people.find_role_facts(email_address(EMAIL))
    )
    assert facts is None


async def test_bot_token_opens_no_session(world: World) -> None:
    await prove_email(world, VERA, EMAIL)
    token = "123:secret"
    with_token = world.settings.model_copy(update={"bot_token": SecretStr(token)})
    assert web_signing_key(with_token, "") == web_signing_key(world.settings, "")
    for secret in (token, SECRET):  # even the cookie's own key is not enough
        mallory, auth = WebSite(world).new_client(), Authenticator(secret, is_secure=True)
        forged = auth.cookie_value(Visitor.new(email_address(EMAIL)))
        mallory.client.cookies.set(auth.cookie_name, forged)
        assert SIGNED_OUT in await mallory.opens("/participants")
    assert await website_link(world, VERA) != await website_link(world, VERA)


async def test_chat_link_survives_a_preview_and_works_once(world: World) -> None:
    await prove_email(world, VERA, EMAIL)
    link, site = await website_link(world, VERA), WebSite(world)
    preview, vera = site.new_client(), site.new_client()
    await preview.client.head(link)
    await preview.opens(link)
    assert not preview.client.cookies
    await vera.opens(link)
    assert "Доброе утро, Вера" in await vera.presses(ru("page-login"))
    assert "уже использована" in await preview.presses(ru("page-login"))


async def test_chat_link_expires_and_is_not_a_session_key(world: World) -> None:
    link, mallory = await website_link(world, VERA), WebSite(world).new_client()
    auth = Authenticator(SECRET, is_secure=True)
    forged = Visitor(email_address(EMAIL), link.rpartition("/")[2])
    mallory.client.cookies.set(auth.cookie_name, auth.cookie_value(forged))
    assert SIGNED_OUT in await mallory.opens("/account")
    world.clock.tick(minutes=5)
    assert "устарела" in await mallory.opens(link)


async def test_somebody_elses_link_does_not_switch_a_session_silently(world: World) -> None:
    await prove_email(world, VERA, EMAIL)
    vera, link = (
        await WebSite(world).new_client().logs_in(EMAIL),
        await website_link(world, MALLORY),
    )
    page = await vera.opens(link)
    assert "Степан Прохожий" in page
    assert "под другим именем" in page
    await vera.client.post(link, headers={"sec-fetch-site": "cross-site"})
    assert NAME in await vera.opens("/account")


async def test_signing_out_everywhere_ends_sessions_and_unused_links(world: World) -> None:
    before_consent = await WebSite(world).new_client().logs_in(EMAIL)
    await prove_email(world, VERA, EMAIL)
    browser, link = (
        await WebSite(world).new_client().logs_in(EMAIL),
        await website_link(world, VERA),
    )
    await world.says(VERA, "/menu")
    await world.presses(VERA, ru("menu-preferences"), ru("menu-account"), ru("account-sign-out"))
    assert "Вы вышли с сайта" in world.screen(VERA)
    for client in (before_consent, browser):
        assert SIGNED_OUT in await client.opens("/account")
    assert "устарела" in await browser.opens(link)
