"""Keeps an email from greeting or signing twice, when its author has typed that already."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.channels.email.content import Content, Part
from bot.lib.parsing.rich_text import sanitise_html, strip_html
from bot.lib.vocabulary.messages import CLOSING_PATTERN, SALUTATION_PATTERN

_SALUTATION = re.compile(rf"\s*(?:{SALUTATION_PATTERN})(?:[,.!:\n]|\Z)", re.IGNORECASE)
_CLOSING = re.compile(
    rf"(?:\n|(?<=[.!?]) )(?:<\w+>)*(?:{CLOSING_PATTERN})(?:[,.!<\n]|\Z)", re.IGNORECASE
)
_MAX_SIGNATURE_LINES = 7
"""More lines after "Kind regards" are more of the text, which stays in its place."""


def find_courtesies(content: Content, *, position: int) -> Content:
    """Note a greeting in the covering text, and take its signature out, to stand at the end.

    `position` is that of the covering text among the parts. An email that is sent again has an
    explanation before it.
    """
    parts = list(content.parts)
    if position >= len(parts) or parts[position].kind != "paragraph":
        return content
    html = parts[position].html
    content = replace(content, has_greeting=bool(_SALUTATION.match(strip_html(html))))

    closing = _CLOSING.search(html)
    if closing is None:
        return content
    signature = html[closing.start() :].strip()
    if len(signature.splitlines()) > _MAX_SIGNATURE_LINES:
        return content
    parts[position] = Part("paragraph", sanitise_html(html[: closing.start()].rstrip()))
    return replace(content, parts=tuple(parts), signature=signature)
