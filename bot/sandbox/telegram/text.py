"""Cleans, measures and splits plain text as Telegram does."""

from __future__ import annotations

import re
from pathlib import PurePosixPath
from string import ascii_lowercase, ascii_uppercase

_ASCII_LOWERCASE = str.maketrans(ascii_uppercase, ascii_lowercase)
MAX_TEXT_CHARS = 4096
MAX_CAPTION_CHARS = 1024
MAX_FILE_STEM_CHARS = 64

_CONTROLS = re.compile(r"[\x00-\x09\x0b\x0c\x0e-\x1f]")
_NOT_IN_FILE_NAMES = re.compile(r"[^\w !#$%()+,\-.;=@\[\]^{}~]")
_REMOVED_CHARS = re.compile("[\r\u2028-\u202e\u0333\u033f\u030a]")


def plain_spaces(text: str) -> str:
    """Replace no-break spaces with ordinary ones: a reader cannot tell them apart."""
    return text.replace("\N{NO-BREAK SPACE}", " ").replace("\N{NARROW NO-BREAK SPACE}", " ")


def sanitise(text: str) -> str:
    """Replace control characters (not newlines) with spaces; drop those Telegram drops."""
    return _REMOVED_CHARS.sub("", _CONTROLS.sub(" ", text))


def sanitise_and_trim(text: str) -> str:
    """Clean up control characters and strip surrounding spaces and newlines."""
    return sanitise(text).strip(" \n")


def clean_file_name(name: str) -> str:
    """Return the name that Telegram gives a bot's upload: few signs, and a short stem."""
    path = PurePosixPath(name.replace("\\", "/"))
    stem = _NOT_IN_FILE_NAMES.sub(" ", path.stem).lstrip(". ")
    return (stem[:MAX_FILE_STEM_CHARS].rstrip(". ") + path.suffix).lstrip(".")


def ascii_lower(text: str) -> str:
    """Lowercase only ASCII letters, as Telegram's parsers do."""
    return text.translate(_ASCII_LOWERCASE)


def utf16_length(text: str) -> int:
    """Count UTF-16 code units, in which Telegram measures offsets and lengths."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def split_text(text: str) -> list[str]:
    """Split a text into chunks of at most 4096 characters; "" gives []."""
    return [text[start : start + MAX_TEXT_CHARS] for start in range(0, len(text), MAX_TEXT_CHARS)]
