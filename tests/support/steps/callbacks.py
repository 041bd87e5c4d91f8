"""Buttons by the thousand, pressed by somebody who was not given them."""

from __future__ import annotations

from bot.address import telegram_account
from bot.core.inbound.events import Incoming, Pressed
from bot.ui.request import Sender
from tests.support.world import World


async def answers_to(world: World, person: int, presses: list[str]) -> list[tuple[str, str]]:
    """Press each under the newest message; return the alert and the screen that answer it.

    Each is decided and committed like a press that Telegram brings, by somebody who waits long
    enough between two; only the way there and back is left out.
    """
    dispatch, account = world.app.intake._dispatch, world.telegram.person(person)
    under = world.messages(person)[-1]["message_id"]
    sender = Sender(telegram_account(person), account.name, account.language_code)
    answers = []
    for data in presses:
        pressed = Pressed(data, query_id="", message_id=under)
        dispatch._flood._buckets.clear()
        reply = await dispatch.decide(
            Incoming(world.telegram.count("update"), person, sender, pressed)
        )
        assert reply is not None
        answers.append((reply.rendered.alert, reply.rendered.html))
    await world.settle()
    return answers
