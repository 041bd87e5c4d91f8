"""A handler error rolls back, shows the user an error code and notifies organisers."""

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

from bot.config.logs import configure_logging
from bot.config.settings import Settings
from bot.features.people.accounts.rules import RoleFacts
from bot.features.people.callbacks import AcceptApplication, StartApplication
from bot.framework.callbacks import Callback
from bot.framework.request import Request
from bot.framework.screen import Screen
from bot.lib.address import Address, telegram_address
from bot.sandbox.demo.cluster import start_and_consent
from storage.people.people import PersonRepository
from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import TOKEN, World

APPLICANT = users.APPLICANT


@pytest.fixture(autouse=True)
def log(monkeypatch: pytest.MonkeyPatch) -> Iterator[io.StringIO]:
    """Capture the log with the production logging configuration."""
    monkeypatch.setattr(logging.root, "handlers", list(logging.root.handlers))
    monkeypatch.setattr(logging.root, "level", logging.root.level)
    for module, name in [(sys, "excepthook"), (sys, "unraisablehook"), (threading, "excepthook")]:
        monkeypatch.setattr(module, name, getattr(module, name))
    stream = io.StringIO()
    configure_logging(Settings(bot_token=SecretStr(TOKEN)), stream=stream)
    yield stream
    logging.captureWarnings(capture=False)
    structlog.reset_defaults()


def break_route(world: World, trigger: str | type[Callback]) -> None:
    """Make a route raise after its handler has run, with the bot token in the error."""
    routes = world.app.context.routes
    route = routes[trigger]

    def broken(request: Request, event: object) -> Screen:
        route.handler(request, event)
        raise KeyError(TOKEN)

    routes[trigger] = replace(route, handler=broken)  # type: ignore[index]


def parse_error_code(text: str) -> str:
    return text.rpartition("код ")[2][:6]


async def test_callback_error_rolls_back_and_is_reported(world: World, log: io.StringIO) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    card = world.screen(users.ORGANISER)
    break_route(world, AcceptApplication)
    await world.presses(users.ORGANISER, ru("application-accept"))
    [apology] = world.find_messages(users.ORGANISER, "error-reply", code=...)
    error_text = apology["text"]
    assert world.find_message_with_button(users.ORGANISER, ru("application-accept"))
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]
    assert await world.rows("SELECT status FROM applications") == [("pending",)]
    assert "Заявка принята" not in world.screen(APPLICANT)
    notice = world.screen(users.SECOND_ORGANISER)
    assert f"Ошибка в боте, код {parse_error_code(error_text)}" in notice
    assert "KeyError" in notice
    assert card in [m["text"] for m in world.messages(users.ORGANISER)]
    assert parse_error_code(error_text) in log.getvalue()
    assert "KeyError" in log.getvalue()
    assert TOKEN not in log.getvalue()


async def test_command_error_is_reported_in_the_chat(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    break_route(world, "help")
    error_text = await world.says(users.STRANGER, "/help")
    assert "назовите организаторам код" in error_text
    assert world.keyboard(users.STRANGER) == [[ru("inbox-write")], [ru("menu-button")]]
    assert TOKEN not in error_text
    assert ru("menu-newcomer") in await world.says(users.STRANGER, "/menu"), "the rest works"


async def test_unknown_users_get_the_error_message_in_their_language(world: World) -> None:
    break_route(world, "start")
    assert "the fault is ours" in await world.starts(users.FOREIGNER)
    assert "у нас ошибка" in await world.starts(users.STRANGER)


async def test_organisers_are_notified_of_each_kind_of_error_once_a_day(world: World) -> None:
    await register_organisers(world)
    await start_and_consent(world, APPLICANT)
    break_route(world, "help")
    for _ in range(3):
        await world.says(APPLICANT, "/help")
    assert len(error_notices(world)) == 1
    world.clock.tick(days=1)
    await world.says(APPLICANT, "/help")
    assert len(error_notices(world)) == 2


def error_notices(world: World) -> list[str]:
    return [m["text"] for m in world.messages(users.ORGANISER) if "Ошибка в боте" in m["text"]]


async def test_failed_update_is_not_retried(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    break_route(world, StartApplication)
    message = world.find_message_with_button(APPLICANT, ru("newcomer-apply"))
    press_label(world.telegram, APPLICANT, message, ru("newcomer-apply"))
    [update] = await world.fetch_updates()
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM handled_updates WHERE error_code <> ''") == [(1,)]
    assert await world.rows("SELECT * FROM drafts") == []
    world.app.update_receiver._seen_updates.clear()  # as after a restart
    await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    menu, _apology = world.messages(APPLICANT)[-2:]
    assert ru("menu-newcomer") in menu["text"], "a repeat shows the current state"
    assert await world.rows("SELECT COUNT(*) FROM handled_updates WHERE error_code <> ''") == [(1,)]


async def test_failed_update_does_not_block_other_updates(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await start_and_consent(world, users.STRANGER)
    break_route(world, "help")
    world.telegram.say(APPLICANT, "/help")
    world.telegram.say(users.STRANGER, "/menu")
    world.telegram.say(APPLICANT, "/menu")
    await world.settle()
    assert ru("menu-newcomer") in world.screen(users.STRANGER)
    assert ru("menu-newcomer") in world.screen(APPLICANT)


async def test_failure_while_reporting_an_error_does_not_block_others(
    world: World, monkeypatch: pytest.MonkeyPatch, log: io.StringIO
) -> None:
    await start_and_consent(world, APPLICANT)
    await start_and_consent(world, users.STRANGER)
    original = PersonRepository.find_role_facts

    def broken(people: PersonRepository, address: Address) -> RoleFacts | None:
        if address == telegram_address(APPLICANT):
            raise KeyError(TOKEN)
        return original(people, address)

    monkeypatch.setattr(PersonRepository, "find_role_facts", broken)
    world.telegram.say(APPLICANT, "/menu")
    world.telegram.say(users.STRANGER, "/menu")
    await world.settle()
    assert ru("menu-newcomer") in world.screen(users.STRANGER)
    assert await world.rows("SELECT COUNT(*) FROM handled_updates WHERE error_code <> ''") == [(1,)]
    assert "error reply failed" in log.getvalue()
    assert TOKEN not in log.getvalue()
