"""Splits a formatted text that is too long for one chat message."""

from __future__ import annotations

import html
import re
from collections.abc import Sequence

from bot.lib.parsing.rich_text import fits_in_message, strip_html
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, utf16_length

_QUOTATION = re.compile(r"(<blockquote[^>]*>)((?:(?!</blockquote>).)*)</blockquote>", re.DOTALL)
_SAFE_CHUNK_CHARS = MAX_MESSAGE_UTF16_UNITS // 2  # a character is one or two UTF-16 units


def split_html(text: str, separators: Sequence[str] = ("\n\n", "\n", " ")) -> list[str]:
    """Split HTML into chunks within Telegram's limits of length and formatting.

    It is split between paragraphs, or else between lines or words, but never inside an element.
    A quotation that is too long becomes several. Any other such element loses its formatting.
    """
    if fits_in_message(text):
        return [text]
    if quotation := _QUOTATION.fullmatch(text):
        opening_tag, content = quotation.groups()
        return [f"{opening_tag}{chunk}</blockquote>" for chunk in split_html(content)]
    if not separators:
        return _cut_up(text)
    separator, *finer_separators = separators
    chunks: list[str] = []
    for piece in _split_between_elements(text, separator):
        if chunks and fits_in_message(chunks[-1] + separator + piece):
            chunks[-1] += separator + piece
        elif piece.strip():
            chunks.extend(split_html(piece, finer_separators))
    return chunks


def _split_between_elements(text: str, separator: str) -> list[str]:
    pieces: list[str] = []
    open_elements = 0
    for piece in text.split(separator):
        if open_elements:
            pieces[-1] += separator + piece
        else:
            pieces.append(piece)
        closing_tags = piece.count("</")
        opening_tags = piece.count("<") - closing_tags
        open_elements += opening_tags - closing_tags
    return pieces


def _cut_up(text: str) -> list[str]:
    plain = strip_html(text)
    if utf16_length(plain) <= MAX_MESSAGE_UTF16_UNITS:
        return [text]  # Telegram keeps more of its formatting than cutting would
    wide_chars = utf16_length(plain) - len(plain)
    size = max(MAX_MESSAGE_UTF16_UNITS - wide_chars, _SAFE_CHUNK_CHARS)
    return [
        html.escape(plain[start : start + size], quote=False)
        for start in range(0, len(plain), size)
    ]
