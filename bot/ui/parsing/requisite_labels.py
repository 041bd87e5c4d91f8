"""Splits pasted organisation details at Russian and English labels such as «ИНН» or "Address"."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from itertools import pairwise


class Heading(StrEnum):
    """The kind of value that a label introduces; NONE is the text before the first label."""

    NONE = "none"
    INN = "inn"
    INN_KPP = "inn_kpp"
    KPP = "kpp"
    OGRN = "ogrn"
    FULL_NAME = "full_name"
    SHORT_NAME = "short_name"
    LEGAL_ADDRESS = "legal_address"
    ADDRESS = "address"
    OTHER_ADDRESS = "other_address"
    HEAD = "head"
    PHONE = "phone"
    EMAIL = "email"
    BANK = "bank"
    OTHER = "other"


@dataclass(frozen=True)
class Part:
    """A label and the text up to the next one."""

    heading: Heading
    called: str
    """The label as it is written in the input."""
    text: str
    is_of_bank: bool
    """True for bank details, and for an INN or KPP right after them, which may be the bank's."""


_OF_WHOM = (
    r"(?:\s+(?:организации|предприятия|юридического\s+лица|учреждения|компании|общества|фирмы))?"
    r"(?:\s+(?:на\s+русском\s+языке|по\s+уставу|(?:в\s+соответствии|согласно)[^:\n\t]*))?"
    r"(?:\s*\([^)\n]*\))?"
)
_ABROAD = r"\s+на\s+(?:английском|иностранном)\s+языке"
_NAMES = r"(?:наименование|название)"

_NUMBERS: tuple[tuple[Heading, str], ...] = (
    (Heading.BANK, r"(?:ИНН|КПП|ОГРН|БИК|Адрес|Телефон)\s+банка"),
    (Heading.BANK, r"БИК|BIC|BIK|SWIFT(?:\s+code)?"),
    (Heading.BANK, r"[рк]\s?/\s?сч?|[рк]/сч[её]т|(?:банковские|платёжные|платежные)\s+реквизиты"),
    (Heading.BANK, r"(?:расч[её]тный|корр?(?:\.|еспондентский)?|банковский)\s*сч[её]т"),
    (Heading.BANK, r"(?:единый\s+)?казначейский\s+сч[её]т|л\s?/\s?с|лицевой\s+сч[её]т"),
    (Heading.BANK, r"(?:settlement|correspondent|corr\.?|bank)\s+account|bank\s+details"),
    (Heading.INN_KPP, r"ИНН\s*[/\\|,и]\s*КПП|INN\s*/\s*KPP"),
    (Heading.INN, r"(?:Идентификационный\s+номер\s+налогоплательщика\s*\(?)?ИНН"),
    (Heading.INN, r"INN|TIN|Tax(?:payer)?\s+(?:ID|identification\s+number|number)"),
    (Heading.KPP, r"КПП|KPP|Tax\s+registration\s+reason\s+code"),
    (Heading.OGRN, r"ОГРН(?:ИП)?|OGRN(?:IP)?|PSRN|(?:State\s+)?registration\s+number"),
    (Heading.OTHER, r"ОК(?:ПО|ВЭД|ТМО|АТО|ОГУ|ФС|ОПФ)(?:\s*-?\s*2)?|OKPO|OKVED"),
    (Heading.EMAIL, r"(?:Адрес\s+)?эл(?:ектронн(?:ая|ой)|\.)?\s*почт[аы]|E-?mail"),
    (Heading.OTHER, r"(?:действующ\w+|действует)\s+на\s+основании|Факс|Fax"),
    (Heading.PHONE, r"Тел(?:ефон(?:ы)?)?(?:\.?\s*/\s*факс)?(?:\s+(?:руководителя|организации))?"),
    (Heading.PHONE, r"Phone(?:\s+number)?|Tel(?:ephone)?|Моб(?:ильный)?"),
)
"""These count as labels anywhere in the text."""

