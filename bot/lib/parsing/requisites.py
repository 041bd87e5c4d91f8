"""Extracts an organisation's requisites (names, tax numbers, address, head) from pasted text.

The input is the sheet of details that Russian companies give each other: a table, a letterhead or
the last page of a contract. Values are recognised mainly by their labels; bank details are ignored.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from itertools import islice

from bot.lib.parsing import person_names
from bot.lib.parsing.legal_forms import (
    ABBREVIATIONS_PATTERN,
    abbreviate_legal_form,
    detect_legal_form,
    is_abbreviation,
)
from bot.lib.parsing.name_ends import trim_name
from bot.lib.parsing.organisation_lines import mark_row_numbers
from bot.lib.parsing.phone_and_email import parse_email, parse_phone
from bot.lib.parsing.requisite_labels import LabelledText, split_into_sections
from bot.lib.parsing.tax_numbers import is_valid_inn, is_valid_kpp, is_valid_ogrn, to_ascii_digits
from bot.lib.parsing.text import count_letters, normalise_filled, normalise_text
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import (
    BEFORE_SHORT_NAME,
    FOREIGN_LEGAL_FORMS,
    PARTY_CLAUSE_START,
    STREET,
    Label,
)
from bot.lib.vocabulary.people import DEFAULT_HEAD_POSITION, FILLER_WORDS, SHORT_EXTENSION_LABEL

MAX_FULL_NAME_CHARS = 300
MAX_SHORT_NAME_CHARS = 100
MAX_ADDRESS_CHARS = 300
_MAX_HEADER_LINES = 30
_MAX_NAME_LINES = 6
_MAX_BARE_NAME_WORDS = 8
_MAX_SECOND_NAME_STARTS = 12
"""How many brackets and commas of a line are tried. It bounds the processor time."""

_NUMBER = re.compile(r"(?<![\w.+])[0-9]+(?:[  \u2009][0-9]+)*(?!\w)")
_CYRILLIC = re.compile(f"[{CYRILLIC_UPPER}]", re.IGNORECASE)
_KPP = re.compile(r"(?<!\w)[0-9]{4}[0-9A-Z]{2}[0-9]{3}(?!\w)")
_EMAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_PHONE = re.compile(
    r"\+(?!7|8[\s(-]|8[39])[0-9](?:[ ()-]{0,2}[0-9]){7,13}"  # a foreign number
    r"|(?:\+?[78][\s(-]{0,3})?\(?[0-9]{3,5}\)?[\s-]{0,2}[0-9][0-9\s-]{4,9}[0-9]"
    rf"(?:\s*,?\s*{SHORT_EXTENSION_LABEL}\.?\s*[0-9]{{1,5}})?"
)
_QUOTED = r"[«\"“„'][^\n\t;]{2,120}?[»\"”“'](?:[»\"”“'])?"
_ORGANISATION_NAME = re.compile(
    rf"(?<!\w)(?:{ABBREVIATIONS_PATTERN})(?!\w)[^\n\t;,«\"“„']{{0,60}}{_QUOTED}"
)
_NAME_BEFORE_FORM = re.compile(
    rf"[^,;:]{{2,100}},? (?:LLC|P?JSC|{FOREIGN_LEGAL_FORMS})\b(?=\.?(?:$|[,;(]| [(–—-]))"
)
"""A name in the English order: "Daisy LLC", "Daisy, Inc."."""
_FILLER_WORD = re.compile(FILLER_WORDS)
_WRITTEN_NUMBER = re.compile(r"[#(\s]*((?=\w*[0-9])\w{2,20}(?:[ -][0-9]{1,6}\b){0,5})")
"""What follows the label of a number, even with a letter or a space among the digits."""
_UNLABELLED_INN = re.compile(r"(?<![\w.+/])[0-8][0-9]{9}(?![\w@])")
"""Ten digits that are not a mobile number, which starts with 9."""
_STREET = re.compile(rf"(?<!\w)(?:{STREET})(?!\w)", re.IGNORECASE)
_NUMBER_OR_QUOTE = re.compile(r'[0-9]{7}|[«"“]')
_ADDRESS_WITH_POSTCODE = re.compile(
    r"(?<![0-9])[1-6][0-9]{5},? [^\n\t;]{0,300}[^\W\d_]{3}[^\n\t;]*"
)
_OPENING_QUOTE = re.compile(r"(?:(?<=[ («])|^)\"(?=\w)")
_CLOSING_QUOTE = re.compile(r"(?<=\S)\"")

_PARTY_CLAUSE = re.compile(rf",? (?:{PARTY_CLAUSE_START}) ", re.IGNORECASE)
_SECOND_NAME_START = re.compile(r"(?<=[^ ]) ?[(/,;] ?|(?<=») ")
_SECOND_NAME_INTRODUCTION = re.compile(rf"(?:{BEFORE_SHORT_NAME})[ :–—-]*", re.IGNORECASE)

_INN_FALLBACK_LABELS = frozenset(
    {Label.NONE, Label.FULL_NAME, Label.SHORT_NAME, Label.ADDRESS, Label.OGRN}
)
"""The sections that are searched for an INN if none is labelled."""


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
    wrong_inn: str = ""
    """What is written as the organisation's INN, if that is no valid one."""
    wrong_ogrn: str = ""
    """The same for the OGRN."""
    wrong_kpp: str = ""
    """The same for the KPP."""

    @property
    def has_inn(self) -> bool:
        """Whether an INN was found, valid or not."""
        return bool(self.inns or self.wrong_inn)

    def check_numbers(self) -> None:
        """Raise Refusal if a number is mistyped, so that it is not left out unnoticed."""
        if self.wrong_inn:
            raise Refusal("answers-pasted-inn-wrong", number=self.wrong_inn)
        if self.wrong_ogrn:
            raise Refusal("answers-pasted-ogrn-wrong", number=self.wrong_ogrn)
        if self.wrong_kpp:
            raise Refusal("answers-pasted-kpp-wrong", number=self.wrong_kpp)


