"""Adding and removing organisers, their links, and the ORGANISERS setting."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.config.settings import Settings
from bot.features.people import callbacks
from bot.features.people.staff import links
from bot.framework.request import Context
from bot.lib.address import telegram_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.people import admit_organisation, list_by_email, register_organisers
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebSite, telegram_user_browser
from tests.support.world import World, make_settings

OLGA, PETR, ANNA, NEWCOMER = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    users.APPLICANT,
    users.STRANGER,
)
VERA = "vera@ministry.example"


@pytest.fixture
async def lone(tmp_path: Path) -> AsyncIterator[World]:
    """A cluster with email, in which Olga is the only organiser."""
    settings = make_settings(tmp_path, organisers=(telegram_address(OLGA),), public_url=PUBLIC_URL)
    world = await open_world(settings, FakeMailer())
    await start_and_consent(world, OLGA)
    yield world
    await world.close()


async def open_world(settings: Settings, mail: FakeMailer | None = None) -> World:
    world = await World.open(settings, mail=mail)
    users.add_accounts(world.telegram)
    return world


async def list_organisers(world: World) -> set[object]:
    """Return the addresses of the current organisers, with Telegram accounts as numbers."""
    rows = await world.rows(
        "SELECT i.address FROM organisers o JOIN identities i ON i.person_id = o.person_id"
        " WHERE o.ended_at IS NULL"
    )
    return {int(address) if str(address).isdecimal() else address for (address,) in rows}


async def make_link(world: World, organiser: int = OLGA) -> str:
    await world.says(organiser, "/organisers")
    text = await world.presses(organiser, ru("staff-add-by-link"))
    return re.findall(r"\?start=([\w-]+)", text)[0]


async def make_code(world: World, maker: str) -> str:
    now, app = world.clock.now(), world.app.context
    return await world.app.database.read(
        lambda store: links.make_code(Context(now, store, app), maker)
    )


async def take_link(world: World, person: int, code: str) -> str:
    reply = await world.starts(person, code)
    is_new = ru("consent-agree") in world.labels(person)
    return await world.presses(person, ru("consent-agree")) if is_new else reply


@pytest.mark.essential
async def test_handing_over_by_email_takes_five_actions_without_waiting(lone: World) -> None:
    await lone.says(OLGA, "/organisers")
    await lone.presses(OLGA, ru("staff-add-by-email"))
    assert "Теперь вы организатор" in await lone.says(OLGA, "Вера Полевая Vera@Ministry.example")
    await lone.presses(OLGA, ru("form-send-new_organiser"))
    assert ru("staff-step-down") in lone.labels(OLGA)[0]
    assert f"Вера Полевая, {VERA}" in await lone.presses(OLGA, ru("staff-step-down"))
    assert "Вы больше не организатор" in await lone.presses(OLGA, ru("staff-step-down-yes"))

    assert await list_organisers(lone) == {VERA}
    [email] = lone.app.mailer.emails[VERA]
    assert "Теперь вы организатор" in email.text
    vera = await WebSite(lone).new_client().logs_in(VERA)
    await vera.presses(ru("consent-agree"))
    assert "Пригласить по ссылке" in await vera.opens("/organisers")
    log = await vera.opens("/activity")
    assert "Вера Полевая теперь организатор" in log
    assert "больше не организатор" in log
    await lone.presses(OLGA, ru("staff-return"))
    assert await list_organisers(lone) == {VERA}


async def test_handing_over_on_the_site_takes_six_actions(lone: World) -> None:
    page = await telegram_user_browser(lone, OLGA)
    await page.opens("/organisers")
    await page.presses(ru("staff-add-by-email"))
    await page.fills(staff_newcomer=f"Вера Полевая <{VERA}>")
    await page.presses(ru("form-send-new_organiser"))
    assert "Вы больше не организатор" in await page.presses(
        ru("staff-step-down"), ru("staff-step-down-yes")
    )
    assert await list_organisers(lone) == {VERA}


async def test_handing_over_by_link_needs_no_email(world: World) -> None:
    await register_organisers(world)
    await remove_organiser(world, PETR)
    code = await make_link(world)
    assert ru("staff-you-are") in await take_link(world, NEWCOMER, code)
    assert "теперь организатор" in world.screen(OLGA)
    await world.presses(OLGA, ru("menu-organisers"))
    assert ru("staff-add-by-email") not in world.labels(OLGA)
    await world.presses(OLGA, ru("staff-step-down"), ru("staff-step-down-yes"))
    assert await list_organisers(world) == {NEWCOMER}
    assert ru("staff-return") not in world.labels(OLGA)


async def test_a_mistyped_successor_does_not_lock_the_cluster(lone: World) -> None:
    await lone.says(OLGA, "/organisers")
    await lone.presses(OLGA, ru("staff-add-by-email"))
    await lone.says(OLGA, "Вера Полевая, vrea@ministry.example")
    await lone.presses(OLGA, ru("form-send-new_organiser"))
    await lone.presses(OLGA, ru("staff-step-down"), ru("staff-step-down-yes"))
    lone.clock.tick(days=10)
    await lone.says(OLGA, "/menu")
    await lone.presses(OLGA, ru("staff-return"))
    await lone.says(OLGA, "/organisers")
    sent = len(lone.app.mailer.emails["vrea@ministry.example"])
    await lone.presses(OLGA, f"{ru('staff-remove')}: Вера", ru("staff-remove-yes"))
    assert await list_organisers(lone) == {OLGA}
    assert len(lone.app.mailer.emails["vrea@ministry.example"]) == sent
    assert ru("staff-erase") in lone.labels(OLGA)


async def test_a_removed_organiser_cannot_return_when_the_remover_leaves(lone: World) -> None:
    await start_and_consent(lone, PETR)
    await add_organiser(lone, PETR)
    await lone.says(OLGA, "/organisers")
    await lone.presses(OLGA, ru("staff-remove"), ru("staff-remove-yes"), ru("staff-add-by-email"))
    assert "Вы больше не организатор" in lone.screen(PETR)
    await lone.says(OLGA, f"Вера Полевая, {VERA}")
    await lone.presses(OLGA, ru("form-send-new_organiser"))
    lone.clock.tick(minutes=1)
    await lone.presses(OLGA, ru("staff-step-down"), ru("staff-step-down-yes"))
    await lone.says(PETR, "/menu")
    assert ru("staff-return") not in await lone.all_labels(PETR)
    data = lone.app.context.renderer.codec.encode(callbacks.ReturnAsOrganiser())
    lone.telegram.press(PETR, lone.find_message_with_button(PETR, lone.labels(PETR)[0]), data)
    await lone.settle()
    assert "только действующий организатор" in lone.alert(PETR)
    assert await list_organisers(lone) == {VERA}


async def test_the_last_organiser_cannot_go(world: World) -> None:
    await register_organisers(world)
    for organiser in (OLGA, PETR):
        await world.says(organiser, "/organisers")
        await world.presses(organiser, ru("staff-step-down"))
    await world.presses(OLGA, ru("staff-step-down-yes"))
    await world.presses(PETR, ru("staff-step-down-yes"))
    assert "Единственный организатор" in world.alert(PETR)
    assert await list_organisers(world) == {PETR}
    assert ru("staff-step-down") not in await world.all_labels(PETR)


async def test_a_member_is_picked_and_told_once(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2), person=ANNA)
    await list_by_email(world, "Лад", "lad@lad.example")
    await world.says(OLGA, "/organisers")
    review = await world.presses(OLGA, ru("staff-add-known"))
    assert "Лад" not in review, "without email, only those who have signed in can be organisers"
    assert "теперь организатор" in await world.presses(OLGA, ru("form-send-known_organiser"))
    assert await list_organisers(world) == {OLGA, PETR, ANNA}
    assert str(world.messages(ANNA)).count("Теперь вы организатор") == 1


async def test_members_see_only_the_names(lone: World) -> None:
    await admit_organisation(lone, users.participant(2), person=ANNA)
    await lone.says(OLGA, "/organisers")
    await lone.presses(OLGA, ru("staff-add-by-email"))
    await lone.says(OLGA, f"Вера Полевая, {VERA}")
    await lone.presses(OLGA, ru("form-send-new_organiser"))
    text = await lone.says(ANNA, "/organisers")
    assert "Вера Полевая" in text
    assert VERA not in text
    assert await lone.all_labels(ANNA) == [ru("menu-button")]
    await start_and_consent(lone, NEWCOMER)
    assert "Вера" not in await lone.says(NEWCOMER, "/organisers")


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("Вера Полевая", "Нужны и имя, и почта"),
        (VERA, "Нужны и имя, и почта"),
        ("Вера Полевая, lad@lad.example", "общий ящик"),
    ],
)
async def test_an_unusable_entry_is_asked_again(lone: World, typed: str, advice: str) -> None:
    await list_by_email(lone, "Лад", "lad@lad.example")
    await lone.says(OLGA, "/organisers")
    await lone.presses(OLGA, ru("staff-add-by-email"))
    await lone.says(OLGA, typed)
    if advice == "общий ящик":
        send = "form-send-new_organiser"
        await lone.presses_keys(OLGA, send, "listing-holder-shared_mailbox", send)
    assert advice in lone.screen(OLGA)
    assert await list_organisers(lone) == {OLGA}
    await lone.says(OLGA, f"Вера Полевая, {VERA}")
    await lone.presses(OLGA, ru("form-send-new_organiser"))
    assert await list_organisers(lone) == {OLGA, VERA}


async def test_a_link_works_once_and_trying_it_does_not_use_it_up(world: World) -> None:
    await register_organisers(world)
    code = await make_link(world)
    assert "Вы уже организатор" in await take_link(world, OLGA, code)
    await take_link(world, NEWCOMER, code)
    assert NEWCOMER in await list_organisers(world)
    await remove_organiser(world, NEWCOMER)
    for person in (NEWCOMER, ANNA):
        await take_link(world, person, code)
    assert await list_organisers(world) == {OLGA, PETR}


async def test_a_link_ends_with_its_time_or_its_makers_term(world: World) -> None:
    await register_organisers(world)
    olgas, petrs = await make_link(world), await make_link(world, PETR)
    await remove_organiser(world, PETR)
    await add_organiser(world, PETR)
    await take_link(world, NEWCOMER, petrs)
    world.clock.tick(days=links.LIFETIME.days)
    await take_link(world, NEWCOMER, olgas)
    assert await list_organisers(world) == {OLGA, PETR}


async def test_no_altered_code_is_valid(world: World) -> None:
    code = await make_code(world, links.CONSOLE)
    altered = {
        code[:place] + symbol + code[place + 1 :] for place in range(22) for symbol in "AB-=+/я "
    }
    now, app = world.clock.now(), world.app.context
    valid = await world.app.database.read(
        lambda store: {
            each for each in {*altered, code} if links.is_valid(Context(now, store, app), each)
        }
    )
    assert valid == {code}


async def test_the_consoles_link_restores_an_organiser_on_the_site(lone: World) -> None:
    path = f"/c/start/{await make_code(lone, links.CONSOLE)}"
    vera = await WebSite(lone).new_client().logs_in(VERA, path)
    assert "Теперь вы организатор" in await vera.presses(ru("consent-agree"))
    assert await list_organisers(lone) == {OLGA, VERA}


async def test_links_printed_at_start_end_with_the_first_organiser(tmp_path: Path) -> None:
    world = await open_world(make_settings(tmp_path, organisers=()))
    try:
        first, second = [await make_code(world, links.FIRST_START) for _ in range(2)]
        await take_link(world, OLGA, second)
        await take_link(world, NEWCOMER, first)
        assert await list_organisers(world) == {OLGA}
    finally:
        await world.close()


async def test_the_setting_applies_only_until_an_organiser_signs_in(world: World) -> None:
    world.settings = world.settings.model_copy(
        update={"organisers": (telegram_address(OLGA), telegram_address(ANNA))}
    )
    corrected = await world.restart()
    assert await list_organisers(corrected) == {OLGA, ANNA}
    await start_and_consent(corrected, OLGA)
    await corrected.says(OLGA, "/organisers")
    await corrected.presses(OLGA, ru("staff-remove"), ru("staff-remove-yes"))
    assert await list_organisers(await corrected.restart()) == {OLGA}
