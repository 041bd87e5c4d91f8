"""Extracts an organisation's requisites (names, tax numbers, address, head) from pasted text.

The input is a «карточка предприятия»: a table, a letterhead or the last page of a contract. Values
are recognised mainly by their labels; bank details are ignored.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from bot.lib.parsing import person_names
from bot.lib.parsing.legal_forms import (
    ABBREVIATIONS_PATTERN,
    abbreviate_legal_form,
    detect_legal_form,
    expand_legal_form,
    is_abbreviation,
)
from bot.lib.parsing.phone_and_email import parse_email, parse_phone
from bot.lib.parsing.requisite_labels import Label, Section, split_into_sections
from bot.lib.parsing.tax_numbers import is_valid_inn, is_valid_kpp, is_valid_ogrn, to_ascii_digits
from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal

MAX_FULL_NAME_CHARS = 300
MAX_SHORT_NAME_CHARS = 100
MAX_ADDRESS_CHARS = 300
_MAX_HEADER_LINES = 30
_MAX_NAME_LINES = 6

_NUMBER = re.compile(r"(?<![\w.+])[0-9]+(?:[  \u2009][0-9]+)*(?!\w)")
_KPP = re.compile(r"(?<!\w)[0-9]{4}[0-9A-Z]{2}[0-9]{3}(?!\w)")
_EMAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_PHONE = re.compile(
    r"(?:\+?[78][\s(-]{0,3})?\(?[0-9]{3,5}\)?[\s-]{0,2}[0-9][0-9\s-]{4,9}[0-9](?:\s*,?\s*доб\.?\s*[0-9]{1,5})?"
)
_QUOTED = r"[«\"“„'][^\n\t;]{2,120}?[»\"”“'](?:[»\"”“'])?"
_ORGANISATION_NAME = re.compile(
    rf"(?<!\w)(?:{ABBREVIATIONS_PATTERN})(?!\w)[^\n\t;,«\"“„']{{0,60}}{_QUOTED}"
)
_ADDRESS_WITH_POSTCODE = re.compile(
    r"(?<![0-9])[1-6][0-9]{5},? [^\n\t;]{0,300}[^\W\d_]{3}[^\n\t;]*"
)
_OPENING_QUOTE = re.compile(r"(?:(?<=[ («])|^)\"(?=\w)")
_CLOSING_QUOTE = re.compile(r"(?<=\S)\"")

_PARTY_CLAUSE = re.compile(r",? (?:в лице|именуем\w+|hereinafter) ", re.IGNORECASE)
_SECOND_NAME_START = re.compile(r"(?<=[^ ]) ?[(/,;] ?|(?<=») ")
_SECOND_NAME_INTRODUCTION = re.compile(
    r"(?:далее(?: по тексту)?|сокр(?:ащ[её]нно|\.)|кратко|short name)[ :–—-]*", re.IGNORECASE
)

_INN_FALLBACK_LABELS = frozenset(
    {Label.NONE, Label.FULL_NAME, Label.SHORT_NAME, Label.ADDRESS, Label.OGRN}
)


@dataclass(frozen=True)
class Requisites:
    """The details found in a text; missing ones are empty."""

    inns: tuple[str, ...] = ()
    """Candidate taxpayer numbers; several if it is unclear which is the organisation's own."""
    ogrn: str = ""
    kpp: str = ""
    full_name: str = ""
    short_name: str = ""
    legal_form: str = ""
    address: str = ""
    person: person_names.NameAndPosition = person_names.NO_PERSON
    """The head of the organisation."""
    phone: str = ""
    email: str = ""


def extract_requisites(text: str) -> Requisites:
    """Extract organisation details from pasted text, leaving missing ones empty."""
    sections = split_into_sections(to_ascii_digits(text))
    inns = _find_inns(sections)
    own_inn = inns[0] if len(inns) == 1 else ""
    non_bank = [section for section in sections if not section.is_bank_detail]
    full, short = _find_names(non_bank)
    numbers = (number for section in non_bank for number in _find_numbers(section.text))
    return Requisites(
        inns=inns,
        ogrn=next(filter(is_valid_ogrn, numbers), ""),
        kpp=_find_kpp(sections, own_inn),
        full_name=full,
        short_name=short,
        legal_form=detect_legal_form(full) or detect_legal_form(short),
        address=_find_address(non_bank),
        person=_find_head(non_bank, full),
        phone=_find_phone(sections),
        email=_find_email(non_bank),
    )


def _find_numbers(text: str) -> list[str]:
    """Return the digit groups of a text; space-separated groups are also returned joined."""
    numbers = []
    for run in _NUMBER.findall(text):
        joined = re.sub(r"\s", "", run)
        numbers += [joined] if " " not in run else [*run.split(), joined]
    return numbers


