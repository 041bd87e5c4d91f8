"""Pressing a button of one message in the fake Telegram, without running the bot."""

from __future__ import annotations

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.text import plain_spaces


def press_label(
    telegram: FakeTelegram,
    person_id: int,
    message_id: int,
    label: str,
    *,
    chat_id: int | None = None,
) -> str | None:
    """Press the button with this label, or else the first whose label contains it.

    Returns the callback query id, or None for a link button.

    Raises:
        LookupError: If no button matches.
    """
    message = telegram.data.messages[message_id]
    buttons = []
    for row in message.inline_keyboard or []:
        buttons += row
    label = plain_spaces(label)
    matches = [button for button in buttons if plain_spaces(button["text"]) == label]
    if not matches:
        matches = [button for button in buttons if label in plain_spaces(button["text"])]
    if not matches:
        labels = [button["text"] for button in buttons]
        raise LookupError(f"no button reads {label!r} among {labels}")
    data = matches[0].get("callback_data")
    if data is None:
        return None
    return telegram.press(person_id, message_id, data, chat_id=chat_id)
