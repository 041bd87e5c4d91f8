"""Helpers for finding buttons in demo scripts."""

from __future__ import annotations

from bot.sandbox.demo.driver import ChatDriver
from bot.ui.i18n import Language
from bot.ui.screen import Text


def button_label(driver: ChatDriver, key: str, language: Language = Language.RU) -> str:
    """Return the plain text of the locale message `key`."""
    return driver.app.context.renderer.translator.to_plain_text(Text(key), language)


async def press_in_paged_list(driver: ChatDriver, user_id: int, label: str) -> None:
    """Page forward through a list until the button appears, then press it."""
    while label not in driver.labels(user_id):
        await driver.presses(user_id, button_label(driver, "page-later"))
    await driver.presses(user_id, label)
