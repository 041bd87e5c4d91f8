"""Formatted user messages: serialisation, HTML sanitising and conversion to plain text."""

from __future__ import annotations

import html
import json
import re
from dataclasses import asdict, dataclass
from difflib import SequenceMatcher
from itertools import accumulate

from bot.lib.parsing.text import normalise_text, utf16_length

_TAG = re.compile(r"<(/?)([a-zA-Z][a-zA-Z0-9-]*)((?:\s+[a-zA-Z-]+(?:=\"[^\"]*\")?)*)\s*/?>")
_LINK = re.compile(r'<a href="([^"]*)">(.*?)</a>', re.DOTALL)
_BIDI_CONTROLS = re.compile("[\u202a-\u202e\u2066-\u2069]")
"""Characters that change the direction of text and can disguise it."""

_MIN_SHARE_KEPT = 0.6
"""Of the words of a text, for a new version to count as a correction and not a new text."""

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
        if not isinstance(fields, dict) or not all(isinstance(v, str) for v in fields.values()):
            raise ValueError(text)
        return cls(fields.get("html", ""), fields.get("file", ""))


def sanitise_html(markup: str) -> str:
    """Return well-nested HTML with only the tags and link schemes allowed in Telegram messages.

    Other tags are removed but their text stays. Bidirectional control characters are dropped.
    Sanitising twice changes nothing.
    """
    output: list[str] = []
    open_tags: list[tuple[str, str]] = []
    end = 0
    for tag in _TAG.finditer(markup):
        output.append(_escape_text(markup[end : tag.start()]))
        end = tag.end()
        if not tag[1]:
            open_tags.append((tag[2].lower(), _sanitise_opening_tag(tag[2].lower(), tag[3])))
            output.append(open_tags[-1][1])
        elif tag[2].lower() in {name for name, _ in open_tags}:
            output += _close_tags(open_tags, tag[2].lower())
    output.append(_escape_text(markup[end:]))
    return "".join([*output, *_close_tags(open_tags, "")])


def strip_html(markup: str) -> str:
    """Remove all tags and unescape entities."""
    return html.unescape(_TAG.sub("", markup))


def keep_formatting(markup: str, corrected: str) -> str:
    """Return a corrected plain text as HTML, with the tags of `markup` at the same words.

    A text that was rewritten rather than corrected gets no tags.
    """
    old_tokens, new_tokens = _tokens(strip_html(markup)), _tokens(corrected)
    matcher = SequenceMatcher(None, old_tokens, new_tokens)
    old_at, new_at = ([0, *accumulate(map(len, tokens))] for tokens in (old_tokens, new_tokens))
    spans = [
        (kind == "equal", old_at[start], old_at[end], new_at[new_start], new_at[new_end])
        for kind, start, end, new_start, new_end in matcher.get_opcodes()
    ]
    is_correction = spans and matcher.ratio() >= _MIN_SHARE_KEPT
    output: list[str] = []
    markup_end = old_position = copied = 0
    for tag in _TAG.finditer(markup) if is_correction else ():
        old_position += len(html.unescape(markup[markup_end : tag.start()]))
        position = max(copied, _moved(old_position, spans, is_closing=bool(tag[1])))
        output += [html.escape(corrected[copied:position], quote=False), tag[0]]
        markup_end, copied = tag.end(), position
    return sanitise_html("".join([*output, html.escape(corrected[copied:], quote=False)]))


def _tokens(text: str) -> list[str]:
    return re.findall(r"\w+|\W", text)


def _moved(position: int, spans: list[tuple[bool, int, int, int, int]], *, is_closing: bool) -> int:
    """Return where a place between two characters is now. Words added at a tag stay outside it.

    A span is (whether it is unchanged, its old start and end, its new start and end).
    """
    places = []
    for is_unchanged, start, end, new_start, new_end in spans:
        if position in {start, end}:
            places.append(new_end if position == end else new_start)
        elif start < position < end:
            edge = new_end if is_closing else new_start
            places.append(new_start + position - start if is_unchanged else edge)
    return places[0] if is_closing else places[-1]


def html_to_text_with_urls(markup: str) -> str:
    """Convert HTML to plain text, writing each link as "label (URL)"."""
    return strip_html(_LINK.sub(_link_as_text, markup))


def _link_as_text(link: re.Match[str]) -> str:
    url, label = link[1], link[2]
    return label if strip_html(label) == html.unescape(url) else f"{label} ({url})"


def html_text_length(markup: str) -> int:
    """Return the length without tags in UTF-16 units, as Telegram counts; 0 if all is invisible."""
    text = strip_html(markup).strip() if normalise_text(strip_html(markup)) else ""
    return utf16_length(text)


def _escape_text(text: str) -> str:
    return html.escape(_BIDI_CONTROLS.sub("", html.unescape(text)), quote=False)


def _close_tags(open_tags: list[tuple[str, str]], until: str) -> list[str]:
    """Pop open tags up to and including `until` (all for "") and return their closing tags."""
    output = []
    while open_tags:
        name, opening = open_tags.pop()
        output.append(f"</{opening.strip('<>').partition(' ')[0]}>" if opening else "")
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
