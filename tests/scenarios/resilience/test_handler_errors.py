"""A bug in the product: an apology with a code, nothing half done, and somebody is told."""

from __future__ import annotations

import io
import logging
import sys
import threading
from collections.abc import Iterator
from dataclasses import replace

import pytest
import structlog
from pydantic import SecretStr
from telegram import Update

from bot.address import Address, telegram_address
from bot.config.logs import configure_logging
from bot.config.settings import Settings
from bot.people.accounts.rules import Standing
from bot.people.callbacks import AcceptApplication, StartApplication
from bot.sandbox.demo.cluster import enter
from bot.ui.callbacks import Callback
from bot.ui.request import Request
from bot.ui.screen import Screen
from storage.people.people import PersonRepository
from tests.support import users
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import TOKEN, World

ME = users.APPLICANT


@pytest.fixture(autouse=True)
def log(monkeypatch: pytest.MonkeyPatch) -> Iterator[io.StringIO]:
    """The log as the product writes it."""
    monkeypatch.setattr(logging.root, "handlers", list(logging.root.handlers))
    monkeypatch.setattr(logging.root, "level", logging.root.level)
    for place, name in [(sys, "excepthook"), (sys, "unraisablehook"), (threading, "excepthook")]:
        monkeypatch.setattr(place, name, getattr(place, name))
    written = io.StringIO()
    configure_logging(Settings(bot_token=SecretStr(TOKEN)), stream=written)
    yield written
    logging.captureWarnings(capture=False)
    structlog.reset_defaults()


def spoil(world: World, trigger: str | type[Callback]) -> None:
    """Let a route do its work and then fail as a bug does."""
    routes = world.app.context.routes
    route = routes[trigger]

    def broken(request: Request, fact: object) -> Screen:
        route.handler(request, fact)
        raise KeyError(TOKEN)

    routes[trigger] = replace(route, handler=broken)  # type: ignore[index]


def code_in(text: str) -> str:
    return text.rpartition("код ")[2][:6]


async def test_a_bug_behind_a_button_is_an_apology_and_nothing_is_half_done(
    world: World, log: io.StringIO
) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    card = world.screen(users.ORGANISER)
    spoil(world, AcceptApplication)
    await world.presses(users.ORGANISER, "Принять")
    apology = world.alert(users.ORGANISER)
    assert "Не получилось: у нас ошибка. Ничего не изменилось и не потеряно" in apology
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]
    assert await world.rows("SELECT status FROM applications") == [("sent",)]
    assert "подтверждена" not in world.screen(ME)
    told = world.screen(users.SECOND_ORGANISER)
    assert f"Ошибка в боте, код {code_in(apology)}" in told
    assert "KeyError" in told
    assert card in [m["text"] for m in world.messages(users.ORGANISER)]
    assert code_in(apology) in log.getvalue()
    assert "KeyError" in log.getvalue()
    assert TOKEN not in log.getvalue()


async def test_a_bug_behind_a_command_is_an_apology_in_the_chat(world: World) -> None:
    await enter(world, users.STRANGER)
    spoil(world, "help")
    apology = await world.says(users.STRANGER, "/help")
    assert "сообщите организаторам код" in apology
    assert TOKEN not in apology
    assert "Степан Прохожий" in await world.says(users.STRANGER, "/menu"), "the rest works"


async def test_a_stranger_and_a_foreigner_get_their_apology_too(world: World) -> None:
    spoil(world, "start")
    assert "Sorry" in await world.starts(users.FOREIGNER) or "code" in world.screen(users.FOREIGNER)
    assert "у нас ошибка" in await world.starts(users.STRANGER)
    assert await world.rows("SELECT * FROM counters") == []


async def test_organisers_are_told_of_a_kind_of_bug_once_a_day(world: World) -> None:
    await seat_organisers(world)
    await enter(world, ME)
    spoil(world, "help")
    for _ in range(3):
        await world.says(ME, "/help")
    assert len(notices(world)) == 1
    world.clock.tick(days=1)
    await world.says(ME, "/help")
    assert len(notices(world)) == 2


def notices(world: World) -> list[str]:
    return [m["text"] for m in world.messages(users.ORGANISER) if "Ошибка в боте" in m["text"]]


async def test_an_update_that_met_a_bug_is_not_tried_for_ever(world: World) -> None:
    await enter(world, ME)
    spoil(world, StartApplication)
    message = world._with_button(ME, "Подать заявку")
    world.telegram.press_label(ME, message, "Подать заявку")
    [update] = await world.app.telegram_sender.call_api(
        lambda client: client.get_updates(timeout=0)
    )
    assert isinstance(update, Update)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM inbox WHERE fault <> ''") == [(1,)]
    assert await world.rows("SELECT * FROM drafts") == []
    world.app.update_receiver._seen_updates.clear()  # as after a restart
    await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    assert "пока без организации" in world.screen(ME), "a repeat shows how things are"
    assert await world.rows("SELECT COUNT(*) FROM inbox WHERE fault <> ''") == [(1,)]


async def test_a_bug_in_one_persons_update_keeps_nobody_else_waiting(world: World) -> None:
    await enter(world, ME)
    await enter(world, users.STRANGER)
    spoil(world, "help")
    world.telegram.say(ME, "/help")
    world.telegram.say(users.STRANGER, "/menu")
    world.telegram.say(ME, "/menu")
    await world.settle()
    assert "Степан Прохожий" in world.screen(users.STRANGER)
    assert "Анна Демидова" in world.screen(ME)


async def test_an_update_that_cannot_even_be_excused_keeps_nobody_waiting(
    world: World, monkeypatch: pytest.MonkeyPatch, log: io.StringIO
) -> None:
    await enter(world, ME)
    await enter(world, users.STRANGER)
    sound = PersonRepository.find_standing

    def broken(people: PersonRepository, address: Address) -> Standing | None:
        if address == telegram_address(ME):
            raise KeyError(TOKEN)
        return sound(people, address)

    monkeypatch.setattr(PersonRepository, "find_standing", broken)
    world.telegram.say(ME, "/menu")
    world.telegram.say(users.STRANGER, "/menu")
    await world.settle()
    assert "Степан Прохожий" in world.screen(users.STRANGER)
    assert await world.rows("SELECT COUNT(*) FROM inbox WHERE fault <> ''") == [(1,)]
    assert "not even an apology" in log.getvalue()
    assert TOKEN not in log.getvalue()
