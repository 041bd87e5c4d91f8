"""Text parsing by TDLib, Telegram's own library, to compare the fake Telegram with."""

from __future__ import annotations

import json
from typing import Any

import tdjson

Entity = dict[str, Any]

_ENTITY_TYPES = {
    "Bold": "bold",
    "Italic": "italic",
    "Underline": "underline",
    "Strikethrough": "strikethrough",
    "Spoiler": "spoiler",
    "Code": "code",
    "Pre": "pre",
    "PreCode": "pre",
    "TextUrl": "text_link",
    "MentionName": "text_mention",
    "CustomEmoji": "custom_emoji",
    "BlockQuote": "blockquote",
    "ExpandableBlockQuote": "expandable_blockquote",
    "Url": "url",
    "EmailAddress": "email",
    "Mention": "mention",
    "Hashtag": "hashtag",
    "BotCommand": "bot_command",
}


def td_execute(request: dict[str, Any]) -> dict[str, Any]:
    response = tdjson.td_execute(json.dumps(request).encode())
    return json.loads(response)


td_execute({"@type": "setLogVerbosityLevel", "new_verbosity_level": 0})


def tdlib_parse_html(source: str) -> tuple[str, list[Entity]] | str:
    """Return (text, entities), or the error description that the Bot API would give."""
    return _to_bot_api_result(_parse(source))


def tdlib_normalise_html(source: str) -> tuple[str, list[Entity]] | str:
    """Like `tdlib_parse_html`, but clean the text and merge entities. Does not trim."""
    parsed = _parse(source)
    if parsed["@type"] == "error":
        return _to_bot_api_result(parsed)
    return _to_bot_api_result(td_execute({"@type": "parseMarkdown", "text": parsed}))


def tdlib_detect_entities(text: str) -> list[Entity]:
    """Return the commands, links and addresses that Telegram detects in plain text."""
    return [
        _to_bot_api_entity(e)
        for e in td_execute({"@type": "getTextEntities", "text": text})["entities"]
    ]


def _parse(source: str) -> dict[str, Any]:
    mode = {"@type": "textParseModeHTML"}
    return td_execute({"@type": "parseTextEntities", "text": source, "parse_mode": mode})


def _to_bot_api_result(response: dict[str, Any]) -> tuple[str, list[Entity]] | str:
    if response["@type"] == "error":
        message = response["message"]
        return f"Bad Request: {message[0].lower()}{message[1:]}"
    return response["text"], [_to_bot_api_entity(entity) for entity in response["entities"]]


def _to_bot_api_entity(entity: dict[str, Any]) -> Entity:
    kind = dict(entity["type"])
    name = kind.pop("@type").removeprefix("textEntityType")
    return {
        "type": _ENTITY_TYPES.get(name, name),
        "offset": entity["offset"],
        "length": entity["length"],
        **kind,
    }