def extract_requisites(text: str, *, phone_region: str | None = "RU") -> Requisites:
    """Extract organisation details from pasted text, leaving missing ones empty.

    A telephone number without "+" is read as dialled in the country `phone_region`.
    """
    sections = split_into_sections(mark_row_numbers(to_ascii_digits(text)))
    inns = _find_inns(sections)
    own_inn = inns[0] if len(inns) == 1 else ""
    non_bank = [section for section in sections if not section.is_bank_detail]
    full_name, short_name = map(trim_name, _find_names(non_bank))
    ogrn = _find_ogrn(non_bank)
    wrong_inn = _find_wrong_number(non_bank, {Label.INN, Label.INN_KPP}, is_valid_inn)
    if short_name and not (inns or wrong_inn):
        unlabelled = _UNLABELLED_INN.search(sections[0].text)
        wrong_inn = unlabelled[0] if unlabelled else ""
    kpp = _find_kpp(sections, own_inn)
    return Requisites(
        inns=inns,
        ogrn=ogrn,
        wrong_inn=wrong_inn,
        wrong_ogrn=_find_wrong_number(non_bank, {Label.OGRN}, is_valid_ogrn),
        kpp=kpp,
        wrong_kpp="" if kpp else _find_wrong_kpp(non_bank),
        full_name=full_name,
        short_name=short_name,
        legal_form=detect_legal_form(full_name) or detect_legal_form(short_name),
        address=_find_address(non_bank),
        person=_find_head(non_bank, full_name),
        phone=_find_phone(sections, phone_region),
        email=_find_email(non_bank),
    )


def _find_numbers(text: str) -> list[str]:
    """Return the digit groups of a text; space-separated groups are also returned joined."""
    numbers = []
    for run in _NUMBER.findall(text):
        if " " in run:
            numbers.extend(run.split())
        numbers.append(re.sub(r"\s", "", run))
    return numbers


def _find_inns(sections: Sequence[LabelledText]) -> tuple[str, ...]:
    """Return the candidate INNs; those among the bank details only if there is no other."""
    searched = []
    for section in sections:
        if section.label in {Label.INN, Label.INN_KPP} and _NUMBER.search(section.text):
            searched.append(section)
    if not searched:
        searched = [section for section in sections if section.label in _INN_FALLBACK_LABELS]

    own_inns: list[str] = []
    bank_inns: list[str] = []
    for section in searched:
        inns = bank_inns if section.is_bank_detail else own_inns
        for number in _find_numbers(section.text):
            if is_valid_inn(number) and number not in inns:
                inns.append(number)
    return tuple(own_inns or bank_inns)


