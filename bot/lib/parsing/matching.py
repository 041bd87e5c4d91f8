"""Finds typed words in Russian and English texts: in any form, and as parts of longer words.

Texts that are searched must be folded by `fold_spelling`.

The forms come from the Snowball stemmer and the tables in `bot.lib.vocabulary.word_forms`. A
morphological dictionary would add little, and pymorphy3 takes 30 MB of memory.
"""

from __future__ import annotations

import re
from functools import lru_cache

from Stemmer import Stemmer

from bot.lib.parsing.text_folding import fold_spelling, fold_words
from bot.lib.vocabulary.people import (
    EMAIL_LABEL,
    EXTENSION_LABEL,
    FILLER_WORDS,
    NUMBER_LABEL,
    PHONE_LABEL,
)
from bot.lib.vocabulary.word_forms import (
    FIRST_PART_ENDINGS,
    FLEETING_VOWEL_ENDINGS,
    IRREGULAR_FORMS,
    NOUN_ENDINGS,
    PREFIXES,
    SUFFIXES,
)

MAX_TERMS = 12
_MAX_WORD_CHARS = 40
MIN_PREFIX_CHARS = 5
"""The shortest stem that finds longer words too.

A shorter one starts too many unrelated words: «уста» of «устав» (charter) starts «установка»
(installation).
"""
_MIN_PART_CHARS = 4
"""The shortest word that is looked for inside the words of a text. In a name three will do."""
MIN_ROOT_CHARS = 3
"""The shortest first part of a compound, such as "bio"."""
_MIN_LITERAL_CHARS = 3
_MIN_LOCAL_PHONE_DIGITS = 7
_MIN_FULL_PHONE_DIGITS = 10
_GROUPED_NUMBER = re.compile(r"\b\d{1,3}(?:\s\d{3})+\b")

LETTER = r"[^\W\d_]"
_LAST_LETTERS = re.compile(rf"{LETTER}*\Z")
LETTERS_OR_DIGITS = re.compile(rf"{LETTER}+|\d+")
_EMAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w.-]*\w|@[\w-]+\.[\w.-]*\w")
"""An address, or its domain with the "@"."""
_PHONE = re.compile(
    rf"(?<![\w.-])(?P<number>\d(?:[ ().-]{{0,3}}\d){{{_MIN_FULL_PHONE_DIGITS - 1},}}"
    r"|\d{2,3}[ -]\d\d[ -]\d\d|\d{3}-\d{4})(?!-?\w)"
    rf"(?:[ ,(]*(?:{EXTENSION_LABEL})[ .]*\d+)?"
)
"""Ten digits or more in any groups, or a local number such as 555-01-47, with any extension."""
_DATE = re.compile(r"\d\d\.\d\d\.\d{4}\b|\d{4}-\d\d-\d\d\b")
_CONTACT_LABEL = re.compile(rf"\b(?:{PHONE_LABEL}|{EMAIL_LABEL}|{NUMBER_LABEL})\b")
_DIALLING_PREFIX = re.compile(r"^(?:[178](?=\d{10}$))?0{0,2}")
"""What depends on where one dials from: the 8 or +7 of Russia, the 1 of America, or zeros."""

_FILLER_WORD = re.compile(FILLER_WORDS)
_NOUN_ENDING = re.compile(rf"(?<=\w{{3}})(?:{NOUN_ENDINGS})$")
SUFFIX = re.compile(SUFFIXES)
_IRREGULAR_FORMS = {form: line.split() for line in IRREGULAR_FORMS for form in line.split()}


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
    forms = {word}
    for base in (stem(word), _NOUN_ENDING.sub("", word)):
        # Snowball cuts «заем» (loan) down to the preposition «за».
        if len(base) > _MIN_LITERAL_CHARS or not _FILLER_WORD.fullmatch(base):
            forms.add(base)
    if len(word) > _MIN_LITERAL_CHARS:
        for with_vowel, without_vowel in FLEETING_VOWEL_ENDINGS:
            if word.endswith(with_vowel):
                forms.add(word.removesuffix(with_vowel) + without_vowel)
    if word in _IRREGULAR_FORMS:
        forms.add(_IRREGULAR_FORMS[word][0])
    return frozenset(forms)


def _list_starts(word: str) -> list[str]:
    """Return a few strings, with one of which each inflection of a folded word begins."""
    spellings = {*list_forms(word), *_IRREGULAR_FORMS.get(word, ())}
    starts = set()
    for spelling in spellings:
        starts.add(spelling[: max(len(spelling) - 1, _MIN_LITERAL_CHARS)])  # "vot" for "voting"
        for with_vowel, without_vowel in FLEETING_VOWEL_ENDINGS:
            if spelling.endswith(without_vowel):
                starts.add(spelling.removesuffix(without_vowel) + with_vowel)
    shortest: list[str] = []
    for start in sorted(starts):
        if not start.startswith(tuple(shortest)):
            shortest.append(start)
    return shortest


