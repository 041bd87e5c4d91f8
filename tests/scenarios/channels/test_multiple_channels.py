"""One person, several doors: messages find them, and the votes of all doors are one."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support import users
from tests.support.steps.announcements import address
from tests.support.steps.ballots import call
from tests.support.steps.concurrent_votes import (
    ANNA,
    AT_ONCE,
    WHO,
    come_by_mail,
    open_both_doors,
    race,
)
from tests.support.web_client import Browser
from tests.support.world import World

BOSS = users.ORGANISER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    opened = await open_both_doors(tmp_path)
    yield opened
    await opened.app.close()


@pytest.fixture
async def anna(world: World) -> Browser:
    """Анна at her browser."""
    return await come_by_mail(world)


async def test_whoever_is_out_of_reach_in_telegram_gets_a_letter_and_organisers_see_it(
    world: World, anna: Browser
) -> None:
    letters = anna.office.mail.letters[WHO.email]
    world.telegram.block(ANNA)
    await address(world)
    await world.presses(BOSS, "Отправить сейчас")
    assert "Собрание переносится на пятницу" in letters[-1].text
    assert f"{WHO.short_name}: доставлено 1 из 1, из них письмом 1" in await world.presses(
        BOSS, "По организациям"
    )
    assert "Telegram: подключено, но сообщения туда не доходят" in await anna.presses(
        "Вход и сообщения"
    )
    await world.says(BOSS, "/participants")
    assert "Сообщения получает по почте" in await world.presses(BOSS, WHO.short_name)


async def test_people_choose_where_messages_come(world: World, anna: Browser) -> None:
    letters, chat = anna.office.mail.letters[WHO.email], len(world.messages(ANNA))
    await anna.presses("Вход и сообщения", "Сообщения — на почту")
    await address(world)
    await world.presses(BOSS, "Отправить сейчас")
    assert "Собрание переносится на пятницу" in letters[-1].text
    assert len(world.messages(ANNA)) == chat


async def test_racing_votes_of_both_doors_are_one_and_the_last_counts(
    world: World, anna: Browser
) -> None:
    await call(world)
    await race(world, anna, presses=3 * AT_ONCE)
    assert await world.rows("SELECT COUNT(*), MAX(version) FROM votes") == [(3, 3)]
    assert await world.rows("SELECT COUNT(*) FROM votes WHERE superseded_at IS NULL") == [(1,)]
    acts = await world.rows("SELECT COUNT(*) FROM journal WHERE entry LIKE '%\"vote\"%'")
    assert acts == [(3,)]


async def test_whoever_leaves_on_the_page_reads_that_there(anna: Browser) -> None:
    await anna.opens("/c/forget")
    assert "данные стёрты" in await anna.presses("Да, стереть")
    assert "Коротко о согласии" in await anna.opens("/c/start")
    await anna.presses("Согласен(на)")
    await anna.presses("Вход и сообщения")
    assert "Получить письмо" in await anna.presses("Выйти на всех устройствах")


async def test_an_invitation_leads_whoever_has_no_telegram_to_the_page(
    world: World, anna: Browser
) -> None:
    await anna.presses("Меню", "Моя организация", "Пригласить", "Новая ссылка")
    [link] = re.findall(r"https://cluster\.example/c/start/[\w-]+", anna.words)
    vera = await anna.office.browser().logs_in("vera@ministry.example", link)
    assert "Ваши фамилия, имя, отчество" in await vera.presses("Согласен(на)")


async def test_the_page_shows_what_a_letter_says_now(world: World, anna: Browser) -> None:
    await anna.presses("Вход и сообщения", "Сообщения — на почту")
    await address(world)
    await world.presses(BOSS, "Отправить сейчас")
    assert "на пятницу" in await anna.opens("/notices")
    await world.presses(BOSS, "Исправить текст")
    await world.says(BOSS, "Собрание переносится на субботу.")
    await world.presses(BOSS, "Исправить у всех", "Да, исправить")
    said = await anna.opens("/notices")
    assert "на субботу" in said
    assert "на пятницу" not in said
    await world.presses(BOSS, "Все объявления", "№ 1", "Отозвать", "Да, отозвать")
    said = await anna.opens("/notices")
    assert "отозвано" in said
    assert "на субботу" not in said
