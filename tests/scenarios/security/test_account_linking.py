"""Only a typed code links addresses, and a removed address keeps nothing."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.people import callbacks
from bot.people.accounts.rules import LINK_CODE_ATTEMPTS, LINK_CODES_PER_MAILBOX
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.steps.accounts import SEND_CODE, emailed_code, mailbox, request_code
from tests.support.steps.ballots import open_ballot
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.concurrent_votes import (
    ANNA,
    PARTICIPANT,
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.steps.people import (
    download_personal_data,
)
from tests.support.steps.spreadsheets import make_xlsx, upload_spreadsheet
from tests.support.users import COLLEAGUE, ORGANISER, STRANGER
from tests.support.web_client import WebSite
from tests.support.world import World

SPARE = "spare@example.org"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """Anna represents her organisation and signs in by Telegram and email."""
    world = await open_two_channel_world(tmp_path)
    await start_and_consent(world, STRANGER)
    yield world
    await world.app.close()


async def linked_addresses(world: World) -> list[tuple[object, ...]]:
    """Return (Telegram id, email) for everyone who has both."""
    return await world.rows(
        "SELECT CAST(t.address AS BIGINT), e.address FROM identities t JOIN identities e"
        " ON e.person_id = t.person_id AND t.channel = 'telegram' AND e.channel = 'email'"
    )


async def test_warnings_and_notices_name_both_addresses(world: World) -> None:
    await world.presses(STRANGER, "Настройки", "Вход и сообщения", "Подключить почту")
    warning = await world.says(STRANGER, SPARE)
    assert "адрес электронной почты, по которому я вхожу" in warning
    await world.presses(STRANGER, SEND_CODE)
    receipt = await world.says(STRANGER, emailed_code(world, SPARE))
    code_email, notice = mailbox(world, SPARE)
    for text in (warning, code_email, receipt, notice):
        assert f"ID {STRANGER}" in text
        assert SPARE in text
    assert (await download_personal_data(world, STRANGER)).count("версия 20") == 2


async def test_a_strangers_link_or_code_does_not_capture_a_newcomer(world: World) -> None:
    browser = await WebSite(world).new_client().logs_in(SPARE)
    await browser.presses("Согласен(на)", "Настройки", "Вход и сообщения", "Подключить Telegram")
    assert "start=" not in browser.html
    code = await request_code(world, STRANGER, SPARE)
    await world.starts(COLLEAGUE, code)
    await world.presses(COLLEAGUE, "Согласен(на)")
    await world.says(COLLEAGUE, code, f"/start {code}")
    await dispatch_callbacks(world, COLLEAGUE, [f"wdj:{code}"])
    await request_code(world, COLLEAGUE, "own@example.org")
    assert "Код не подошёл" in await world.says(COLLEAGUE, code)
    assert await linked_addresses(world) == [(ANNA, PARTICIPANT.email)]


async def test_an_organiser_and_a_spare_account_cannot_take_over_a_member(world: World) -> None:
    for account in (STRANGER, ORGANISER):
        await dispatch_callbacks(world, account, ["eb", "ey:1", "ec:1", "wde", "wdc", "wdm"])
        assert await request_code(world, account, PARTICIPANT.email) == ""
        assert "Введите код из письма" in world.screen(account)
    assert "Код не выдан" in mailbox(world, PARTICIPANT.email)[-1]
    assert await linked_addresses(world) == [(ANNA, PARTICIPANT.email)]
    assert "пока без организации" in await world.says(STRANGER, "/menu")


@pytest.mark.parametrize("ending", ["time", "attempts", "newer code"])
async def test_a_code_stops_working(world: World, ending: str) -> None:
    code = await request_code(world, STRANGER, SPARE)
    if ending == "time":
        world.clock.tick(minutes=15)
    elif ending == "attempts":
        reply = await world.says(STRANGER, *["00000000"] * LINK_CODE_ATTEMPTS)
        assert "Код больше не действует" in reply
    else:
        await request_code(world, STRANGER, "victim@example.org")
    await world.says(STRANGER, code)
    assert await linked_addresses(world) == [(ANNA, PARTICIPANT.email)]


async def test_requests_are_limited_and_leave_nothing_behind(world: World) -> None:
    for _ in range(LINK_CODES_PER_MAILBOX + 1):
        code = await request_code(world, STRANGER, SPARE)
    assert "слишком много" in world.alert(STRANGER)
    assert len(mailbox(world, SPARE)) == LINK_CODES_PER_MAILBOX
    assert code not in await download_personal_data(world, STRANGER)
    world.clock.tick(days=1)
    await world.settle()
    stored = await world.rows("SELECT address FROM identities UNION SELECT body FROM outbox")
    assert SPARE not in str(stored)


@pytest.mark.parametrize(("pattern", "limit"), [("v+{}@example.org", 3), ("v{}@example.org", 5)])
async def test_tags_and_erasure_do_not_reset_limits(world: World, pattern: str, limit: int) -> None:
    for number in range(limit + 1):
        assert bool(await request_code(world, STRANGER, pattern.format(number))) == (number < limit)
        await dispatch_callbacks(world, STRANGER, [callbacks.EraseMyData.TAG])
        await start_and_consent(world, STRANGER)
    world.clock.tick(hours=1)
    assert await request_code(world, STRANGER, pattern.format(limit))


async def test_outsiders_share_a_limit_that_does_not_block_members(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.people.accounts.rules.LINK_CODES_FOR_ALL_OUTSIDERS", 3)
    for _ in range(LINK_CODES_PER_MAILBOX):
        assert await request_code(world, STRANGER, SPARE)
    newcomer = world.telegram.add_person("Гость").id
    for account in (newcomer, COLLEAGUE):
        await start_and_consent(world, account)
    assert not await request_code(world, newcomer, "own@example.org")

    await world.says(ANNA, await request_code(world, ANNA, SPARE, "Сменить почту"))
    assert await linked_addresses(world) == [(ANNA, SPARE)]
    browser = await WebSite(world).new_client().logs_in(SPARE)
    await browser.presses("Настройки", "Вход и сообщения", "Сменить Telegram")
    await world.says(COLLEAGUE, await request_code(world, COLLEAGUE, SPARE))
    assert await linked_addresses(world) == [(COLLEAGUE, SPARE)]


@pytest.mark.parametrize("ending", ["removed", "replaced", "replaced on the web"])
async def test_a_former_email_address_keeps_nothing(world: World, ending: str) -> None:
    browser = await log_in_by_email(world)
    await browser.presses(
        "Настройки", "Вход и сообщения", "Сообщения — на почту", "Меню", "Моя организация"
    )
    [invitation] = re.findall(
        r"/c/start/([\w-]+)", await browser.presses("Пригласить", "Новая ссылка")
    )
    pending = WebSite(world).new_client()
    await pending.opens("/login")
    await pending.submits(pending.forms[0], email=PARTICIPANT.email)
    [sign_in_link] = re.findall(r"https://\S+", mailbox(world, PARTICIPANT.email)[-1])

    if ending == "removed":
        await world.says(ANNA, "/menu")
        await world.presses(
            ANNA, "Настройки", "Вход и сообщения", "Отключить почту", "Да, отключить"
        )
    elif ending == "replaced":
        await world.says(ANNA, await request_code(world, ANNA, SPARE, "Сменить почту"))
    else:
        await browser.presses("Настройки", "Вход и сообщения", "Сменить почту")
        await browser.writes(SPARE)
        await browser.presses(SEND_CODE)
        await world.settle()
        receipt = await browser.writes(emailed_code(world, SPARE))
        assert "подключена" in receipt
        assert f"Выйдите и войдите снова с адресом {SPARE}" in receipt
        await world.settle()
        assert SPARE in world.screen(ANNA)

    await open_ballot(world)
    assert "Вход отключён" in mailbox(world, PARTICIPANT.email)[-1]
    assert "больше не действует" in await world.starts(STRANGER, invitation)
    assert PARTICIPANT.short_name not in await browser.opens("/c/organisation")
    await pending.opens(sign_in_link)
    assert "пока без организации" in await pending.presses("Войти", "Согласен(на)")


async def test_linking_an_address_again_does_not_revive_its_sign_in_link(world: World) -> None:
    browser = WebSite(world).new_client()
    await browser.opens("/login")
    await browser.submits(browser.forms[0], email=PARTICIPANT.email)
    [link] = re.findall(r"https://\S+", mailbox(world, PARTICIPANT.email)[-1])
    await browser.opens(link)
    world.clock.tick(minutes=1)
    await world.presses(ANNA, "Вход и сообщения", "Отключить почту", "Да, отключить")
    await world.says(ANNA, await request_code(world, ANNA, PARTICIPANT.email))
    await browser.presses("Войти")
    assert not browser.client.cookies
    await browser.logs_in(PARTICIPANT.email)
    assert PARTICIPANT.short_name in await browser.opens("/c/organisation")


async def test_the_last_method_cannot_be_removed(world: World) -> None:
    await world.presses(ANNA, "Вход и сообщения", "Отключить почту", "Да, отключить")
    [(alert, _)] = await dispatch_callbacks(world, ANNA, ["wdx:telegram"])
    assert "Единственный способ входа" in alert


async def test_a_new_address_cannot_lock_the_owner_out_on_its_first_day(world: World) -> None:
    world.clock.tick(hours=1)
    await world.says(ANNA, await request_code(world, ANNA, SPARE, "Сменить почту"))
    browser = await WebSite(world).new_client().logs_in(SPARE, "/p/wdd")
    assert "Сменить Telegram" not in browser.text
    assert "Отключить Telegram" not in browser.text
    world.clock.tick(days=1)
    await browser.opens("/p/wdd")
    await browser.presses("Отключить Telegram", "Да, отключить")
    await world.settle()
    assert "Вход отключён" in world.screen(ANNA)


async def test_editing_the_card_says_that_the_old_address_still_signs_in(world: World) -> None:
    await dispatch_callbacks(world, ANNA, [f"{callbacks.EditPersonalDetail.TAG}:1:email"])
    assert f"{PARTICIPANT.email} по-прежнему работает" in await world.says(ANNA, SPARE)


async def test_a_spreadsheet_row_gives_its_mailbox_no_access(world: World) -> None:
    header = ("Название", "ИНН", "Контактное лицо", "Почта")
    row = (PARTICIPANT.short_name, PARTICIPANT.inn, "Пётр Запасной", SPARE)
    await upload_spreadsheet(world, make_xlsx(header, row))
    await world.presses(ORGANISER, "бновить")
    assert (SPARE,) in await world.rows("SELECT email FROM listings")
    browser = await WebSite(world).new_client().logs_in(SPARE)
    assert "пока без организации" in await browser.presses("Согласен(на)")
    await open_ballot(world)
    assert len(mailbox(world, SPARE)) == 1