def _find_wrong_number(
    sections: Sequence[LabelledText], labels: Collection[Label], is_valid: Callable[[str], bool]
) -> str:
    """Return what stands after one of the labels, unless the sections have a valid number."""
    for section in sections:
        if any(map(is_valid, _find_numbers(section.text))):
            return ""
    for section in sections:
        written = _WRITTEN_NUMBER.match(section.text)
        if section.label in labels and written:
            return written[1]
    return ""


def _find_wrong_kpp(sections: Sequence[LabelledText]) -> str:
    """Return what is written as the KPP, alone or after the INN, if that is no valid one."""
    for section in sections:
        text = ""
        if section.label is Label.KPP:
            text = section.text
        elif section.label in {Label.INN, Label.INN_KPP}:
            text = section.text.partition("\n")[0].lstrip("0123456789 ")
            text = text[1:] if text.startswith("/") else ""
        written = _WRITTEN_NUMBER.match(text)
        if written and not is_valid_kpp(written[1]) and not is_valid_inn(written[1]):
            return written[1]
    return ""


def _find_ogrn(sections: Sequence[LabelledText]) -> str:
    for section in sections:
        for number in _find_numbers(section.text):
            if is_valid_ogrn(number):
                return number
    return ""


def _find_kpp(sections: Sequence[LabelledText], inn: str) -> str:
    """Return the first valid KPP, searching from the INN's section; entrepreneurs have none."""
    if len(inn) not in {0, 10}:
        return ""
    inn_index = _find_section_with_number(sections, inn)
    searched = [sections[inn_index]]
    for section in (*sections[inn_index + 1 :], *sections[:inn_index]):
        if section.label in {Label.KPP, Label.INN_KPP}:
            searched.append(section)
    non_bank = [section for section in searched if not section.is_bank_detail]
    for section in non_bank or searched:
        for number in _KPP.findall(section.text):
            if is_valid_kpp(number) and number not in inn:
                return str(number)
    return ""


def _find_section_with_number(sections: Sequence[LabelledText], number: str) -> int:
    """Return the index of the first section that has the number, or else 0."""
    for index, section in enumerate(sections):
        if number in _find_numbers(section.text):
            return index
    return 0


def _find_names(sections: Sequence[LabelledText]) -> tuple[str, str]:
    """Return (full name, short name). A missing short name is abbreviated from the full one.

    A full name is never spelt out from a short one, since papers print it as a fact.
    """
    full_name, second_name = _find_labelled_names(sections, Label.FULL_NAME)
    short_name, _ = _find_labelled_names(sections, Label.SHORT_NAME)
    short_name = short_name or second_name

    # A name in Latin letters beside a Russian one is its translation.
    original_names = list(filter(_CYRILLIC.search, _find_unlabelled_names(sections[:1])))
    if original_names and not _CYRILLIC.search(full_name + short_name):
        full_name = ""
        short_name = ""

    names = [name for name in (full_name, short_name) if name]
    if not names:
        names = _find_unlabelled_names(sections) or _find_name_before_number(sections)
    if not names:
        names = _find_name_after_number(sections)
    if not names:
        return "", ""

    full_name = full_name or names[0]
    for name in original_names:  # the text may spell out the legal form elsewhere
        if abbreviate_legal_form(name) == full_name:
            full_name = name
    short_name = short_name or abbreviate_legal_form(names[-1])
    if full_name == short_name:
        short_name = abbreviate_legal_form(full_name)
    if len(short_name) > MAX_SHORT_NAME_CHARS:
        short_name = ""
    return full_name, short_name


def _find_labelled_names(sections: Sequence[LabelledText], label: Label) -> tuple[str, str]:
    """Return the name under a label and its short spelling if one follows; "" for a missing one."""
    for value in sorted(_list_values(sections, label), key=lambda name: not _CYRILLIC.search(name)):
        before_address = _ADDRESS_WITH_POSTCODE.split(value)[0].rstrip(" ,;")
        name, second = _split_two_names(before_address)
        if count_letters(name) > 1 and len(name) <= MAX_FULL_NAME_CHARS:
            return name, second
    return "", ""


