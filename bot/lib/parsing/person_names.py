"""Parses, abbreviates and matches people's names, mainly Russian ones."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache

from bot.lib.parsing.text import join_filled, normalise_text
from bot.lib.parsing.text_folding import fold_case, fold_words, spell_roughly
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER
from bot.lib.vocabulary.people import (
    ACADEMIC_TITLES,
    ACTING,
    ACTING_IN_CAPITALS,
    COMMON_GIVEN_NAMES,
    DATIVE_ENDING_AFTER_CONSONANT,
    DATIVE_ENDINGS,
    DEFAULT_HEAD_POSITION,
    ENGLISH_TITLE_TAIL,
    GENERIC_HEAD_LABELS,
    GENITIVE_TITLE_ENDINGS,
    JOB_TITLE_QUALIFIERS,
    JOB_TITLES,
    NAME_PARTICLES,
    PATRONYMIC_ENDINGS,
    UPPER_CASE_PATRONYMIC_ENDINGS,
)

MAX_POSITION_CHARS = 100

_CASE_ENDING = re.compile(r"(?<=\w{3})(?:[aeiouy]{1,9}m?|ogo|omu)$")
"""The ending of a Russian name in any case, as `spell_roughly` writes it: Orlov-a, -oi, -ym."""

_CAPITAL = f"[{CYRILLIC_UPPER}]"
_WORD = rf"{_CAPITAL}[{CYRILLIC_LOWER}]+(?:-{_CAPITAL}[{CYRILLIC_LOWER}]+)?"
_INITIAL = rf"{_CAPITAL}\.\s?"
NAME_WITH_PATRONYMIC = re.compile(
    rf"(?<!\w)(?:{_WORD}\s+{_WORD}\s+{_WORD}(?:{PATRONYMIC_ENDINGS})"  # Иванова Анна Петровна
    rf"|{_WORD}\s+{_INITIAL}{_CAPITAL}\."  # Иванова А. П.
    rf"|{_INITIAL}{_INITIAL}{_WORD}"  # А. П. Иванова
    rf"|[{CYRILLIC_UPPER}-]{{2,100}}\s+{_CAPITAL}{{2,}}\s+"  # ИВАНОВА АННА ПЕТРОВНА
    rf"{_CAPITAL}+(?:{UPPER_CASE_PATRONYMIC_ENDINGS}))(?!\w)"
)
_CAPITALISED_WORDS = re.compile(
    rf"{_WORD}(?:\s+{_WORD}){{1,2}}|[A-Z][a-z]+(?:\s+[A-Z][a-z.]*){{1,2}}"
)
_NAME_POSITION_SEPARATOR = re.compile(r"[,;]\s*|(?<!\s)(?:\s*[,;\n]\s*|\s+[-–—]\s+)")
_PUNCTUATION = " .,;:/|–—-()"
GENERIC_HEAD_LABEL = re.compile(GENERIC_HEAD_LABELS, re.IGNORECASE)
"""Labels that introduce the head of an organisation without naming a position."""

_PATRONYMIC = re.compile(rf"\w+(?:{PATRONYMIC_ENDINGS})", re.IGNORECASE)
_NAME_WORD = re.compile(r"[^\W\d_]+(?:[-'’ʼ][^\W\d_]+)*\.?")

_QUALIFIERS = rf"(?i:(?:(?:{JOB_TITLE_QUALIFIERS}|{ACTING})[. -]{{1,3}}){{0,4}})"
_TITLE = rf"{_QUALIFIERS}(?i:{JOB_TITLES})\b"
_ACTING_TITLE = (
    # «И.О.» is "acting" at the start or before a genitive, but not in «Орлова И.О. директор».
    rf"^{ACTING_IN_CAPITALS}[. ]{{1,3}}{_TITLE}"
    rf"|{ACTING_IN_CAPITALS}[. ]{{1,3}}(?={_QUALIFIERS}\w{{3,20}}(?i:{GENITIVE_TITLE_ENDINGS})\b)"
    rf"{_TITLE}"
    # A full name needs no initials.
    rf"|^{ACTING_IN_CAPITALS}\.(?= ?{_WORD} {_WORD} {_WORD}(?:{PATRONYMIC_ENDINGS})\b)"
)
JOB_TITLE = re.compile(
    rf"\b(?:{_ACTING_TITLE}|{_TITLE}(?:{ENGLISH_TITLE_TAIL})?|(?i:{ACADEMIC_TITLES}|{ACTING})\b\.?)"
    rf"(?: [{CYRILLIC_LOWER}]+\b)*"
)
"""A title or degree with the lower-case words that follow it: «директор по развитию»."""
_AFTER_TITLE = re.compile(r"[ .,:;–—-]*")
_UNIT_WORD = re.compile(
    rf"[{CYRILLIC_LOWER}]+\b|[A-Z{CYRILLIC_UPPER}&]{{2,6}}(?= {_WORD} {_CAPITAL})"
)
"""A further word of a title: one in lower case, or an abbreviation before a name."""
_NAME_BEFORE_LOWER_CASE = re.compile(
    rf"(?:{_CAPITALISED_WORDS.pattern})(?= (?!{_PATRONYMIC.pattern}\b)"
    rf"(?:[{CYRILLIC_LOWER}]{{5}}|[a-z]{{5,}}(?: [a-z]|$)))"
)
"""The name in «Анна Ким владелец». A particle such as «оглы» is shorter, or precedes a surname."""


@dataclass(frozen=True)
class NameAndPosition:
    """A person's name and job title; "" if unknown."""

    name: str = ""
    position: str = ""

    def __bool__(self) -> bool:
        """Return whether there is a name."""
        return bool(self.name)


