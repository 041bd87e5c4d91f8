"""Reads names and contact details from vCards (versions 2.1 to 4.0)."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from contextlib import suppress
from io import StringIO

import vobject
from vobject.base import ContentLine, ParseError, getLogicalLines, parseLine

# vobject logs the lines that it skips, and they may contain personal data.
logging.getLogger("vobject.base").disabled = True

_BEGIN = re.compile("BEGIN:VCARD", re.IGNORECASE)
_PROPERTY_START = re.compile(r"^(?=[\w.-]+[;:])", re.MULTILINE)
_MAX_CARD_CHARS = 4096
"""vobject takes quadratic time."""
_MAX_PROPERTIES = 100
_CHARSET = re.compile(
    r"utf-?8|(us-)?ascii|(windows-|cp)125\d|koi8-[ru]|iso-8859-\d+", re.IGNORECASE
)
"""vobject would run any Python codec that a card names, and "idna" takes seconds."""

_LABELS = {
    "ORG": "Организация",
    "TEL": "Телефон",
    "EMAIL": "E-mail",
    "ADR": "Адрес",
    "NOTE": "",
}


def is_vcard(text: str) -> bool:
    """Return whether "BEGIN:VCARD" occurs in the first 200 characters."""
    return _BEGIN.search(text[:200]) is not None


def vcard_to_labelled_text(vcard: str) -> str:
    """Return a vCard's notes, then organisation and contacts as «Телефон: …» lines.

    The result is input for `extract_requisites`; it is "" for a malformed vCard.
    """
    fields = list(_read_properties(vcard))
    lines = [f"{_LABELS[name]}: {value}" for name, value in fields if _LABELS.get(name)]
    notes = [value for name, value in fields if name == "NOTE" or name.startswith("X-")]
    return "\n".join([*notes, *lines])


def vcard_name_and_position(vcard: str) -> tuple[str, str]:
    """Return the (full name, job title) on a vCard; "" for a missing one."""
    fields = dict(reversed(list(_read_properties(vcard))))
    return fields.get("FN") or fields.get("N", ""), fields.get("TITLE", "")


def _read_properties(vcard: str) -> Iterator[tuple[str, str]]:
    """Yield the name and text of each non-empty property of the first card."""
    # A pasted card may follow other text or lack its last line.
    body = _shorten(_BEGIN.split(vcard)[1].strip())
    card = f"BEGIN:VCARD\n{body}\nEND:VCARD"
    try:
        if not all(map(_CHARSET.fullmatch, _list_charsets(card))):
            return
        parsed = vobject.readOne(card, allowQP=True, ignoreUnreadable=True)
        fields = [(line.name, _property_text(line)) for line in parsed.lines()]
    except Exception:  # noqa: BLE001 - on malformed input vobject raises built-in errors of any type
        return
    yield from ((name, text) for name, text in fields if text)


def _list_charsets(card: str) -> Iterator[str]:
    """Yield the charsets as vobject will read them, however they are folded or quoted."""
    for line, _number in getLogicalLines(StringIO(card), allowQP=True):
        with suppress(ParseError):
            _name, parameters, _value, _group = parseLine(line)
            for name, *values in parameters:
                if name.upper() == "CHARSET":
                    yield from values


def _shorten(body: str) -> str:
    """Drop pictures and the properties that do not fit; a value cut short would be a wrong one."""
    shortened = ""
    for text in _PROPERTY_START.split(body)[:_MAX_PROPERTIES]:
        if len(shortened + text) <= _MAX_CARD_CHARS and not text.startswith(("PHOTO", "LOGO")):
            shortened += text
    return shortened


def _property_text(line: ContentLine) -> str:
    value = line.value
    if line.name == "ADR":
        return _join(", ", [value.code, value.country, value.region, value.city, value.street])
    if line.name == "N":
        return _join(" ", [value.family, value.given, value.additional, value.prefix, value.suffix])
    if line.name == "ORG":
        return _join(", ", value[:1])
    return value.strip() if isinstance(value, str) else ""


def _join(separator: str, parts: list[str | list[str]]) -> str:
    """Join the non-empty parts; vobject returns a part with unescaped commas as a list."""
    texts = [part if isinstance(part, str) else ",".join(part) for part in parts]
    return separator.join(text.strip() for text in texts if text.strip())
