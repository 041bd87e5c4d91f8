"""A Fluent bundle that parses each message when it is first used.

Parsing all messages takes seconds, and a process uses few of them. Their syntax is checked by
`tests/lint/test_locales.py`.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from fluent.runtime import FluentBundle, FluentResource

if TYPE_CHECKING:
    from fluent.runtime.resolver import Message

_KEY = r"-?[a-zA-Z][\w-]*"
_ENTRY_START = re.compile(rf"^({_KEY}) *=", re.MULTILINE)
"""Matches the start of a message or a term. Further lines of its text must be indented."""

_REFERENCE = re.compile(rf"[{{(]\s*({_KEY})")
"""Matches a reference such as `{ other-message }`, and some words that only look like one."""


class LazyBundle(FluentBundle):
    """The messages of one language. Threads may share it: at worst, two parse the same message."""

    def __init__(self, language: str, source: str) -> None:
        super().__init__([language], use_isolating=False)
        _, *keys_and_texts = _ENTRY_START.split(source)
        self._texts = dict(zip(keys_and_texts[::2], keys_and_texts[1::2], strict=True))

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
        self.add_resource(FluentResource(f"{key} ={text}"))