class Term:
    """A keyword to look for.

    A word is found in any inflection, as the start of a longer word, and as the end of a compound.
    A number is found however its digits are grouped, and an email address as it is.
    """

    def __init__(self, word: str, prefix_chars: int = _MAX_WORD_CHARS) -> None:
        """Prepare the search. A longer word matches if it has `prefix_chars` of the stem."""
        self.word = word
        self._forms = list_forms(word)
        self._is_part = len(word) >= _MIN_PART_CHARS and not SUFFIX.fullmatch(word)
        self._prefix = stem(word)[:prefix_chars]
        self._has_long_stem = len(self._prefix) >= MIN_PREFIX_CHARS
        if not self._has_long_stem:
            self._prefix = word  # Snowball cuts «кардио» (cardio) down to «кард»
        self._patterns = self._compile_patterns()

    def _compile_patterns(self) -> dict[str, re.Pattern[str]]:
        """Return the patterns of possible matches, by the characters with which they begin."""
        word = self.word
        if word.isdecimal():
            return _compile_number(word)
        if not word.isalnum():
            return {word: re.compile(re.escape(word))}
        if not word.isalpha():  # "iso9001" may be "ISO 9001"
            first, *others = LETTERS_OR_DIGITS.findall(word)
            rest = "".join(f"[ -]?{other}" for other in others)
            return {first: re.compile(rf"{at_word_start(first)}{rest}(?!\d)")}
        # Stemming is slow, so the patterns first pick the words that begin as some form does.
        patterns = {}
        for start in _list_starts(word):
            place = rf"(?<!{LETTER}{start})"
            if self._is_part:
                place = rf"(?:{place}|(?<={LETTER}{{{MIN_ROOT_CHARS}}}{start}))"
            patterns[start] = re.compile(rf"{start}{place}{LETTER}*")
        return patterns

    def occurs_in(self, text: str) -> bool:
        for start, pattern in self._patterns.items():
            position = text.find(start)
            if position >= 0 and any(map(self._accepts, pattern.finditer(text, position))):
                return True
        return False

    def _accepts(self, match: re.Match[str]) -> bool:
        if not self.word.isalpha():
            return True
        found = match[0][:_MAX_WORD_CHARS]
        is_longer = len(self._prefix) >= MIN_PREFIX_CHARS and found.startswith(self._prefix)
        shared_forms = self._forms & list_forms(found)
        first_part = read_first_part(match)
        if not first_part:
            return is_longer or bool(shared_forms)
        if first_part.endswith(PREFIXES):
            return False
        if not (self._has_long_stem or first_part.endswith(FIRST_PART_ENDINGS)):
            return False  # «тема» (topic) is no part of «система» (system)
        if is_longer and len(self._prefix) > MIN_PREFIX_CHARS:
            return True
        return any(len(form) >= _MIN_PART_CHARS for form in shared_forms)


def read_first_part(match: re.Match[str]) -> str:
    """Return the letters of a word that stand before the match; "" if it begins the word."""
    start = match.start()
    if not match.string[start - 1 : start].isalpha():
        return ""
    letters = _LAST_LETTERS.search(match.string, max(start - _MAX_WORD_CHARS, 0), start)
    return letters[0] if letters else ""


def _compile_number(digits: str) -> dict[str, re.Pattern[str]]:
    """Return what `Term._compile_patterns` does, for a number. A long one may be cut short."""
    end = r"\d*" if len(digits) >= MIN_PREFIX_CHARS else r"(?!\d)"
    if len(digits) < _MIN_LOCAL_PHONE_DIGITS:  # "120000" may be "120 000"
        start = digits[: len(digits) % 3 or 3]
        groups = re.findall("...", digits[len(start) :])
        rest = "".join(rf"[^\S\n]?{group}" for group in groups)
        return {start: re.compile(rf"{start}(?<!\d{start}){rest}{end}")}
    place = r"(?<!\d\d)"
    if len(digits) >= _MIN_FULL_PHONE_DIGITS:  # it may follow the code of a country
        digits = _DIALLING_PREFIX.sub("", digits)
        place = ""
    rest = "".join(rf"[ ().-]{{0,3}}{digit}" for digit in digits[1:])
    return {digits[0]: re.compile(rf"{digits[0]}{place}{rest}{end}")}


def at_word_start(letters: str) -> str:
    """Return a pattern for these letters at the start of a word.

    It looks behind instead of beginning with a word boundary, because `re` finds a pattern that
    begins with a literal many times faster.
    """
    return rf"{re.escape(letters)}(?<![^\W_].{{{len(letters)}}})"


def list_keywords(text: str) -> list[str]:
    """Return the first `MAX_TERMS` distinct folded words of a text, without filler words.

    An email address is one word. So is a long number that was typed in groups, such as an INN or
    a telephone number. A label beside them, such as "tel.", is left out.
    """
    if not any(character.isalpha() or character.isdecimal() for character in text):
        return []  # by itself, a sign such as "²" is no number
    text = fold_spelling(text)
    addresses = _EMAIL.findall(text)
    joined = _PHONE.sub(_join_digits, _EMAIL.sub(" ", text))
    if joined != text:
        joined = _CONTACT_LABEL.sub(" ", joined)
    joined = _GROUPED_NUMBER.sub(lambda match: "".join(match[0].split()), joined)
    by_stem = {}
    for word in addresses + fold_words(joined):
        if not _FILLER_WORD.fullmatch(word):
            by_stem[stem(word[:_MAX_WORD_CHARS])] = word[:_MAX_WORD_CHARS]
    return list(by_stem.values())[:MAX_TERMS]


def _join_digits(match: re.Match[str]) -> str:
    if _DATE.match(match[0]):
        return match[0]
    digits = re.sub(r"\D", "", match["number"])
    return f" {digits} "
