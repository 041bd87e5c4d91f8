"""Finds the legal forms that a sentence proposes, as in "An association or a foundation?"."""

from __future__ import annotations

import re
from functools import cache
from itertools import filterfalse

from bot.features.assembly.ballot_words import LEGAL_FORM_TITLES, in_both_languages
from bot.lib.parsing.clauses import EDGES, is_filler
from bot.lib.parsing.legal_forms import list_spellings
from bot.lib.parsing.matching import stem
from bot.lib.parsing.patterns import search
from bot.lib.parsing.sentences import CUT
from bot.lib.parsing.text import strip_list_markers
from bot.lib.parsing.text_folding import fold_words
from bot.lib.vocabulary.ballots import EXCLUDING_PATTERN
from bot.lib.vocabulary.organisations import COMMON_FORM_ABBREVIATIONS
from bot.lib.vocabulary.reading import NEGATION, OR, SMALL_WORDS

DENIAL = rf"{NEGATION}|\b(?:{EXCLUDING_PATTERN})\b"
_WHOLE_DENIAL = rf"(?:\b(?:{SMALL_WORDS}) |(?<=, )\w+ )?(?:{DENIAL})"
"""A denial with the word that leads to it: "but not", «, только не»."""
_SEPARATOR = re.compile(rf"(?i) ?(?:[,;:/?(){CUT}]| [—–-] |\b(?:{OR})\b) ?")


def find_named_forms(sentence: str) -> tuple[list[str], list[str]]:
    """Return the keys of the forms that a sentence lists, and its other pieces.

    A form counts if it is a whole item of the list, so «ООО «Лад»» is none. Other words may lead up
    to it only if a further form follows: "we choose between an association and a foundation".
    """
    proposed, denied = _split_at_denial(sentence)
    items = strip_list_markers(_SEPARATOR.split(proposed.strip(EDGES)))
    keys: list[str] = []
    others: list[str] = []
    for item in reversed(items):
        key, lead = _find_last_form(item)
        if key and (keys or is_filler(lead)):
            keys.insert(0, key)
        else:
            others.insert(0, item)
    return keys, list(filterfalse(is_filler, [*others, denied]))


def _split_at_denial(sentence: str) -> tuple[str, str]:
    """Split "an association, but not a foundation" before "but not".

    A denial that no form follows is of what stands before it, as in "a foundation will not do", so
    it takes the whole sentence.
    """
    denial = search(_WHOLE_DENIAL, sentence)
    if denial is None:
        return sentence, ""
    next_item = _SEPARATOR.split(sentence[denial.end() :])[0]
    denied_key, _lead = _find_last_form(next_item)
    if not denied_key:
        return "", sentence
    return sentence[: denial.start()], sentence[denial.start() :].strip(f"{EDGES}{CUT}")


def _find_last_form(item: str) -> tuple[str, str]:
    """Return the key of the form that ends a text, and the words before it; "" if none does."""
    stems = _list_stems(item)
    for name, key in _list_names():
        if stems[-len(name) :] == name:
            return key, " ".join(fold_words(item)[: -len(name)])
    return "", ""


@cache
def _list_names() -> list[tuple[list[str], str]]:
    """Return (stems, key) for each name of a form that the ballot has, the longest first."""
    names = []
    for key, title in LEGAL_FORM_TITLES.items():
        titles = in_both_languages(title.key)
        parts = re.findall("[^()]+", f"({titles.ru})({titles.en})")  # "LLC (OOO)" is two names
        names += [(_list_stems(name), key) for name in [*parts, *list_spellings(key)]]
    return sorted(names, key=lambda pair: -len(pair[0]))


def _list_stems(text: str) -> list[str]:
    return [word if word in COMMON_FORM_ABBREVIATIONS else stem(word) for word in fold_words(text)]
