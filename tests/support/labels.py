"""The labels of buttons, looked up by their keys in `locales/`.

Write `await world.presses(ANNA, ru("record-edit"))`, not the Russian word. Then rewording a label
breaks no test, and a reader finds its meaning in `locales/en/`. Only a test of the wording itself
spells a label out.
"""

from __future__ import annotations

from zoneinfo import ZoneInfo

from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text

_TRANSLATOR = Translator(ZoneInfo("Asia/Novosibirsk"))


def ru(key: str, **values: object) -> str:
    """Return a message in Russian, the language of most tests.

    Raises:
        MissingTextError: If there is no such key, or a value of the message is not given.
    """
    return _TRANSLATOR.to_plain_text(Text.of(key, **values), Language.RU)


def en(key: str, **values: object) -> str:
    """Return a message in English; see `ru`."""
    return _TRANSLATOR.to_plain_text(Text.of(key, **values), Language.EN)


def ru_prefix(key: str, *variables: str) -> str:
    """Return a label up to its first variable, for a test to which the values do not matter.

    For example, `ru_prefix("ballot-vote-for", "name")` is «От имени: » ("On behalf of ").
    """
    prefix = ru(key, **dict.fromkeys(variables, "|")).partition("|")[0]
    assert prefix, f"{key} begins with a variable, so any label would match"
    return prefix


def ticked(label: str) -> str:
    """Return a label as the chat shows the option that is chosen."""
    return f"✓ {label}"
