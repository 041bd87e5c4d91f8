"""Repairs spreadsheet cells before parsing: lost zeros, rounded numbers, several values in one."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from bot.lib.parsing.legal_forms import detect_legal_form, is_abbreviation
from bot.lib.parsing.person_names import JOB_TITLE, split_leading_title
from bot.lib.parsing.tax_numbers import INN_LENGTHS, has_inn_checksum
from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import FOREIGN_LEGAL_FORMS, FORMS_AFTER_COMMA
from bot.lib.vocabulary.people import AND, NAME_PARTICLES
from bot.lib.vocabulary.spreadsheets import FORMULA_ERRORS, PLACEHOLDERS, PLACES
from bot.plugins.figures.columns.headings import normalise_heading

_SCIENTIFIC_NOTATION = re.compile(r"[0-9][.,][0-9]+E\+?[0-9]+", re.IGNORECASE)
_FORMULA_ERROR = re.compile(FORMULA_ERRORS)
_FORMULA_ESCAPE = re.compile("^'(?=[=+@-])")
"""The apostrophe that stops a CSV cell from being treated as a formula."""
_WRAPPED_NUMBER = re.compile(r'^="([^"]*)"$|^(\d{8,})[.,]0+$')
"""How exports write identifiers and phones: `="0549900018"` or `5499000018.0`."""
_VALUE_SEPARATOR = re.compile(r"[,;/\n]|\s{2,}")
_NUMBER_BOUNDARY = re.compile(r"(?<=\d) *[\r\n]+(?= *[\d+(])|(?<=\d-\d\d-\d\d) +(?=[\d+(])")
_EMAIL_BOUNDARY = re.compile(rf"(@[\w.-]+)\s(?:(?:{AND}) )?(?=[\w.+'-]+@)")
_WHOLE_NAME = re.compile(rf"\s*(?:[A-Z{CYRILLIC_UPPER}][\w.-]*+,?\s*){{1,3}}")
CONTACT_PATTERNS = {
    "phone": re.compile(r"(?<![\w@.+-])\+?\(?\d(?:[ ()-]{0,2}\d){9,11}(?![\w@])"),
    "email": re.compile(r"[\w.+'-]{1,64}@[\w.-]{1,250}\w"),
}
"""Patterns that find a telephone number or an address among other text, by column key."""
_INN_AND_KPP = re.compile(r"\s*([0-9]{9,10})\s*[/\\,;]\s*([0-9A-Z]{8,9})\s*")

_PLACEHOLDER = re.compile(PLACEHOLDERS)
_PLACE = re.compile(PLACES, re.IGNORECASE)
_NAME_WORD = re.compile(r"[^\s.,]+")
_MAX_NAME_WORDS = 4
_FOREIGN_LEGAL_FORM = re.compile(rf"\b(?:{FOREIGN_LEGAL_FORMS})\b", re.IGNORECASE)
_FORM_AFTER_COMMA = re.compile(rf", ?(?:{FORMS_AFTER_COMMA})\.?$")
_PERSON_SEPARATOR = re.compile(rf"[,;/\n()]| (?:{AND}) ")


def unwrap_cell(cell: str) -> str:
    """Remove what programs put around a text so that Excel does not run or reformat it."""
    return _FORMULA_ESCAPE.sub("", _WRAPPED_NUMBER.sub(r"\1\2", cell))


def is_placeholder(cell: str) -> bool:
    """Return whether a cell is empty or stands for no value, as "—" and "no data" do."""
    return _PLACEHOLDER.fullmatch(normalise_text(cell).casefold().removesuffix(".")) is not None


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


def names_a_person(cell: str, *, min_words: int = 2) -> bool:
    """Return whether a cell has a person's name, perhaps with a job title or contact details."""
    name, _position = split_first_person(cell)
    return looks_like_person(name, min_words=min_words)


