"""Formatted user messages: serialisation, HTML sanitising and conversion to plain text."""

from __future__ import annotations

import html
import json
import re
from dataclasses import asdict, dataclass
from difflib import SequenceMatcher
from itertools import accumulate
from typing import NamedTuple

from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, normalise_text, utf16_length

MAX_MESSAGE_ENTITIES = 100
"""Telegram silently drops a message's formatting and links beyond so many."""

_TAG = re.compile(r"<(/?)([a-zA-Z][a-zA-Z0-9-]*)((?:\s+[a-zA-Z-]+(?:=\"[^\"]*\")?)*)\s*/?>")
_LINK = re.compile(r'<a href="([^"]*)">(.*?)</a>', re.DOTALL)
_BIDI_CONTROLS = re.compile("[\u202a-\u202e\u2066-\u2069]")
"""Characters that change the direction of text and can disguise it."""

_MIN_SHARE_KEPT = 0.6
"""The share of its words that a text must keep to count as corrected and not as rewritten."""

_ATTRIBUTE = re.compile(r"([a-zA-Z-]+)(?:=\"([^\"]*)\")?")
_ALLOWED_TAGS = frozenset({"b", "i", "u", "s", "code", "pre", "blockquote"})
_TAG_ALIASES = {"strong": "b", "em": "i", "ins": "u", "del": "s", "strike": "s"}
_ALLOWED_URL_PREFIXES = ("http://", "https://", "tg://user?id=", "mailto:", "tel:")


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


def sanitise_html(markup: str) -> str:
    """Return well-nested HTML with only the tags and link schemes allowed in Telegram messages.

    Other tags are removed but their text stays. Bidirectional control characters are dropped.
    Sanitising twice changes nothing.
    """
    output: list[str] = []
    open_tags: list[tuple[str, str]] = []  # (name as written, sanitised tag or "")
    end = 0
    for tag in _TAG.finditer(markup):
        output.append(_escape_text(markup[end : tag.start()]))
        end = tag.end()
        is_closing = bool(tag[1])
        name = tag[2].lower()
        if not is_closing:
            opening = _sanitise_opening_tag(name, attributes=tag[3])
            open_tags.append((name, opening))
            output.append(opening)
        elif any(name == open_name for open_name, _ in open_tags):
            output += _close_tags(open_tags, name)
    output.append(_escape_text(markup[end:]))
    return "".join([*output, *_close_tags(open_tags, "")])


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


def _escape_text(text: str) -> str:
    return html.escape(_BIDI_CONTROLS.sub("", html.unescape(text)), quote=False)


def _close_tags(open_tags: list[tuple[str, str]], until: str) -> list[str]:
    """Pop open tags up to and including `until` (all for "") and return their closing tags."""
    output = []
    while open_tags:
        name, opening = open_tags.pop()
        if opening:
            sanitised_name = opening.strip("<>").partition(" ")[0]
            output.append(f"</{sanitised_name}>")
        if name == until:
            break
    return output


def _sanitise_opening_tag(tag: str, attributes: str) -> str:
    """Return the tag in Telegram's form, or "" if it is not allowed."""
    values = {name.lower(): html.unescape(value) for name, value in _ATTRIBUTE.findall(attributes)}
    tag = _TAG_ALIASES.get(tag, tag)
    if tag == "a" and values.get("href", "").lower().startswith(_ALLOWED_URL_PREFIXES):
        return f'<a href="{html.escape(values["href"])}">'
    if tag == "tg-spoiler" or (tag == "span" and values.get("class") == "tg-spoiler"):
        return "<tg-spoiler>"
    if tag == "blockquote" and "expandable" in values:
        return "<blockquote expandable>"
    if tag == "code" and values.get("class"):
        language = values["class"].removeprefix("language-")
        return f'<code class="language-{html.escape(language)}">'
    return f"<{tag}>" if tag in _ALLOWED_TAGS else ""