def _split_two_names(text: str) -> tuple[str, str]:
    """Split Акционерное общество «Лад» (далее — АО «Лад») into the longer and the shorter name.

    A bracket that belongs to the name stays, and the name of a party to a contract is dropped.
    The second name is "" if there is none.
    """
    for match in islice(_SECOND_NAME_START.finditer(text), _MAX_SECOND_NAME_STARTS):
        first = text[: match.start()]
        rest = text[match.end() :][: 2 * MAX_FULL_NAME_CHARS]
        is_in_brackets = "(" in match[0]
        is_in_quotes = first.count("«") > first.count("»")
        if is_in_quotes and not is_in_brackets:
            continue

        introduction = _SECOND_NAME_INTRODUCTION.match(rest)
        if introduction:
            rest = rest[introduction.end() :]
        second = _clean_value(rest)
        if is_in_brackets:
            second = second.removesuffix(")")
        second = second.partition(", ")[0]
        is_name = _starts_with_legal_form(second) and not _is_legal_form(second)
        if is_name and _legal_form_word(second) == _legal_form_word(first):
            if len(first) < len(second):
                return second, first
            return first, second
        if introduction:
            return first, ""
    return text, ""


def _legal_form_word(name: str) -> str:
    return abbreviate_legal_form(name).partition(" ")[0]


def _list_values(sections: Sequence[LabelledText], label: Label) -> list[str]:
    return [_clean_value(section.text) for section in sections if section.label is label]


def _find_unlabelled_names(sections: Sequence[LabelledText]) -> list[str]:
    """Return the first name in free text, and a second one of the same legal form."""
    texts = (section.text for section in sections if section.label is Label.NONE)
    names = []
    for line in _join_wrapped_names("\n".join(texts)):
        for part in _split_two_names(_clean_value(line)):
            if name := _find_name_in_line(part):
                names.append(name)
    # An institution's letterhead begins with the ministry that founded it.
    names = [name for name in names if detect_legal_form(name) != "authority"] or names
    if not names:
        return []
    legal_form = detect_legal_form(names[0])
    return [name for name in names if detect_legal_form(name) == legal_form][:2]


def _find_name_before_number(sections: Sequence[LabelledText]) -> list[str]:
    """Return the name without a legal form in "Daisy, INN 5499000018"; [] for "Hello, our INN"."""
    if len(sections) <= 1 or sections[1].label not in {Label.INN, Label.INN_KPP, Label.OGRN}:
        return []
    text = sections[0].text
    name = _clean_value(text)
    words = fold_words(name)
    if "\n" in text or not 0 < len(words) <= _MAX_BARE_NAME_WORDS or name[0].islower():
        return []
    if _FILLER_WORD.fullmatch(words[0]) or _FILLER_WORD.fullmatch(words[-1]):
        return []
    if count_letters(name) <= 1 or len(name) > MAX_SHORT_NAME_CHARS:
        return []
    return [name]


def _find_name_after_number(sections: Sequence[LabelledText]) -> list[str]:
    """Return the name in "INN 5499000018, Daisy LLC"; [] if there is none."""
    for section in sections:
        if section.label in {Label.INN, Label.INN_KPP, Label.OGRN}:
            line = section.text.partition("\n")[0].lstrip("0123456789/")
            if name := _find_name_in_line(_clean_value(line)):
                return [name]
    return []


def _join_wrapped_names(text: str) -> list[str]:
    """Return the lines, with each name on one: from its legal form to its closing quote."""
    lines = normalise_filled(text.splitlines())[:_MAX_HEADER_LINES]
    joined = []
    while lines:
        count = _count_lines_of_name(lines)
        joined.append(" ".join(lines[:count]))
        del lines[:count]
    return joined


def _count_lines_of_name(lines: Sequence[str]) -> int:
    """Return how many of the first lines make one name; 1 if they make none."""
    for count in range(1, _MAX_NAME_LINES + 1):
        if not _is_whole_name(" ".join(lines[:count])):
            continue
        starts_later = any(
            _is_whole_name(" ".join(lines[start:count])) for start in range(1, count)
        )
        if count > 1 and not starts_later:
            return count
        break
    # A legal form alone, on one line or two, stands above a name without quotes.
    if _is_legal_form(lines[0]):
        return 2
    if _is_legal_form(" ".join(lines[:2])):
        return 3
    return 1


def _is_legal_form(text: str) -> bool:
    return is_abbreviation(abbreviate_legal_form(text))


def _is_whole_name(text: str) -> bool:
    name = _clean_value(text[:MAX_FULL_NAME_CHARS])
    return "»" in name and _starts_with_legal_form(name) and not _ADDRESS_WITH_POSTCODE.search(name)