def _find_inns(sections: Sequence[Section]) -> tuple[str, ...]:
    """Return the candidate INNs; those among the bank details only if there is no other."""
    labelled = [
        section
        for section in sections
        if section.label in {Label.INN, Label.INN_KPP} and _NUMBER.search(section.text)
    ]
    searched = labelled or [
        section for section in sections if section.label in _INN_FALLBACK_LABELS
    ]
    candidates = [
        (number, section.is_bank_detail)
        for section in searched
        for number in _find_numbers(section.text)
        if is_valid_inn(number)
    ]
    non_bank = dict.fromkeys(number for number, is_bank_detail in candidates if not is_bank_detail)
    return tuple(non_bank or dict.fromkeys(number for number, _ in candidates))


def _find_kpp(sections: Sequence[Section], inn: str) -> str:
    """Return the first valid KPP, searching from the INN's section; entrepreneurs have none."""
    if len(inn) not in {0, 10}:
        return ""
    has_inn = [inn in _find_numbers(section.text) for section in sections]
    inn_index = has_inn.index(True) if any(has_inn) else 0
    searched = [
        section
        for section in (*sections[inn_index:], *sections[:inn_index])
        if section.label in {Label.KPP, Label.INN_KPP} or section is sections[inn_index]
    ]
    non_bank = [section for section in searched if not section.is_bank_detail] or searched
    numbers = (number for section in non_bank for number in _KPP.findall(section.text))
    return next((number for number in numbers if is_valid_kpp(number) and number not in inn), "")


def _find_names(sections: Sequence[Section]) -> tuple[str, str]:
    """Return (full name, short name), deriving a missing one from the other."""
    full, second = _find_labelled_names(sections, Label.FULL_NAME)
    short = _find_labelled_names(sections, Label.SHORT_NAME)[0] or second
    first, *others = (
        [name for name in (full, short) if name] or _find_unlabelled_names(sections) or [""]
    )
    full = full or expand_legal_form(first)
    short = short or abbreviate_legal_form(others[0] if others else first)
    if full and full == short:
        full, short = expand_legal_form(first), abbreviate_legal_form(first)
    return full, short if len(short) <= MAX_SHORT_NAME_CHARS else ""


def _find_labelled_names(sections: Sequence[Section], label: Label) -> tuple[str, str]:
    """Return the name under a label and its short spelling if one follows; "" for a missing one."""
    values = (_clean_value(section.text) for section in sections if section.label is label)
    for value in values:
        before_address = _ADDRESS_WITH_POSTCODE.split(value)[0].rstrip(" ,;")
        name, second = _split_two_names(before_address)
        if sum(map(str.isalpha, name)) > 1 and len(name) <= MAX_FULL_NAME_CHARS:
            return name, second
    return "", ""


def _split_two_names(text: str) -> tuple[str, str]:
    """Split Акционерное общество «Лад» (далее — АО «Лад») into the longer and the shorter name.

    A bracket that belongs to the name stays, and the name of a party to a contract is dropped.
    The second name is "" if there is none.
    """
    for match in _SECOND_NAME_START.finditer(text):
        first, rest = text[: match.start()], text[match.end() :]
        if first.count("«") > first.count("»") and "(" not in match[0]:
            continue
        introduction = _SECOND_NAME_INTRODUCTION.match(rest)
        second = _clean_value(rest[introduction.end() :] if introduction else rest)
        second = second.removesuffix(")") if "(" in match[0] else second
        second = second.partition(", ")[0]
        is_name = _starts_with_legal_form(second) and not _is_legal_form(second)
        if is_name and _legal_form_word(second) == _legal_form_word(first):
            return (first, second) if len(first) >= len(second) else (second, first)
        if introduction:
            return first, ""
    return text, ""


def _legal_form_word(name: str) -> str:
    return abbreviate_legal_form(name).partition(" ")[0]


def _first_value(sections: Sequence[Section], label: Label, *, limit: int) -> str:
    values = (_clean_value(section.text) for section in sections if section.label is label)
    return next(
        (value for value in values if sum(map(str.isalpha, value)) > 1 and len(value) <= limit), ""
    )


def _find_unlabelled_names(sections: Sequence[Section]) -> list[str]:
    """Return the first name in free text, and a second one of the same legal form."""
    texts = (section.text for section in sections if section.label is Label.NONE)
    lines = _join_wrapped_names("\n".join(texts))
    parts = (part for line in lines for part in _split_two_names(_clean_value(line)))
    names = [name for part in parts if (name := _find_name_in_line(part))]
    # An institution's letterhead begins with the ministry that founded it.
    names = [name for name in names if detect_legal_form(name) != "authority"] or names
    return [name for name in names if detect_legal_form(name) == detect_legal_form(names[0])][:2]


