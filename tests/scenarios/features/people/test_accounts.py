"""One person, one record: joining Telegram and email by a code, and the account page."""

from __future__ import annotations

from collections.abc import AsyncIterator
from functools import partialmethod
from pathlib import Path

import pytest

from bot.channels.email.rendering import OutgoingEmail
from bot.channels.web.login import EmailLogin
from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.home.callbacks import SwitchLanguage
from bot.framework.callbacks import LongJob, StartLongJob
from bot.framework.i18n import Language
from bot.framework.records.callbacks import EditRecord
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.steps.accounts import (
    emailed_code,
    mailbox,
    open_world_with_mail,
    prove_email,
    request_code,
    website_link,
)
from tests.support.steps.people import admit_organisation, list_by_email, register_organisers
from tests.support.web_client import WebClient, WebSite
from tests.support.world import World, make_settings

NAME, EMAIL = "Орлова Вера Павловна", "orlova@lad.example"
ORGANISATION = "ООО «Почтовое»"
OTHER_EMAIL = "vera@home.example"
VERA, NEW_PHONE = users.APPLICANT, users.COLLEAGUE
SIGNED_OUT = ru("page-send-code")


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A cluster in which Vera is listed by email and has never signed in."""
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        await list_by_email(world, NAME, EMAIL)
        yield world


async def join_in_telegram(world: World, account: int = VERA) -> str:
    await start_and_consent(world, account)
    return await prove_email(world, account, EMAIL)


async def sign_in(world: World, email: str = EMAIL) -> WebClient:
    return await WebSite(world).new_client().logs_in(email)


@pytest.mark.essential
async def test_welcome_link_leads_through_consent_and_a_code_to_the_listing(world: World) -> None:
    await world.starts(VERA, "email")
    await world.says(VERA, "да")
    await world.presses_under(VERA, world.settings.cluster_name, ru("consent-agree"))
    assert "Напишите адрес своей почты" in str(world.messages(VERA))
    assert "Введите здесь код" in await world.says(VERA, " Orlova@Lad.example")
    assert f"Анна Демидова, ID {VERA}" in mailbox(world, EMAIL)[-1]
    code = emailed_code(world, EMAIL)
    menu = await world.says(VERA, f"вот код: {code[:4]} {code[4:]}")
    assert f"Почта {EMAIL} подтверждена" in menu
    assert ORGANISATION in menu
    assert ru("menu-ballots") in world.labels(VERA)
    assert ru("newcomer-sign-in") not in await world.all_labels(VERA)


@pytest.mark.parametrize("text", ["{}", "Одноразовый код: {}"])
async def test_forwarded_code_proves_nothing(world: World, text: str) -> None:
    await start_and_consent(world, VERA)
    code = await request_code(world, VERA, EMAIL)
    world.telegram.forward(VERA, text.format(code), author="Ян")
    await world.settle()
    assert "подтверждена" not in world.screen(VERA)
    assert "подтверждена" in await world.says(VERA, code)


async def test_code_in_a_forwarded_sentence_is_cancelled_and_not_stored(world: World) -> None:
    await start_and_consent(world, VERA)
    code = await request_code(world, VERA, EMAIL)
    world.telegram.forward(VERA, f"вот код: {code}", author="Ян")
    await world.settle()
    assert "подтверждена" not in world.screen(VERA)
    assert code not in str(await world.rows("SELECT html FROM inbox_items"))
    assert "подтверждена" not in await world.says(VERA, code)


async def test_person_without_a_role_is_first_offered_the_list(world: World) -> None:
    await start_and_consent(world, VERA)
    assert world.labels(VERA)[0] == ru("newcomer-sign-in")
    await world.presses(VERA, ru("newcomer-sign-in"))
    await world.says(VERA, "orlova@lad.exampel")
    assert f"отправленного на {EMAIL}" in await world.says(VERA, EMAIL)
    assert "В коде 8 цифр" in await world.says(VERA, "1234")
    await world.says(VERA, "/menu")
    assert ORGANISATION in await world.says(VERA, mailbox(world, EMAIL)[-1])


async def test_who_joined_in_telegram_is_the_same_person_on_the_website(world: World) -> None:
    await join_in_telegram(world)
    vera = await sign_in(world)
    assert "нужно ваше согласие" not in vera.text
    account = await vera.opens("/account")
    assert NAME in account
    assert f"ID {VERA}" in account
    await world.settle()
    assert f"На сайт вошли через {EMAIL}" in world.screen(VERA)


async def test_who_signed_in_on_the_website_is_the_same_person_in_telegram(world: World) -> None:
    vera = await sign_in(world)
    await vera.presses(ru("consent-agree"))
    assert ORGANISATION in await join_in_telegram(world)
    assert "у этих адресов одна учётная запись" in mailbox(world, EMAIL)[-1]
    assert f"ID {VERA}" in await vera.opens("/account")


async def test_welcome_link_to_the_website_prefills_the_address_and_keeps_the_page(
    world: World,
) -> None:
    vera, link = WebSite(world).new_client(), f"/login?email={EMAIL}&next=/participants"
    await vera.opens(link)
    await vera.presses(ru("page-send-code"))
    await vera.enters_code(EMAIL)
    await vera.presses(ru("language-en"), en("consent-agree"))
    assert vera.url == "/participants"
    await vera.opens(link)
    assert vera.url == "/participants"


async def test_joined_person_has_the_roles_of_both_records(world: World) -> None:
    await admit_organisation(world, users.participant(2), person=users.ORGANISER)
    menu = await prove_email(world, users.ORGANISER, EMAIL)
    assert "организатор" in menu
    [(person_id,)] = await world.rows(f"SELECT person_id FROM identities WHERE address = '{EMAIL}'")
    current = "SELECT person_id FROM listings WHERE ended_at IS NULL"
    assert await world.rows(current) == [(person_id,), (person_id,)]
    merged = "SELECT merged_into_id FROM people WHERE merged_into_id IS NOT NULL"
    assert await world.rows(merged) == [(person_id,)]


async def test_listed_name_wins_over_the_one_from_telegram(world: World) -> None:
    assert f"{NAME}, организатор" in await prove_email(world, users.ORGANISER, EMAIL)


async def test_staff_rights_follow_an_address_to_the_account_that_proves_it(world: World) -> None:
    await prove_email(world, users.ORGANISER, OTHER_EMAIL)
    await join_in_telegram(world)
    assert "организатор" in await prove_email(world, VERA, OTHER_EMAIL)
    assert "больше нельзя входить" in world.screen(users.ORGANISER)
    assert "больше нельзя входить" in mailbox(world, EMAIL)[-1]


async def test_unlisted_address_is_added_and_says_what_to_do(world: World) -> None:
    await start_and_consent(world, VERA)
    assert "в списке участников её нет" in await prove_email(world, VERA, OTHER_EMAIL)
    assert ORGANISATION in await prove_email(world, VERA, EMAIL)


async def test_new_telegram_account_replaces_a_lost_one(world: World) -> None:
    await join_in_telegram(world)
    thief = WebSite(world).new_client()
    await thief.opens(await website_link(world, VERA))
    await thief.presses(ru("page-login"))
    assert ORGANISATION in await join_in_telegram(world, NEW_PHONE)
    assert "больше нельзя входить" in world.screen(VERA)
    assert "нужно ваше согласие" in await world.says(VERA, "/participants")
    assert SIGNED_OUT in await thief.opens("/participants")


async def test_changing_the_email_on_the_website_keeps_only_that_session(world: World) -> None:
    vera = await sign_in(world)
    await vera.presses(ru("consent-agree"))
    at_work = await sign_in(world)
    await vera.opens("/account")
    await vera.presses(ru("account-change-email"))
    await vera.writes(OTHER_EMAIL)
    await world.settle()
    assert "Осталось 4 попытки" in await vera.submits(
        vera.button(ru("code-confirm")), typed="0" * 8
    )
    page = await vera.submits(
        vera.button(ru("code-confirm")), typed=emailed_code(world, OTHER_EMAIL)
    )
    assert f"Почта {OTHER_EMAIL} подтверждена" in page
    assert NAME in await vera.opens("/account")
    assert SIGNED_OUT in await at_work.opens("/account")
    await world.settle()
    assert "больше нельзя входить" in mailbox(world, EMAIL)[-1]
    former = await sign_in(world)
    assert NAME not in await former.presses(ru("consent-agree"))


async def test_any_address_but_the_last_can_be_removed(world: World) -> None:
    await join_in_telegram(world)
    vera = await sign_in(world)
    await vera.opens("/account")
    stale_removal = vera.button(ru("account-remove-telegram"))
    assert f"Вы отключили {EMAIL}" in await vera.presses(
        ru("account-remove-email"), ru("account-remove-yes")
    )
    assert "Отключить Telegram" not in await vera.opens("/account")
    assert "Единственный способ входа" in await vera.submits(stale_removal)
    await world.settle()
    assert "больше нельзя входить" in mailbox(world, EMAIL)[-1]


async def test_telegram_can_be_removed_in_its_own_chat(world: World) -> None:
    await join_in_telegram(world)
    await world.presses(
        VERA,
        ru("menu-preferences"),
        ru("menu-account"),
        ru("account-remove-telegram"),
        ru("account-remove-yes"),
    )
    assert "больше нельзя входить" in world.screen(VERA)
    assert "нужно ваше согласие" in await world.says(VERA, "/menu")
    assert NAME in await (await sign_in(world)).opens("/account")


async def test_own_name_can_be_corrected(world: World) -> None:
    await join_in_telegram(world)
    await world.presses(VERA, ru("menu-preferences"), ru("menu-account"), ru("account-edit-name"))
    await world.says(VERA, "Орлова-Ким Вера")
    assert "Орлова-Ким Вера" in await world.says(VERA, "/organisation")


async def test_name_is_asked_for_only_once_others_can_see_the_person(world: World) -> None:
    stranger = await sign_in(world, OTHER_EMAIL)
    assert "Указать имя" not in await stranger.presses(ru("consent-agree"))
    await world.execute("UPDATE people SET name = NULL WHERE name = :name", name=NAME)
    vera = await sign_in(world)
    await vera.presses(ru("consent-agree"), ru("account-give-name"))
    await vera.writes("Вера Орлова")
    assert "Указать имя" not in await vera.opens("/")


async def test_code_is_sent_when_the_mail_server_is_back(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail(_to: Address, _email: OutgoingEmail) -> None:
        raise DeliveryError(SendFailure(SendOutcome.NOT_SENT))

    await start_and_consent(world, VERA)
    with monkeypatch.context() as patch:
        patch.setattr(world.app.mailer, "send", fail)
        assert await request_code(world, VERA, EMAIL) == ""
    world.clock.tick(minutes=2)
    await world.settle()
    assert ORGANISATION in await world.says(VERA, emailed_code(world, EMAIL))


async def test_chat_link_opens_the_website_and_is_told_to_the_email(world: World) -> None:
    await join_in_telegram(world)
    vera = WebSite(world).new_client()
    assert NAME in await vera.opens(await website_link(world, VERA))
    assert ru("menu-organisation") in await vera.presses(ru("page-login"))
    assert "Открыть сайт" not in vera.text
    await world.settle()
    assert f"На сайт вошли через Telegram (ID {VERA})" in mailbox(world, EMAIL)[-1]
    assert ru("menu-organisation") in await vera.opens(await website_link(world, VERA))


async def test_cluster_without_email_or_website_offers_neither(tmp_path: Path) -> None:
    world = await World.open(make_settings(tmp_path))
    world.telegram.add_person("Вера", person_id=VERA)
    await world.starts(VERA, "email")
    assert "почта не настроена" in await world.presses(VERA, ru("consent-agree"))
    assert not {ru("newcomer-sign-in"), ru("menu-website")} & {*await world.all_labels(VERA)}
    await world.presses(VERA, ru("menu-preferences"), ru("menu-account"))
    assert ru("account-add-email") not in await world.all_labels(VERA)
    await world.close()


@pytest.mark.parametrize("has_consented", [False, True])
async def test_press_that_asked_for_the_code_is_made_once_after_it(
    world: World, monkeypatch: pytest.MonkeyPatch, *, has_consented: bool
) -> None:
    if has_consented:
        await join_in_telegram(world)
    pending = world.app.context.renderer.codec.encode(SwitchLanguage(Language.EN))
    with monkeypatch.context() as patch:
        ask = partialmethod(EmailLogin.ask_for_code, pending_data=pending)
        patch.setattr(EmailLogin, "ask_for_code", ask)
        vera = await sign_in(world)
    if not has_consented:
        await vera.presses(ru("consent-agree"))
    assert en("menu-organisation") in vera.text
    await vera.opens("/language")
    assert ru("menu-organisation") in await vera.presses(en("language-ru"))


async def test_a_long_job_opens_on_the_website_or_continues_in_the_chat(world: World) -> None:
    browser = WebSite(world).new_client()
    edit_rules = world.app.context.renderer.codec.encode(EditRecord(ASSEMBLY_ID, "body"))
    for _signed_out_then_signed_in in range(2):
        await world.says(users.ORGANISER, "/menu")
        await world.all_trigger({users.ORGANISER: StartLongJob(LongJob.RULES, edit_rules)})
        link = world.messages(users.ORGANISER)[-1]["buttons"][0][0]["url"]
        altered = await WebSite(world).new_client().opens(link.replace("/edit", "/neworg"))
        assert ru("page-link-expired") in altered
        await browser.opens(link)
        await browser.presses(ru("page-login"))
        assert browser.url.startswith("/forms/body")
    await world.presses(users.ORGANISER, ru("long-job-continue"))
    assert ru("form-cancel") in world.labels(users.ORGANISER)