def _starts_with_legal_form(name: str) -> bool:
    return bool(re.match(rf"(?:{ABBREVIATIONS_PATTERN})\b", abbreviate_legal_form(name)))


def _find_name_in_line(line: str) -> str:
    if match := _ORGANISATION_NAME.search(line):
        return match[0]
    if _starts_with_legal_form(line) and len(line) <= MAX_FULL_NAME_CHARS:
        return line.partition(", ")[0]
    if match := _NAME_BEFORE_FORM.match(line):
        return match[0]
    return ""


def _clean_value(text: str) -> str:
    """Join lines and normalise quotes: ООО "Ромашка" becomes ООО «Ромашка»."""
    joined = _PARTY_CLAUSE.split(normalise_text(text))[0].strip(" ,;:|/–—-").rstrip(" (")
    if ")" in joined and "(" not in joined:  # the label was inside the brackets
        joined = joined.rstrip(".").removesuffix(")")
    quoted = _CLOSING_QUOTE.sub("»", _OPENING_QUOTE.sub("«", joined))
    return re.sub(r"(?<=[\w»)]{2})\.$", "", quoted)


def _find_address(sections: Sequence[LabelledText]) -> str:
    """Return the registered address, falling back to any other."""
    for label in (Label.LEGAL_ADDRESS, Label.ADDRESS, Label.OTHER_ADDRESS):
        for address in _list_values(sections, label):
            if count_letters(address) > 1 and len(address) <= MAX_ADDRESS_CHARS:
                return address
    for section in sections:
        if match := _ADDRESS_WITH_POSTCODE.search(section.text):
            return _clean_value(match[0])[:MAX_ADDRESS_CHARS]
    for section in sections:
        for line in filter(_STREET.search, section.text.splitlines()):
            if address := _find_street_address(line):
                return address
    return ""


def _find_street_address(line: str) -> str:
    """Return the end of a line that has a street and a house, after any name and numbers."""
    parts: list[str] = []
    for part in reversed(line[-MAX_ADDRESS_CHARS:].split(",")):
        if _NUMBER_OR_QUOTE.search(part) or detect_legal_form(part):
            break
        parts.insert(0, part)
    address = _clean_value(",".join(parts))
    if _STREET.search(address) and any(map(str.isdigit, address)):
        return address
    return ""


def _find_head(
    sections: Sequence[LabelledText], organisation_name: str
) -> person_names.NameAndPosition:
    if detect_legal_form(organisation_name) == "ip":  # an entrepreneur's name follows the form
        _form, _, name = abbreviate_legal_form(organisation_name).partition(" ")
        return person_names.extract_person(name, label="")
    for section in sections:
        if section.label is not Label.HEAD:
            continue
        head = person_names.extract_person(section.text, label=section.label_text)
        if not head:
            continue
        if head.position == DEFAULT_HEAD_POSITION:
            return replace(head, position=_find_head_position(sections))
        return head
    return person_names.NO_PERSON


def _find_head_position(sections: Sequence[LabelledText]) -> str:
    """Return the position given in a separate section, or the default one."""
    for section in sections:
        if section.label is not Label.HEAD or person_names.extract_person(section.text, label=""):
            continue
        if person_names.GENERIC_HEAD_LABEL.match(section.label_text):  # "Position: rector"
            position = normalise_text(section.text.partition("\n")[0])
        else:
            position = normalise_text(section.label_text)
        if position:
            return position
    return DEFAULT_HEAD_POSITION


def _find_phone(sections: Sequence[LabelledText], region: str | None) -> str:
    """Return a labelled number, or else one that starts with "+" and so can be nothing else."""
    labelled = []
    international = []
    for section in sections:
        for number in _PHONE.findall(section.text):
            if section.label is Label.PHONE:
                labelled.append(number)
            elif number.startswith("+"):
                international.append(number)
    return _parse_first_valid(partial(parse_phone, region=region), [*labelled, *international])


def _find_email(sections: Sequence[LabelledText]) -> str:
    addresses = []
    for section in sections:
        addresses.extend(_EMAIL.findall(section.text))
    return _parse_first_valid(parse_email, addresses)


def _parse_first_valid(parse: Callable[[str], str], texts: Iterable[str]) -> str:
    """Return the result for the first text that the parser does not refuse, or ""."""
    for text in texts:
        with suppress(Refusal):
            return parse(text)
    return ""