def _join_wrapped_names(text: str) -> list[str]:
    """Return the lines, with each name on one: from its legal form to its closing quote."""
    lines = [line for line in map(normalise_text, text.splitlines()) if line][:_MAX_HEADER_LINES]
    joined = []
    while lines:
        spans = (" ".join(lines[:count]) for count in range(1, _MAX_NAME_LINES + 1))
        count = next((count for count, span in enumerate(spans, 1) if _is_whole_name(span)), 1)
        if any(_is_whole_name(" ".join(lines[start:count])) for start in range(1, count)):
            count = 1
        if count == 1 and _is_legal_form(lines[0]):
            count = 2  # a legal form alone, above a name without quotes
        elif count == 1 and _is_legal_form(" ".join(lines[:2])):
            count = 3
        joined.append(" ".join(lines[:count]))
        del lines[:count]
    return joined


def _is_legal_form(text: str) -> bool:
    return is_abbreviation(abbreviate_legal_form(text))


def _is_whole_name(text: str) -> bool:
    name = _clean_value(text)
    has_address = _ADDRESS_WITH_POSTCODE.search(name)
    return "»" in name and not has_address and _starts_with_legal_form(name)


def _starts_with_legal_form(name: str) -> bool:
    return bool(re.match(rf"(?:{ABBREVIATIONS_PATTERN})\b", abbreviate_legal_form(name)))


def _find_name_in_line(line: str) -> str:
    if match := _ORGANISATION_NAME.search(line):
        return match[0]
    if _starts_with_legal_form(line) and len(line) <= MAX_FULL_NAME_CHARS:
        return line.partition(", ")[0]
    return ""


def _clean_value(text: str) -> str:
    """Join lines and normalise quotes: ООО "Ромашка" becomes ООО «Ромашка»."""
    joined = _PARTY_CLAUSE.split(normalise_text(text))[0].strip(" ,;:|/–—-").rstrip(" (")
    if "(" not in joined:  # the label was inside the brackets
        joined = joined.rstrip(".").removesuffix(")") if ")" in joined else joined
    quoted = _CLOSING_QUOTE.sub("»", _OPENING_QUOTE.sub("«", joined))
    return re.sub(r"(?<=[\w»)]{2})\.$", "", quoted)


def _find_address(sections: Sequence[Section]) -> str:
    """Return the registered address, falling back to any other."""
    for label in (Label.LEGAL_ADDRESS, Label.ADDRESS, Label.OTHER_ADDRESS):
        if address := _first_value(sections, label, limit=MAX_ADDRESS_CHARS):
            return address
    matches = (_ADDRESS_WITH_POSTCODE.search(section.text) for section in sections)
    return next((_clean_value(match[0])[:MAX_ADDRESS_CHARS] for match in matches if match), "")


def _find_head(sections: Sequence[Section], organisation_name: str) -> person_names.NameAndPosition:
    if detect_legal_form(organisation_name) == "ip":
        return person_names.extract_person(organisation_name.split(" ", 2)[-1], label="")
    for section in sections:
        if section.label is Label.HEAD and (
            head := person_names.extract_person(section.text, label=section.label_text)
        ):
            if head.position != person_names.DEFAULT_HEAD_POSITION:
                return head
            return replace(head, position=_find_head_position(sections))
    return person_names.NO_PERSON


def _find_head_position(sections: Sequence[Section]) -> str:
    """Return the position given in a separate section, or the default one."""
    without_name = (
        section
        for section in sections
        if section.label is Label.HEAD and not person_names.extract_person(section.text, label="")
    )
    positions = (
        section.text.partition("\n")[0]
        if person_names.GENERIC_HEAD_LABEL.match(section.label_text)
        else section.label_text
        for section in without_name
    )
    return next(filter(None, map(normalise_text, positions)), person_names.DEFAULT_HEAD_POSITION)


def _find_phone(sections: Sequence[Section]) -> str:
    texts = (section.text for section in sections if section.label is Label.PHONE)
    labelled = [number for text in texts for number in _PHONE.findall(text)]
    numbers = (number for section in sections for number in _PHONE.findall(section.text))
    international = [number for number in numbers if number.startswith("+7")]
    return next(_parse_valid(parse_phone, [*labelled, *international]), "")


def _parse_valid(parse: Callable[[str], str], texts: Iterable[str]) -> Iterator[str]:
    """Yield the parsed texts, skipping those that the parser refuses."""
    for text in texts:
        with suppress(Refusal):
            yield parse(text)


def _find_email(sections: Sequence[Section]) -> str:
    candidates = (address for section in sections for address in _EMAIL.findall(section.text))
    return next(_parse_valid(parse_email, candidates), "")
