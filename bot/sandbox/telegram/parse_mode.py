"""A parser for the HTML parse mode that matches Telegram's, including its errors.

It works on bytes because Telegram reports byte offsets. The end of input reads as a zero byte.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from bot.sandbox.telegram.entities import (
    SUPPORTED_TAGS,
    Tag,
    add_detected_entities,
    append_tag_entity,
    merge_entities,
    normalise_formatted_text,
    parse_error,
    sort_entities,
)
from bot.sandbox.telegram.models import BotApiError, Json, bad_request
from bot.sandbox.telegram.text import ascii_lower, utf16_length

_NAMED_REFERENCES = {b"lt": "<", b"gt": ">", b"amp": "&", b"quot": '"'}
_REFERENCE_LIMIT_CHARS = 9
_MAX_CODE_POINT = 0x10FFFF
_REFERENCE = re.compile(rb"&(?:(#x[0-9a-fA-F]+|#[0-9]+)|([a-zA-Z]+));?")
_TAG_NAME = re.compile(rb"[^ \t\r\n\v\x00>]*")
_ATTRIBUTE_NAME = re.compile(rb"[^ \t\r\n\v\x00=>/'\"]*")
_SPACES = re.compile(rb"[ \t\r\n\v]*")
_TOKEN = re.compile(rb"[a-zA-Z0-9.-]*")
_AMPERSAND = re.compile(rb"&")
_PLAIN_TEXT = re.compile(rb"[^<&]+")
_SURROGATE_ERROR = (
    "Text contains invalid Unicode characters after decoding HTML entities, "
    "check for unmatched surrogate code units"
)
_SPACE_OR_END = frozenset(b" \t\r\n\v\0")

MAX_ENTITIES = 100


@dataclass
class _OpenTag:
    tag: str
    argument: str
    offset: int
    """Start in the output, in UTF-16 code units."""
    text_index: int
    """The same as an index into `_ParserState.text`."""
    time_format: str


@dataclass
class _ParserState:
    source: bytes
    position: int = 0
    text: str = ""
    offset: int = 0
    """Length of `text` in UTF-16 code units."""
    open_tags: list[_OpenTag] = field(default_factory=list)
    entities: list[Json] = field(default_factory=list)

    def peek(self) -> int:
        """Return the current byte, or 0 at the end of input."""
        if self.position >= len(self.source):
            return 0
        return self.source[self.position]

    def consume(self, pattern: re.Pattern[bytes]) -> str:
        """Advance past what the pattern matches here, and return it; "" if nothing matches."""
        match = pattern.match(self.source, self.position)
        matched = match.group() if match else b""
        self.position += len(matched)
        return matched.decode(errors="replace")

    def append_text(self, piece: str) -> None:
        self.text += piece
        self.offset += utf16_length(piece)


def parse_html(source: str) -> tuple[str, list[Json]]:
    """Return (plain text, entities); raises BotApiError with Telegram's wording."""
    state = _ParserState(source.encode())
    while state.position < len(state.source):
        if state.peek() == ord("<"):
            _read_tag(state)
        elif state.peek() == ord("&"):
            state.append_text(_read_reference(state) or state.consume(_AMPERSAND))
        else:
            state.append_text(state.consume(_PLAIN_TEXT))
    if state.open_tags:
        tag = state.open_tags[-1].tag
        raise parse_error(f'Can\'t find end tag corresponding to start tag "{tag}"')
    if any("\ud800" <= character <= "\udfff" for character in state.text):
        raise parse_error(_SURROGATE_ERROR)
    return state.text, sort_entities(state.entities)


def _read_reference(state: _ParserState) -> str:
    """Consume and decode a character reference; return "" if it is not valid."""
    match = _REFERENCE.match(state.source, state.position)
    if match is None:
        return ""
    number, name = match.groups()
    if number:
        character = _decode_numeric_reference(number.decode())
    else:
        character = _NAMED_REFERENCES.get(name, "")
    if character:
        state.position = match.end()
    return character


def _decode_numeric_reference(number: str) -> str:
    """Return the character for "#65" or "#x41", or "" if Telegram would not decode it."""
    if len(number) >= _REFERENCE_LIMIT_CHARS:
        return ""
    if number.startswith("#x"):
        code = int(number.removeprefix("#x"), 16)
    else:
        code = int(number.removeprefix("#"))
    return chr(code) if 0 < code < _MAX_CODE_POINT else ""


def _read_tag(state: _ParserState) -> None:
    begin = state.position
    if state.source[begin + 1 : begin + 2] == b"/":
        state.position += 2
        _read_end_tag(state, begin)
        return
    state.position += 1
    tag = ascii_lower(state.consume(_TAG_NAME))
    if state.peek() == 0:
        raise parse_error(f"Unclosed start tag at byte offset {begin}")
    if tag not in SUPPORTED_TAGS:
        raise parse_error(f'Unsupported start tag "{tag}" at byte offset {begin}')
    argument, time_format = _read_attributes(state, tag, begin)
    if tag == "span" and argument != "spoiler":
        raise parse_error(f'Tag "span" must have class "tg-spoiler" at byte offset {begin}')
    state.open_tags.append(_OpenTag(tag, argument, state.offset, len(state.text), time_format))


