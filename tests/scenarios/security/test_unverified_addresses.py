"""An unverified email address on a card grants no access; linking sign-in methods."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.address import email_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps import documents, meetings
from tests.support.steps.accounts import request_code
from tests.support.steps.concurrent_votes import (
    ANNA,
    PARTICIPANT,
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.steps.invitations import create_organiser_invitation
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebSite, telegram_user_browser
from tests.support.world import World, make_settings

ORGANISER = users.ORGANISER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """Anna uses Telegram and has an unverified email address on her card."""
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await register_organisers(world)
    await admit_organisation(world, PARTICIPANT, person=ANNA)
    yield world
    await world.app.close()


async def appoint_organiser(world: World, email: str) -> None:
    now = world.clock.now()
    await world.app.database.transaction(
        lambda store: store.organisers.appoint(email_address(email), now)
    )


async def test_appointed_organisers_address_cannot_be_claimed(world: World) -> None:
    await appoint_organiser(world, PARTICIPANT.email)
    assert await request_code(world, ANNA, PARTICIPANT.email) == ""


async def test_appointment_goes_to_the_mailbox_owner_not_the_claimant(world: World) -> None:
    code = await request_code(world, ANNA, PARTICIPANT.email)
    await appoint_organiser(world, PARTICIPANT.email)
    assert "Код больше не действует" in await world.says(ANNA, code)
    vera = await WebSite(world).new_client().logs_in(PARTICIPANT.email)
    assert "Вы — организатор кластера" in await vera.presses("Согласен(на)")
    assert "организатор" not in await world.says(ANNA, "/menu")
    world.clock.tick(days=2)
    await world.settle()
    assert "Пригласить организатора" in await vera.opens("/c/organisers")


async def test_an_unused_email_account_is_absorbed(world: World) -> None:
    site = WebSite(world)
    browser = await site.new_client().logs_in("vera@ministry.example")
    await browser.presses("Согласен(на)")
    await world.says(ANNA, await request_code(world, ANNA, "vera@ministry.example"))
    assert "Получить письмо" in await browser.opens("/c/organisation")
    world.clock.tick(minutes=2)
    await browser.logs_in("vera@ministry.example", "/c/organisation")
    assert PARTICIPANT.short_name in browser.text
    assert await world.rows("SELECT COUNT(*) FROM people WHERE erased_at IS NULL") == [(3,)]


async def test_an_email_user_adds_telegram_and_keeps_their_role(world: World) -> None:
    await appoint_organiser(world, "vera@ministry.example")
    browser = await WebSite(world).new_client().logs_in("vera@ministry.example")
    await browser.presses("Согласен(на)")
    await browser.writes("Вера Полевая")
    await browser.opens("/c/menu")
    await browser.presses("Настройки", "Вход и сообщения", "Подключить Telegram")
    await start_and_consent(world, users.STRANGER)
    code = await request_code(world, users.STRANGER, "vera@ministry.example")
    assert "подключена" in await world.says(users.STRANGER, code)
    assert "Вера Полевая" in await world.says(users.STRANGER, "/organisers")


async def test_file_link_works_only_for_its_recipient(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    await appoint_organiser(world, "vera@ministry.example")
    anna = await log_in_by_email(world)
    vera = await anna.site.new_client().logs_in("vera@ministry.example")
    await vera.presses("Согласен(на)")
    await vera.writes("Вера Полевая")
    content = documents.strategy_file()
    await documents.add_document(world, content, name="Повестка.docx")
    await documents.open_review(world, title="Повестка")
    await world.app.file_fetcher.download_pending()
    await anna.opens("/documents/1")
    link = anna.button("Повестка.docx").action
    assert (await anna.client.get(link)).content == content
    assert content not in (await vera.client.get(link)).content
    later_session = await telegram_user_browser(world, users.APPLICANT)
    assert content not in (await later_session.client.get(link)).content
    await world.app.close()


async def test_web_meeting_page_invites_a_colleague_by_email(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    await meetings.schedule_meeting(world)
    anna = await log_in_by_email(world)
    await anna.opens("/meetings/1")
    await anna.presses("Придёт коллега")
    invite = anna.button("Пригласить коллегу")
    assert invite.action.startswith("mailto:")
    assert "https%3A%2F%2Fcluster.example" in invite.action
    await world.app.close()


async def test_web_invitation_uses_a_mailto_link(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    anna = await log_in_by_email(world)
    await anna.presses("Меню", "Моя организация", "Пригласить", "Новая ссылка")
    email_button = anna.button("Отправить письмом")
    assert email_button.action.startswith("mailto:")
    assert "https%3A%2F%2Fcluster.example%2Fc%2Fstart%2F" in email_button.action
    assert "t.me" not in anna.text
    await world.app.close()


async def test_organiser_invited_by_email_is_asked_for_a_name(world: World) -> None:
    with patch("secrets.token_urlsafe", return_value="-" + "a" * 21):  # a valid first character
        link = await create_organiser_invitation(world)
    vera = await WebSite(world).new_client().logs_in("vera@ministry.example", f"/c/start/{link}")
    await vera.presses("Согласен(на)", "Стать организатором")
    assert "Как вас зовут?" in vera.text
    await vera.writes("Вера Полевая")
    await world.settle()
    await world.presses(ORGANISER, "Подтвердить")
    await world.presses(users.SECOND_ORGANISER, "Подтвердить назначение")
    assert "Вера Полевая" in await world.says(ORGANISER, "/organisers")


async def test_signing_out_everywhere_is_confirmed_in_both_channels(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    anna = await log_in_by_email(world)
    assert "Мои данные" in anna.text
    await world.says(ANNA, "/menu")
    reply = await world.presses(ANNA, "Настройки", "Вход и сообщения", "Выйти на всех устройствах")
    assert "Вы вышли на всех устройствах" in reply
    assert "Вы вышли" in await anna.opens("/c/menu")
    await world.app.close()
