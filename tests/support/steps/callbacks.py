"""Buttons by the thousand, pressed by somebody who was not given them."""

from __future__ import annotations

from bot.address import telegram_address
from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.ui.request import Sender
from tests.support.world import World


async def answers_to(world: World, person: int, presses: list[str]) -> list[tuple[str, str]]:
    """Press each under the newest message; return the alert and the screen that answer it.

    Each is decided and committed like a press that Telegram brings, by somebody who waits long
    enough between two; only the way there and back is left out.
    """
    dispatch, account = world.app.update_receiver._dispatcher, world.telegram.person(person)
    under = world.messages(person)[-1]["message_id"]
    sender = Sender(telegram_address(person), account.name, account.language_code)
    answers = []
    for data in presses:
        pressed = ButtonPress(data, query_id="", message_id=under)
        dispatch._throttle._buckets.clear()
        reply = await dispatch.handle(
            IncomingUpdate(world.telegram.count("update"), person, sender, pressed)
        )
        assert reply is not None
        answers.append((reply.rendered.alert, reply.rendered.html))
    await world.settle()
    return answers
