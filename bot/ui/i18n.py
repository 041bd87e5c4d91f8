"""Translation of Fluent messages, date formatting, and escaping of user input in messages."""

from __future__ import annotations

import html
import re
from collections.abc import Callable, Iterable, Mapping
from datetime import date, datetime
from enum import StrEnum
from functools import cache, reduce
from pathlib import Path
from zoneinfo import ZoneInfo

from babel.dates import format_date
from fluent.runtime import FluentBundle
from fluent.runtime.resolver import Pattern
from fluent.syntax import FluentParser

from bot.refusal import Refusal
from bot.ui.screen import Markup, Tappable, Text

_LONGEST_VALUE = 1000
"""Longer values are substituted after formatting: Fluent rejects those over 2500 characters."""

_BEGINNING = re.compile("^(?=[A-Za-z])", re.MULTILINE)
_PARSER = FluentParser(with_spans=False)  # spans would take a third of the memory
_JOINER = "\u2060"
_TAPPED = re.compile(
    r"(?<=[@#$])(?=\w)"
    r"|(?<=(?<![\w<])/)(?=[\w/])"
    r"|(?<=\.)(?=[^\W\d_]{2}|\d+\.\d+\.\d)",
)
"""Where an invisible word joiner stops Telegram from linking a mention, command or URL."""

