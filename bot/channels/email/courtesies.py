"""Keeps an email from greeting or signing twice, when its author has typed that already."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.channels.email.content import Content
from bot.lib.parsing.rich_text import sanitise_html, strip_html
from bot.lib.vocabulary.messages import CLOSING_PATTERN, SALUTATION_PATTERN

_SALUTATION = re.compile(rf"\s*(?:{SALUTATION_PATTERN})(?:[,.!:\n]|\Z)", re.IGNORECASE)
_CLOSING = re.compile(
    rf"(?:\n|(?<=[.!?]) )(?:<\w+>)*(?:{CLOSING_PATTERN})(?:[,.!<\n]|\Z)", re.IGNORECASE
)
_MAX_SIGNATURE_LINES = 7
"""More lines after "Kind regards" are more of the text, which stays in its place."""


def find_courtesies(content: Content) -> Content:
    """Note a greeting in the covering text, and take its signature out, to stand at the end."""
    if not content.parts or content.parts[0].kind != "paragraph":
        return content
    covering_text, *other_parts = content.parts
    html = covering_text.html
    content = replace(content, has_greeting=bool(_SALUTATION.match(strip_html(html))))

    closing = _CLOSING.search(html)
    if closing is None:
        return content
    signature = html[closing.start() :].strip()
    if len(signature.splitlines()) > _MAX_SIGNATURE_LINES:
        return content
    covering_text = replace(covering_text, html=sanitise_html(html[: closing.start()].rstrip()))
    return replace(content, parts=(covering_text, *other_parts), signature=signature)
