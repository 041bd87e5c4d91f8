"""Formatted user messages: serialisation, HTML sanitising and conversion to plain text."""

from __future__ import annotations

import html
import json
import re
from dataclasses import asdict, dataclass
from difflib import SequenceMatcher
from functools import lru_cache
from itertools import accumulate
from typing import NamedTuple

import nh3

from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, normalise_text, utf16_length

MAX_MESSAGE_ENTITIES = 100
"""Telegram silently drops a message's formatting and links beyond so many."""

_TAG = re.compile(r"<(/?)([a-zA-Z][a-zA-Z0-9-]*)((?:\s+[a-zA-Z-]+(?:=\"[^\"]*\")?)*)\s*/?>")
_LINK = re.compile(r'<a href="([^"]*)">(.*?)</a>', re.DOTALL)
_BIDI_CONTROLS = re.compile("[\u202a-\u202e\u2066-\u2069]")
"""Characters that change the direction of text and can disguise it."""

_MIN_SHARE_KEPT = 0.6
"""The share of its words that a text must keep to count as corrected and not as rewritten."""

_ALLOWED_URL_PREFIXES = ("http://", "https://", "tg://user?id=", "mailto:", "tel:")
_CODE_CLASS_PREFIX = "language-"
_TAG_ALIASES = {"strong": "b", "em": "i", "ins": "u", "del": "s", "strike": "s"}
_TAG_OR_BRACKET = re.compile(f"{_TAG.pattern}|<")
_LINK_WITHOUT_URL = re.compile(r"<a>(.*?)</a>", re.DOTALL)
_BEFORE_CLEANING = {
    '<span class="tg-spoiler">': "<tg-spoiler>",  # as python-telegram-bot writes a spoiler
    "</span>": "</tg-spoiler>",
    "<pre>\n": "<pre>\n\n",  # HTML ignores the first line break there, and Telegram does not
}
_AFTER_CLEANING = {
    "&nbsp;": "\xa0",  # Telegram does not know this entity
    '<blockquote expandable="">': "<blockquote expandable>",
}


@dataclass(frozen=True)
class RichText:
    """A user's message as Telegram HTML, with its attachments."""

    html: str
    file: str = ""
    """Space-separated "document:<file id>" or "photo:<file id>" references; "" if none."""

    @property
    def files(self) -> tuple[str, ...]:
        """The individual attachment references."""
        return tuple(self.file.split())

    def to_json(self) -> str:
        return json.dumps(asdict(self), ensure_ascii=False)

    @classmethod
    def from_json(cls, text: str) -> RichText:
        """Parse the output of `to_json`; raise ValueError unless it is an object of strings."""
        try:
            fields = json.loads(text)
        except RecursionError:
            fields = None
        if not isinstance(fields, dict) or not all(
            isinstance(value, str) for value in fields.values()
        ):
            raise ValueError(text)
        return cls(fields.get("html", ""), fields.get("file", ""))


def _prepare_tag(match: re.Match[str]) -> str:
    """Give a tag its usual name. Escape a lone "<": HTML would hide the rest of "if a<b, then"."""
    if match[0] == "<":
        return "&lt;"
    if name := _TAG_ALIASES.get(match[2]):
        return f"<{match[1]}{name}>"
    return match[0]


def _filter_attribute(_tag: str, name: str, value: str) -> str | None:
    """Return an allowed attribute's value as Telegram takes it, or None to drop the attribute."""
    if name == "href":
        return value if value.lower().startswith(_ALLOWED_URL_PREFIXES) else None
    if name == "class":
        return _CODE_CLASS_PREFIX + value.removeprefix(_CODE_CLASS_PREFIX)
    return ""


_CLEANER = nh3.Cleaner(
    tags={"a", "b", "i", "u", "s", "code", "pre", "blockquote", "tg-spoiler"},
    clean_content_tags=set(),
    attributes={"a": {"href"}, "blockquote": {"expandable"}, "code": {"class"}, "*": set()},
    attribute_filter=_filter_attribute,
    url_schemes={"http", "https", "tg", "mailto", "tel"},
    link_rel=None,
)


def sanitise_html(markup: str) -> str:
    """Return well-nested HTML with only the tags and link schemes allowed in Telegram messages.

    Other tags are removed but their text stays. Bidirectional control characters are dropped.
    Sanitising twice changes nothing.
    """
    for old, new in _BEFORE_CLEANING.items():
        markup = markup.replace(old, new)
    markup = _CLEANER.clean(_TAG_OR_BRACKET.sub(_prepare_tag, markup))
    for old, new in _AFTER_CLEANING.items():
        markup = markup.replace(old, new)
    return _BIDI_CONTROLS.sub("", _LINK_WITHOUT_URL.sub(r"\1", markup))


