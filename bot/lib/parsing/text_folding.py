"""Removes the differences in spelling that searches and comparisons of names ignore."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from bot.lib.vocabulary.alphabet import (
    CYRILLIC_BASIC_LOWER,
    CYRILLIC_LOWER,
    CYRILLIC_UPPER,
    FOLDED_CYRILLIC_TO_LATIN_LOOKALIKES,
    FOLDED_LATIN_TO_CYRILLIC_LOOKALIKES,
    ROUGH_LATIN_SPELLING,
    SHORT_I_SPELLINGS,
    YE,
    YO,
)

_RUSSIAN = CYRILLIC_LOWER + CYRILLIC_UPPER
_USUAL_SIGNS = r"\x00-@\[-`{-\x7f«»„“”’№•—"
"""For a character class: all of ASCII but its letters, and the signs of ordinary typography."""
_UNUSUAL_CHARACTER = re.compile(rf"[^A-Za-z{_RUSSIAN}{_USUAL_SIGNS}]")
_USUAL_TEXT = re.compile(
    rf"(?>(?:[{_RUSSIAN}{_USUAL_SIGNS}]++|(?<![{_RUSSIAN}])[A-Za-z]++(?![{_RUSSIAN}]))*)"
)
"""A text without unusual characters, and without words of two alphabets."""
_INVISIBLE_OR_ACCENT = frozenset({"Cf", "Mn", "Me"})
"""The Unicode categories of soft hyphens, zero-width characters, stress marks and accents."""
_CYRILLIC_LETTER = re.compile(f"[{CYRILLIC_BASIC_LOWER}]")
_LATIN_LETTER = re.compile("[a-z]")
_WORD_OF_TWO_ALPHABETS = re.compile(
    rf"(?<![^\W\d_])(?:[a-z]++[{CYRILLIC_BASIC_LOWER}]|[{CYRILLIC_BASIC_LOWER}]++[a-z])[^\W\d_]*"
)
_QUOTES = re.compile("[\"'«»„“”‟‘’‚‹›]")


def fold_case(text: str) -> str:
    """Return the text in lower case, with «е» for «ё»."""
    # Every search folds all texts, and `replace` is many times faster than `translate`.
    return text.casefold().replace(YO, YE)


def fold_words(text: str) -> list[str]:
    """Return the runs of letters and digits in the text, folded by `fold_case`."""
    return re.findall(r"[^\W_]+", fold_case(text))


def fold_spelling(text: str) -> str:
    """Return a text as searches compare it, so that texts which read the same are equal.

    That is `simplify_characters`, `fold_case`, and one alphabet for each word: a Latin "c" that
    was typed inside a Russian word becomes the Cyrillic letter that looks the same.
    """
    if text.isascii():
        return text.lower()
    text = text.replace("—", "-")
    if _USUAL_TEXT.fullmatch(text):  # every search folds all texts, and this saves half the time
        return fold_case(text)
    return _WORD_OF_TWO_ALPHABETS.sub(_to_one_alphabet, fold_case(simplify_characters(text)))


def simplify_characters(text: str) -> str:
    """Drop invisible characters and accents, and write ligatures, dashes and spaces plainly."""
    for two_characters, letter in SHORT_I_SPELLINGS.items():
        text = text.replace(two_characters, letter)
    return _UNUSUAL_CHARACTER.sub(lambda match: _simplify_character(match[0]), text)


@lru_cache(maxsize=1000)
def _simplify_character(character: str) -> str:
    """Source: the compatibility decomposition of Unicode Standard Annex 15."""
    category = unicodedata.category(character)
    if category == "Pd" or character == "\N{MINUS SIGN}":
        return "-"
    if character == "\N{MODIFIER LETTER APOSTROPHE}":  # Unicode counts it as a letter
        return "'"
    if category == "So":  # "™" would become two more letters of the name before it
        return character
    parts = unicodedata.normalize("NFKD", character)
    return "".join(part for part in parts if unicodedata.category(part) not in _INVISIBLE_OR_ACCENT)


def _to_one_alphabet(match: re.Match[str]) -> str:
    """Respell a word of two alphabets, unless it needs both, as "IT" with a Russian root does."""
    return respell_in_lookalikes(match[0]) or match[0]


def respell_in_lookalikes(word: str) -> str | None:
    """Return another spelling of a folded word, which looks the same and has only one alphabet.

    Cyrillic is tried first. None if the word has letters that the other alphabet lacks.
    """
    in_cyrillic = word.translate(FOLDED_LATIN_TO_CYRILLIC_LOOKALIKES)
    if in_cyrillic != word and not _LATIN_LETTER.search(in_cyrillic):
        return in_cyrillic
    in_latin = word.translate(FOLDED_CYRILLIC_TO_LATIN_LOOKALIKES)
    if in_latin != word and not _CYRILLIC_LETTER.search(in_latin):
        return in_latin
    return None


def pad_numbers(name: str) -> str:
    """Return a key that sorts the numbers in names by value: "Plant 12" before "Plant 108"."""
    return re.sub(r"\d+", lambda number: number[0].zfill(12), name)


def contains_words(text: str, words: str) -> bool:
    """Return whether each of the words occurs somewhere in the text, in any spelling.

    Quotation marks do not count, since a keyboard lacks those in which names are written.
    """
    folded = _QUOTES.sub("", fold_spelling(text))
    return all(word in folded for word in _fold_typed(words))


@lru_cache(maxsize=1)  # every item of a list is compared with the same words
def _fold_typed(words: str) -> frozenset[str]:
    typed = fold_spelling(words)
    return frozenset(_QUOTES.sub("", typed).split() or typed.split())


def spell_roughly(name: str) -> str:
    """Return a folded name in Latin letters, the same for most ways of transliterating it."""
    name = re.sub("(?<=[aou])e", "", name)  # "Mueller" is "Müller"
    latin = name.translate(ROUGH_LATIN_SPELLING).replace("kh", "h").replace("tech", "teh")
    return re.sub(r"([a-z])\1", r"\1", re.sub("c(?!h)", "k", latin))
