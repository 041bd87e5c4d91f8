"""Detects URLs, email addresses, mentions, hashtags and commands as Telegram does."""

from __future__ import annotations

import re

from babel import Locale

from bot.sandbox.telegram.formatting.entities import sort_entities
from bot.sandbox.telegram.formatting.text import utf16_length
from bot.sandbox.telegram.models import Json

_COUNTRIES = (str(code).lower() for code in Locale("en").territories if str(code).isalpha())
_TOP_LEVEL_DOMAINS = "|".join(
    [*_COUNTRIES, "com", "net", "org", "info", "biz", "app", "dev", "online", "рф"]
)
_PATH = r"[^\s<>\"«»]*[^\s<>\"«».,;:!?)'\]]"
_PATTERNS = {
    "url": re.compile(
        rf"\bhttps?://{_PATH}"
        rf"|(?<![\w@.:/#-])(?:[\w-]+\.)+(?:{_TOP_LEVEL_DOMAINS})(?![\w@-])(?!\.\w)(?::\d+)?(?:/{_PATH})?",
        re.IGNORECASE,
    ),
    "email": re.compile(r"\b[\w.+-]+@[\w-]+(?:\.[\w-]+)*\.[a-zA-Z]{2,}\b", re.ASCII),
    "mention": re.compile(r"(?<![\w@/])@[A-Za-z]\w{3,31}\b", re.ASCII),
    "hashtag": re.compile(r"(?<![\w#])#(?=\w*[^\W\d_])\w+"),
    "bot_command": re.compile(r"(?<![\w/<>])/\w{1,64}(?:@\w{3,32})?\b(?!/)", re.ASCII),
}
_EXCLUSIVE_TYPES = frozenset(
    {*_PATTERNS, "code", "pre", "text_link", "text_mention", "custom_emoji"}
)


def detect_entities(text: str) -> list[Json]:
    """Return entities for the URLs, emails, mentions, hashtags and commands in a text."""
    return add_detected_entities(text, [])


def add_detected_entities(text: str, entities: list[Json]) -> list[Json]:
    """Return `entities` plus those detected outside links, mentions and code, sorted."""
    result = list(entities)
    for kind, pattern in _PATTERNS.items():
        for match in pattern.finditer(text):
            offset, length = utf16_length(text[: match.start()]), utf16_length(match.group())
            if not any(_blocks_detection(entity, offset, length) for entity in result):
                result.append({"type": kind, "offset": offset, "length": length})
    return sort_entities(result)


def _blocks_detection(entity: Json, offset: int, length: int) -> bool:
    begin, end = entity["offset"], entity["offset"] + entity["length"]
    return entity["type"] in _EXCLUSIVE_TYPES and begin < offset + length and offset < end
