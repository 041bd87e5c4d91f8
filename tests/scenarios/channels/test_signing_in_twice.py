"""Each step of signing in survives a repeat, and each dead end names another way in."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path

import httpx
import pytest

from bot.features.people.accounts.start import give_consent
from bot.features.people.callbacks import GiveConsent
from bot.framework.i18n import Language
from bot.framework.request import Request, Sender
from bot.lib.address import Address
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.accounts import (
    emailed_code,
    mailbox,
    open_world_with_mail,
    prove_email,
    request_code,
    website_link,
)
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import (
    as_organiser,
    list_by_email,
    open_person,
    register_organisers,
)
from tests.support.steps.records import texts
from tests.support.web_client import HtmlForm, WebClient, WebSite
from tests.support.world import World

NAME = "Орлова Вера Павловна"
EMAIL = "orlova@lad.example"
LAD = "ООО «Лад»"
VERA = users.APPLICANT


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        await list_by_email(world, NAME, EMAIL, organisation=LAD)
        await start_and_consent(world, VERA)
        yield world


@pytest.fixture
def site(world: World) -> WebSite:
    return WebSite(world)


async def click_in_vain(browser: WebClient, form: HtmlForm, **values: str) -> httpx.Response:
    """Post a form as the first click of two does: the browser never sees the response."""
    abandoned = browser.site.new_client().client
    abandoned.cookies.update(browser.client.cookies)
    return await abandoned.post(form.action, data={**form.fields, **values}, follow_redirects=False)


async def double_click(browser: WebClient, form: HtmlForm, **values: str) -> str:
    await click_in_vain(browser, form, **values)
    return await browser.submits(form, **values)


async def test_every_step_on_the_website_takes_a_double_click(world: World, site: WebSite) -> None:
    vera = site.new_client()
    await vera.opens("/account")
    await double_click(vera, vera.forms[0], email=EMAIL)
    assert len(mailbox(world, EMAIL)) == 1
    assert ru("code-wrong", left=4) in await double_click(vera, vera.forms[0], code="00000000")
    await double_click(vera, vera.forms[0], code=emailed_code(world, EMAIL))
    assert NAME in await double_click(vera, vera.button(ru("consent-agree")))
    assert vera.url == "/account"
    assert await world.rows("SELECT COUNT(*) FROM sessions") == [(1,)]


async def test_simultaneous_submissions_open_one_session(world: World, site: WebSite) -> None:
    vera = site.new_client()
    await vera.asks_for_code(EMAIL)
    clicks = [click_in_vain(vera, vera.forms[0], code=emailed_code(world, EMAIL)) for _ in range(3)]
    cookies = {response.cookies["__Host-visitor"] for response in await asyncio.gather(*clicks)}
    assert len(cookies) == 1


async def test_forms_sent_again_after_signing_in_lead_on(world: World, site: WebSite) -> None:
    vera = site.new_client()
    await vera.opens("/account")
    email_form = vera.forms[0]
    await vera.submits(email_form, email=EMAIL)
    code_form = vera.forms[0]
    await vera.enters_code(EMAIL)
    await vera.presses(ru("consent-agree"))
    world.clock.tick(hours=1)

    assert NAME in await vera.submits(code_form, code=emailed_code(world, EMAIL))
    assert NAME in await vera.submits(email_form, email=EMAIL)
    await vera.opens("/login/code")
    assert vera.url == "/"
    assert len(mailbox(world, EMAIL)) == 1


async def test_spent_code_signs_in_no_other_browser(world: World, site: WebSite) -> None:
    vera = site.new_client()
    await vera.asks_for_code(EMAIL)
    form = vera.forms[0]
    code = emailed_code(world, EMAIL)
    await click_in_vain(vera, form, code=code)
    assert ru("code-expired") in await site.new_client().submits(form, code=code)
    world.clock.tick(minutes=1)
    assert ru("code-expired") in await vera.submits(form, code=code)


async def test_first_email_may_arrive_last(world: World, site: WebSite) -> None:
    vera = site.new_client()
    await vera.asks_for_code(EMAIL)
    first_code = emailed_code(world, EMAIL)
    world.clock.tick(minutes=2)
    await vera.presses(ru("page-send-email-again"))
    assert ru("consent-agree") in await double_click(vera, vera.forms[0], code=first_code)


async def test_chat_link_takes_a_double_click_in_one_browser(world: World, site: WebSite) -> None:
    await prove_email(world, VERA, EMAIL)
    link = await website_link(world, VERA)
    vera = site.new_client()
    other = site.new_client()
    await vera.opens(link)
    await other.opens(link)
    form = vera.button(ru("page-login"))

    assert ru("page-logout") in await double_click(vera, form)
    assert ru("page-logout") in await vera.submits(form)
    assert ru("page-link-expired") in await other.presses(ru("page-login"))
    assert not (await other.client.post(link)).cookies


async def test_code_sent_twice_in_the_chat_is_confirmed_twice(world: World) -> None:
    first_code = await request_code(world, VERA, EMAIL)
    second_code = await request_code(world, VERA, EMAIL)
    for code in (second_code, second_code, first_code):
        assert ru("account-email-added", email=EMAIL) in await world.says(VERA, code)


async def invite(world: World) -> str:
    return extract_invitation_code(await open_person(world, LAD, NAME, ru("invitation-button")))


async def test_invitation_survives_double_presses_in_the_chat(world: World) -> None:
    code = await invite(world)
    await world.starts(users.STRANGER, code)
    for _ in range(2):
        await world.all_trigger({users.STRANGER: GiveConsent(Language.RU, code)})
        assert ru("invitation-take") in world.labels(users.STRANGER)


async def test_double_tap_gives_one_invitation_that_works(world: World) -> None:
    await open_person(world, LAD, NAME)
    card = world.find_message_with_button(users.ORGANISER, ru("invitation-button"))
    for _ in range(2):
        press_label(world.telegram, users.ORGANISER, card, ru("invitation-button"))
    await world.settle()

    [invitation] = texts(world, users.ORGANISER, "start=")
    await world.starts(users.STRANGER, extract_invitation_code(invitation))
    await world.presses(users.STRANGER, ru("consent-agree"))
    assert ru("invitation-take") in world.labels(users.STRANGER)


async def test_own_invitation_is_not_called_broken(world: World, site: WebSite) -> None:
    vera = await site.new_client().logs_in(EMAIL, f"/c/start/{await invite(world)}")
    assert ru("start-code-refused") not in await vera.presses(ru("consent-agree"))
    assert NAME in await vera.opens("/account")


async def test_invitation_survives_double_clicks(world: World, site: WebSite) -> None:
    vera = await site.new_client().logs_in("home@example.org", f"/c/start/{await invite(world)}")
    await double_click(vera, vera.button(ru("consent-agree")))
    page = await double_click(vera, vera.button(ru("invitation-take")))
    assert ru("invitation-is-over") not in page
    assert NAME in await vera.opens("/account")


async def test_late_code_names_another_way_in(world: World, site: WebSite) -> None:
    vera = site.new_client()
    assert ru("page-login-or-invitation") in await vera.asks_for_code(EMAIL)
    site_code = emailed_code(world, EMAIL)
    chat_code = await request_code(world, VERA, EMAIL)
    assert ru("code-other-way") in world.screen(VERA)
    world.clock.tick(minutes=45)
    assert ru("page-login-or-invitation") in await vera.types_code(site_code)
    assert ru("code-other-way") in await world.says(VERA, chat_code)


@pytest.mark.parametrize("path", ["/e/1.meeting.1.7.key0a/meetings/1", "/e/1.meeting.1", "/e/x/"])
async def test_broken_emailed_link_says_so(site: WebSite, path: str) -> None:
    page = await site.new_client().opens(path)
    assert ru("page-email-link-expired") in page
    assert ru("page-send-code") in page


@pytest.mark.parametrize("token", ["", "abc", "abc/def)."])
async def test_broken_chat_link_names_both_ways_in(site: WebSite, token: str) -> None:
    page = await site.new_client().opens(f"/login/link/{token}")
    assert ru("page-open-bot") in page
    assert ru("page-login-by-code") in page


@pytest.mark.parametrize("host", ["203.0.113.7", "2001:db8:0:{:x}::1", "2001:db8:0:{:x}00::1"])
async def test_one_subscriber_causes_few_emails_and_locks_nobody_out(
    world: World, site: WebSite, host: str
) -> None:
    async def ask(number: int, email: str) -> None:
        site.transport = httpx.ASGITransport(site.asgi_app, client=(host.format(number), 1))
        await site.new_client().client.post("/login", data={"email": email}, follow_redirects=False)

    for number in range(120):
        await ask(number, f"stranger{number}@example.org")
        world.clock.tick(minutes=3)
    assert len(site.mail.emails) <= 31
    for number in range(20):
        await ask(number, EMAIL)
    site.transport = httpx.ASGITransport(site.asgi_app, client=("2001:db8:1::1", 1))
    assert ru("consent-agree") in (await site.new_client().logs_in(EMAIL)).text


async def test_entered_code_is_not_counted_but_earns_no_email(world: World, site: WebSite) -> None:
    async def ask(email: str) -> None:
        await site.new_client().client.post("/login", data={"email": email}, follow_redirects=False)

    await site.new_client().logs_in("newcomer@example.org")
    for number in range(25):
        await ask(f"stranger{number}@example.org")
    assert mailbox(world, "stranger24@example.org")
    await site.new_client().logs_in(EMAIL)
    await ask("last@example.org")
    assert not mailbox(world, "last@example.org")


async def test_proven_address_that_is_not_listed_is_told_what_to_do(site: WebSite) -> None:
    browser = await site.new_client().logs_in("home@example.org")
    hint = ru("menu-email-not-listed", email="home@example.org")
    assert hint in await browser.presses(ru("consent-agree"))


async def test_consent_from_an_address_without_a_code_signs_nobody_in(world: World) -> None:
    address = Address("email", "forged@example.org")

    def agree(request: Request) -> None:
        actor = replace(request.actor, address=address, person_id=None, roles=frozenset())
        give_consent(replace(request, actor=actor, sender=Sender(address, "")), Language.RU, "")

    with pytest.raises(Refusal, match="button-expired"):
        await as_organiser(world, agree)
