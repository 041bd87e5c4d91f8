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

MAX_TERMS = 12
MAX_PASSAGE_CHARS = 140
_CHARS_BEFORE_MATCH = 50
_MAX_WORD_CHARS = 40
_MIN_PREFIX_CHARS = 5
"""A shorter stem starts too many unrelated words: «уста» of «устав» starts «установка»."""
_MIN_LITERAL_CHARS = 3
_MAX_COMPARED_MATCHES = 20
_GROUPED_NUMBER = re.compile(r"\b\d{1,3}(?:\s\d{3})+\b")
_PART = re.compile(r"(?s:.{1,4000}).*\n?")
"""Whole lines of a few thousand characters together."""

_FILLER_WORD = re.compile(
    "а|без|бы|в|во|для|до|же|за|и|из|или|к|ли|на|над|насчет|не|но|ну|о|об|от|по|под|при|про|с|со|у"
    "|я|мы|мне|нам|нас|меня|вы|вас|вам|них|он[аио]?|это(т|й|м|го)?|эт[аиу]|там|тут|здесь|уже|еще"
    "|все|мо[йяеи]|наш(а|е|и|у|ей|его)?|кто|кого|что|чем|где|когда|куда|как(ой|ая|ое|ие)?|нибудь|то"
    "|есть|был[аои]?|будет|будут|можно|может|могут|надо|нуж(ен|н[аоы])|хочу|хотим|г|год[ау]?|номер"
    "|(найд|покаж|подскаж|скаж|пришл)и(те)?|найти|дай(те)?|откр(ой|ойте|ыть)|посмотреть|вопрос"
    "|ищу|ищем|с?дела(ет|ют|ть)|занима[ею]тся|пожалуйста|спасибо|здравствуйте|привет"
    "|добр(ый|ое)|день|утро|вечер|ооо|[озпн]?ао|ип"
    "|a|about|an|and|any|at|by|for|from|in|of|on|or|the|to|with|not?|number|year|s|t|m"
    "|i|we|me|us|you|it|my|our|this|that|there|here|all|who|what|when|where|which|how"
    "|am|is|are|was|were|be|will|do|does|did|can|could|should|have|has|need|want|makes?"
    "|find|show|tell|give|see|looking|question|please|thanks?|hello|hi|good|morning|llc|ltd"
)
"""Words of a question that say nothing about its subject."""


def stem(word: str) -> str:
    """Return the Snowball stem of a folded word."""
    # A stemmer must not be shared between threads, and is cheap to make.
    return str(Stemmer("english" if word.isascii() else "russian", 0).stemWord(word))


@lru_cache(maxsize=20_000)
def list_forms(word: str) -> frozenset[str]:
    """Return strings of which any two inflections of a folded word share one.

    The stem alone does not do: Snowball takes the end of «устав» for an ending, and does not know
    that «закупок» has a vowel which «закупка» lacks.
    """
    return frozenset({word, stem(word), re.sub(r"(?<=\w{3})[ое]([кц])$", r"\1", word)})


class Term:
    """A folded word to look for, in any inflection or as the start of a longer word."""

    def __init__(self, word: str, prefix_chars: int = _MAX_WORD_CHARS) -> None:
        """Only the first `prefix_chars` of its stem must be in the longer word."""
        self.word = word
        self.forms = list_forms(word)
        prefix = stem(word)[:prefix_chars]
        self._prefix = prefix if len(prefix) >= _MIN_PREFIX_CHARS else None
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
        match = self._candidates.search(text, position) if position >= 0 else None
        while match and not self._accepts(match[0]):
            match = self._candidates.search(text, match.end())
        return match is not None

    def _accepts(self, word: str) -> bool:
        word = "".join(word.split())
        is_longer = self._prefix is not None and word.startswith(self._prefix)
        return is_longer or not self.forms.isdisjoint(list_forms(word[:_MAX_WORD_CHARS]))


def _at_word_start(letters: str) -> str:
    """A pattern that begins with a literal is scanned for many times faster than a boundary."""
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
    variants = [
        letters[1:at] + rest
        for at in range(1, len(letters) - 1)
        for rest in (
            rf"\w?{letters[at + 1 :]}",
            rf"\w{letters[at:]}",
            f"{letters[at + 1]}{letters[at]}{letters[at + 2 :]}",
        )
    ]
    pattern = re.compile(rf"{_at_word_start(letters[0])}(?:{'|'.join(variants)})\w{{0,4}}\b")
    return next((match[0] for match in map(pattern.search, texts) if match), None)


@dataclass(frozen=True)
class Passage:
    """A word in its line. An end that was cut off is marked with "…"."""

    before: str
    word: str
    after: str


def find_passage(text: str, terms: Sequence[Term]) -> Passage | None:
    """Return an early place in an unfolded text with the first term, and most others close by."""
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
        return start, limit if line_end < 0 else line_end

    def count_terms(match: re.Match[str]) -> tuple[int, int]:
        nearby = folded[slice(*find_bounds(match))]
        return sum(term.occurs_in(nearby) for term in terms), -match.start()

    limit = _MAX_COMPARED_MATCHES if len(terms) > 1 else 1
    matches = list(islice(terms[0].find_all(folded), limit))
    if not matches:
        return None
    best = max(matches, key=count_terms)
    start, end = find_bounds(best)
    before, after = text[start : best.start()], text[best.end() : end]
    if start and text[start - 1] != "\n":
        before = f"…{before.partition(' ')[2]}"
    if end < len(text) and text[end] != "\n":
        after = f"{after.rpartition(' ')[0]}…"
    return Passage(before, text[best.start() : min(best.end(), end)], after)
