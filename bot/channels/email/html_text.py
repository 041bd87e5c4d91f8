"""Converts the HTML of an incoming email to plain text."""

from __future__ import annotations

import re
from collections.abc import Iterator
from html.parser import HTMLParser
from itertools import count, repeat

_HIDDEN_TAGS = frozenset({"style", "script", "title"})
_STRUCK_TAGS = frozenset({"s", "del", "strike"})
_BLOCK_TAG = re.compile(r"p|div|br|hr|li|d[dt]|tr|table|pre|blockquote|h\d")
_CELL_START = "\x1e"
"""A control character that `_HtmlConverter` puts before each table cell, for `_format_row`."""
_BREAK_IN_CELL = "\x1f"
"""The same for a line break inside a cell."""


def html_to_text(markup: str) -> str:
    """Convert HTML to text: links as "label (URL)", "|" between cells, ">" before quotations.

    Struck text is put between "~~", and ordered lists are numbered.
    """
    converter = _HtmlConverter()
    converter.feed(markup.replace("<![", "<!"))  # HTMLParser raises on an unknown marked section
    converter.close()
    lines = []
    for row in "".join(converter.chunks).split("\n"):
        for line in _format_row(row).split("\n"):
            has_content = re.search(r"[^\s>|]", line)
            if has_content:
                lines.append(" ".join(line.split()))
    return "\n".join(lines)


def _format_row(line: str) -> str:
    """Keep a table row on one line, empty cells included. A single cell is only page layout."""
    prefix, *cells = line.split(_CELL_START)
    if len(cells) > 1:
        line_break = " / "
    elif prefix.startswith(">"):
        line_break = "\n> "
    else:
        line_break = "\n"
    texts = []
    for cell in cells:
        cell_lines = [text for text in cell.split(_BREAK_IN_CELL) if text.strip()]
        texts.append(line_break.join(cell_lines))
    return f"{prefix} {' | '.join(texts)}"


class _HtmlConverter(HTMLParser):
    """Collects the text of an HTML document in `chunks`, with marks for its structure."""

    def __init__(self) -> None:
        super().__init__()
        self.chunks: list[str] = []
        self._open_tag = ""
        self._url = ""
        self._quote_depth = 0
        self._is_in_cell = False
        self._list_markers: list[Iterator[str]] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._open_tag = tag
        if tag == "blockquote":
            self._quote_depth += 1
        self._mark_boundary(tag)
        if tag == "a":
            self._url = (dict(attrs).get("href") or "").removeprefix("mailto:")
        elif tag in {"td", "th"}:
            self.chunks.append(_CELL_START)
            self._is_in_cell = True
        elif tag == "ol":
            start = re.match(r"\d{1,9}", dict(attrs).get("start") or "")
            first_number = int(start[0]) if start else 1
            self._list_markers.append(f"{number}. " for number in count(first_number))
        elif tag == "ul":
            self._list_markers.append(repeat(""))
        elif tag == "li" and self._list_markers:
            self.chunks.append(next(self._list_markers[-1]))

    def handle_endtag(self, tag: str) -> None:
        self._open_tag = ""
        if tag == "blockquote":
            self._quote_depth -= 1
        self._mark_boundary(tag)
        if tag == "a" and self._url:
            self.chunks.append(f" ({self._url})")
            self._url = ""
        elif tag in {"ol", "ul"} and self._list_markers:
            self._list_markers.pop()

    def handle_data(self, data: str) -> None:
        if data.strip() == self._url:  # the label is the address itself, so do not repeat it
            self._url = ""
        if self._open_tag == "pre":
            self.chunks.append(data)
        elif self._open_tag not in _HIDDEN_TAGS:
            self.chunks.append(data.replace("\n", " "))

    def _mark_boundary(self, tag: str) -> None:
        if tag in {"tr", "table", "blockquote", "pre"}:
            self._is_in_cell = False
        if _BLOCK_TAG.fullmatch(tag):
            self.chunks.append(self._line_break())
        elif tag in _STRUCK_TAGS:
            self.chunks.append("~~")

    def _line_break(self) -> str:
        if self._is_in_cell:
            return _BREAK_IN_CELL
        if self._quote_depth > 0:
            return "\n> "
        return "\n"
