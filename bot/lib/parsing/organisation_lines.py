"""Splits a line such as «ООО Лад — Орлова Анна, director@lad.ru» into what it names."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import pairwise

from bot.lib.parsing import shapes
from bot.lib.parsing.legal_forms import ABBREVIATIONS_PATTERN, detect_legal_form
from bot.lib.parsing.name_ends import ASIDE
from bot.lib.parsing.person_names import JOB_TITLE, NAME_WITH_PATRONYMIC, is_given_name_with_surname
from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.lib.parsing.text import has_letters
from bot.lib.vocabulary.organisations import (
    DEPARTMENTS,
    FORMS_AFTER_COMMA,
    NAMED_AFTER,
    PASTED_INN_LABEL,
    PASTED_KPP_AFTER_INN,
    PASTED_KPP_LABEL,
    PASTED_OGRN_LABEL,
)
from bot.lib.vocabulary.people import PASTED_EMAIL_LABEL, PHONE_LABEL, SHORT_EXTENSION_LABEL

Part = tuple[str, str]
"""A piece of a line: its kind and its text.

The kinds are "short_name" (an organisation), "name" (a person), "position", "phone", "email",
"inn", "ogrn", "kpp", and "rest" for whatever was not recognised.
"""

_MOBILE_DIGITS = 10
_MAX_INN_DIGITS = 12
LIST_MARKER = re.compile(r"^ *(?:\d{1,4}(?:\)|\.(?!\d))|[•·▪●*–—-])[ \t]*", re.MULTILINE)
"""The number or bullet at the start of a line."""
CONTACT_OR_NUMBER = re.compile(
    rf"(?:(?i:{PASTED_EMAIL_LABEL})[ :]*+)?<?(?P<email>[\w.+'-]{{1,64}}@[\w.-]{{1,250}}\w"
    r"(?:,[a-z]{2,3}(?![\w@-]|\.\w))?)>?"  # with a comma typed for the last dot
    rf"|(?i:{PASTED_INN_LABEL})(?i:{PASTED_KPP_AFTER_INN})?[ :№]*"
    r"(?P<inn>\d{5,14}(?: ?/ ?\d{9})?\b|\d(?: ?\d){9}\b|\d\w{2,14})"
    rf"|(?i:{PASTED_OGRN_LABEL})[ :№]*(?P<ogrn>\d+)"
    rf"|(?i:{PASTED_KPP_LABEL})[ :№]*(?P<kpp>\d+)"
    r"|(?<![\w+])(?P<digits>\d{10}|\d{12,13}|\d{15})(?![\w@])"
    rf"|(?:\b(?i:{PHONE_LABEL})[.: ]*)?"
    r"(?P<phone>(?<![\w+])\+?\(?\d(?:[ ()-]{0,2}\d){6,11}(?!\w)"
    rf"(?:,? \(?(?i:{SHORT_EXTENSION_LABEL}|ext)\.? ?\d+\)?)?)"
)
"""An address or a number with its label, in a group named after its kind, or bare "digits"."""
PIECE = re.compile(
    rf"(?:, ?(?:{FORMS_AFTER_COMMA}|{ABBREVIATIONS_PATTERN})\.?(?= ?(?:$|[,;|\t:—–(]|- ))"
    r"""|://|«[^«»]*»|"[^"]*"|(?! [-–] | {2})[^,;|\t:—])+"""
)
"""The text between two separators. One in quotes does not count, nor the comma of "Acme, Inc."."""
_ROW_NUMBER = re.compile(r"^(\d{1,4}) (?=\S)(?!\(?\d{3}\b)", re.MULTILINE)
"""A bare number at the start of a line, but not the 8 of the telephone 8 913 111-22-33."""
_NAMED_AFTER = re.compile(rf"\b({NAMED_AFTER}) ")
_DEPARTMENT = re.compile(DEPARTMENTS, re.IGNORECASE)
_BRACKETS = re.compile(r" \(([^()«»]{1,100})\)(?!»)")
_AFTER_QUOTE = re.compile(r'(?<=[»"])[ .]+\(?(?=\w)')


