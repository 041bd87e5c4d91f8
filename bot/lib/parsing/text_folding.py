"""Removes the differences in spelling that searches and comparisons of names ignore."""

from __future__ import annotations

import re

from bot.lib.vocabulary.alphabet import YE, YO


def fold_case(text: str) -> str:
    """Return the text in lower case, with «е» for «ё»."""
    # Every search folds all texts, and `replace` is many times faster than `translate`.
    return text.casefold().replace(YO, YE)


def fold_words(text: str) -> list[str]:
    """Return the runs of letters and digits in the text, folded by `fold_case`."""
    return re.findall(r"[^\W_]+", fold_case(text))


def contains_words(text: str, words: str) -> bool:
    """Return whether each of the words occurs somewhere in the text, after `fold_case`."""
    folded = fold_case(text)
    return all(word in folded for word in fold_case(words).split())