def list_people(cell: str) -> list[str]:
    """Return the parts of a cell that each name a person, without their contact details."""
    text = cell
    for pattern in CONTACT_PATTERNS.values():
        text = pattern.sub(";", text)
    parts = [part.strip(" –—-") for part in _PERSON_SEPARATOR.split(text)]
    return [part for part in parts if names_a_person(part)]


def list_contacts(cell: str) -> list[str]:
    """Return the parts of a cell that are meant as addresses or telephones, valid or not."""
    parts = _VALUE_SEPARATOR.split(separate_emails(separate_phones(cell)))
    return [part.strip() for part in parts if re.search(r"@|\d(?:[ ()-]{0,2}\d){4}", part)]


def has_job_title(text: str) -> bool:
    return JOB_TITLE.search(text) is not None


def is_scientific_notation(cell: str) -> bool:
    """Return whether Excel has turned a long number into "1,1655E+12", losing digits."""
    return _SCIENTIFIC_NOTATION.fullmatch(normalise_text(cell)) is not None


def is_formula_error(cell: str) -> bool:
    """Return whether the cell shows a failed formula, such as «#Н/Д» or "#REF!"."""
    return _FORMULA_ERROR.fullmatch(cell.strip()) is not None


def restore_leading_zero(cell: str, lengths: Sequence[int]) -> str:
    """Prepend the zero that Excel dropped if the number is one digit short of any of `lengths`.

    A result with the length of an INN must pass its checksum. Other cells are returned unchanged.
    """
    number = "".join(cell.split())
    if not number.isdecimal() or len(number) + 1 not in lengths:
        return cell
    restored = f"0{number}"
    if len(restored) in INN_LENGTHS and not has_inn_checksum(restored):
        return cell
    return restored


def split_inn_and_kpp(cell: str) -> tuple[str, str]:
    """Split a cell such as "5499000018/549901001" into (INN, KPP); otherwise return (cell, "")."""
    match = _INN_AND_KPP.fullmatch(cell)
    if match is None:
        return cell, ""
    return match[1], match[2]


def separate_phones(cell: str) -> str:
    """Put a semicolon between adjacent numbers, or «4-45-67 4-45-68» would be read as one."""
    return _NUMBER_BOUNDARY.sub(";", cell)


def separate_emails(cell: str) -> str:
    """Put a semicolon between two addresses that only a space divides."""
    return _EMAIL_BOUNDARY.sub(r"\1;", cell)


def split_first_person(cell: str) -> tuple[str, str]:
    """Return the name and job title of the first person in a cell, like «Директор Ким Олег, 2-11».

    The title is "" if there is none, or if it may belong to somebody earlier in the cell.
    """
    titled = split_leading_title(cell)
    if titled.position and titled.name[:1].isupper():
        name, _later_title = _split_name_and_later_title(titled.name)
        return name, titled.position
    return _split_name_and_later_title(cell)


def _split_name_and_later_title(cell: str) -> tuple[str, str]:
    title = JOB_TITLE.search(cell)
    rest = re.sub(r"[^\S\n]+", " ", JOB_TITLE.sub(";", cell)).strip(" \n,;:–—-")
    parts = [rest] if _WHOLE_NAME.fullmatch(rest) else _VALUE_SEPARATOR.split(rest)
    name = parts[0]
    for part in parts:
        if sum(map(str.isupper, part)) > 1:  # a name has at least two capitals
            name = part
            break
    name = name.strip(" (–—-")
    if name and title and normalise_heading(cell[: title.start()]) in normalise_heading(name):
        return name, title[0]
    return name or cell, ""


def parse_first_valid(cell: str, parse: Callable[[str], str]) -> str:
    """Return the first value that `parse` accepts from a cell that may list several.

    Raises:
        Refusal: That of the first value, if none is valid.
    """
    refusals = []
    parts = [part for part in _VALUE_SEPARATOR.split(cell) if part.strip()]
    for part in parts or [cell]:
        try:
            return parse(part)
        except Refusal as refusal:
            refusals.append(refusal)
    raise refusals[0]
