"""Translation of Fluent messages, date formatting, and escaping of user input in messages."""

from __future__ import annotations

import copy
import html
import re
from collections.abc import Callable, Hashable, Mapping
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum
from functools import cache, partial
from pathlib import Path
from typing import Any, TypeVar
from zoneinfo import ZoneInfo

from babel.dates import format_date
from babel.numbers import get_decimal_symbol, get_group_symbol
from fluent.runtime import FluentBundle

from bot.framework.lazy_bundle import LazyBundle
from bot.framework.screen import (
    ByChannel,
    Capitalised,
    Choice,
    Deadline,
    Hours,
    Linkified,
    LocalTime,
    Markup,
    ShortDate,
    ShortTime,
    Status,
    TableDate,
    Text,
    Value,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.plugins import PLUGINS_DIR
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import LONG_DATE_PATTERNS, TABLE_DATE_PATTERNS
from bot.lib.zone_history import zone_at

T = TypeVar("T")

_MAX_INLINE_VALUE_CHARS = 1000
"""The longest value that is passed to Fluent, which rejects those over 2500 characters.

A longer one is replaced with a placeholder, and put in after formatting.
"""

_DAYS_WITHOUT_YEAR = 182
"""A chat omits the year of a day that is at most this far from today."""

_WORD_JOINER = "\u2060"
_AUTOLINK_POSITION = re.compile(
    r"(?<=[@#$])(?=\w)"  # in @mention, #hashtag, $CASHTAG or an email address
    r"|(?<=\+)(?=\d(?:[ \xa0()-]{0,2}\d){9})"  # in a telephone number
    r"|(?<=(?<![\w<])/)(?=[\w/])"  # in /command or the // of a URL
    r"|(?<=\.)(?=[^\W\d_]{2}|\d+\.\d+\.\d)",  # in a host name or an IP address
)
"""The places where an invisible word joiner stops Telegram, mail clients and pages from linking.

It has no exceptions: any string may be a name, which an outsider can choose.
"""

_TAGS = re.compile(r"</?[a-z][^<>]*>")
_FIRST_LETTER = re.compile(rf"\A((?:{_TAGS.pattern})*)(\w)")
_SENTENCE_END_MARK = "\ue001"
_REDUNDANT_FULL_STOP = re.compile(rf"{_SENTENCE_END_MARK}+((?:</[a-z]+>)*)\.")
"""A full stop after a value that already ends in punctuation, such as «2027 г.»."""

_PLACEHOLDER_MARK = "\ue000"
_PLACEHOLDER = re.compile(rf"{_PLACEHOLDER_MARK}(\w+){_PLACEHOLDER_MARK}")
_PLACEHOLDER_AFTER_COMMA = re.compile(f", {_PLACEHOLDER.pattern}")


class Language(StrEnum):
    """The interface languages."""

    RU = "ru"
    EN = "en"


LANGUAGE_LABELS: dict[Language, Text] = {
    Language.RU: Text("language-ru"),
    Language.EN: Text("language-en"),
}
"""The name of each language, in that language."""


class MissingTextError(KeyError):
    """A locale key is not defined, or a variable of its message was not supplied."""


class Translator:
    """Formats `Text` objects in any supported language, with times in the cluster's zone."""

    def __init__(
        self, zone: ZoneInfo | Callable[[], ZoneInfo], locales_dir: Path | None = None
    ) -> None:
        """Load the messages. `zone` may be a function that returns the present time zone."""
        self._get_zone = zone if callable(zone) else lambda: zone
        self._bundles = {
            language: _load_bundle(locales_dir or _default_locales_dir(), language)
            for language in Language
        }
        self.has_full_dates = False
        self.is_for_chat = False
        self.today: date | None = None
        self._translated: dict[Hashable, tuple[object, Any]] | None = None

    def for_batch(self) -> Translator:
        """Return a translator for messages that share parts; see `translate_once`."""
        translator = copy.copy(self)
        translator._translated = {}  # noqa: SLF001 - its own copy
        return translator

    def translate_once(self, part: object, variant: Hashable, translate: Callable[[], T]) -> T:
        """Return the result of `translate`, which a batch keeps for this very text or block.

        `variant` is whatever else the result depends on, such as the language.
        """
        if self._translated is None:
            return translate()
        key = (id(part), variant, self.is_for_chat, self.has_full_dates, self.today)
        if key not in self._translated:
            # The part is kept too, so that Python cannot give its id to another one.
            self._translated[key] = (part, translate())
        translation: T = self._translated[key][1]
        return translation

    def for_chat(self, today: date | None) -> Translator:
        """Return a translator with the chat's wording: no zone, and no year near `today`."""
        translator = copy.copy(self)
        translator.is_for_chat = True
        translator.today = today
        return translator

    def with_full_dates(self) -> Translator:
        """Return a translator that writes every day with its year, and a time with its zone."""
        translator = copy.copy(self)
        translator.has_full_dates = True
        return translator

    @property
    def _zone(self) -> ZoneInfo:
        return self._get_zone()

    def to_html(self, text: Value, language: Language) -> str:
        """Translate a text into Telegram HTML, escaping user input.

        Raises:
            MissingTextError: If the key or one of its variables is missing.
        """
        formatted = str(self._format_value(text, language))
        if _SENTENCE_END_MARK not in formatted:
            return formatted
        return _REDUNDANT_FULL_STOP.sub(r"\1", formatted).replace(_SENTENCE_END_MARK, "")

    def to_plain_text(self, text: Text, language: Language) -> str:
        """Translate a text without any markup, for buttons, alerts and files."""
        return html_to_plain_text(self.to_html(text, language))

    def choose_key(self, preferred: str, fallback: str) -> str:
        """Return the key `preferred` if there is such a message, and otherwise `fallback`."""
        if self._bundles[Language.RU].has_message(preferred):  # all languages have the same keys
            return preferred
        return fallback

    def for_language(self, language: Language) -> Callable[..., str]:
        """Return a function `(key, **variables) -> plain text` for web pages and reports."""

        def translate(key: str, **values: object) -> str:
            return self.to_plain_text(Text.of(key, **values), language)

        return translate

    def _format(self, text: Text, language: Language) -> str:
        if not text.values:
            return _format_constant(self._bundles[language], text.key)
        return self.translate_once(text, language, partial(self._format_anew, text, language))

    def _format_anew(self, text: Text, language: Language) -> str:
        """Format a message. Missing and long values pass through Fluent as placeholders."""
        values: dict[str, object] = {}
        long_values: dict[str, str] = {}
        for name, raw_value in text.values.items():
            if raw_value is None:
                values[name] = _placeholder(name)
                continue
            value = _mark_sentence_end(self._format_value(raw_value, language))
            if isinstance(value, str) and len(value) > _MAX_INLINE_VALUE_CHARS:
                long_values[name] = value
                values[name] = _placeholder(name)
            else:
                values[name] = value

        formatted = _format_message(self._bundles[language], text.key, values)
        if _PLACEHOLDER_MARK not in formatted:
            return formatted
        for name, long_value in long_values.items():
            formatted = formatted.replace(_placeholder(name), long_value)
        return self._fill_in_missing_values(formatted, language)

    def _fill_in_missing_values(self, formatted: str, language: Language) -> str:
        """Leave out a missing value that follows a comma; write "not provided" for any other."""

        def describe_missing(match: re.Match[str]) -> str:
            return self._format(Text.of("missing-value", variable=match[1]), language)

        formatted = _PLACEHOLDER_AFTER_COMMA.sub("", formatted)
        return _PLACEHOLDER.sub(describe_missing, formatted)

    def _format_value(self, value: object, language: Language) -> object:  # noqa: C901, PLR0911, PLR0912 - one case per type
        match value:
            case Text():
                return self._format(value, language)
            case str():
                return escape_user_text(value)
            case int():
                return value
            case Decimal():
                return format_exact_number(value, language)
            case Markup():
                return value.html
            case Linkified():
                return html.escape(value.text, quote=False)
            case None:
                return ""
            case Status() | Choice():
                return self._format_value(value.text, language)
            case ByChannel():
                wording = value.chat if self.is_for_chat else value.elsewhere
                return self._format_value(wording, language)
            case ShortDate(day, "d MMMM" | "d MMMM y") if self.today:
                return self._format_date(day, language)
            case ShortTime() if self.is_for_chat:
                return self._format_value(value.at, language)
            case Capitalised():
                line = str(self._format_value(value.text, language))
                return _FIRST_LETTER.sub(lambda match: match[1] + match[2].upper(), line)
            case ShortDate(pattern="d MMMM" | "d MMMM y") if self.has_full_dates:
                return format_long_date(value.day, language)
            case ShortTime() if self.has_full_dates:
                return self.format_datetime(value.at, language)
            case ShortDate():
                return escape_user_text(format_date(value.day, value.pattern, language))
            case TableDate():
                return self._format_value(
                    ShortDate(value.day, TABLE_DATE_PATTERNS[language]), language
                )
            case ShortTime():
                return self._format(self._short_time_text(value, language), language)
            case Deadline(time):
                instant = time.at if isinstance(time, ShortTime) else time
                text = self._format_value(value.words or time, language)
                if value.words and self.has_full_dates:
                    text = f"{text} ({self._zone_label(instant, language)})"
                return f'<tg-time unix="{int(instant.timestamp())}">{text}</tg-time>'
            case LocalTime() if self.has_full_dates:
                zone = self._zone_label(value.starts_at.replace(tzinfo=self._zone), language)
                return f"{value.text} ({zone})"
            case LocalTime():
                return value.text
            case tuple():
                return "\n".join(filter(None, (self._format(line, language) for line in value)))
            case Hours():
                hours = self.format_time_range(value.starts_at, value.ends_at, language)
                return f"{self._format_day(value.starts_at, language)}, {hours}"
            case datetime() if self.has_full_dates or self.is_for_chat:  # without a weekday
                words = self._format_date(value.astimezone(self._zone).date(), language)
                return f"{words}, {self.format_time_range(value, None, language)}"
            case datetime():
                return self.format_datetime(value, language)
            case date():
                return self._format_date(value, language)
        return self._format_value(str(value), language)

    def _format_date(self, day: date, language: Language) -> str:
        if self.today and abs(day.toordinal() - self.today.toordinal()) <= _DAYS_WITHOUT_YEAR:
            return format_date(day, "d MMMM", language)
        return format_long_date(day, language)

    def _short_time_text(self, time: ShortTime, language: Language) -> Text:
        local = time.at.astimezone(self._zone)
        today = time.now.astimezone(self._zone).date()
        pattern = "d MMMM" if local.year == today.year else "d MMMM y"
        day = format_date(local, pattern, language)
        days_ahead = (local.date() - today).days
        return Text.of("short-time", days_ahead=days_ahead, day=day, time=f"{local:%H:%M}")

    def format_datetime(self, instant: datetime, language: Language) -> str:
        """Return «5 июля 2016 г., вторник, 10:00 (НСК)» or "Tuesday 5 July 2016, 10:00 (UTC+6)"."""
        time = self.format_time_range(instant, None, language)
        return f"{self._format_day(instant, language)}, {time}"

    def _format_day(self, instant: datetime, language: Language) -> str:
        local = instant.astimezone(self._zone)
        weekday = format_date(local, "EEEE", locale=language)
        day = self._format_date(local.date(), language)
        if self.is_for_chat:
            return self._format(Text.of("weekday-and-day", weekday=weekday, day=day), language)
        if language is Language.RU:
            return f"{day}, {weekday}"
        return f"{weekday} {day}"

    def format_time_range(
        self, starts_at: datetime, ends_at: datetime | None, language: Language
    ) -> str:
        """Return «10:00–12:30 (НСК)», or only the start unless the end is later on the same day."""
        start = starts_at.astimezone(self._zone)
        times = f"{start:%H:%M}"
        if ends_at is not None:
            end = ends_at.astimezone(zone_at(self._zone, start))
            if start < end and start.date() == end.date():
                times += f"–{end:%H:%M}"
        if self.is_for_chat:
            return times
        return f"{times} ({self._zone_label(start, language)})"

    def _zone_label(self, instant: datetime, language: Language) -> str:
        """Return the zone's abbreviation or, if it has none in letters, its offset from UTC."""
        zone = zone_at(self._zone, instant)
        local = instant.astimezone(zone)
        key = zone_text_key(zone.key)
        if self._bundles[language].has_message(key):
            abbreviation = self._format(Text(key), language)
        else:
            abbreviation = f"{local:%Z}"
        if abbreviation.isalpha():
            return abbreviation
        return format_utc_offset(local)


def zone_text_key(zone_name: str) -> str:
    """Return the key of a zone's optional abbreviation: "zone-europe-moscow" for Europe/Moscow."""
    return "zone-" + zone_name.lower().replace("/", "-")


def format_utc_offset(local: datetime) -> str:
    """Return "UTC+7" or "UTC+5:30"."""
    offset = f"{local:%z}"
    return f"UTC{int(offset[:3]):+}:{offset[3:5]}".removesuffix(":00")


def escape_user_text(text: str) -> str:
    """Return HTML in which nothing can be clicked.

    Any plain string may be a name that an outsider chose, so an invisible character breaks its
    links. A view asks for links with `Linkified` or `contact_text`. Stored names, pages and Word
    files do not have that character.
    """
    return html.escape(disable_links(text), quote=False)


def disable_links(text: str) -> str:
    """Return plain text that looks the same, but has no link, address, mention or command."""
    return _AUTOLINK_POSITION.sub(_WORD_JOINER, text)


def html_to_plain_text(markup: str) -> str:
    return html.unescape(_TAGS.sub("", restore_links(markup)))


def restore_links(text: str) -> str:
    """Remove the invisible characters that stop Telegram from linking URLs in user input."""
    return text.replace(_WORD_JOINER, "")


def _mark_sentence_end(value: object) -> object:
    """Mark a value that ends in punctuation, so that a full stop after it can be dropped."""
    if isinstance(value, str) and value.endswith((".", "!", "?", "…")):
        return value + _SENTENCE_END_MARK
    return value


def _placeholder(name: str) -> str:
    """Return a placeholder that users cannot type: `normalise_text` drops private characters."""
    return f"{_PLACEHOLDER_MARK}{name}{_PLACEHOLDER_MARK}"


def refusal_text(refusal: Refusal) -> Text:
    """Return the message that explains a refusal to the user."""
    return Text(refusal.key, refusal.details)


def format_long_date(day: date, language: Language) -> str:
    """Return «5 июля 2016 г.» or "5 July 2016"."""
    return format_date(day, LONG_DATE_PATTERNS[language], locale=language)


def format_exact_number(number: Decimal, language: Language) -> str:
    """Return «1 250,5» or "1,250.5". Unlike Fluent's own formatting, this never rounds."""
    digits = f"{number:,f}"
    if "." in digits:
        digits = digits.rstrip("0").rstrip(".")
    return digits.translate(_number_symbols(language))


@cache
def _number_symbols(language: Language) -> dict[int, str]:
    return {ord(","): get_group_symbol(language), ord("."): get_decimal_symbol(language)}


@cache
def _default_locales_dir() -> Path:
    """Return the folder inside an installed package, or else that of the source checkout."""
    packaged = Path(__file__).parent.parent / "_locales"
    if packaged.is_dir():
        return packaged
    return Path(__file__).parents[2] / "locales"


def _format_message(bundle: FluentBundle, key: str, values: dict[str, object]) -> str:
    """Format a message, or a record type's own wording of it.

    A message that is given a `$type` can be reworded by an attribute of that type's name. So a
    plug-in needs no case in the core's messages:

        record-name-visit = Visit
            .email-open = Open the visit
    """
    if not bundle.has_message(key):
        raise MissingTextError(key)
    pattern = bundle.get_message(key).value
    type_key = f"record-name-{values.get('type')}"
    if bundle.has_message(type_key):
        pattern = bundle.get_message(type_key).attributes.get(key, pattern)
    if pattern is None:
        raise MissingTextError(key)
    formatted, errors = bundle.format_pattern(pattern, values)
    if errors:
        raise MissingTextError(key, *errors)
    return str(formatted)


@cache
def _format_constant(bundle: FluentBundle, key: str) -> str:
    """Format a message without variables only once. Most texts of a page are such labels."""
    return _format_message(bundle, key, {})


def list_locale_files(locales_dir: Path, language: str) -> list[Path]:
    """Return a language's files in the core's folder, and those of the installed plug-ins."""
    core_files = sorted((locales_dir / language).rglob("*.ftl"))
    return core_files + sorted(PLUGINS_DIR.glob(f"*/locales/{language}/*.ftl"))


def load_messages() -> None:
    """Read the locale files now, and not when the first `Translator` needs them."""
    for language in Language:
        _load_bundle(_default_locales_dir(), language)


@cache
def _load_bundle(locales_dir: Path, language: Language) -> FluentBundle:
    files = list_locale_files(locales_dir, language)
    return LazyBundle(language, "\n".join(path.read_text(encoding="utf-8") for path in files))


def language_from_code(language_code: str | None, default: Language) -> Language:
    """Return the language for a code such as "ru-RU"; `default` if missing or unsupported."""
    code = (language_code or "")[:2].lower()
    try:
        return Language(code)
    except ValueError:
        return default


def match_label(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key in `labels` ({id: label}) whose label or id equals the text, or None.

    Case, extra whitespace and the difference between е and ё are ignored.
    """
    normalised = _normalise_label(text)
    for key, label in labels.items():
        if normalised in {_normalise_label(label), _normalise_label(key)}:
            return key
    return None


def _normalise_label(text: str) -> str:
    return " ".join(fold_case(text).split())