@lru_cache(maxsize=4)  # each handler that is offered a message strips it
def strip_html(markup: str) -> str:
    """Remove all tags and unescape entities."""
    return html.unescape(_TAG.sub("", markup))


def keep_formatting(markup: str, corrected: str) -> str:
    """Return a corrected plain text as HTML, with the tags of `markup` at the same words.

    A text that was rewritten rather than corrected gets no tags.
    """
    old_tokens = _split_tokens(strip_html(markup))
    new_tokens = _split_tokens(corrected)
    matcher = SequenceMatcher(None, old_tokens, new_tokens)
    spans = _list_spans(matcher, old_tokens, new_tokens)
    if not spans or matcher.ratio() < _MIN_SHARE_KEPT:
        return sanitise_html(html.escape(corrected, quote=False))

    output: list[str] = []
    markup_end = 0
    old_position = 0  # in the old text without its tags
    copied_chars = 0
    for tag in _TAG.finditer(markup):
        old_position += len(html.unescape(markup[markup_end : tag.start()]))
        position = max(copied_chars, _map_position(old_position, spans, is_closing=bool(tag[1])))
        output.append(html.escape(corrected[copied_chars:position], quote=False))
        output.append(tag[0])
        markup_end = tag.end()
        copied_chars = position
    output.append(html.escape(corrected[copied_chars:], quote=False))
    return sanitise_html("".join(output))


class _Span(NamedTuple):
    """A stretch of the old text, and what it became in the new one. Positions count characters."""

    is_unchanged: bool
    old_start: int
    old_end: int
    new_start: int
    new_end: int


def _split_tokens(text: str) -> list[str]:
    return re.findall(r"\w+|\W", text)


def _list_spans(
    matcher: SequenceMatcher[str], old_tokens: list[str], new_tokens: list[str]
) -> list[_Span]:
    old_offsets = list(accumulate(map(len, old_tokens), initial=0))
    new_offsets = list(accumulate(map(len, new_tokens), initial=0))
    return [
        _Span(
            is_unchanged=kind == "equal",
            old_start=old_offsets[old_start],
            old_end=old_offsets[old_end],
            new_start=new_offsets[new_start],
            new_end=new_offsets[new_end],
        )
        for kind, old_start, old_end, new_start, new_end in matcher.get_opcodes()
    ]


def _map_position(position: int, spans: list[_Span], *, is_closing: bool) -> int:
    """Return where a tag of the old text goes in the new one. Words added at it stay outside."""
    places = []
    for span in spans:
        if not span.old_start <= position <= span.old_end:
            continue
        if position == span.old_end:
            places.append(span.new_end)
        elif position == span.old_start:
            places.append(span.new_start)
        elif span.is_unchanged:
            places.append(span.new_start + position - span.old_start)
        elif is_closing:
            places.append(span.new_end)
        else:
            places.append(span.new_start)
    return places[0] if is_closing else places[-1]


def html_to_text_with_urls(markup: str) -> str:
    """Convert HTML to plain text, writing each link as "label (URL)"."""
    return strip_html(reveal_links(markup))


def reveal_links(markup: str) -> str:
    """Write each link of sanitised HTML as "label (URL)", and keep the other formatting."""
    return _LINK.sub(_link_as_text, markup)


def _link_as_text(link: re.Match[str]) -> str:
    url, label = link.groups()
    is_mention = url.startswith("tg://")  # its address works only as a link within Telegram
    if is_mention or strip_html(label) == html.unescape(url):
        return label
    return f"{label} ({url})"


def html_text_length(markup: str) -> int:
    """Return the length without tags in UTF-16 units, as Telegram counts; 0 if all is invisible."""
    text = strip_html(markup)
    if not normalise_text(text):
        return 0
    return utf16_length(text.strip())


def fits_in_message(markup: str, max_length: int = MAX_MESSAGE_UTF16_UNITS) -> bool:
    """Return whether Telegram takes this HTML whole; `max_length` is in UTF-16 units."""
    entity_count = markup.count("</")
    return entity_count <= MAX_MESSAGE_ENTITIES and utf16_length(strip_html(markup)) <= max_length
