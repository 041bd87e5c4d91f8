"""Splits an incoming email into its MIME parts, within limits."""

from __future__ import annotations

from collections.abc import Iterator
from email import message_from_bytes
from email.message import Message
from functools import partial
from itertools import count
from typing import Any, cast

from bot.channels.email import decoding
from bot.channels.email.large_files import LargeFiles
from bot.lib.limited_process import LimitExceededError

MAX_PARTS = 200
"""The most MIME parts in an email. It limits nesting too, since every level is a part."""

MAX_HEADER_CHARS = 4000


class _Part(Message):
    """A part that applies the limits while the parser fills it."""

    def __init__(self, numbers: Iterator[int], large_files: LargeFiles) -> None:
        super().__init__()
        self._numbers = numbers
        self._large_files = large_files
        self.placeholder = ""
        """That of the large file which is this part's whole content."""

    def attach(self, payload: Message | str) -> None:
        if next(self._numbers) > MAX_PARTS:
            raise LimitExceededError
        super().attach(payload)

    def set_raw(self, name: str, value: str) -> None:
        # Other headers are only shortened: long lists of recipients or references are normal.
        is_decisive = name.lower().startswith(("content-", "from", "authentication-"))
        if is_decisive and len(value) > MAX_HEADER_CHARS:
            raise LimitExceededError
        super().set_raw(name, value[:MAX_HEADER_CHARS])

    def set_payload(self, payload: Any, charset: Any = None) -> None:  # noqa: ANN401
        if not isinstance(payload, str):
            super().set_payload(payload, charset)
        elif _is_base64(self) and self._large_files.is_placeholder(payload):
            self.placeholder = payload.strip()
            super().set_payload("", charset)
        else:
            super().set_payload(self._large_files.put_back(payload), charset)

    def get_payload(self, i: Any = None, decode: Any = False) -> Any:  # noqa: ANN401, FBT002
        if decode and self.placeholder:
            return self._large_files.decode(self.placeholder)
        return super().get_payload(i, decode)


def parse_mime(content: bytes) -> Message:
    """Split an email into its parts, applying the limits before any header is interpreted."""
    large_files = LargeFiles(content)
    make_part = partial(_Part, count(1), large_files)
    message = message_from_bytes(large_files.cut_out(), make_part)
    for part in message.walk():
        # RFC 2046, 5.2.1 forbids encoding an attached email, but some programs do. Its codes and
        # links would pass unseen, as one block of base64.
        if _is_base64(part) and part.get_content_type() == "message/rfc822" and part.is_multipart():
            [encoded] = cast("list[Message]", part.get_payload())
            if not encoded.keys():
                encoded["Content-Transfer-Encoding"] = "base64"
                part.set_payload([message_from_bytes(decoding.read_bytes(encoded), make_part)])
    return message


def get_placeholder(part: Message) -> str:
    """Return what stands for a part of `parse_mime` that is a large file; otherwise ""."""
    return cast("_Part", part).placeholder


def _is_base64(part: Message) -> bool:
    return decoding.read_header(part, "Content-Transfer-Encoding").lower() == "base64"
