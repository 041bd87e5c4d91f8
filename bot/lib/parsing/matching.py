"""Finds typed words in Russian and English texts, whatever their endings.

Texts that are searched must be folded by `fold_case`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice
from os.path import commonprefix

from Stemmer import Stemmer

from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.vocabulary.people import AFTER_FLEETING_VOWEL, FILLER_WORDS, FLEETING_VOWELS

MAX_TERMS = 12
MAX_PASSAGE_CHARS = 140
_CHARS_BEFORE_MATCH = 50
_MAX_WORD_CHARS = 40
_MIN_PREFIX_CHARS = 5
"""The shortest stem that finds longer words too.

A shorter one starts too many unrelated words: «уста» of «устав» (charter) starts «установка»
(installation).
"""
_MIN_LITERAL_CHARS = 3
_MAX_COMPARED_MATCHES = 20
_GROUPED_NUMBER = re.compile(r"\b\d{1,3}(?:\s\d{3})+\b")
_PART = re.compile(r"(?s:.{1,4000}).*\n?")
"""Whole lines of a few thousand characters together."""

_FILLER_WORD = re.compile(FILLER_WORDS)
_FLEETING_VOWEL = re.compile(rf"(?<=\w{{3}})[{FLEETING_VOWELS}]([{AFTER_FLEETING_VOWEL}])$")


def stem(word: str) -> str:
    """Return the Snowball stem of a folded word."""
    # A stemmer must not be shared between threads, and is cheap to make.
    language = "english" if word.isascii() else "russian"
    return str(Stemmer(language, 0).stemWord(word))


@lru_cache(maxsize=20_000)
def list_forms(word: str) -> frozenset[str]:
    """Return strings of which any two inflections of a folded word share one.

    The stem alone is not enough. Snowball takes the end of «устав» (charter) for an ending, and
    does not know that «закупок» (of purchases) has a vowel which «закупка» (purchase) lacks.
    """
    return frozenset({word, stem(word), _FLEETING_VOWEL.sub(r"\1", word)})


class Term:
    """A folded word to look for, in any inflection or as the start of a longer word."""

    def __init__(self, word: str, prefix_chars: int = _MAX_WORD_CHARS) -> None:
        """Prepare the search. A longer word matches if it has `prefix_chars` of the stem."""
        self.word = word
        self.forms = list_forms(word)
        prefix = stem(word)[:prefix_chars]
        self._prefix = prefix if len(prefix) >= _MIN_PREFIX_CHARS else None
        # Stemming is slow, so a pattern first picks the words that begin as all the forms do.
        shared = commonprefix([*self.forms, prefix])  # noqa: RUF071 - words, not paths
        self._start = shared[: max(len(shared) - 1, _MIN_LITERAL_CHARS)]  # "vote" is in "voting"
        rest = r"[^\W_]*"
        if word.isdecimal() and len(word) > _MIN_LITERAL_CHARS:  # "120000" may be "120 000"
            self._start = word[: len(word) % 3 or 3]
            groups = re.findall("...", word[len(self._start) :])
            rest = "".join(rf"[^\S\n]?{group}" for group in groups) + rest
        self._candidates = re.compile(_at_word_start(self._start) + rest)

    def find_all(self, text: str) -> Iterator[re.Match[str]]:
        return (match for match in self._candidates.finditer(text) if self._accepts(match[0]))

    def occurs_in(self, text: str) -> bool:
        position = text.find(self._start)  # three times as fast as the pattern
        if position < 0:
            return False
        match = self._candidates.search(text, position)
        while match and not self._accepts(match[0]):
            match = self._candidates.search(text, match.end())
        return match is not None

    def _accepts(self, word: str) -> bool:
        word = "".join(word.split())
        is_longer = self._prefix is not None and word.startswith(self._prefix)
        return is_longer or not self.forms.isdisjoint(list_forms(word[:_MAX_WORD_CHARS]))


def _at_word_start(letters: str) -> str:
    """Return a pattern for these letters at the start of a word.

    It looks behind instead of beginning with a word boundary, because `re` finds a pattern that
    begins with a literal many times faster.
    """
    return rf"{re.escape(letters)}(?<![^\W_].{{{len(letters)}}})"


def list_keywords(text: str) -> list[str]:
    """Return the first `MAX_TERMS` distinct folded words of a text, without filler words.

    A long number that was typed in groups, such as an INN, is one word.
    """
    if re.fullmatch(r"[\d\s-]{10,}", text):
        text = re.sub(r"\D", "", text)
    text = _GROUPED_NUMBER.sub(lambda match: "".join(match[0].split()), text)
    words = (word[:_MAX_WORD_CHARS] for word in fold_words(text))
    by_stem = {stem(word): word for word in words if not _FILLER_WORD.fullmatch(word)}
    return list(by_stem.values())[:MAX_TERMS]


def correct_typo(word: str, texts: Iterable[str]) -> str | None:
    """Return a word of the texts whose stem is one letter or swap away, if the stem is long.

    The first and the last letter of the stem are taken to be right.
    """
    letters = stem(word)
    if len(letters) < _MIN_PREFIX_CHARS or not letters.isalpha():
        return None
    variants = []
    for index in range(1, len(letters) - 1):
        before = letters[1:index]
        letter = letters[index]
        after = letters[index + 1 :]
        variants.append(rf"{before}\w?{after}")  # this letter is wrong, or one too many
        variants.append(rf"{before}\w{letter}{after}")  # a letter is missing before it
        variants.append(f"{before}{after[0]}{letter}{after[1:]}")  # it is swapped with the next
    pattern = re.compile(rf"{_at_word_start(letters[0])}(?:{'|'.join(variants)})\w{{0,4}}\b")
    for text in texts:
        if match := pattern.search(text):
            return match[0]
    return None


@dataclass(frozen=True)
class Passage:
    """A word in its line. An end that was cut off is marked with "…"."""

    before: str
    word: str
    after: str


def find_passage(text: str, terms: Sequence[Term]) -> Passage | None:
    """Return an excerpt of an unfolded text around the first term, or None if it does not occur.

    Among its early occurrences, the one with most of the other terms nearby is chosen.
    """
    for part in _PART.finditer(text):  # a long document need not be folded to its end
        if passage := _find_passage_in_part(part[0], terms):
            return passage
    return None


def _find_passage_in_part(text: str, terms: Sequence[Term]) -> Passage | None:
    folded = fold_case(text)
    if len(folded) != len(text):  # as "ß" becomes "ss"
        text = folded

    def find_bounds(match: re.Match[str]) -> tuple[int, int]:
        start = max(folded.rfind("\n", 0, match.start()) + 1, match.start() - _CHARS_BEFORE_MATCH)
        limit = start + MAX_PASSAGE_CHARS
        line_end = folded.find("\n", match.end(), limit)
        if line_end < 0:
            return start, limit
        return start, line_end

    def rank(match: re.Match[str]) -> tuple[int, int]:
        """Return a sort key that prefers more terms nearby, and then an earlier place."""
        start, end = find_bounds(match)
        nearby_terms = sum(term.occurs_in(folded[start:end]) for term in terms)
        return nearby_terms, -match.start()

    limit = _MAX_COMPARED_MATCHES if len(terms) > 1 else 1
    matches = list(islice(terms[0].find_all(folded), limit))
    if not matches:
        return None
    best = max(matches, key=rank)
    start, end = find_bounds(best)
    before = text[start : best.start()]
    after = text[best.end() : end]
    if start and text[start - 1] != "\n":
        before = f"…{before.partition(' ')[2]}"
    if end < len(text) and text[end] != "\n":
        after = f"{after.rpartition(' ')[0]}…"
    return Passage(before, text[best.start() : min(best.end(), end)], after)
