"""Parses, abbreviates and matches people's names, mainly Russian ones."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_case

MAX_POSITION_CHARS = 100
DEFAULT_HEAD_POSITION = "Руководитель"
"""Used when the text does not give the position of the organisation's head."""

_WORD = r"[А-ЯЁ][а-яё]+(?:-[А-ЯЁ][а-яё]+)?"
_INITIAL = r"[А-ЯЁ]\.\s?"
NAME_WITH_PATRONYMIC = re.compile(
    rf"(?<!\w)(?:{_WORD}\s+{_WORD}\s+{_WORD}(?:вич|вна|чна|ьич|оглы|кызы)"
    rf"|{_WORD}\s+{_INITIAL}[А-ЯЁ]\.|{_INITIAL}{_INITIAL}{_WORD}"
    r"|[А-ЯЁ-]{2,100}\s+[А-ЯЁ]{2,}\s+[А-ЯЁ]+(?:ВИЧ|ВНА|ЧНА))(?!\w)"
)
_CAPITALISED_WORDS = re.compile(
    rf"{_WORD}(?:\s+{_WORD}){{1,2}}|[A-Z][a-z]+(?:\s+[A-Z][a-z.]*){{1,2}}"
)
_NAME_POSITION_SEPARATOR = re.compile(r"[,;]\s*|(?<!\s)(?:\s*[,;\n]\s*|\s+[-–—]\s+)")
_PUNCTUATION = " .,;:/|–—-()"
GENERIC_HEAD_LABEL = re.compile("руководител|ф.?и.?о|должность|head", re.IGNORECASE)
"""Labels that introduce the head of an organisation without naming a position."""

_PATRONYMIC = re.compile(r"\w+(?:вич|вна|чна|ьич|оглы|кызы)", re.IGNORECASE)
_DATIVE_ENDINGS = (
    *(("ый", "ому"), ("ий", "ому"), ("ий", "ему"), ("ий", "ию"), ("ой", "ому"), ("й", "ю")),
    *(("ая", "ой"), ("яя", "ей"), ("а", "ой"), ("а", "е"), ("ия", "ии"), ("я", "е"), ("я", "ей")),
    *(("ь", "ю"), ("ь", "и"), ("ел", "лу"), ("ец", "цу"), ("ок", "ку"), ("ек", "ку")),
)
"""(nominative, dative) endings of Russian names, as in Иванова, Ивановой."""


@dataclass(frozen=True)
class NameAndPosition:
    """A person's name and job title; "" if unknown."""

    name: str = ""
    position: str = ""

    def __bool__(self) -> bool:
        """Return whether there is a name."""
        return bool(self.name)


NO_PERSON = NameAndPosition()


def extract_person(text: str, *, label: str) -> NameAndPosition:
    """Find a name and position in the first paragraph of a text; NO_PERSON if there is no name.

    `label` is what preceded the text, such as «Директор». It supplies the position if none is
    written next to the name.
    """
    paragraph = text.partition("\n\n")[0]
    match = NAME_WITH_PATRONYMIC.search(paragraph) or _CAPITALISED_WORDS.match(paragraph)
    if match is None:
        return NO_PERSON
    before, after = paragraph[: match.start()], paragraph[match.end() :].partition("\n")[0]
    fragment = next(filter(_looks_like_position, (before, after)), "")
    default = DEFAULT_HEAD_POSITION if GENERIC_HEAD_LABEL.match(label) else normalise_text(label)
    position = normalise_text(fragment).strip(_PUNCTUATION) or default
    name = normalise_text(match[0])
    return NameAndPosition(name.title() if name.isupper() else name, position[:MAX_POSITION_CHARS])


def _looks_like_position(text: str) -> bool:
    return bool(re.match(r"\W*[^\W\d_]{4}", text)) and not re.search(r"\d", text)


def split_name_and_position(text: str) -> NameAndPosition:
    """Split «Иванова Анна Петровна, главный инженер»; the position is "" for a name alone."""
    stripped = text.strip(" ,;\n")
    if match := NAME_WITH_PATRONYMIC.search(stripped):
        rest = normalise_text(f"{stripped[: match.start()]} {stripped[match.end() :]}")
        if position := rest.strip(_PUNCTUATION):
            return NameAndPosition(normalise_text(match[0]), position)
    first, *more = _NAME_POSITION_SEPARATOR.split(stripped, maxsplit=1)
    if not more or (
        " " not in first.strip() and _CAPITALISED_WORDS.fullmatch(f"{first} {more[0]}")
    ):
        return NameAndPosition(normalise_text(stripped))
    return NameAndPosition(normalise_text(first), normalise_text(more[0]))


def surname_with_initials(name: str) -> str:
    """Abbreviate a full name to «Иванов И. И.».

    A name without a patronymic is returned unchanged, because the surname cannot be identified.
    """
    match name.split():
        case [surname, first, last] if _PATRONYMIC.fullmatch(last):
            return f"{surname} {first[0]}. {last[0]}."
        case [first, middle, surname] if _PATRONYMIC.fullmatch(middle):
            return f"{surname} {first[0]}. {middle[0]}."
    return name


def matches_name(mention: str, full_name: str) -> bool:
    """Return whether a mention such as «Иванову И. И.» or «Анне Ивановой» fits a full name.

    Each word must match a different word of the name exactly, in the dative case or as an initial.
    Initials alone are not enough.
    """
    words = _name_words(mention)
    unmatched = _name_words(full_name)
    for word in sorted(words, key=len, reverse=True):
        match = next((candidate for candidate in unmatched if _matches_word(word, candidate)), None)
        if match is None:
            return False
        unmatched.remove(match)
    return any(len(word) > 1 for word in words)


def _name_words(name: str) -> list[str]:
    return re.findall(r"[\w-]+", fold_case(name))


def _matches_word(mention: str, word: str) -> bool:
    if len(mention) == 1:
        return word.startswith(mention)
    datives = {
        word.removesuffix(ending) + dative_ending
        for ending, dative_ending in _DATIVE_ENDINGS
        if word.endswith(ending)
    }
    return mention in {word, f"{word}у", *datives}
