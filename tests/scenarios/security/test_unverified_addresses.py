"""An address on a card is a claim: it takes nothing from whoever reads the mailbox."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.address import email_address
from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps import meetings
from tests.support.steps.concurrent_votes import ANNA, WHO, come_by_mail, open_both_doors
from tests.support.steps.invitations import invites_organiser
from tests.support.steps.people import accepted, seat_organisers
from tests.support.web_client import ADDRESS, Mail, Office
from tests.support.world import World, settings_for

BOSS = users.ORGANISER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A cluster in which Анна takes part by Telegram, with an address on her card."""
    opened = await World.open(settings_for(tmp_path, public_url=ADDRESS), mail=Mail())
    for account, (first, last, language) in users.NAMES.items():
        opened.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await seat_organisers(opened)
    await accepted(opened, WHO, person=ANNA)
    yield opened
    await opened.app.close()


async def appoint(world: World, email: str) -> None:
    now = world.clock.now()
    await world.app.database.transaction(lambda s: s.organisers.appoint(email_address(email), now))


async def test_nobody_claims_the_address_of_an_appointed_organiser(world: World) -> None:
    await appoint(world, WHO.email)
    await world.says(ANNA, "/menu")
    await world.presses(ANNA, "Вход и сообщения", "Входить и по почте")
    assert "С этой почтой уже связан другой вход" in world.alert(ANNA)


async def test_whoever_reads_a_claimed_mailbox_is_nobody_else(world: World) -> None:
    await world.says(ANNA, "/menu")
    await world.presses(ANNA, "Вход и сообщения", "Входить и по почте")
    vera = await Office(world).browser().logs_in(WHO.email)
    assert await world.rows("SELECT verified_at FROM identities WHERE channel = 'email'") == [
        (None,)
    ]
    [label] = re.findall(r"Я не [^<]+", vera.page)
    await vera.presses(label, "Согласен(на)")
    assert "пока без организации" in vera.words
    assert WHO.short_name in await world.says(ANNA, "/organisation")


async def test_an_appointment_is_for_the_reader_of_the_mailbox(world: World) -> None:
    """Анна has said before that the address is hers; nobody has ever come by it."""
    await world.says(ANNA, "/menu")
    await world.presses(ANNA, "Вход и сообщения", "Входить и по почте")
    await appoint(world, WHO.email)
    vera = await Office(world).browser().logs_in(WHO.email)
    [label] = re.findall(r"Я не [^<]+", vera.page)
    await vera.presses(label, "Согласен(на)")
    assert "Вы — организатор кластера" in vera.words
    assert "организатор" not in await world.says(ANNA, "/menu")


async def test_whoever_confirmed_in_the_chat_finds_everything_at_once(world: World) -> None:
    anna = await Office(world).browser().logs_in(WHO.email)
    await anna.presses("Подтвердить в Telegram")
    await world.settle()
    await world.presses(ANNA, "Да, это я")
    said = await anna.presses("Продолжить", "Согласен(на)")
    assert "пока без организации" not in said
    assert "хотят войти" in await anna.opens("/notices")
    assert "Нет, не я" not in anna.words


async def test_whoever_registered_by_both_doors_becomes_one_person(world: World) -> None:
    """By the page she only agreed; in Telegram she acts for her organisation."""
    page = await Office(world).browser().logs_in("vera@ministry.example")
    await page.presses("Согласен(на)")
    await page.presses("Вход и сообщения", "Подключить Telegram")
    [code] = re.findall(r"start=([\w-]+)", page.page)[:1]
    assert "vera@ministry.example" in await world.says(ANNA, f"/start {code}")
    assert "Теперь вы входите и через Telegram, и по почте" in await world.presses(
        ANNA, "Да, это я"
    )
    assert WHO.short_name in await page.opens("/c/organisation")
    assert WHO.short_name in await world.says(ANNA, "/organisation")
    assert await world.rows("SELECT COUNT(DISTINCT person_id) FROM identities") == [(3,)]


async def test_a_part_by_the_page_stays_when_telegram_joins_it(world: World) -> None:
    await appoint(world, "vera@ministry.example")
    page = await Office(world).browser().logs_in("vera@ministry.example")
    await page.presses("Согласен(на)")
    await page.opens("/c/menu")
    await page.presses("Вход и сообщения", "Подключить Telegram")
    [code] = re.findall(r"start=([\w-]+)", page.page)[:1]
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, f"/start {code}")
    assert "Теперь вы входите" in await world.presses(users.STRANGER, "Да, это я")
    assert "Вера" not in await world.says(users.STRANGER, "/organisers")
    assert "vera" in world.screen(users.STRANGER)


async def test_a_file_opens_only_for_whom_the_page_was(tmp_path: Path) -> None:
    world = await open_both_doors(tmp_path)
    await appoint(world, "vera@ministry.example")
    anna = await come_by_mail(world)
    vera = await anna.office.browser().logs_in("vera@ministry.example")
    await vera.presses("Согласен(на)")
    await vera.writes("/announce")
    await vera.attaches("Повестка.pdf", content=b"%PDF-1.7 agenda", text="К собранию")
    [link] = re.findall(r'href="(/file/[^"]+)"', vera.page)
    assert (await vera.client.get(link)).content == b"%PDF-1.7 agenda"
    assert b"agenda" not in (await anna.client.get(link)).content
    await world.app.close()


async def test_a_colleague_is_invited_by_letter_from_the_page(tmp_path: Path) -> None:
    world = await open_both_doors(tmp_path)
    await meetings.call(world)
    anna = await come_by_mail(world)
    await anna.presses("Придёт коллега")
    invite = anna.button("Пригласить коллегу")
    assert invite.action.startswith("mailto:")
    assert "https%3A%2F%2Fcluster.example" in invite.action
    await world.app.close()


async def test_an_invitation_from_the_page_is_a_letter(tmp_path: Path) -> None:
    world = await open_both_doors(tmp_path)
    anna = await come_by_mail(world)
    await anna.presses("Меню", "Моя организация", "Пригласить", "Новая ссылка")
    letter = anna.button("Отправить письмом")
    assert letter.action.startswith("mailto:")
    assert "https%3A%2F%2Fcluster.example%2Fc%2Fstart%2F" in letter.action
    assert "t.me" not in anna.words
    await world.app.close()


async def test_an_organiser_who_was_invited_by_mail_says_their_name(world: World) -> None:
    link = await invites_organiser(world)
    vera = await Office(world).browser().logs_in("vera@ministry.example", f"/c/start/{link}")
    await vera.presses("Согласен(на)", "Стать организатором")
    assert "Как вас зовут?" in vera.words
    await vera.writes("Вера Полевая")
    await world.settle()
    await world.presses(BOSS, "Подтвердить")
    assert "Вера Полевая" in await world.says(BOSS, "/organisers")


async def test_logging_out_everywhere_is_said(tmp_path: Path) -> None:
    world = await open_both_doors(tmp_path)
    anna = await come_by_mail(world)
    assert "Мои данные" in anna.words
    await world.says(ANNA, "/menu")
    said = await world.presses(ANNA, "Вход и сообщения", "Выйти на всех устройствах")
    assert "Вы вышли на всех устройствах" in said
    assert "Вы вышли" in await anna.opens("/c/menu")
    await world.app.close()