_WORDS: tuple[tuple[Heading, str], ...] = (
    (Heading.BANK, rf"(?:(?:полное\s+)?{_NAMES}\s+)?банк(?:а)?(?:\s+(?:получателя|плательщика))?"),
    (Heading.BANK, r"обслуживающий\s+банк|(?:beneficiary\s+)?bank(?:\s+name)?"),
    (Heading.OTHER, rf"(?:\w+\s+)?(?:фирменное\s+)?{_NAMES}(?:\s+организации)?{_ABROAD}"),
    (
        Heading.SHORT_NAME,
        rf"(?:сокр(?:ащ[её]нное|\.)|краткое)(?:\s+фирменное)?\s+{_NAMES}{_OF_WHOM}",
    ),
    (Heading.SHORT_NAME, r"(?:short|abbreviated)\s+(?:company\s+)?name"),
    (
        Heading.FULL_NAME,
        rf"(?:(?:полное|полн\.|официальное|фирменное)\s+){{0,2}}{_NAMES}{_OF_WHOM}",
    ),
    (
        Heading.FULL_NAME,
        r"(?:(?:full|legal|company)\s+){1,3}name|организация|предприятие|заказчик|исполнитель",
    ),
    (
        Heading.LEGAL_ADDRESS,
        (
            r"юр(?:идический|\.)?(?:\s*(?:/|и|,)\s*(?:фактический|почтовый))*\s*адрес"
            rf"{_OF_WHOM}(?:\s*/\s*\w+\s+адрес)?"
        ),
    ),
    (Heading.LEGAL_ADDRESS, r"(?:адрес\s*)?\(?место\s*нахождени[ея]\)?|адрес\s+регистрации"),
    (Heading.LEGAL_ADDRESS, r"(?:legal|registered)(?:\s+office)?\s+address"),
    (Heading.OTHER_ADDRESS, r"(?:факт|почт)(?:ический|овый|\.)?(?:\s*[/и,]\s*\w+)?\s*адрес"),
    (Heading.OTHER_ADDRESS, r"(?:postal|mailing|actual|business)\s+address"),
    (Heading.OTHER, r"адрес\s+сайта|(?:официальный\s+)?сайт|web-?site|контактное\s+лицо"),
    (Heading.ADDRESS, rf"адрес{_OF_WHOM}|address"),
    (Heading.OTHER, r"(?:главный\s+)?бухгалтер|chief\s+accountant|дата\s+\w+|основной\s+вид"),
    (
        Heading.HEAD,
        (
            r"(?:(?:Ф\.?\s?И\.?\s?О\.?|должность)(?:\s*(?:,|и)\s*\S+)?\s+)?руководител[ья]"
            rf"{_OF_WHOM}"
        ),
    ),
    (Heading.HEAD, r"(?:генеральный\s+|исполнительный\s+)?директор|глав(?:ный\s+)?врач|ректор"),
    (Heading.HEAD, r"президент|председатель(?:\s+правления)?|министр|управляющий"),
    (Heading.HEAD, r"chief\s+executive(?:\s+officer)?|CEO|(?:general\s+)?director|head|president"),
)
"""Ordinary words, which count as labels only at the start of a line or cell, or before a colon."""


def _any(headings: tuple[tuple[Heading, str], ...], mark: str) -> str:
    return "|".join(f"(?P<{mark}{n}>{pattern})" for n, (_, pattern) in enumerate(headings))


_HEADING = re.compile(
    rf"(?<![\w@.-])(?:{_any(_NUMBERS, 'n')}|{_any(_WORDS, 'w')})(?!\w)", re.IGNORECASE
)
_BEGINS = re.compile(r"(?:^|[\t|;,.»\"”)])\s*(?:[-•–—*]\s*)?(?:[0-9]{1,2}(?:\.[0-9]+)*[.)]?\s*)?")
_GOES_ON = re.compile(r"\s*(?:[:\t\n|=№–—-]|$)|\s+[A-ZА-ЯЁ0-9«\"“„+(]")
_SIGNS = " \t\n:;=|№,–—-"
_NEXT_NUMBER = re.compile(r"\n[ \t]*[0-9]{1,2}(?:\.[0-9]+)*[.)]\s*$")
"""The item number of the next label in a numbered list."""

_NUMBERS_OF_WHOM = frozenset({Heading.INN, Heading.KPP, Heading.INN_KPP})


def parts_of(text: str) -> list[Part]:
    """Split organisation details at their labels; the first section is the text before any."""
    found = list(_headings(text))
    edges = [(0, 0, Heading.NONE), *found, (len(text), len(text), Heading.NONE)]
    parts: list[Part] = []
    for (start, end, heading), (next_start, _, _) in pairwise(edges):
        after_bank = bool(parts) and parts[-1].is_of_bank and heading in _NUMBERS_OF_WHOM
        said = _NEXT_NUMBER.sub("", text[end:next_start]).lstrip(_SIGNS + ".").rstrip(_SIGNS)
        parts.append(Part(heading, text[start:end], said, heading is Heading.BANK or after_bank))
    return parts


def _headings(text: str) -> Iterator[tuple[int, int, Heading]]:
    for found in _HEADING.finditer(text):
        mark, number = str(found.lastgroup)[0], int(str(found.lastgroup)[1:])
        if mark == "n":
            yield found.start(), found.end(), _NUMBERS[number][0]
        elif _is_heading(text, found):
            yield found.start(), found.end(), _WORDS[number][0]


def _is_heading(text: str, found: re.Match[str]) -> bool:
    """Return whether the word starts a line or cell and precedes a value, or precedes a colon."""
    line = text[text.rfind("\n", 0, found.start()) + 1 : found.start()]
    begins = any(match.end() == len(line) for match in _BEGINS.finditer(line)) or not line.strip()
    follows = _GOES_ON.match(text, found.end())
    return bool(follows) and (begins or text[found.end() :].lstrip(" ").startswith(":"))
