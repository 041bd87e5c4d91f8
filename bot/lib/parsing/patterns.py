"""Matches regular expressions without regard to case."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache

from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER

Regex = str
"""The source of a regular expression, which is matched without regard to case."""

CAPITAL = f"[A-Z{CYRILLIC_UPPER}]"


def search(pattern: Regex, text: str) -> re.Match[str] | None:
    return _compile(pattern).search(text)


def says(pattern: Regex, text: str) -> bool:
    return _compile(pattern).search(text) is not None


@lru_cache(maxsize=1024)  # the cache of `re` is smaller, and slower with flags
def _compile(pattern: Regex) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


def reword(text: str, replacements: Sequence[tuple[Regex, str]]) -> str:
    for pattern, replacement in replacements:
        text = re.sub(pattern, replacement, text, flags=re.IGNORECASE)
    return text
