"""Finds parts of names, fragments and mistyped words, and the passage that a result quotes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from bot.lib.parsing.matching import (
    LETTER,
    LETTERS_OR_DIGITS,
    MIN_PREFIX_CHARS,
    MIN_ROOT_CHARS,
    SUFFIX,
    Term,
    at_word_start,
    read_first_part,
    stem,
)
from bot.lib.parsing.text_folding import fold_spelling, fold_words, simplify_characters
from bot.lib.vocabulary.word_forms import (
    FIRST_PART_ENDINGS,
    PREFIXES,
)

MAX_PASSAGE_CHARS = 140


_CHARS_BEFORE_MATCH = 50


_MAX_COMPARED_MATCHES = 20


_PART = re.compile(r"(?s:.{1,4000}).*\n?")
"""Whole lines of a few thousand characters together."""


class Keyword(Term):
    """A term that is also looked for in names, and whose places in a text can be quoted."""

    def find_all(self, text: str) -> Iterator[re.Match[str]]:
        for start, pattern in self._patterns.items():
            position = text.find(start)  # three times as fast as the pattern
            if position >= 0:
                yield from filter(self._accepts, pattern.finditer(text, position))

    def is_part_of_name(self, names: str) -> bool:
        """Return whether it occurs anywhere in these folded names, as "ray" does in "MedRay".

        Names are short and made up of pieces, so less is asked of a part than in a text.
        """
        word = self.word
        if self._is_part:
            return word in names or word in names.replace("-", "")
        if len(word) < MIN_ROOT_CHARS or not word.isalpha() or SUFFIX.fullmatch(word):
            return False
        for name in LETTERS_OR_DIGITS.findall(names):
            if name.startswith(word) or name.endswith(word):
                return True
        return False


class Fragment(Keyword):
    """A few letters that begin a word or a part of a compound, such as "ster" or "nano".

    Hyphens in the text do not count. It finds more unrelated words than a `Term`, so it is for a
    keyword that is not found otherwise.
    """

    def _compile_patterns(self) -> dict[str, re.Pattern[str]]:
        if not (self._is_part and self.word.isalpha()):
            return {}
        return {self._prefix[0]: re.compile(rf"{'-?'.join(self._prefix)}{LETTER}*")}

    def _accepts(self, match: re.Match[str]) -> bool:
        first_part = read_first_part(match)
        if not first_part:
            return True
        is_root = len(first_part) >= MIN_ROOT_CHARS and not first_part.endswith(PREFIXES)
        return is_root and first_part.endswith(FIRST_PART_ENDINGS)


def list_words(text: str) -> list[str]:
    """Return the runs of letters and digits in a text, folded by `fold_spelling`."""
    return fold_words(fold_spelling(text))


def correct_typo(word: str, texts: Iterable[str]) -> str | None:
    """Return a word of the texts whose stem is one letter or swap away, if the stem is long.

    The first and the last letter of the stem are taken to be right.
    """
    letters = stem(word)
    if len(letters) < MIN_PREFIX_CHARS or not letters.isalpha():
        return None
    variants = []
    for index in range(1, len(letters) - 1):
        before = letters[1:index]
        letter = letters[index]
        after = letters[index + 1 :]
        variants.append(rf"{before}\w?{after}")  # this letter is wrong, or one too many
        variants.append(rf"{before}\w{letter}{after}")  # a letter is missing before it
        variants.append(f"{before}{after[0]}{letter}{after[1:]}")  # it is swapped with the next
    pattern = re.compile(rf"{at_word_start(letters[0])}(?:{'|'.join(variants)})\w{{0,4}}\b")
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


def find_passage(text: str, terms: Sequence[Keyword]) -> Passage | None:
    """Return an excerpt of an unfolded text around the first term, or None if it does not occur.

    Among its early occurrences, the one with most of the other terms nearby is chosen.
    """
    for part in _PART.finditer(text):  # a long document need not be folded to its end
        if passage := _find_passage_in_part(part[0], terms):
            return passage
    return None


def _find_passage_in_part(text: str, terms: Sequence[Keyword]) -> Passage | None:
    folded = fold_spelling(text)
    if len(folded) != len(text):  # as a soft hyphen is dropped
        text = simplify_characters(text)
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
