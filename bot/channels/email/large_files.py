"""Keeps the large files of an email away from the MIME parser, which needs ten times their size.

The parser gets a placeholder, such as "@3f…-1200-27000000", for each long block of base64. The
numbers say where that block lies in the email. It leaves the child process in place of the file.
"""

from __future__ import annotations

import re
from binascii import a2b_base64
from functools import cached_property
from hashlib import sha256

MIN_BLOCK_BYTES = 64 * 1024
_BLOCK = re.compile(rb"\n\r?\n(?=[A-Za-z0-9+/]{60})([A-Za-z0-9+/\r\n]+={0,2})")


class LargeFiles:
    """The long blocks of base64 in one email."""

    def __init__(self, content: bytes) -> None:
        self._content = content

    @cached_property
    def _mark(self) -> str:
        """No email can contain its own hash, so none can imitate a placeholder.

        It has no colon, which would make it a header at the start of an attached email.
        """
        return f"@{sha256(self._content).hexdigest()}-"

    def cut_out(self) -> bytes:
        """Return the email with placeholders. A damaged block is left to the parser."""
        content = self._content
        pieces = []
        position = 0
        for block in _BLOCK.finditer(content):
            start, end = block.span(1)
            while content[end - 1] in b"\r\n":
                end -= 1
            line_ends = content.count(b"\r", start, end) + content.count(b"\n", start, end)
            if end - start >= MIN_BLOCK_BYTES and (end - start - line_ends) % 4 == 0:
                pieces += [content[position:start], f"{self._mark}{start}-{end}".encode()]
                position = end
        return b"".join([*pieces, content[position:]])

    def is_placeholder(self, text: str) -> bool:
        return re.fullmatch(rf"{self._mark}\d+-\d+\s*", text) is not None

    def put_back(self, text: str) -> str:
        """Return a text with the blocks in place of their placeholders."""
        return re.sub(rf"{self._mark}\d+-\d+", lambda found: self._read_text(found[0]), text)

    def decode(self, placeholder: str) -> bytes:
        return a2b_base64(self._view(placeholder))

    def _read_text(self, placeholder: str) -> str:
        return str(self._view(placeholder), "ascii")

    def _view(self, placeholder: str) -> memoryview:
        _mark, start, end = placeholder.split("-")
        return memoryview(self._content)[int(start) : int(end)]
