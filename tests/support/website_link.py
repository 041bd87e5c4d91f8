"""Gets the chat's sign-in link from a bot that runs in another process."""

from __future__ import annotations

import re
from functools import partial

from bot.sandbox.telegram.fake import FakeTelegram
from tests.support.bot_process import wait_until
from tests.support.labels import ru
from tests.support.presses import press_label


async def ask_for_website_link(telegram: FakeTelegram, person: int) -> str:
    """Start the bot as a new person, consent, and return the path of a sign-in link."""
    telegram.start(person)
    for label in (ru("consent-agree"), ru("menu-website")):
        await wait_until(partial(_find_message, telegram, label))
        press_label(telegram, person, _find_message(telegram, label), label)
    await wait_until(partial(_find_message, telegram, "/login/link/"))
    message = telegram.data.messages[_find_message(telegram, "/login/link/")]
    return re.findall(r"/login/link/[\w-]+", str(message.inline_keyboard))[0]


def _find_message(telegram: FakeTelegram, text: str) -> int:
    """Return the id of the newest message that has this text in its buttons; 0 if none has."""
    messages = telegram.data.messages.items()
    return max((id_ for id_, each in messages if text in str(each.inline_keyboard)), default=0)
