"""The labels of the buttons that people press in the demo."""

from __future__ import annotations

from bot.sandbox.demo.driver import Stage
from bot.ui.i18n import Language
from bot.ui.screen import Text


def word(stage: Stage, key: str, language: Language = Language.RU) -> str:
    return stage.app.context.renderer.translator.to_plain_text(Text(key), language)
