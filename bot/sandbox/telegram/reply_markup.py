"""Parses and validates `reply_markup` as strictly as Telegram does."""

from __future__ import annotations

from typing import Any

from bot.sandbox.telegram.links import normalise_link
from bot.sandbox.telegram.models import BotApiError, Json, bad_request
from bot.sandbox.telegram.params import Params, require_str

MAX_CALLBACK_DATA_BYTES = 64
MAX_INLINE_BUTTONS = 100
_STYLES = frozenset({"primary", "success", "danger"})
_INLINE_ERROR_PREFIX = "Can't parse inline keyboard button: "


def parse_markup(params: Params) -> list[list[Json]] | None:
    """Return the inline button rows of `reply_markup`, or None; raises BotApiError if invalid."""
    return _parse_inline_keyboard(_read_markup(params).get("inline_keyboard", []))


def _read_markup(params: Params) -> Json:
    value = params.json_value(
        "reply_markup", error_message="Can't parse reply keyboard markup JSON object"
    )
    if value is None:
        return {}
    if not isinstance(value, dict):
        raise bad_request("Object expected as reply markup")
    if value.keys() & {"force_reply", "keyboard", "remove_keyboard"}:
        raise BotApiError(501, "Not Implemented: the fake has only inline keyboards")
    return value


def _parse_rows(value: object, field: str) -> list[list[Any]]:
    if not isinstance(value, list):
        raise bad_request(f'Field "{field}" must be of type Array')
    if not all(isinstance(row, list) for row in value):
        raise bad_request(f'Field "{field}" must be an Array of Arrays')
    return [row for row in value if row]


def _parse_inline_keyboard(value: object) -> list[list[Json]] | None:
    rows = []
    for row in _parse_rows(value, "inline_keyboard"):
        rows.append([_parse_inline_button(button) for button in row])
    if sum(len(row) for row in rows) > MAX_INLINE_BUTTONS:
        raise bad_request("REPLY_MARKUP_TOO_LONG")
    return rows or None


def _parse_inline_button(button: object) -> Json:
    if not isinstance(button, dict):
        raise bad_request(f"{_INLINE_ERROR_PREFIX}Object expected as an inline keyboard button")
    text = require_str(button, "text", error_prefix=_INLINE_ERROR_PREFIX)
    common = {"text": text, **_parse_style(button)}
    if button.get("url"):
        return common | {"url": _parse_button_url(button)}
    if button.get("callback_data"):
        return common | {"callback_data": _parse_callback_data(button)}
    raise _unsupported_button_error(button, text)


def _parse_style(button: Json) -> Json:
    if not button.get("style"):
        return {}
    style = require_str(button, "style", error_prefix=_INLINE_ERROR_PREFIX)
    if style not in _STYLES:
        raise bad_request(f"{_INLINE_ERROR_PREFIX}Invalid button style specified")
    return {"style": style}


def _unsupported_button_error(button: Json, text: str) -> BotApiError:
    unsupported = set(button) - {"text", "url", "callback_data", "style"}
    if unsupported:
        return BotApiError(501, f"Not Implemented: the fake has no buttons with {min(unsupported)}")
    if not text.strip():
        return bad_request("BUTTON_TYPE_INVALID")
    return bad_request(f"{_INLINE_ERROR_PREFIX}Text buttons are unallowed in the inline keyboard")


def _parse_callback_data(button: Json) -> str:
    data = require_str(button, "callback_data", error_prefix=_INLINE_ERROR_PREFIX)
    if len(data.encode()) > MAX_CALLBACK_DATA_BYTES:
        raise bad_request("BUTTON_DATA_INVALID")
    return data


def _parse_button_url(button: Json) -> str:
    url = require_str(button, "url", error_prefix=_INLINE_ERROR_PREFIX)
    normalised = normalise_link(url)
    if normalised is None:
        scheme, has_scheme, _ = url.lower().partition("://")
        is_unknown_scheme = has_scheme and scheme not in {"http", "https", "tg", "ton"}
        reason = "Unsupported URL protocol" if is_unknown_scheme else "Wrong HTTP URL"
        raise bad_request(f"Inline keyboard button URL '{url}' is invalid: {reason}")
    return normalised
