"""The one-time setup code that appoints the first organiser."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.world import World, make_settings

CODE = "AAAAAAAAAAAAAAAAAAAAAA"
INVALID_CODE_TEXT = "Код не подошёл. Проверьте его или попросите новый у того, кто его дал."
INVALID_CODES = [
    "BBBBBBBBBBBBBBBBBBBBBB",
    "A",
    "A" * 21,
    "A" * 64,
    "A" * 65,
    "ya:1:2",
    "КодКодКодКодКодКодКодК",
    "../../../etc/passwd",
    "' OR '1'='1' --",
    "'; DROP TABLE people;--",
    "<b>A</b>",
]
NEWCOMER = users.STRANGER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A fresh installation with no organisers and an unused setup code."""
    world = await World.open(make_settings(tmp_path, organisers=()))
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    now = world.clock.now()
    await world.app.database.transaction(lambda store: store.organisers.save_setup_code(CODE, now))
    yield world
    await world.app.close()


async def organisers(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT person_id FROM organisers WHERE ended_at IS NULL")


async def test_setup_link_works_once(world: World) -> None:
    await world.starts(NEWCOMER, CODE)
    assert await organisers(world) == []
    menu = await world.presses(NEWCOMER, "Согласен(на)")
    assert "Вы — организатор кластера" in menu
    assert "Заявки" in await world.all_labels(NEWCOMER)
    assert len(await organisers(world)) == 1
    await world.starts(users.APPLICANT, CODE)
    assert INVALID_CODE_TEXT in await world.presses(users.APPLICANT, "Согласен(на)")
    assert len(await organisers(world)) == 1


async def test_code_can_be_typed_after_consent(world: World) -> None:
    await start_and_consent(world, NEWCOMER)
    assert "Вы — организатор кластера" in await world.says(NEWCOMER, f" {CODE} ")


async def test_code_can_be_typed_before_consent(world: World) -> None:
    assert "находит партнёров" in await world.says(NEWCOMER, CODE)
    assert "Вы — организатор" in await world.presses(NEWCOMER, "Согласен(на)")


async def test_code_survives_initially_declined_consent(world: World) -> None:
    await world.starts(NEWCOMER, CODE)
    await world.presses(NEWCOMER, "English", "I do not agree", "Read it again", "I agree")
    assert "organiser" in world.screen(NEWCOMER)
    assert len(await organisers(world)) == 1


async def test_code_expires_after_thirty_minutes(world: World) -> None:
    await start_and_consent(world, NEWCOMER)
    world.clock.tick(minutes=30)
    assert INVALID_CODE_TEXT in await world.says(NEWCOMER, CODE)
    assert INVALID_CODE_TEXT in await world.starts(NEWCOMER, CODE)
    assert await organisers(world) == []


async def test_code_is_valid_just_before_expiry(world: World) -> None:
    await start_and_consent(world, NEWCOMER)
    world.clock.tick(minutes=29, seconds=59)
    assert "Вы — организатор" in await world.says(NEWCOMER, CODE)


@pytest.mark.parametrize("code", INVALID_CODES)
async def test_all_invalid_codes_get_the_same_reply(world: World, code: str) -> None:
    await start_and_consent(world, NEWCOMER)
    answer = await world.starts(NEWCOMER, code)
    assert answer.startswith(INVALID_CODE_TEXT)
    await world.starts(users.APPLICANT, code)
    after_consent = await world.presses(users.APPLICANT, "Согласен(на)")
    assert after_consent.startswith(INVALID_CODE_TEXT)
    assert await organisers(world) == []
    assert "Вы — организатор" in await world.says(NEWCOMER, CODE), "the valid code still works"


async def test_first_user_is_not_an_organiser_without_the_code(world: World) -> None:
    await start_and_consent(world, NEWCOMER)
    assert "Заявки" not in world.labels(NEWCOMER)
    assert "Такой команды нет" in await world.says(NEWCOMER, "/applications")
    assert await organisers(world) == []


async def test_code_is_invalid_once_an_organiser_exists(world: World) -> None:
    await start_and_consent(world, NEWCOMER)
    await world.run_admin_command("organisers add", users.APPLICANT)
    await start_and_consent(world, users.APPLICANT)
    assert INVALID_CODE_TEXT in await world.says(NEWCOMER, CODE)
    assert len(await organisers(world)) == 1


async def test_organiser_reopening_the_link_sees_no_error(world: World) -> None:
    await world.starts(NEWCOMER, CODE)
    await world.presses(NEWCOMER, "Согласен(на)")
    assert INVALID_CODE_TEXT not in await world.starts(NEWCOMER, CODE)
