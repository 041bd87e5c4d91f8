"""Tells by its shape whether a text names a person, an organisation or a place."""

from __future__ import annotations

import re

from bot.lib.parsing.legal_forms import detect_legal_form, is_abbreviation
from bot.lib.parsing.person_names import JOB_TITLE, split_leading_title
from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_words
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import FOREIGN_LEGAL_FORMS, FORMS_AFTER_COMMA, PLACES
from bot.lib.vocabulary.people import AND, NAME_PARTICLES

VALUE_SEPARATOR = re.compile(r"[,;/\n]|\s{2,}")
_WHOLE_NAME = re.compile(rf"\s*(?:[A-Z{CYRILLIC_UPPER}][\w.-]*+,?\s*){{1,3}}")
CONTACT_PATTERNS = {
    "phone": re.compile(r"(?<![\w@.+-])\+?\(?\d(?:[ ()-]{0,2}\d){9,11}(?![\w@])"),
    "email": re.compile(r"[\w.+'-]{1,64}@[\w.-]{1,250}\w"),
}
"""Patterns that find a telephone number or an address among other text, by column key."""

_PLACE = re.compile(PLACES, re.IGNORECASE)
_NAME_WORD = re.compile(r"[^\s.,]+")
_MAX_NAME_WORDS = 4
_FOREIGN_LEGAL_FORM = re.compile(rf"\b(?:{FOREIGN_LEGAL_FORMS})\b", re.IGNORECASE)
_FORM_AFTER_COMMA = re.compile(rf", ?(?:{FORMS_AFTER_COMMA})\.?$")
_PERSON_SEPARATOR = re.compile(rf"[,;/\n()]| (?:{AND}) ")


def looks_like_organisation(text: str) -> bool:
    """Return whether a text has a legal form at either end, or a name in guillemets."""
    words = text.split()
    if not words or "@" in text:
        return False
    has_suffix = is_abbreviation(words[-1].strip("().")) or _FOREIGN_LEGAL_FORM.search(words[-1])
    has_suffix = has_suffix or _FORM_AFTER_COMMA.search(text)
    return bool(has_suffix or "«" in text or detect_legal_form(text))


def looks_like_place(text: str) -> bool:
    """Return whether a text is plainly a town or a region, such as «г. Обь» or "Tomsk Region"."""
    return bool(_PLACE.fullmatch(text)) and not looks_like_organisation(text)


def looks_like_person(text: str, *, min_words: int = 2) -> bool:
    """Return whether a text is a few capitalised words or initials, and no organisation."""
    words = [word for word in _NAME_WORD.findall(text) if word not in NAME_PARTICLES]
    are_names = all(word[0].isupper() and re.sub("['’-]", "", word).isalpha() for word in words)
    has_length = min_words <= len(words) <= _MAX_NAME_WORDS
    return are_names and has_length and not (looks_like_organisation(text) or has_job_title(text))


def names_a_person(text: str, *, min_words: int = 2) -> bool:
    """Return whether a text has a person's name, perhaps with a job title or contact details."""
    name, _position = split_first_person(text)
    return looks_like_person(name, min_words=min_words)


def list_people(text: str) -> list[str]:
    """Return the parts of a text that each name a person, without their contact details."""
    for pattern in CONTACT_PATTERNS.values():
        text = pattern.sub(";", text)
    parts = [part.strip(" –—-") for part in _PERSON_SEPARATOR.split(text)]
    return [part for part in parts if names_a_person(part)]


def has_job_title(text: str) -> bool:
    return JOB_TITLE.search(text) is not None


def split_first_person(text: str) -> tuple[str, str]:
    """Return the name and job title of the first person in a text, like «Директор Ким Олег, 2-11».

    The title is "" if there is none, or if it may belong to somebody earlier in the text.
    """
    titled = split_leading_title(text)
    if titled.position and titled.name[:1].isupper():
        name, _later_title = _split_name_and_later_title(titled.name)
        return name, titled.position
    return _split_name_and_later_title(text)


def _split_name_and_later_title(text: str) -> tuple[str, str]:
    title = JOB_TITLE.search(text)
    rest = re.sub(r"[^\S\n]+", " ", JOB_TITLE.sub(";", text)).strip(" \n,;:–—-")
    parts = [rest] if _WHOLE_NAME.fullmatch(rest) else VALUE_SEPARATOR.split(rest)
    name = parts[0]
    for part in parts:
        if sum(map(str.isupper, part)) > 1:  # a name has at least two capitals
            name = part
            break
    name = name.strip(" (–—-")
    if name and title and normalise_heading(text[: title.start()]) in normalise_heading(name):
        return name, title[0]
    return name or text, ""


_CAMEL_CASE_JOINT = re.compile("(?<=[a-z]{2})(?=[A-Z])")


def normalise_heading(cell: str) -> str:
    """Reduce a column heading to lower-case words: «E-mail (рабочий)*» gives "e mail рабочий".

    "shortName" and "short_name" both give "short name".
    """
    return " ".join(fold_words(_CAMEL_CASE_JOINT.sub(" ", normalise_text(cell))))
