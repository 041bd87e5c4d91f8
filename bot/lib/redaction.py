"""Hides whatever looks like a token or a code in a text that goes to the log."""

from __future__ import annotations

import re

from bot.lib.credentials import TOKEN_PREFIX

REDACTED = "[hidden]"
BOT_TOKEN_PATTERN = re.compile(r"(?<!\d)\d{6,}(?::|%3[Aa])[A-Za-z0-9_-]{30,}")

_SLASH = "(?:/|%2F)"
_AFTER_PREFIX = re.compile(
    rf"({TOKEN_PREFIX}"
    rf"|{_SLASH}projector{_SLASH}"  # a link that shows a hall
    r"|startgroup(?:=|%3D)|/start@\w+ )"  # a group's code, in a link and in a command
    r"[\w.~-]+",
    re.IGNORECASE,
)
_SIGNED = re.compile(r"(\.key|\d-\d{9,11}-)[0-9a-f]{16,}", re.IGNORECASE)
"""Matches the signature of an emailed link, or of a group's code."""
_WORD_START = r"(?:(?<![\w\\-])|(?<=\\n))"  # in JSON, a line break is written as \n
_RANDOM = re.compile(rf"{_WORD_START}(?:[\w-]{{43}}|[\w-]{{32}}|[\w-]{{22}})(?![\w-])", re.ASCII)
"""Matches what `secrets.token_urlsafe` makes of 32, 24 and 16 bytes, and names of those lengths."""
_CAMEL_CASE = re.compile(r"_?[A-Za-z][a-z]{2,}(?:[A-Z][a-z]{2,})*")
"""Matches the name of a class or of a Bot API method, such as "editMessageReplyMarkup"."""
_ERROR_CODE = re.compile(r"[A-Z][a-z]+\d*(?:_(?:[a-z]+\d*|\d+))+")
"""Matches Telegram's reason for a refusal as the library spells it: "User_banned_in_channel"."""
_SIGN_IN_CODE = re.compile(rf'{_WORD_START}(?<!id=)(?<!": )(?<![./])\d{{8}}(?![\w-]|\.\w)')
"""Matches eight digits, unless they are an id, a number in JSON or a part of a file's name."""


def redact_tokens(text: str) -> str:
    """Return the text without bot tokens, the secrets of links, invitations and sign-in codes.

    They are recognised by their shape, since most of them are stored only as hashes.
    """
    text = BOT_TOKEN_PATTERN.sub(REDACTED, text)
    text = _AFTER_PREFIX.sub(rf"\1{REDACTED}", text)
    text = _SIGNED.sub(rf"\1{REDACTED}", text)
    text = _RANDOM.sub(_redact_unless_name, text)
    return _SIGN_IN_CODE.sub(REDACTED, text)


def _redact_unless_name(match: re.Match[str]) -> str:
    word = match[0]
    is_in_one_case = word in {word.lower(), word.upper()}
    if is_in_one_case or _CAMEL_CASE.fullmatch(word) or _ERROR_CODE.fullmatch(word):
        return word
    return REDACTED
