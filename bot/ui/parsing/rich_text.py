"""Formatted user messages: serialisation, HTML sanitising and conversion to plain text."""

from __future__ import annotations

import html
import json
import re
from dataclasses import asdict, dataclass

from bot.ui.parsing.text import tidy

_TAG = re.compile(r"<(/?)([a-zA-Z][a-zA-Z0-9-]*)((?:\s+[a-zA-Z-]+(?:=\"[^\"]*\")?)*)\s*/?>")
_LINK = re.compile(r'<a href="([^"]*)">(.*?)</a>', re.DOTALL)
_TURNS = re.compile("[\u202a-\u202e\u2066-\u2069]")
"""Characters that change the direction of text and can disguise it."""

_ATTRIBUTE = re.compile(r"([a-zA-Z-]+)(?:=\"([^\"]*)\")?")
_PLAIN_TAGS = frozenset({"b", "i", "u", "s", "code", "pre", "blockquote"})
_SAME = {"strong": "b", "em": "i", "ins": "u", "del": "s", "strike": "s"}
_SCHEMES = ("http://", "https://", "tg://user?id=", "mailto:", "tel:")


@dataclass(frozen=True)
class RichText:
    """A user's message as Telegram HTML, with its attachments. Field names are stored JSON keys."""

    html: str
    file: str = ""
    """Space-separated "document:<file id>" or "photo:<file id>" references; "" if none."""

    @property
    def files(self) -> tuple[str, ...]:
        """The individual attachment references."""
        return tuple(self.file.split())

    def kept(self) -> str:
        return json.dumps(asdict(self), ensure_ascii=False)

    @classmethod
    def from_kept(cls, text: str) -> RichText:
        """Parse the output of `to_json`; raise ValueError unless it is an object of strings."""
        fields = json.loads(text)
        if not isinstance(fields, dict) or not all(isinstance(v, str) for v in fields.values()):
            raise ValueError(text)
        return cls(fields.get("html", ""), fields.get("file", ""))


def safe(markup: str) -> str:
    """Return well-nested HTML with only the tags and link schemes allowed in Telegram messages.

    Other tags are removed but their text stays. Bidirectional control characters are dropped.
    Sanitising twice changes nothing.
    """
    found: list[str] = []
    opened: list[tuple[str, str]] = []
    end = 0
    for tag in _TAG.finditer(markup):
        found.append(_escaped(markup[end : tag.start()]))
        end = tag.end()
        if not tag[1]:
            opened.append((tag[2].lower(), _opening(tag[2].lower(), tag[3])))
            found.append(opened[-1][1])
        elif tag[2].lower() in {name for name, _ in opened}:
            found += _closed(opened, tag[2].lower())
    found.append(_escaped(markup[end:]))
    return "".join([*found, *_closed(opened, "")])


def words(markup: str) -> str:
    """Remove all tags and unescape entities."""
    return html.unescape(_TAG.sub("", markup))


def for_a_letter(markup: str) -> str:
    """Convert HTML to plain text, writing each link as "label (URL)"."""
    return words(_LINK.sub(_with_address, markup))


def _with_address(link: re.Match[str]) -> str:
    address, said = link[1], link[2]
    return said if words(said) == html.unescape(address) else f"{said} ({address})"


def length(markup: str) -> int:
    """Return the length without tags in UTF-16 units, as Telegram counts; 0 if all is invisible."""
    said = words(markup).strip() if tidy(words(markup)) else ""
    return len(said.encode("utf-16-le")) // 2


def _escaped(text: str) -> str:
    return html.escape(_TURNS.sub("", html.unescape(text)), quote=False)


def _closed(opened: list[tuple[str, str]], until: str) -> list[str]:
    """Pop open tags up to and including `until` (all for "") and return their closing tags."""
    found = []
    while opened:
        name, opening = opened.pop()
        found.append(f"</{opening.strip('<>').partition(' ')[0]}>" if opening else "")
        if name == until:
            break
    return found


def _opening(tag: str, attributes: str) -> str:
    """Return the tag in Telegram's form, or "" if it is not allowed."""
    given = {name.lower(): html.unescape(value) for name, value in _ATTRIBUTE.findall(attributes)}
    tag = _SAME.get(tag, tag)
    if tag == "a" and given.get("href", "").lower().startswith(_SCHEMES):
        return f'<a href="{html.escape(given["href"])}">'
    if tag == "tg-spoiler" or (tag == "span" and given.get("class") == "tg-spoiler"):
        return "<tg-spoiler>"
    if tag == "blockquote" and "expandable" in given:
        return "<blockquote expandable>"
    if tag == "code" and given.get("class"):
        language = given["class"].removeprefix("language-")
        return f'<code class="language-{html.escape(language)}">'
    return f"<{tag}>" if tag in _PLAIN_TAGS else ""
