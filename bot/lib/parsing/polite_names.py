"""Finds the given name and patronymic by which a Russian email greets its reader.

A wrong name or gender offends, and a greeting without a name does not. So every doubt gives None.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Literal

from bot.lib.parsing.person_names import is_given_name
from bot.lib.parsing.text_folding import fold_case
from bot.lib.vocabulary import people as vocabulary

_FULL_NAME_WORDS = 3


@dataclass(frozen=True)
class PoliteName:
    """How to address somebody."""

    words: str
    """The given name and the patronymic, as they were written."""
    gender: Literal["female", "male"]


def find_polite_name(full_name: str) -> PoliteName | None:
    """Return how to address the bearer of a full name, whose surname is its first or last word."""
    words = full_name.split()
    if len(words) != _FULL_NAME_WORDS or not all(map(_is_name_word, words)):
        return None
    first, second, third = words
    if _find_gender(first, second):
        if third.endswith(vocabulary.DAUGHTER_ENDINGS):  # the second word may be her surname
            return None
        return _polite_name(first, second)
    if is_given_name(first):  # two given names, and a surname that looks like a patronymic
        return None
    is_surname_first = is_given_name(second) or first.endswith(vocabulary.SURNAME_ENDINGS)
    if is_surname_first or third.endswith(vocabulary.DAUGHTER_ENDINGS):
        return _polite_name(second, third)
    return None


def _polite_name(given_name: str, patronymic: str) -> PoliteName | None:
    gender = _find_gender(given_name, patronymic)
    if gender is None:
        return None
    return PoliteName(f"{given_name} {patronymic}", gender)


def _find_gender(given_name: str, patronymic: str) -> Literal["female", "male"] | None:
    """Return the gender that a patronymic tells; None if it is none, or may be a surname."""
    if patronymic.endswith(vocabulary.DAUGHTER_ENDINGS):
        return "female"
    may_be_female = re.search(vocabulary.FEMALE_NAME_END, fold_case(given_name))
    if patronymic.endswith(vocabulary.SON_ENDING) and not may_be_female:
        return "male"
    return None


def _is_name_word(word: str) -> bool:
    is_job_title = re.fullmatch(vocabulary.JOB_TITLES, fold_case(word))
    return bool(re.fullmatch(vocabulary.RUSSIAN_NAME_WORD, word)) and not is_job_title
