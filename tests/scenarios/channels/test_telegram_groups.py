"""A group that is not connected changes no data; commands there get a link to the bot."""

from __future__ import annotations

import asyncio

import pytest

from bot.sandbox.telegram.text import plain_spaces
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.people import register_organisers, submit_application
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import World

ANONYMOUS_ADMINISTRATOR = 1087968824
"""The bot account under which Telegram shows an anonymous administrator's messages."""
GREETING = ru("group-greeting", cluster="Медико-технологический кластер")


@pytest.fixture
async def group(world: World) -> int:
    """The id of a group with two organisers, a pending applicant and an unknown user."""
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    chat = world.telegram.add_group(
        "Кластер", [users.ORGANISER, users.SECOND_ORGANISER, users.APPLICANT, users.STRANGER]
    )
    await world.settle()
    return chat.id


async def dump_tables(world: World) -> list[object]:
    tables = ("people", "applications", "organisations", "organisers", "drafts", "journal")
    return [await world.rows(f"SELECT * FROM {table}") for table in tables]


async def send_to_group(world: World, group: int, person: int, text: str) -> list[str]:
    """Send a text to the group and return the bot's replies to it."""
    before = len(bot_messages(world, group))
    world.telegram.say(person, text, chat_id=group)
    await world.settle()
    return bot_messages(world, group)[before:]


def bot_messages(world: World, group: int) -> list[str]:
    history = world.telegram.history(users.ORGANISER, group)
    return [
        plain_spaces(m["text"])
        for m in history
        if m["from"]["is_bot"] and m["from"]["id"] != ANONYMOUS_ADMINISTRATOR
    ]


@pytest.mark.parametrize(
    "command", ["/start", "/applications", "/forget", "/cancel", "/menu@veche_sandbox_bot"]
)
async def test_group_command_gets_a_link_to_the_private_chat(
    world: World, group: int, command: str
) -> None:
    before = await dump_tables(world)
    replies = await send_to_group(world, group, users.ORGANISER, command)
    assert replies == [GREETING]
    button = world.telegram.history(users.ORGANISER, group)[-1]["buttons"][0][0]
    assert button == {"text": ru("group-open-private"), "url": "https://t.me/veche_sandbox_bot"}
    assert await dump_tables(world) == before


async def test_group_flood_does_not_throttle_the_private_chat(world: World, group: int) -> None:
    for _ in range(40):
        await send_to_group(world, group, users.ORGANISER, "/menu")
    assert set(bot_messages(world, group)) == {GREETING}
    assert "Ольга" in await world.says(users.ORGANISER, "/menu")


async def test_reply_waiting_for_a_busy_group_does_not_delay_the_private_chat(
    world: World, group: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    limiter = world.app.telegram_outbox._rate_limiter
    monkeypatch.setattr(limiter, "_sleep", lambda _: asyncio.sleep(0))  # only `tick` passes time
    world.clock.tick(minutes=1)
    limiter.messages.pause(group, 60)
    before = len(bot_messages(world, group))
    world.telegram.say(users.ORGANISER, "/menu", chat_id=group)
    world.telegram.say(users.ORGANISER, "/language")
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS), asyncio.TaskGroup() as tasks:
        tasks.create_task(world.settle())
        while "Выберите язык" not in world.screen(users.ORGANISER):
            await asyncio.sleep(0)
        assert len(bot_messages(world, group)) == before
        world.clock.tick(minutes=1)
    assert len(bot_messages(world, group)) == before + 1


async def test_group_messages_do_not_answer_open_forms(world: World, group: int) -> None:
    await world.presses(users.ORGANISER, ru("application-refuse"))
    await fill_application_until(
        world, "inn", person=users.STRANGER, participant=users.participant(3)
    )
    before = await dump_tables(world)
    for person in (users.ORGANISER, users.STRANGER):
        for text in ("не годится", "@veche_sandbox_bot 5499000018", ru("form-cancel")):
            assert await send_to_group(world, group, person, text) == []
    assert await dump_tables(world) == before


async def test_group_callbacks_change_nothing(world: World, group: int) -> None:
    await send_to_group(world, group, users.ORGANISER, "/start")
    message_id = world.telegram.history(users.ORGANISER, group)[-1]["message_id"]
    before = await dump_tables(world)
    card = world.messages(users.ORGANISER)[-1]
    assert ru("application-accept") in world.labels(users.ORGANISER)
    decisions = [button["data"] for row in card["buttons"] for button in row]
    for data in (*decisions, "fd:0:0:application", "ea:ru:"):
        world.telegram.press(users.ORGANISER, message_id, data, chat_id=group)
        world.telegram.press(users.STRANGER, message_id, data, chat_id=group)
    await world.settle()
    assert await dump_tables(world) == before


async def test_anonymous_administrator_changes_nothing(world: World, group: int) -> None:
    before = await dump_tables(world)
    for text in ("/start", "/applications", "/menu@veche_sandbox_bot", "принять"):
        world.telegram.say_anonymously(users.ORGANISER, text, chat_id=group)
        await world.settle()
    assert await dump_tables(world) == before
    assert set(bot_messages(world, group)) == {GREETING}


async def test_command_for_another_bot_is_ignored(world: World, group: int) -> None:
    update = world.telegram.say(users.ORGANISER, "/start@veche_sandbox_bot", chat_id=group)
    update.text = "/start@another_bot"
    pending_update = next(iter(world.telegram.data.updates.values()))
    pending_update.body["text"] = "/start@another_bot"
    await world.settle()
    assert bot_messages(world, group) == [GREETING], "from when it was added"


async def test_group_does_not_get_the_organiser_command_menu(world: World, group: int) -> None:
    await send_to_group(world, group, users.ORGANISER, "/menu")
    assert world.telegram.commands(users.APPLICANT, group) == []