def _read_attributes(state: _ParserState, tag: str, begin: int) -> tuple[str, str]:
    """Consume the attributes and the closing bracket; return `Tag.argument` and `time_format`."""
    argument = ""
    time_format = ""
    while True:
        state.consume(_SPACES)
        if state.peek() == ord(">"):
            state.position += 1
            return argument, time_format
        name = state.consume(_ATTRIBUTE_NAME)
        if not name:
            raise parse_error(f'Empty attribute name in the tag "{tag}" at byte offset {begin}')
        state.consume(_SPACES)
        _check_not_at_end(state, tag, begin)
        value = ""
        if state.peek() == ord("="):
            value = _read_attribute_value(state, tag, begin)
        new_argument = _tag_argument(tag, name, value)
        if new_argument is not None:
            argument = new_argument
        if name == "format":
            time_format = value


def _check_not_at_end(state: _ParserState, tag: str, begin: int) -> None:
    if state.peek() == 0:
        raise parse_error(f'Unclosed start tag "{tag}" at byte offset {begin}')


def _read_attribute_value(state: _ParserState, tag: str, begin: int) -> str:
    state.position += 1
    state.consume(_SPACES)
    _check_not_at_end(state, tag, begin)
    value_start = state.position
    if state.peek() in b"'\"":
        value = _read_quoted_value(state)
    else:
        value = state.consume(_TOKEN).lower()
        if state.peek() not in _SPACE_OR_END and state.peek() != ord(">"):
            raise parse_error(f"Unexpected end of name token at byte offset {value_start}")
    if state.peek() == 0:
        raise parse_error(f"Unclosed start tag at byte offset {begin}")
    return value


def _read_quoted_value(state: _ParserState) -> str:
    quote = state.peek()
    state.position += 1
    value = ""
    plain_text = re.compile(rb"[^&\x00%c]+" % quote)
    while state.peek() not in {quote, 0}:
        if state.peek() == ord("&"):
            value += _read_reference(state) or state.consume(_AMPERSAND)
        else:
            value += state.consume(plain_text)
    if state.peek() == quote:
        state.position += 1
    return value.encode(errors="replace").decode()


def _tag_argument(tag: str, name: str, value: str) -> str | None:
    """Return the `Tag.argument` that an attribute sets, or None if it is ignored."""
    if (tag, name) in {("a", "href"), ("tg-emoji", "emoji-id"), ("tg-time", "unix")}:
        return value
    if (tag, name) == ("code", "class") and value.startswith("language-"):
        return value.removeprefix("language-")
    if (tag, name) == ("span", "class") and value.startswith("tg-"):
        return value.removeprefix("tg-")
    if (tag, name) == ("blockquote", "expandable"):
        return name
    return None


def _read_end_tag(state: _ParserState, begin: int) -> None:
    if not state.open_tags:
        raise parse_error(f"Unexpected end tag at byte offset {begin}")
    name = ascii_lower(state.consume(_TAG_NAME))
    state.consume(_SPACES)
    if state.peek() != ord(">"):
        raise parse_error(f"Unclosed end tag at byte offset {begin}")
    state.position += 1
    open_tag = state.open_tags.pop()
    if name and name != open_tag.tag:
        detail = f'expected "</{open_tag.tag}>", found "</{name}>"'
        raise parse_error(f"Unmatched end tag at byte offset {begin}, {detail}")
    if state.offset > open_tag.offset:
        span = {"offset": open_tag.offset, "length": state.offset - open_tag.offset}
        inner_text = state.text[open_tag.text_index :]
        tag = Tag(open_tag.tag, open_tag.argument, inner_text, open_tag.time_format)
        append_tag_entity(state.entities, tag, span)


def parse_formatted_text(text: str, *, mode: str) -> tuple[str, list[Json]]:
    """Return (plain text, up to 100 entities), including auto-detected ones.

    `mode` is the call's `parse_mode`.

    Raises:
        BotApiError: If the markup is invalid or the mode is neither HTML nor empty.
    """
    if mode.lower() == "html":
        text, entities = parse_html(text)
    elif mode.lower() in {"markdown", "markdownv2"}:
        raise BotApiError(501, f"Not Implemented: the fake does not support parse mode {mode}")
    elif mode:
        raise bad_request("Unsupported parse_mode")
    else:
        entities = []
    text, entities = normalise_formatted_text(text, entities)
    return text, merge_entities(add_detected_entities(text, entities))[:MAX_ENTITIES]