_EMAIL = re.compile(r"[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
"""Email addresses get no word joiners, so that they can be copied."""

_TAGS = re.compile(r"</?[a-z][^<>]*>")
_ENDS = "\ue001"
_SECOND_STOP = re.compile(rf"{_ENDS}+((?:</[a-z]+>)*)\.")
"""A full stop after a value that already ends in punctuation, such as «2027 г.»."""


class Language(StrEnum):
    """The interface languages."""

    RU = "ru"
    EN = "en"


class MissingText(KeyError):  # noqa: N818 - the name says it
    """A locale key is not defined, or a variable of its message was not supplied."""


class Texts:
    """Formats `Text` objects in any supported language, with times in the cluster's zone."""

    def __init__(self, zone: ZoneInfo, folder: Path | None = None) -> None:
        self._zone = zone
        self._sentences = {one: _sentences(folder or _locales(), one) for one in Language}

    def say(self, text: Text, language: Language) -> str:
        """Translate a text into Telegram HTML, escaping user input.

        Raises:
            MissingTextError: If the key or one of its variables is missing.
        """
        return self._written(text, language)

    def plain(self, text: Text, language: Language) -> str:
        """Translate a text without any markup, for buttons, alerts and files."""
        return html.unescape(_TAGS.sub("", with_links(self._written(text, language))))

    def wording(self, language: Language) -> Callable[..., str]:
        """Return a function `(key, **variables) -> plain text` for web pages and reports."""

        def say(key: str, **values: object) -> str:
            return self.plain(Text.of(key, **values), language)

        return say

    def _written(self, text: Text, language: Language) -> str:
        said = self._format(text, language)
        return _SECOND_STOP.sub(r"\1", said).replace(_ENDS, "")

    def _format(self, text: Text, language: Language) -> str:
        sentences = self._sentences[language]
        pattern = sentences.find(text.key)
        if pattern is None:
            raise MissingText(text.key)
        values = {k: _ended(self._shown(v, language)) for k, v in text.values.items()}
        long = {k: str(v) for k, v in values.items() if len(str(v)) > _LONGEST_VALUE}
        said, errors = sentences.bundle.format_pattern(
            pattern, values | {k: _mark(k) for k in long}
        )
        if errors:
            raise MissingText(text.key, *errors)
        return reduce(lambda so_far, name: so_far.replace(_mark(name), long[name]), long, str(said))

    def _shown(self, value: object, language: Language) -> object:
        if isinstance(value, Text | Markup):
            return value.html if isinstance(value, Markup) else self._format(value, language)
        if isinstance(value, tuple):
            return "\n".join(self._format(line, language) for line in value)
        if isinstance(value, datetime):
            return self.moment(value, language)
        if isinstance(value, date):
            return calendar_day(value, language)
        if isinstance(value, int):
            return value
        is_alive = isinstance(value, Tappable) or _EMAIL.fullmatch(str(value))
        typed = value.text if isinstance(value, Tappable) else str(value)
        typed = typed if is_alive else _TAPPED.sub(_JOINER, typed)
        return html.escape(typed, quote=False)

    def moment(self, instant: datetime, language: Language) -> str:
        """Return «5 июля 2016 г., вторник, 10:00 (НСК)» or "5 July 2016, Tuesday, 10:00 (NSK)"."""
        local = instant.astimezone(self._zone)
        weekday = format_date(local, "EEEE", locale=language)
        day = calendar_day(local.date(), language)
        return f"{day}, {weekday}, {local:%H:%M} ({self._zone_label(local, language)})"

    def hours(self, starts: datetime, ends: datetime | None, language: Language) -> str:
        """Return «10:00–12:30 (НСК)», or only the start unless the end is later on the same day."""
        first = starts.astimezone(self._zone)
        last = ends.astimezone(self._zone) if ends else first
        until = f"–{last:%H:%M}" if first < last and first.date() == last.date() else ""
        return f"{first:%H:%M}{until} ({self._zone_label(first, language)})"

    def _zone_label(self, local: datetime, language: Language) -> str:
        key = f"zone-{self._zone.key.lower().replace('/', '-')}"
        if self._sentences[language].find(key) is not None:
            return self._format(Text(key), language)
        return local.strftime("%Z") if local.strftime("%Z").isalpha() else f"UTC{local:%z}"


def with_links(said: str) -> str:
    """Remove the invisible characters that stop Telegram from linking URLs in user input."""
    return said.replace(_JOINER, "")


def _ended(value: object) -> object:
    """Mark a value that ends in punctuation, so that a full stop after it can be dropped."""
    is_ended = isinstance(value, str) and value.endswith((".", "!", "?", "…"))
    return f"{value}{_ENDS}" if is_ended else value


def _mark(name: str) -> str:
    """Return a placeholder that users cannot type: `normalise_text` drops private characters."""
    return f"\ue000{name}\ue000"


def refused(refusal: Refusal) -> Text:
    """Return the message that explains a refusal to the user."""
    return Text(refusal.key, refusal.details)


def calendar_day(day: date, language: Language) -> str:
    """Return «5 июля 2016 г.» or "5 July 2016"."""
    pattern = "d MMMM y 'г'." if language is Language.RU else "d MMMM y"
    return format_date(day, pattern, locale=language)


def _locales() -> Path:
    packaged = Path(__file__).parent.parent / "_locales"
    return packaged if packaged.is_dir() else Path(__file__).parents[2] / "locales"


class _Sentences:
    """The messages of one language, each parsed on first use.

    Parsing all of them would add 0.2 s to start-up and take 10 MB.
    """

    def __init__(self, texts: Iterable[str], language: Language) -> None:
        self.bundle = FluentBundle([language], use_isolating=False)
        begun = (_BEGINNING.split(text) for text in texts)
        self._unparsed = {one.partition(" =")[0]: one for parts in begun for one in parts}

    def find(self, key: str) -> Pattern | None:
        """Return a message's pattern, or None. Two threads may harmlessly parse the same one."""
        if not self.bundle.has_message(key) and key in self._unparsed:
            self.bundle.add_resource(_PARSER.parse(self._unparsed[key]))
        return self.bundle.get_message(key).value if self.bundle.has_message(key) else None


@cache  # the sandbox builds the application twice
def _sentences(folder: Path, language: Language) -> _Sentences:
    paths = sorted((folder / language).rglob("*.ftl"))
    return _Sentences((path.read_text(encoding="utf-8") for path in paths), language)


def guessed(language_code: str | None, default: Language) -> Language:
    """Return the language for a code such as "ru-RU"; `default` if missing or unsupported."""
    code = (language_code or "")[:2].lower()
    return Language(code) if code in Language.__members__.values() else default


def matches(typed: str, labels: Mapping[str, str]) -> str | None:
    """Return the key in `labels` ({id: label}) whose label or id equals the text, or None.

    Case, extra whitespace and the difference between е and ё are ignored.
    """
    wanted = _folded(typed)
    return next(
        (id_ for id_, label in labels.items() if wanted in {_folded(label), _folded(id_)}), None
    )


def _folded(text: str) -> str:
    return " ".join(text.casefold().replace("ё", "е").split())
