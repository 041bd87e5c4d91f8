"""Turns a text sent by the bot into plain text and message entities."""

from __future__ import annotations

from collections.abc import Callable

from bot.sandbox.telegram.formatting.autodetect import add_detected_entities
from bot.sandbox.telegram.formatting.entities import sort_entities
from bot.sandbox.telegram.formatting.html_parser import parse_html
from bot.sandbox.telegram.formatting.links import normalise_link
from bot.sandbox.telegram.formatting.merging import (
    SPLITTABLE,
    merge_entities,
    normalise_formatted_text,
)
from bot.sandbox.telegram.formatting.text import utf16_length
from bot.sandbox.telegram.models import BotApiError, Json, bad_request
from bot.sandbox.telegram.params import require_int, require_str

MAX_ENTITIES = 100
_ERROR_PREFIX = "Can't parse MessageEntity: "
_AUTODETECTED_TYPES = frozenset(
    {"mention", "hashtag", "cashtag", "bot_command", "url", "email", "phone_number"}
)


def parse_formatted_text(text: str, *, mode: str, raw_entities: object) -> tuple[str, list[Json]]:
    """Return (plain text, up to 100 entities), including auto-detected ones.

    `mode` is the call's `parse_mode`; `raw_entities` is used only if it is empty.

    Raises:
        BotApiError: If the markup is invalid or the mode is neither HTML nor empty.
    """
    if mode.lower() == "html":
        text, entities = parse_html(text)
    elif mode.lower() in {"markdown", "markdownv2"}:
        raise BotApiError(501, f"Not Implemented: the fake does not support parse mode {mode}")
    elif mode:
        raise bad_request("Unsupported parse_mode")
    else:
        entities = _parse_entities(raw_entities, text)
    text, entities = normalise_formatted_text(text, entities)
    return text, merge_entities(add_detected_entities(text, entities))[:MAX_ENTITIES]


def _parse_entities(entities: object, text: str) -> list[Json]:
    if not isinstance(entities, list):
        return []
    parsed = [entity for source in entities for entity in _parse_entity(source)]
    for entity in parsed:
        _check_bounds(entity, utf16_length(text))
    return sort_entities(parsed)


def _parse_entity(source: object) -> list[Json]:
    """Return [entity], or [] for the types that Telegram detects itself."""
    if not isinstance(source, dict):
        raise bad_request(f"{_ERROR_PREFIX}Expected an Object")
    kind = require_str(source, "type", error_prefix=_ERROR_PREFIX)
    span = {
        name: require_int(source, name, error_prefix=_ERROR_PREFIX) for name in ("offset", "length")
    }
    if kind in _AUTODETECTED_TYPES:
        return []
    if kind not in _DETAIL_PARSERS:
        raise bad_request(f"{_ERROR_PREFIX}Unsupported type specified")
    return [{"type": kind, **span, **_DETAIL_PARSERS[kind](source)}]


def _no_details(_: Json) -> Json:
    return {}


def _parse_language(source: Json) -> Json:
    return {"language": require_str(source, "language")} if source.get("language") else {}


def _parse_url(source: Json) -> Json:
    url = require_str(source, "url", error_prefix=_ERROR_PREFIX)
    normalised = normalise_link(url)
    if normalised is None:
        raise bad_request(f"Entity URL '{url}' is invalid: Wrong HTTP URL")
    return {"url": normalised}


def _parse_user(source: Json) -> Json:
    user = source.get("user")
    if not isinstance(user, dict):
        raise bad_request(f'{_ERROR_PREFIX}Can\'t find field "user"')
    return {"user_id": require_int(user, "id", error_prefix=_ERROR_PREFIX)}


_DETAIL_PARSERS: dict[str, Callable[[Json], Json]] = {
    **dict.fromkeys((*SPLITTABLE, "blockquote", "expandable_blockquote", "code"), _no_details),
    "pre": _parse_language,
    "text_link": _parse_url,
    "text_mention": _parse_user,
}


def _check_bounds(entity: Json, end: int) -> None:
    offset, length = entity["offset"], entity["length"]
    if offset < 0 or length < 0:
        raise bad_request(f"Receive an entity with incorrect offset {offset}")
    if offset + length > end:
        detail = f"ends after the end of the text at UTF-16 offset {end}"
        raise bad_request(f"Entity beginning at UTF-16 offset {offset} {detail}")
