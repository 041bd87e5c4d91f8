"""Converts the parts of an incoming email to plain text without dropping any words."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from email.errors import HeaderParseError
from email.header import decode_header
from email.message import Message
from html.parser import HTMLParser
from itertools import count, repeat
from typing import cast

from bot.lib.charsets import decode_text
from bot.lib.parsing.text import join_filled

_LIKELY_CHARSETS = ("cp1251", "koi8_r", "cp1252")
_HIDDEN_TAGS = frozenset({"style", "script", "title"})
_STRUCK_TAGS = frozenset({"s", "del", "strike"})
_BLOCK_TAG = re.compile(r"p|div|br|hr|li|d[dt]|tr|table|pre|blockquote|h\d")
_WORD = re.compile(r"[^\W_]{2,}|~~|\|(?: \|)?")
"""A word, or the mark of struck text or of a table cell, which a plain alternative often lacks."""
_CELL_START = "\x1e"
"""A control character that `_HtmlConverter` puts before each table cell, for `_format_row`."""
_BREAK_IN_CELL = "\x1f"
"""The same for a line break inside a cell."""
_CALENDAR_COMMENT = re.compile(
    r'^COMMENT\b[^:\n]*:(.*)|RESPONSE-COMMENT=(?:"(.*?)"|([^;:]*))', re.MULTILINE
)
_CALENDAR_UID = re.compile(r"(?im)^UID:([!-~]{1,200})")
_CALENDAR_STATUS = re.compile(r'(?im)^ATTENDEE\b.*?;PARTSTAT="?(ACCEPTED|DECLINED|TENTATIVE)\b')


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


def calendar_comment(part: Message) -> str:
    """Return what an attendee wrote in a calendar part (RFC 5545, 3.8.1.4, or Google's form)."""
    text = "\n".join("".join(groups) for groups in _CALENDAR_COMMENT.findall(_unfold(part)))
    return re.sub(r"\\(.)", r"\1", text.replace("\\n", "\n")).strip()


def calendar_reply(part: Message) -> tuple[str, int, str] | None:
    """Return the event's UID and version and the attendee's status, if the part is a reply.

    The status is "accepted", "declined" or "tentative". Source: RFC 5546, 3.2.3.
    """
    content = _unfold(part)
    status_match = _CALENDAR_STATUS.search(content)
    is_reply = re.search(r"(?im)^METHOD:REPLY", content)
    if not (status_match and is_reply):
        return None
    uid_match = _CALENDAR_UID.search(content)
    uid = uid_match[1] if uid_match else ""
    version_match = re.search(r"(?im)^SEQUENCE:(\d{1,9})", content)
    version = int(version_match[1]) if version_match else 0
    return uid, version, status_match[1].lower()


def _unfold(part: Message) -> str:
    """Return a calendar's text with its continued lines joined (RFC 5545, 3.1)."""
    content = re.sub(rb"\r?\n[ \t]", b"", read_bytes(part))
    return _decode(content, part.get_content_charset())


def read_header(part: Message, name: str) -> str:
    """Return the first header with this name, decoded and on one line; "" if there is none."""
    try:
        chunks = decode_header(part.get(name, ""))
    except HeaderParseError:
        chunks = [(str(part[name]), None)]
    header = ""
    for data, charset in chunks:
        if isinstance(data, str):
            header += data
        else:
            header += _decode(data, charset)
    return " ".join(header.split())


def read_bytes(part: Message) -> bytes:
    """Return the content without its transfer encoding; b"" for a container."""
    return cast("bytes | None", part.get_payload(decode=True)) or b""


def decode_part(part: Message) -> str:
    """Return the content as text, in the likeliest charset if the declared one fails."""
    return _decode(read_bytes(part), part.get_content_charset()).replace("\r\n", "\n")


def _decode(content: bytes, charset: str | None) -> str:
    if charset in {"iso-8859-1", "windows-1252"} and re.search(rb"[\xc0-\xff]{4}", content):
        charset = None  # a program's default: no Western word has four accented letters in a row
    with suppress(LookupError, ValueError):
        return content.decode(charset or "utf-8")
    return decode_text(content, _LIKELY_CHARSETS)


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
