"""Follows the buttons of the newest email."""

from __future__ import annotations

import re
from email.message import EmailMessage

from bot.channels.web.urls import to_callback_data
from bot.runtime.link_tokens import remove_link_tokens
from tests.support.labels import ru
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
)
from tests.support.steps.meetings import MANUFACTURER, REPRESENTATIVES
from tests.support.web_client import PUBLIC_URL, telegram_user_browser


def latest(world: EmailWorld) -> EmailMessage:
    return world.mail.emails_to(ANNA_EMAIL)[-1]


def button_paths(email: EmailMessage) -> dict[str, str]:
    """Return {label: path} for the buttons below an email's text."""
    paths = dict(re.findall(rf"^(.+): {PUBLIC_URL}(/\S*)", email_text(email), re.MULTILINE))
    del paths[ru("email-stop")]
    return paths


async def check_buttons_of_latest_email(world: EmailWorld) -> None:
    """Follow each button: the page of an action must offer that action."""
    browser = await telegram_user_browser(world, REPRESENTATIVES[MANUFACTURER])
    codec, paths = world.app.context.renderer.codec, button_paths(latest(world))
    assert paths
    for path in paths.values():
        await browser.opens(path)
        callback = codec.find(to_callback_data(codec, remove_link_tokens(path)))
        if not world.app.context.routes[type(callback)].is_read_only:
            offered = [codec.find(form.fields.get("data", "")) for form in browser.forms]
            assert callback in offered, browser.text
