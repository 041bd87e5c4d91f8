"""Presses buttons by their callbacks, whether or not a screen offers them.

In an essential test, `press` and `send_callback` refuse a callback that acts or opens a form unless
the newest message shows its button. `press_forged`, `press_old` and `dispatch_callbacks` never do.
"""

from __future__ import annotations

from bot.framework.callbacks import Callback
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.sandbox.telegram.text import plain_spaces
from tests.support import strictness
from tests.support.world import World

OUTDATED_ALERT = "Эта кнопка устарела."


async def dispatch_callbacks(
    world: World, person: int, payloads: list[str]
) -> list[tuple[str, str]]:
    """Dispatch each payload as a button press; return (alert, screen HTML) for each.

    Each is handled and committed as if it came from the newest message in the chat. The fake
    Telegram and flood control are bypassed.
    """
    dispatch, account = world.app.update_receiver._dispatcher, world.telegram.get_person(person)
    message_id = world.messages(person)[-1]["message_id"]
    sender = Sender(telegram_address(person), account.name, account.language_code)
    replies = []
    for data in payloads:
        event = ButtonPress(data, query_id="", message_id=message_id)
        dispatch._throttle._buckets.clear()
        reply = await dispatch.handle(
            IncomingUpdate(world.telegram.next_id("update"), person, sender, event)
        )
        assert reply is not None
        replies.append((reply.rendered.alert, plain_spaces(reply.rendered.html)))
    await world.settle()
    return replies


async def send_callback(world: World, account: int, callback: Callback) -> str:
    """Press a button, offered or not, as if it were on the newest message; return the screen."""
    data = await world.button_data(account, callback)
    world.telegram.press(account, world.messages(account)[-1]["message_id"], data)
    await world.settle()
    return world.screen(account)


async def press(world: World, account: int, callback: Callback) -> str:
    """Press a button that need not be shown, under a fresh menu; return the newest text."""
    await world.says(account, "/menu")
    return await send_callback(world, account, callback)


async def press_forged(world: World, account: int, callback: Callback) -> str:
    """Like `press`, for a test of what a button does that the person is not offered."""
    with strictness.set_to(strict=False):
        return await press(world, account, callback)


async def press_old(world: World, person: int, callback: Callback) -> str:
    """Press a button that is no longer offered, and return the reply with its alert."""
    with strictness.set_to(strict=False):
        data = await world.button_data(person, callback)
    [reply] = await dispatch_callbacks(world, person, [data])
    return " ".join(reply)
