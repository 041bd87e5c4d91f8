"""Steps in the cluster's Telegram group."""

from __future__ import annotations

from bot.features.groups.callbacks import ShowGroupLink
from bot.sandbox.demo.driver import as_read
from bot.sandbox.telegram.text import plain_spaces
from tests.support.steps.callbacks import press
from tests.support.steps.records import wait
from tests.support.users import ORGANISER
from tests.support.world import World

TITLE = "Кластер: новости"


async def get_link(world: World, body_id: int = 1) -> str:
    """Return a new link that connects a group."""
    world.clock.tick(seconds=2)
    await press(world, ORGANISER, ShowGroupLink(body_id))
    return world.messages(ORGANISER)[-1]["buttons"][0][0]["url"]


async def connect_group(
    world: World, *members: int, title: str = TITLE, body_id: int = 1, kind: str = "group"
) -> int:
    """Connect a new group that the organiser owns, and return its Telegram id."""
    chat = world.telegram.add_group(title, [ORGANISER, *members], kind=kind, with_bot=False)
    world.telegram.open_link(ORGANISER, await get_link(world, body_id), chat_id=chat.id)
    await wait(world)
    return chat.id


def list_messages(world: World, chat_id: int) -> list[dict]:
    """Return what the bot has written in a chat and not deleted."""
    owner_id = world.telegram.data.chats[chat_id].admin_ids[0]
    return [
        as_read(message)
        for message in world.telegram.history(owner_id, chat_id)
        if not (message["deleted"] or message["text"].startswith("/"))
    ]


def list_posts(world: World, chat_id: int, containing: str = "") -> list[str]:
    """Return the texts of the bot's messages, without its answers to commands."""
    answers = ("Это бот кластера", "Здесь бот публикует", "Подключено.")
    texts = (message["text"] for message in list_messages(world, chat_id))
    return [text for text in texts if containing in text and not text.startswith(answers)]


async def press_in_group(world: World, chat_id: int, person: int, label: str) -> str:
    """Press a button of the newest post that has it, and return the pop-up.

    If the press leads to the private chat, follow it and return the screen there.
    """
    message, button = [
        (message, button)
        for message in list_messages(world, chat_id)
        for row in message["buttons"]
        for button in row
        if label in button["text"]
    ][-1]
    answer = button
    if "url" not in button:
        query = world.telegram.press(person, message["message_id"], button["data"], chat_id=chat_id)
        await world.settle()
        answer = world.telegram.callback_answer(query)
    if "url" not in answer:
        return plain_spaces(answer["text"])
    world.telegram.open_link(person, answer["url"])
    await world.settle()
    return world.screen(person)
