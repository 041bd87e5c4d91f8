"""Joins the parts of an incoming email into one plain text without dropping any words."""

from __future__ import annotations

import re
from email.message import Message
from typing import cast

from bot.channels.email.calendar_replies import calendar_comment
from bot.channels.email.decoding import decode_part, read_header
from bot.channels.email.html_text import html_to_text
from bot.lib.parsing.text import join_filled

_WORD = re.compile(r"[^\W_]{2,}|~~|\|(?: \|)?")
"""A word, or the mark of struck text or of a table cell, which a plain alternative often lacks."""


def read_text(part: Message) -> str:
    """Return the text of an email, including attached emails and calendar comments."""
    if part.get_content_type() == "text/calendar":
        return calendar_comment(part)
    if is_text(part):
        text = decode_part(part)
        if part.get_content_subtype() == "html":
            return html_to_text(text)
        return _mark_columns(text)
    children = cast("list[Message]", part.get_payload()) if part.is_multipart() else []
    texts = [read_text(child).strip() for child in children]
    if part.get_content_subtype() == "alternative":
        return _merge_alternatives(texts)
    if children and part.get_content_type() == "message/rfc822":
        attached_email = children[0]
        texts = [
            read_header(attached_email, "From"),
            read_header(attached_email, "Subject"),
            *texts,
        ]
    return join_filled("\n\n", texts)


def _mark_columns(text: str) -> str:
    """Write each tab as "|", as between the cells of an HTML table, unless tabs only indent."""
    has_columns = re.search(r"\S ?\t", text)
    if not has_columns:
        return text

    def to_separators(tabs: re.Match[str]) -> str:
        return " |" * len(tabs[0]) + " "

    return re.sub(r"\t+", to_separators, text)


def is_text(part: Message) -> bool:
    """Return whether a part is body text. A multipart with broken boundaries counts as text."""
    is_readable = part.get_content_type().startswith(("text/plain", "text/html", "multipart/"))
    return is_readable and not part.is_multipart() and not part.get_filename()


def _merge_alternatives(versions: list[str]) -> str:
    """Return the first version with all the words, else the last plus the lines that it lacks."""
    merged = ""
    for version in reversed(versions):
        known_words = _words(merged)
        if version and known_words <= _words(version):
            merged = version
        else:
            missing = [line for line in version.splitlines() if _words(line) - known_words]
            merged = "\n".join([merged, *missing])
    return merged


def _words(text: str) -> set[str]:
    return set(_WORD.findall(text.lower()))
