"""A Fluent bundle that parses each message when it is first used.

Parsing all messages takes seconds, and a process uses few of them. Their syntax is checked by
`tests/lint/test_locales.py`.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from fluent.runtime import FluentBundle
from fluent.syntax import FluentParser, ast

if TYPE_CHECKING:
    from fluent.runtime.resolver import Message

_KEY = r"-?[a-zA-Z][\w-]*"
_ENTRY = re.compile(rf"^({_KEY}) *= *(.*(?:\n+[ {{}}\[*.].*)*)", re.MULTILINE)
"""Matches a message or a term. Its further lines are indented, or begin with Fluent's own signs."""

_REFERENCE = re.compile(rf"[{{(]\s*({_KEY})")
"""Matches a reference such as `{ other-message }`, and some words that only look like one."""


class LazyBundle(FluentBundle):
    """The messages of one language. Threads may share it: at worst, two parse the same message."""

    def __init__(self, language: str, source: str) -> None:
        super().__init__([language], use_isolating=False)
        self._texts: dict[str, str] = dict(_ENTRY.findall(source))

    def has_message(self, message_id: str) -> bool:
        return message_id in self._texts

    def get_message(self, message_id: str) -> Message:
        if not super().has_message(message_id):
            self._parse(message_id, referrers=frozenset())
        return super().get_message(message_id)

    def _parse(self, key: str, referrers: frozenset[str]) -> None:
        """Add an entry after those that it refers to, so that no thread finds it without them."""
        text = self._texts[key]
        referrers |= {key}
        references = self._texts.keys() & _REFERENCE.findall(text)
        for reference in references - referrers:
            self._parse(reference, referrers)
        self.add_resource(_parse_entry(key, text))


def _parse_entry(key: str, text: str) -> ast.Resource:
    """Parse a message or a term. Most are one line of plain text, which needs no parser."""
    if "{" in text or "\n" in text or key.startswith("-"):
        return FluentParser(with_spans=False).parse(f"{key} = {text}")
    pattern = ast.Pattern([ast.TextElement(text.rstrip(" "))])
    return ast.Resource([ast.Message(ast.Identifier(key), pattern)])
