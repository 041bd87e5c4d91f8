"""Reads a rich message as ordinary formatted text.

Telegram's clients send one when somebody pastes text from a web page, a list or a table. It has
blocks instead of `text`. The library does not know it yet, so this module reads the raw JSON. A
block or style of an unknown type gives its text, and a malformed one is left out.

Source: Bot API 10.1, "RichMessage", "RichBlock" and "RichText".
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from html import escape
from typing import Any

from bot.lib.parsing.rich_text import sanitise_html
from bot.lib.parsing.text import join_filled

Json = dict[str, Any]

MAX_DEPTH = 40
"""The deepest nesting that is read. It is far more than Telegram allows."""
MAX_COLUMN_SPAN = 20
_INDENT = "  "
_TAGS_BY_STYLE = {
    "bold": "b",
    "italic": "i",
    "underline": "u",
    "strikethrough": "s",
    "code": "code",
    "spoiler": "tg-spoiler",
}
_TEXT_FIELDS = ("title", "summary", "text", "alternative_text", "expression", "button", "buttons")
_NUMBER = re.compile(r"\w+")


def to_html(rich_message: object) -> str:
    """Return Telegram HTML with a line for each paragraph, list item and table row.

    List items keep their numbers, and cells are separated by tabs, as when a spreadsheet is pasted.
    """
    lines = _read_blocks(_as_object(rich_message).get("blocks"), depth=0)
    return sanitise_html("\n".join(lines)).strip(" \n")


def list_media(value: object, depth: int = 0) -> Iterator[Json]:
    """Yield the blocks of a rich message that may hold a file, in order."""
    if depth > MAX_DEPTH:
        return
    block = _as_object(value)
    if block.get("type") in ("photo", "video", "animation", "audio", "voice_note", "document"):
        yield block
    for child in [*_as_list(block.get("blocks")), *_as_list(block.get("items"))]:
        yield from list_media(child, depth + 1)


def _read_blocks(blocks: object, depth: int) -> list[str]:
    lines: list[str] = []
    if depth > MAX_DEPTH:
        return lines
    for block in _as_list(blocks):
        lines += _read_block(_as_object(block), depth + 1)
    return lines


def _read_block(block: Json, depth: int) -> list[str]:
    """Read a block by the fields that it has, so that a new type needs no code."""
    if block.get("type") == "expandable_blockquote" and block.get("blocks"):
        block = block | {"text": None}  # it repeats the only paragraph (Bot API 10.5)
    text = _read_text(block, depth)
    if text and block.get("type") == "heading":
        text = f"<b>{text}</b>"
    lines = [text]
    lines += _read_blocks(block.get("blocks"), depth)
    for item in _as_list(block.get("items")):
        lines += _read_list_item(_as_object(item), depth)
    lines += _read_table(block.get("cells"), depth)
    location = _as_object(block.get("location"))
    if location:
        lines.append(escape(f"{location.get('latitude')}, {location.get('longitude')}"))
    caption = block.get("caption")
    lines.append(_read_text(caption, depth))
    lines.append(_read_text(_as_object(caption).get("credit"), depth))
    lines.append(_read_text(block.get("credit"), depth))
    return [line for line in lines if line.strip()]


def _read_list_item(item: Json, depth: int) -> list[str]:
    lines = _read_block(item, depth)
    if not lines:
        return []
    label = str(item.get("label") or item.get("value") or "•").strip()
    if _NUMBER.fullmatch(label):
        label += "."
    if item.get("is_checked"):
        label += " ✓"
    first_line = f"{escape(label, quote=False)} {lines[0]}"
    return [first_line, *(_INDENT + line for line in lines[1:])]


def _read_table(rows: object, depth: int) -> list[str]:
    """Return a line for each row. Merged cells leave empty ones, so that the columns line up."""
    lines = []
    last_merged_rows: dict[int, int] = {}  # by column
    for row_number, row in enumerate(_as_list(rows)):
        texts: list[str] = []
        for value in _as_list(row):
            cell = _as_object(value)
            while last_merged_rows.get(len(texts), -1) >= row_number:
                texts.append("")
            text = " ".join(_read_text(value, depth).split())
            for _ in range(min(_read_span(cell, "colspan"), MAX_COLUMN_SPAN)):
                last_merged_rows[len(texts)] = row_number + _read_span(cell, "rowspan") - 1
                texts.append(text)
                text = ""
        while last_merged_rows.get(len(texts), -1) >= row_number:
            texts.append("")
        lines.append("\t".join(texts))
    return lines


def _read_span(cell: Json, name: str) -> int:
    span = cell.get(name)
    if isinstance(span, int) and span > 1:
        return span
    return 1


def _read_text(value: object, depth: int) -> str:
    """Return the HTML of a string, of a list of texts, or of a style around a text."""
    if isinstance(value, str):
        return escape(value.encode(errors="replace").decode(), quote=False)
    if depth > MAX_DEPTH:
        return ""
    if isinstance(value, list):
        return "".join(_read_text(part, depth + 1) for part in value)
    node = _as_object(value)
    parts = [_read_text(node[name], depth + 1) for name in _TEXT_FIELDS if name in node]
    text = join_filled(" ", parts)
    url = node.get("url")
    if text and isinstance(url, str) and url.isprintable():
        return f'<a href="{escape(url)}">{text}</a>'
    tag = _TAGS_BY_STYLE.get(str(node.get("type")))
    if text and tag:
        return f"<{tag}>{text}</{tag}>"
    return text


def _as_object(value: object) -> Json:
    return value if isinstance(value, dict) else {}


def _as_list(value: object) -> list[object]:
    return value if isinstance(value, list) else []
