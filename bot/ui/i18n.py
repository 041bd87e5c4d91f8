"""The sentences of `locales/` in each language; what people typed is escaped only here."""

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
"""Fluent refuses values over 2500 characters, so longer ones than this are put in after it."""

_BEGINNING = re.compile("^(?=[A-Za-z])", re.MULTILINE)
_PARSER = FluentParser(with_spans=False)  # where each word stood takes a third of the memory
_JOINER = "\u2060"
_TAPPED = re.compile(
    r"(?<=[@#$])(?=\w)"
    r"|(?<=(?<![\w<])/)(?=[\w/])"
    r"|(?<=\.)(?=[^\W\d_]{2}|\d+\.\d+\.\d)",
)
"""Where a sign that nobody sees keeps Telegram from finding a name, a command or an address."""

_EMAIL = re.compile(r"[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
"""An address of mail is there to be copied, so it is left as it is."""

_TAGS = re.compile(r"</?[a-z][^<>]*>")
_ENDS = "\ue001"
_SECOND_STOP = re.compile(rf"{_ENDS}+((?:</[a-z]+>)*)\.")
"""A full stop behind a value that brought its own: «2027 г.» at the end of a sentence."""


class Language(StrEnum):
    """The languages of the product; the first is the default of a cluster."""

    RU = "ru"
    EN = "en"


class MissingText(KeyError):  # noqa: N818 - the name says it
    """No locale file defines the key, or a variable of its sentence was not filled."""


class Texts:
    """All sentences of the product in both languages, for one cluster's time zone."""

    def __init__(self, zone: ZoneInfo, folder: Path | None = None) -> None:
        """Read every .ftl file once."""
        self._zone = zone
        self._sentences = {one: _sentences(folder or _locales(), one) for one in Language}

    def say(self, text: Text, language: Language) -> str:
        """Return the sentence as Telegram HTML."""
        return self._written(text, language)

    def plain(self, text: Text, language: Language) -> str:
        """Return the sentence without any markup: for buttons and alerts."""
        return html.unescape(_TAGS.sub("", with_links(self._written(text, language))))

    def wording(self, language: Language) -> Callable[..., str]:
        """Return what gives plain sentences by their keys, to pages and papers of a language."""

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
        """Return «10:00–12:30 (НСК)»; of what ended on another day only when it began."""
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
    """Return a sentence for a letter, where nothing is found in it that could be tapped."""
    return said.replace(_JOINER, "")


def _ended(value: object) -> object:
    """Mark a value that ends as a sentence does, so that no second full stop follows it."""
    is_ended = isinstance(value, str) and value.endswith((".", "!", "?", "…"))
    return f"{value}{_ENDS}" if is_ended else value


def _mark(name: str) -> str:
    """Return what stands for a long value; nobody can type it: tidy() drops private characters."""
    return f"\ue000{name}\ue000"


def refused(refusal: Refusal) -> Text:
    return Text(refusal.key, refusal.details)


def calendar_day(day: date, language: Language) -> str:
    """Return «5 июля 2016 г.» or "5 July 2016"."""
    pattern = "d MMMM y 'г'." if language is Language.RU else "d MMMM y"
    return format_date(day, pattern, locale=language)


def _locales() -> Path:
    packaged = Path(__file__).parent.parent / "_locales"
    return packaged if packaged.is_dir() else Path(__file__).parents[2] / "locales"


class _Sentences:
    """The sentences of one language, each parsed when it is first needed.

    Parsing all of them takes a fifth of a second of a start, and ten megabytes.
    """

    def __init__(self, texts: Iterable[str], language: Language) -> None:
        """Cut the texts of .ftl files into sentences."""
        self.bundle = FluentBundle([language], use_isolating=False)
        begun = (_BEGINNING.split(text) for text in texts)
        self._unparsed = {one.partition(" =")[0]: one for parts in begun for one in parts}

    def find(self, key: str) -> Pattern | None:
        """Return a parsed sentence, or None; two threads may parse the same one."""
        if not self.bundle.has_message(key) and key in self._unparsed:
            self.bundle.add_resource(_PARSER.parse(self._unparsed[key]))
        return self.bundle.get_message(key).value if self.bundle.has_message(key) else None


@cache  # the sandbox builds its product twice
def _sentences(folder: Path, language: Language) -> _Sentences:
    paths = sorted((folder / language).rglob("*.ftl"))
    return _Sentences((path.read_text(encoding="utf-8") for path in paths), language)


def guessed(language_code: str | None, default: Language) -> Language:
    """Guess a language from Telegram's code ("ru-RU", "en", None)."""
    code = (language_code or "")[:2].lower()
    return Language(code) if code in Language.__members__.values() else default


def matches(typed: str, labels: Mapping[str, str]) -> str | None:
    """Return the id whose label or id a person typed by hand, or None."""
    wanted = _folded(typed)
    return next(
        (id_ for id_, label in labels.items() if wanted in {_folded(label), _folded(id_)}), None
    )


def _folded(text: str) -> str:
    return " ".join(text.casefold().replace("ё", "е").split())
