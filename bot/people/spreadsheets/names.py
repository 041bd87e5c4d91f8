"""Comparison of people's names as lists write them: in either order, in full or with initials."""

from __future__ import annotations

import re
from collections.abc import Set as AbstractSet
from functools import lru_cache

from bot.text_folding import fold_case

_NAME_WORD = re.compile(r"[^\s.,«»„“”\"]+")


def are_identical(first: str | None, second: str | None) -> bool:
    """Return whether two names differ at most in case, punctuation and the surname's place."""
    return bool(_list_readings(first) & _list_readings(second))


def are_compatible(first: str | None, second: str | None) -> bool:
    """Return whether the surnames are equal and the given names agree in order.

    An initial agrees with any name that it begins, and a missing name with any name.
    """
    return any(
        surname == other_surname and all(map(_given_names_agree, given, other_given))
        for surname, *given in _list_readings(first)
        for other_surname, *other_given in _list_readings(second)
    )


def _given_names_agree(first: str, second: str) -> bool:
    return first in (second, second[0]) or first[0] == second


@lru_cache(maxsize=4096)  # every row is compared with every person
def _list_readings(name: str | None) -> AbstractSet[tuple[str, ...]]:
    """Return (surname, *given names) for the surname as the first word and as the last."""
    words = _NAME_WORD.findall(name or "")
    return {
        (fold_case(surname), *split_name(" ".join(given)))
        for surname, *given in ((words, words[-1:] + words[:-1]) if words else ())
        if len(surname) > 1
    }


def split_name(name: str) -> list[str]:
    """Return the folded words, reading «АП» as two initials."""
    return [
        fold_case(part)
        for word in _NAME_WORD.findall(name)
        for part in (word if len(word) == len("АП") and word.isupper() else [word])
    ]
