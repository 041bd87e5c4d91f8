"""Sends raw callback data in bulk, for tests of forged and outdated buttons."""

from __future__ import annotations

from dataclasses import fields
from typing import get_type_hints

from bot.address import telegram_address
from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.ui.callbacks import Callback
from bot.ui.request import Sender
from tests.support.world import World

OUTDATED_ALERT = "Эта кнопка устарела. Показываем, что можно сделать сейчас."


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
        replies.append((reply.rendered.alert, reply.rendered.html))
    await world.settle()
    return replies


def forge_callback(callback_type: type[Callback], number: int) -> str:
    """Build callback data of the given type with `number` in every integer field."""
    hints = get_type_hints(callback_type)
    values = [_encode_field(hints[field.name], number) for field in fields(callback_type)]
    return ":".join([callback_type.TAG, *values])


def _encode_field(hint: object, number: int) -> str:
    digits = "0123456789abcdefghijklmnopqrstuvwxyz"
    if hint is int:
        return digits[number // 36] * (number >= 36) + digits[number % 36]
    if hint is str:
        return ("application", "joining", "question", "reply")[number % 4]
    return str(next(iter(hint)))  # type: ignore[call-overload]