def is_surely_person(name: str) -> bool:
    """Return whether a name has a patronymic or a common given name, unlike "Blue Sky"."""
    is_certain = is_given_name_with_surname(name) or NAME_WITH_PATRONYMIC.fullmatch(name)
    return bool(is_certain) and shapes.looks_like_person(name)


def mark_row_numbers(text: str) -> str:
    """Turn "1 Acme" into "1. Acme" if such numbers count up. One alone may be part of a name."""
    numbers = map(int, _ROW_NUMBER.findall(text))
    if any(second == first + 1 for first, second in pairwise(numbers)):
        return _ROW_NUMBER.sub(r"\1. ", text)
    return text


def unbracket_people(line: str) -> str:
    """Set a person off with commas. Other brackets, such as a town's, belong to the name."""
    return _BRACKETS.sub(_unbracket_person, line)


def _unbracket_person(brackets: re.Match[str]) -> str:
    name, _position = shapes.split_first_person(brackets[1])
    if is_surely_person(name):
        return f", {brackets[1]},"
    return brackets[0]


def split_line(line: str) -> Iterator[Part]:
    """Yield the parts of a line, in order."""
    position = 0
    for value in CONTACT_OR_NUMBER.finditer(line):
        yield from _split_words(line[position : value.start()])
        position = value.end()
        key = str(value.lastgroup)
        text = value[key]
        if key == "digits":
            key = _classify_digits(text)
        yield key, text
    yield from _split_words(line[position:])


def _classify_digits(digits: str) -> str:
    """Return the kind of a number without a label. Russian mobile numbers start with 9."""
    if len(digits) == _MOBILE_DIGITS and digits.startswith("9") and not is_valid_inn(digits):
        return "phone"
    if len(digits) > _MAX_INN_DIGITS:
        return "ogrn"
    return "inn"


def _split_pieces(text: str) -> Iterator[str]:
    """Yield the texts between separators. A bracket that is closed in a later one separates too."""
    for piece in PIECE.findall(text):
        words = piece.strip(" -–/")
        if words.count("(") != words.count(")"):
            words = words.strip("() ")
        if "(" in words and ")" not in piece:
            yield from map(str.strip, words.split("("))
        else:
            yield words


def _split_words(text: str) -> Iterator[Part]:
    """Yield the organisations, people and job titles in a text without numbers and addresses."""
    for words in _split_pieces(ASIDE.sub(r";\1;", text)):
        if not has_letters(words):
            if re.search(r"\d.*\d.*\d", words):  # perhaps a telephone without its area code
                yield "rest", words
            continue
        if shapes.looks_like_organisation(words):
            yield from _split_off_person(words)
        elif shapes.looks_like_place(words):
            yield "rest", words
        elif shapes.names_a_person(words.strip("()")):
            name, position = shapes.split_first_person(words.strip("()"))
            yield "name", name
            if position:
                yield "position", position
        elif shapes.has_job_title(words):
            yield "position", words
        else:
            yield "rest", words


def _split_off_person(words: str) -> Iterator[Part]:
    """Separate a person who follows an organisation with nothing but a space between them."""
    # The person may begin after the last quote, at a full name, or after the last opening bracket.
    starts = [match.end() for match in _AFTER_QUOTE.finditer(words)][-1:]
    if not starts and detect_legal_form(words) != "ip":
        starts = [match.start() for match in JOB_TITLE.finditer(words)][:1]
        starts += [match.start() for match in NAME_WITH_PATRONYMIC.finditer(words)]
    starts += [match.end() for match in re.finditer(r" \(", words)][-1:]
    for start in starts:
        name = words[:start].rstrip(" (")
        person = words[start:].rstrip(")")
        is_part_of_name = _NAMED_AFTER.search(words[:start])
        is_person = shapes.names_a_person(person) or (
            name.endswith("»") and is_one_word_name(person)
        )
        if is_person and not is_part_of_name and len(name.split()) > 1:
            yield "short_name", name
            yield from _split_words(person)
            return
    yield "short_name", words


def is_one_word_name(text: str) -> bool:
    word = text.strip("()")
    if not word.istitle() or not shapes.looks_like_person(word, min_words=1):
        return False
    return not (shapes.looks_like_place(word) or _DEPARTMENT.fullmatch(word))