NO_PERSON = NameAndPosition()


def split_leading_title(text: str) -> NameAndPosition:
    """Split «И.О. директора, д.м.н. Орлова А.И.» where its titles end.

    The name is all the rest, and "" if the text has only titles. The position is "" if the text
    starts with none, as «И.О. Орлова» does.
    """
    text = text.strip()
    end = 0
    while match := JOB_TITLE.match(text, end) or (end and _UNIT_WORD.match(text, end)):
        if match[0] in NAME_PARTICLES:
            break
        separator = _AFTER_TITLE.match(text, match.end())
        end = separator.end() if separator else match.end()
    return NameAndPosition(text[end:], text[:end].rstrip(" ,:;–—-"))


def extract_person(text: str, *, label: str) -> NameAndPosition:
    """Find a name and position in the first paragraph of a text; NO_PERSON if there is no name.

    `label` is what preceded the text, such as «Директор». It supplies the position if none is
    written next to the name.
    """
    paragraph = text.partition("\n\n")[0]
    start = len(paragraph.rstrip()) - len(split_leading_title(paragraph).name)
    match = NAME_WITH_PATRONYMIC.search(paragraph, start)
    match = match or _CAPITALISED_WORDS.match(paragraph, start)
    if match is None:
        return NO_PERSON
    before = paragraph[: match.start()]
    after = paragraph[match.end() :].partition("\n")[0]
    position = ""
    if _looks_like_position(before) or JOB_TITLE.match(before):
        position = normalise_text(before).strip(_PUNCTUATION)
    elif _looks_like_position(after):
        position = normalise_text(after).strip(_PUNCTUATION)
    if not position:
        is_generic = GENERIC_HEAD_LABEL.match(label)
        position = DEFAULT_HEAD_POSITION if is_generic else normalise_text(label)

    name = normalise_text(match[0])
    if name.isupper():
        name = name.title()
    return NameAndPosition(name, position[:MAX_POSITION_CHARS])


def _looks_like_position(text: str) -> bool:
    return bool(re.match(r"\W*[^\W\d_]{4}", text)) and not re.search(r"[\d@]", text)


def split_name_and_position(text: str) -> NameAndPosition:
    """Split «Иванова Анна Петровна, главный инженер»; the position is "" for a name alone."""
    stripped = text.strip(" ,;\n")
    titled = split_leading_title(stripped)
    if titled.name and titled.position:
        person = _split_name_and_rest(titled.name)
        position = join_filled(", ", (titled.position, person.position))
        return NameAndPosition(person.name, normalise_text(position))
    return _split_name_and_rest(stripped)


def _split_name_and_rest(stripped: str) -> NameAndPosition:
    if match := NAME_WITH_PATRONYMIC.search(stripped):
        rest = normalise_text(f"{stripped[: match.start()]} {stripped[match.end() :]}")
        if position := rest.strip(_PUNCTUATION):
            return NameAndPosition(normalise_text(match[0]), position)
    parts = _NAME_POSITION_SEPARATOR.split(stripped, maxsplit=1)
    if len(parts) == 1:
        return NameAndPosition(normalise_text(stripped))
    first, second = parts
    is_one_word = " " not in first.strip()
    if is_one_word and _CAPITALISED_WORDS.fullmatch(f"{first} {second}"):  # "Smith, John"
        return NameAndPosition(normalise_text(stripped))
    return NameAndPosition(normalise_text(first), normalise_text(second))


def split_introduction(text: str) -> NameAndPosition:
    """Split an answer that is expected to have a position, even with no comma before it."""
    person = split_name_and_position(text)
    end = len(person.name)
    if title := JOB_TITLE.search(person.name):
        may_be_surname = title[0].istitle() and person.name.split()[1:] == [title[0]]
        if not may_be_surname:  # "John Rector"
            end = title.start()
    if name := _NAME_BEFORE_LOWER_CASE.match(person.name[:end].rstrip()):
        end = name.end()
    position = join_filled(", ", (person.name[end:].strip(" )"), person.position))
    return NameAndPosition(person.name[:end].rstrip(" (/–—-"), position)


