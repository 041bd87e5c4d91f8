"""Texts and the labels of buttons, looked up by their keys in `locales/`.

Write `await world.presses(ANNA, ru("record-edit"))`, not the Russian word. Then rewording a label
breaks no test, and a reader finds its meaning in `locales/en/`. Only a test of the wording itself
spells a label out. Like all that the harness reads, they have no no-break spaces.
"""

from __future__ import annotations

import re
from datetime import date
from zoneinfo import ZoneInfo

from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.sandbox.telegram.text import plain_spaces
from tests.support.plugins import ALL_FEATURES

_TRANSLATOR = Translator(ZoneInfo("Asia/Novosibirsk"))
_CHAT_TRANSLATOR = _TRANSLATOR.for_chat(date(2026, 3, 2))  # the day on which a `World` starts
_ANY_VALUE = "\N{OBJECT REPLACEMENT CHARACTER}"
SAVE_KEYS = (
    "record-save",
    "record-save-silently",
    "action-tell-owner",
    "action-tell-nobody",
    "record-save-and-tell",
    "record-move-and-tell",
)
"""The buttons with which the review of an edit may end, the quietest first."""


def ru(key: str, **values: object) -> str:
    """Return a message in Russian, the language of most tests.

    Raises:
        MissingTextError: If there is no such key, or a value of the message is not given.
    """
    return _translate(Language.RU, key, values)


def en(key: str, **values: object) -> str:
    """Return a message in English; see `ru`."""
    return _translate(Language.EN, key, values)


def ru_prefix(key: str, *variables: str) -> str:
    """Return a label up to its first variable, for a test to which the values do not matter.

    For example, `ru_prefix("ballot-vote-for", "name")` is «От имени: » ("On behalf of ").
    """
    prefix = ru(key, **dict.fromkeys(variables, "|")).partition("|")[0]
    assert prefix, f"{key} begins with a variable, so any label would match"
    return prefix


def ticked(label: str) -> str:
    """Return a label as the harness reads a green button."""
    return f"✓ {label}"


def has_text(shown: str, key: str, language: Language = Language.RU, /, **values: object) -> bool:
    """Return whether a chat message, page or email contains a message, however it is spaced.

    Pass `...` for a value that does not matter, unless it selects the wording, as a count does.

    Raises:
        MissingTextError: If there is no such key, or a value of the message is not given.
    """
    wildcards = {name: _ANY_VALUE for name, value in values.items() if value is ...}
    text = Text(key, values | wildcards)
    translators = (_TRANSLATOR, _CHAT_TRANSLATOR, _TRANSLATOR.for_chat(None))
    wordings = {translator.to_plain_text(text, language) for translator in translators}
    return any(_has_wording(shown, key, " ".join(wording.split())) for wording in wordings)


def has_reminder(shown: str) -> bool:
    """Return whether the text of chat messages has a reminder's first line, in Russian."""
    keys = {each.responding.reminder_news for each in ALL_FEATURES.record_types.values()}
    openings = [ru_prefix(key, "by") for key in keys]
    openings += [ru_prefix("meeting-see-you", "on"), ru_prefix("reminder-late-news", "day")]
    return any(opening in plain_spaces(shown) for opening in openings)


def _has_wording(shown: str, key: str, wording: str) -> bool:
    # The translator drops a full stop after a value that ends in punctuation.
    parts = re.split(rf"{_ANY_VALUE}\.?", wording)
    assert re.search(r"\w", "".join(parts)), f"{key} has no words of its own to find it by"
    return re.search(".*".join(map(re.escape, parts)), " ".join(shown.split())) is not None


def _translate(language: Language, key: str, values: dict[str, object]) -> str:
    return plain_spaces(_TRANSLATOR.to_plain_text(Text.of(key, **values), language))
