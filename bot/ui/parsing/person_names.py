"""Parses, abbreviates and matches people's names, mainly Russian ones."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.ui.parsing.text import tidy

LONGEST = 100
HEAD = "Руководитель"
"""Used when the text does not give the position of the organisation's head."""

_WORD = r"[А-ЯЁ][а-яё]+(?:-[А-ЯЁ][а-яё]+)?"
_LETTER = r"[А-ЯЁ]\.\s?"
_NAME = re.compile(
    rf"(?<!\w)(?:{_WORD}\s+{_WORD}\s+{_WORD}(?:вич|вна|чна|ьич|оглы|кызы)"
    rf"|{_WORD}\s+{_LETTER}[А-ЯЁ]\.|{_LETTER}{_LETTER}{_WORD}"
    r"|[А-ЯЁ-]{2,100}\s+[А-ЯЁ]{2,}\s+[А-ЯЁ]+(?:ВИЧ|ВНА|ЧНА))(?!\w)"
)
_PLAIN_NAME = re.compile(rf"{_WORD}(?:\s+{_WORD}){{1,2}}|[A-Z][a-z]+(?:\s+[A-Z][a-z.]*){{1,2}}")
_BETWEEN = re.compile(r"[,;]\s*|(?<!\s)(?:\s*[,;\n]\s*|\s+[-–—]\s+)")
_EDGES = " .,;:/|–—-()"
GENERAL = re.compile("руководител|ф.?и.?о|должность|head", re.IGNORECASE)
"""Labels that introduce the head of an organisation without naming a position."""


@dataclass(frozen=True)
class Person:
    """A person's name and job title; "" if unknown."""

    name: str = ""
    position: str = ""

    def __bool__(self) -> bool:
        """Return whether there is a name."""
        return bool(self.name)


NOBODY = Person()


def person_in(text: str, *, called: str) -> Person:
    """Find a name and position in the first paragraph of a text; NO_PERSON if there is no name.

    `label` is what preceded the text, such as «Директор». It supplies the position if none is
    written next to the name.
    """
    first = text.partition("\n\n")[0]
    found = _NAME.search(first) or _PLAIN_NAME.match(first)
    if found is None:
        return NOBODY
    before, after = first[: found.start()], first[found.end() :].partition("\n")[0]
    said = next((tidy(p).strip(_EDGES) for p in (before, after) if _is_position(p)), "")
    heading = HEAD if GENERAL.match(called) else tidy(called)
    name = tidy(found[0])
    return Person(name.title() if name.isupper() else name, (said or heading)[:LONGEST])


def _is_position(text: str) -> bool:
    return bool(re.match(r"\W*[^\W\d_]{4}", text)) and not re.search(r"\d", text)


def person(text: str) -> Person:
    """Split «Иванова Анна Петровна, главный инженер»; the position is "" for a name alone."""
    typed = text.strip(" ,;\n")
    found = _NAME.search(typed)
    if found and (rest := tidy(typed[: found.start()] + " " + typed[found.end() :]).strip(_EDGES)):
        return Person(tidy(found[0]), rest)
    first, *more = _BETWEEN.split(typed, maxsplit=1)
    if not more or (" " not in first.strip() and _PLAIN_NAME.fullmatch(f"{first} {more[0]}")):
        return Person(tidy(typed))
    return Person(tidy(first), tidy(more[0]))


_PATRONYMIC = re.compile(r"\w+(?:вич|вна|чна|ьич|оглы|кызы)", re.IGNORECASE)
_DATIVE = (
    *(("ый", "ому"), ("ий", "ому"), ("ий", "ему"), ("ий", "ию"), ("ой", "ому"), ("й", "ю")),
    *(("ая", "ой"), ("яя", "ей"), ("а", "ой"), ("а", "е"), ("ия", "ии"), ("я", "е"), ("я", "ей")),
    *(("ь", "ю"), ("ь", "и"), ("ел", "лу"), ("ец", "цу"), ("ок", "ку"), ("ек", "ку")),
)
"""(nominative, dative) endings of Russian names, as in Иванова, Ивановой."""


def initials(name: str) -> str:
    """Abbreviate a full name to «Иванов И. И.».

    A name without a patronymic is returned unchanged, because the surname cannot be identified.
    """
    match name.split():
        case [surname, first, last] if _PATRONYMIC.fullmatch(last):
            return f"{surname} {first[0]}. {last[0]}."
        case [first, middle, surname] if _PATRONYMIC.fullmatch(middle):
            return f"{surname} {first[0]}. {middle[0]}."
    return name


def is_meant(written: str, name: str) -> bool:
    """Return whether a mention such as «Иванову И. И.» or «Анне Ивановой» fits a full name.

    Each word must match a different word of the name exactly, in the dative case or as an initial.
    Initials alone are not enough.
    """
    words = _words(written)
    left = _words(name)
    for word in sorted(words, key=len, reverse=True):
        found = next((one for one in left if _is_same(word, one)), None)
        if found is None:
            return False
        left.remove(found)
    return any(len(word) > 1 for word in words)


def _words(name: str) -> list[str]:
    return re.findall(r"[\w-]+", name.casefold().replace("ё", "е"))


def _is_same(written: str, word: str) -> bool:
    if len(written) == 1:
        return word.startswith(written)
    datives = {word.removesuffix(end) + given for end, given in _DATIVE if word.endswith(end)}
    return written in {word, f"{word}у", *datives}