def is_full_name(name: str | None) -> bool:
    """Return whether a paper can print a name: «Ольга Орлова» or «Орлова О. П.».

    A first name alone, «Оля К.» and nicknames such as "olya_77" are not full. Words such as "van"
    may begin with a small letter, but do not count.
    """
    words = (name or "").replace(".", ". ").replace(",", " ").split()
    if not all(_NAME_WORD.fullmatch(word) for word in words):
        return False
    capitalised = [word.rstrip(".") for word in words if not word.islower()]
    initial_count = sum(len(word) == 1 for word in capitalised)
    word_count = len(capitalised) - initial_count
    return word_count > 1 or (word_count == 1 and initial_count > 1)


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


def name_for_list(name: str) -> str:
    """Return `surname_with_initials`, or «Иванова А.» if one of two words is surely a given name.

    Different people may get the same result, so it is only for showing.
    """
    words = name.split()
    given_name = name_to_greet(name)
    if given_name in words and _CAPITALISED_WORDS.fullmatch(name) and is_full_name(name):
        words.remove(given_name)
        return f"{words[0]} {given_name[0]}."
    return surname_with_initials(name)


def name_to_greet(name: str) -> str:
    """Return «Анна Петровна» or «Анна», in whichever order the name is written.

    A name whose given part is not certain is returned whole: a surname alone would be rude.
    """
    match name.split():
        case [_, first, last] if _PATRONYMIC.fullmatch(last) and not _PATRONYMIC.fullmatch(first):
            return f"{first} {last}"
        case [first, middle, _] if _PATRONYMIC.fullmatch(middle):
            return f"{first} {middle}"
        case [first, last] if not _PATRONYMIC.fullmatch(last):
            given_names = [word for word in (first, last) if is_given_name(word)]
            if len(given_names) == 1:
                return given_names[0]
    return name


def is_given_name_with_surname(name: str) -> bool:
    """Return whether a name has several words, of which one is a common given name."""
    words = name.split()
    return len(words) > 1 and any(map(is_given_name, words))


def is_given_name(word: str) -> bool:
    return re.fullmatch(COMMON_GIVEN_NAMES, fold_case(word)) is not None


def list_surnames(name: str) -> list[str]:
    """Return the folded words of a name that may be its surname.

    That is «орлова» for «Анна Орлова» and for «Орлова А. И.», but both words of «Нино Беридзе».
    """
    words = fold_words(name_for_list(name))
    return [word for word in words if len(word) > 1 and not is_given_name(word)]


def contains_name(text: str, names: Iterable[str]) -> bool:
    """Return whether a text has any of these folded words, in any grammatical case or in Latin.

    «орлова» is in «спросить Орлову» and in "orlova@example.org", but not in «Орловский завод».
    Nor is it in «Орлов», since no case takes a name's ending away. Initials do not count.
    """
    return bool(filter_naming([text], names))


def filter_naming(texts: Iterable[str], names: Iterable[str]) -> set[str]:
    """Return those of the texts for which `contains_name` is true."""
    spellings = {spell_roughly(name) for name in names if len(name) > 1}
    stems = {_CASE_ENDING.sub("", name) for name in spellings}

    @cache
    def is_name(folded_word: str) -> bool:
        word = spell_roughly(folded_word)
        stem = _CASE_ENDING.sub("", word)
        return word in spellings or (stem != word and stem in stems)

    return {text for text in texts if any(map(is_name, fold_words(text)))}


def matches_name(mention: str, full_name: str) -> bool:
    """Return whether a mention such as «Иванову И. И.» or «Анне Ивановой» fits a full name.

    Each word must match a different word of the name exactly, in the dative case or as an initial.
    Initials alone are not enough.
    """
    words = _name_words(mention)
    unmatched = _name_words(full_name)
    for word in sorted(words, key=len, reverse=True):
        matches = [candidate for candidate in unmatched if _matches_word(word, candidate)]
        if not matches:
            return False
        unmatched.remove(matches[0])
    return any(len(word) > 1 for word in words)


def collect_initials(name: str) -> set[str]:
    """Return the first letters of a name's words. It has all those of a mention that fits it."""
    return {word[0] for word in _name_words(name)}


def _name_words(name: str) -> list[str]:
    return re.findall(r"[\w-]+", fold_case(name))


def _matches_word(mention: str, word: str) -> bool:
    if len(mention) == 1 or mention[0] != word[0]:  # no case changes the first letter
        return word.startswith(mention)
    if mention in {word, word + DATIVE_ENDING_AFTER_CONSONANT}:
        return True
    for ending, dative_ending in DATIVE_ENDINGS:
        if word.endswith(ending) and mention == word.removesuffix(ending) + dative_ending:
            return True
    return False
