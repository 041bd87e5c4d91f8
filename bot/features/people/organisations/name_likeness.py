"""Compares two names of organisations word by word, for what `sameness` cannot look up."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache

from bot.lib.parsing.shapes import looks_like_place
from bot.lib.vocabulary import organisations as vocabulary

_MIN_RARE_WORD_CHARS = 4
_MAX_SHORTENED_CHARS = 4
_COMMON_WORD = re.compile(vocabulary.COMMON_NAME_WORDS)
_COMMON_NOUN = re.compile(rf".*(?:{vocabulary.COMMON_NOUN_ENDINGS})")
_COMPOUND = re.compile(rf"(\w{{3,4}})({'|'.join(sorted(vocabulary.KINDS))})")


@lru_cache(maxsize=20_000)
def is_common(word: str) -> bool:
    """Return whether a folded word is weak evidence, as "institute" and "Siberia" are."""
    return word in vocabulary.KINDS or bool(_COMMON_WORD.fullmatch(word)) or looks_like_place(word)


def split_compounds(words: Sequence[str]) -> list[str]:
    """Return the words with such as «госуниверситет» and «химзавод» taken apart."""
    parts: list[str] = []
    for word in words:
        if compound := _COMPOUND.fullmatch(word):
            parts += compound.groups()
        else:
            parts.append(word)
    return parts


def is_shortened(short: Sequence[str], long: Sequence[str]) -> bool:
    """Return whether a name is another one with words cut, or with common words left out.

    Examples: «Ким О.И.» for «Ким Олег Ильич», and "Acme Intl" for "Acme International".
    """
    if len(short) <= 1:
        return False
    position = 0
    for word in long:
        if position < len(short) and _is_same_word(short[position], word):
            position += 1
        elif not is_common(word):
            return False
    return position == len(short)


def _is_same_word(one: str, other: str) -> bool:
    """Return whether two words are equal, or one is the other's start or its consonants."""
    if one == other:
        return True
    short = min(one, other, key=len)
    long = max(one, other, key=len)
    if not short.isalpha() or len(short) > _MAX_SHORTENED_CHARS or len(long) - len(short) <= 1:
        return False
    if long.startswith(short):
        return True
    is_contraction = re.fullmatch("[a-z][b-df-hj-np-tv-xz]+", short)  # "St", "Intl", "Mfg"
    return bool(is_contraction and re.match(".*".join(short), long))


def find_rare_word(short: Sequence[str], long: Sequence[str]) -> str | None:
    """Return the one proper word of a name such as «Клиника Мешалкина», if the other has it too."""
    own_words = [word for word in short if len(word) > 1 and not is_common(word)]
    if len(own_words) != 1 or own_words[0] not in long:
        return None
    word = own_words[0]
    has_kind = not vocabulary.KINDS.isdisjoint(short)
    if not has_kind or len(word) < _MIN_RARE_WORD_CHARS or _COMMON_NOUN.fullmatch(word):
        return None
    return word
