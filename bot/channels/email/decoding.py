"""Decodes the headers and the content of an incoming email, even if its charset is wrong."""

from __future__ import annotations

import re
from contextlib import suppress
from email.errors import HeaderParseError
from email.header import decode_header
from email.message import Message
from typing import cast

from bot.lib.charsets import decode_text

_LIKELY_CHARSETS = ("cp1251", "koi8_r", "cp1252")


def read_header(part: Message, name: str) -> str:
    """Return the first header with this name, decoded and on one line; "" if there is none."""
    try:
        chunks = decode_header(part.get(name, ""))
    except HeaderParseError:
        chunks = [(str(part[name]), None)]
    header = ""
    for data, charset in chunks:
        if isinstance(data, str):
            header += data
        else:
            header += decode_bytes(data, charset)
    return " ".join(header.split())


def read_bytes(part: Message) -> bytes:
    """Return the content without its transfer encoding; b"" for a container."""
    return cast("bytes | None", part.get_payload(decode=True)) or b""


def decode_part(part: Message) -> str:
    """Return the content as text, in the likeliest charset if the declared one fails."""
    return decode_bytes(read_bytes(part), part.get_content_charset()).replace("\r\n", "\n")


def decode_bytes(content: bytes, charset: str | None) -> str:
    if charset in {"iso-8859-1", "windows-1252"} and re.search(rb"[\xc0-\xff]{4}", content):
        charset = None  # a program's default: no Western word has four accented letters in a row
    with suppress(LookupError, ValueError):
        return content.decode(charset or "utf-8")
    return decode_text(content, _LIKELY_CHARSETS)
