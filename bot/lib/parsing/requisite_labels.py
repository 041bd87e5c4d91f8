"""Splits pasted organisation details at Russian and English labels such as «ИНН» or "Address"."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import pairwise


class Label(StrEnum):
    """The kind of value that a label introduces; NONE is free text, such as a letterhead."""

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
class Section:
    """A label and the text up to the next one."""

    label: Label
    label_text: str
    """The label as it is written in the input."""
    text: str
    is_bank_detail: bool
    """True for bank details, and for an INN, KPP or address after them that may be the bank's."""


_LABEL_SUFFIX = (
    r"(?:\s+(?:организации|предприятия|юридического\s+лица|учреждения|компании|общества|фирмы))?"
    r"(?:\s+(?:на\s+русском\s+языке|по\s+уставу|(?:в\s+соответствии|согласно)[^:\n\t]*))?"
    r"(?:\s*\([^)\n]*\))?"
)
_IN_FOREIGN_LANGUAGE = r"\s+на\s+(?:английском|иностранном)\s+языке"
_ACTING = r"(?:(?:и\.\s?о\.|врио)\s*)?"
_NOT_THE_HEAD = r"(?:зам|пом|фин|ком|тех|deputy|financ|commercial|technical)\w{0,9}"
_NAME_WORD = r"(?:наименование|название)"

_UNAMBIGUOUS_LABELS: tuple[tuple[Label, str], ...] = (
    (Label.BANK, r"(?:ИНН|КПП|ОГРН|БИК|Адрес|Телефон)\s+банка"),
    (Label.BANK, r"БИК|BIC|BIK|SWIFT(?:\s+code)?"),
    (Label.BANK, r"[рк]\s?/\s?сч?|[рк]/сч[её]т|(?:банковские|платёжные|платежные)\s+реквизиты"),
    (Label.BANK, r"(?:расч[её]тный|корр?(?:\.|еспондентский)?|банковский)\s*сч[её]т"),
    (Label.BANK, r"(?:единый\s+)?казначейский\s+сч[её]т|л\s?/\s?с|лицевой\s+сч[её]т"),
    (Label.BANK, r"(?:settlement|correspondent|corr\.?|bank)\s+account|bank\s+details"),
    (Label.INN_KPP, r"ИНН\s*[/\\|,и]\s*КПП|INN\s*/\s*KPP"),
    (Label.INN, r"(?:Идентификационный\s+номер\s+налогоплательщика\s*\(?)?ИНН"),
    (Label.INN, r"INN|TIN|Tax(?:payer)?\s+(?:ID|identification\s+number|number)"),
    (Label.KPP, r"КПП|KPP|Tax\s+registration\s+reason\s+code"),
    (Label.OGRN, r"ОГРН(?:ИП)?|OGRN(?:IP)?|PSRN|(?:State\s+)?registration\s+number"),
    (Label.OTHER, r"ОК(?:ПО|ВЭД|ТМО|АТО|ОГУ|ФС|ОПФ)(?:\s*-?\s*2)?|OKPO|OKVED"),
    (Label.EMAIL, r"(?:Адрес\s+)?эл(?:ектронн(?:ая|ой)|\.)?\s*почт[аы]|E-?mail"),
    (Label.OTHER, r"(?:действующ\w+|действует)\s+на\s+основании|Факс|Fax"),
    (Label.PHONE, r"Тел(?:ефон(?:ы)?)?(?:\.?\s*/\s*факс)?(?:\s+(?:руководителя|организации))?"),
    (Label.PHONE, r"Phone(?:\s+number)?|Tel(?:ephone)?|Моб(?:ильный)?"),
)
"""These count as labels anywhere in the text."""

_AMBIGUOUS_LABELS: tuple[tuple[Label, str], ...] = (
    (
        Label.BANK,
        rf"(?:(?:полное\s+)?{_NAME_WORD}\s+)?банк(?:а)?(?:\s+(?:получател[ья]|плательщика))?",
    ),
    (Label.NONE, r"реквизиты|получатель(?:\s+платежа)?|поставщик|покупатель"),
    (Label.BANK, r"обслуживающий\s+банк|(?:beneficiary\s+)?bank(?:\s+name)?"),
    (
        Label.OTHER,
        rf"(?:\w+\s+)?(?:фирменное\s+)?{_NAME_WORD}(?:\s+организации)?{_IN_FOREIGN_LANGUAGE}",
    ),
    (
        Label.SHORT_NAME,
        rf"(?:сокр(?:ащ[её]нное|\.)|краткое)(?:\s+фирменное)?\s+{_NAME_WORD}{_LABEL_SUFFIX}",
    ),
    (Label.SHORT_NAME, r"(?:short|abbreviated)\s+(?:company\s+)?name"),
    (
        Label.FULL_NAME,
        (
            r"(?:(?:полное|полн\.|официальное|фирменное)\s+){0,2}(?:и\s+сокращ[её]нное\s+)?"
            rf"{_NAME_WORD}{_LABEL_SUFFIX}"
        ),
    ),
    (
        Label.FULL_NAME,
        r"(?:(?:full|legal|company)\s+){1,3}name|организация|предприятие|заказчик|исполнитель",
    ),
    (
        Label.LEGAL_ADDRESS,
        (
            r"юр(?:идический|\.)?(?:\s*(?:/|и|,)\s*(?:фактический|почтовый))*\s*адрес"
            rf"{_LABEL_SUFFIX}(?:\s*/\s*\w+\s+адрес)?"
        ),
    ),
    (Label.LEGAL_ADDRESS, r"(?:адрес\s*)?\(?место\s*нахождени[ея]\)?|адрес\s+регистрации"),
    (Label.LEGAL_ADDRESS, r"(?:legal|registered)(?:\s+office)?\s+address"),
    (Label.OTHER_ADDRESS, r"(?:факт|почт)(?:ический|овый|\.)?(?:\s*[/и,]\s*\w+)?\s*адрес"),
    (Label.OTHER_ADDRESS, r"(?:postal|mailing|actual|business)\s+address"),
    (Label.OTHER, r"адрес\s+сайта|(?:официальный\s+)?сайт|web-?site|контактное\s+лицо"),
    (Label.OTHER, r"(?:зам|фин|комм?|техн?)\.\s*(?:ген\.\s*)?директора?"),
    (Label.OTHER, rf"{_NOT_THE_HEAD} (?:генерального )?(?:директора?|director)(?= ?:)"),
    (Label.ADDRESS, rf"адрес{_LABEL_SUFFIX}|address"),
    (
        Label.OTHER,
        r"(?:(?:главный|гл\.)\s*)?бухгалтер|chief\s+accountant|дата\s+\w+|основной\s+вид",
    ),
    (
        Label.HEAD,
        (
            r"(?:(?:Ф\.?\s?И\.?\s?О\.?|должность)(?:\s*(?:,|и)\s*\S+)?\s+)?руководител[ья]"
            rf"{_LABEL_SUFFIX}"
        ),
    ),
    (Label.HEAD, rf"{_ACTING}(?:ген|исп|управляющ)[а-я]{{0,12}}[.-]?\s*дир(?:ектора?|\.|-р)?"),
    (Label.HEAD, rf"{_ACTING}(?:директор|гл(?:ав(?:ный|ного)?)?\.?\s*врач|ректор)а?"),
    (Label.HEAD, r"президент|пред(?:седатель|\.)(?:\s*(?:правления|совета))?|министр|управляющий"),
    (
        Label.HEAD,
        r"chief\s+executive(?:\s+officer)?|CEO|(?:(?:general|gen\.|managing)\s+)?director|head|president",
    ),
)
"""Ordinary words, which count as labels only at the start of a line or cell, or before a colon."""


def _named_alternation(labels: tuple[tuple[Label, str], ...], group_prefix: str) -> str:
    return "|".join(
        f"(?P<{group_prefix}{index}>{pattern})" for index, (_, pattern) in enumerate(labels)
    )


_LABEL_PATTERN = (
    rf"(?<![\w@.-])(?=\(?[^\W\d])(?:{_named_alternation(_UNAMBIGUOUS_LABELS, 'n')}"
    rf"|{_named_alternation(_AMBIGUOUS_LABELS, 'w')})(?:(?!\w)|(?=[0-9]{{9,15}}(?![\w@])))"
)
_BEFORE_LABEL = re.compile(
    r"(?:^|[\t|;,.»\"”)])\s*(?:[-•–—*]\s*)?(?:[0-9]{1,2}(?:\.[0-9]+)*[.)]?\s*)?"
)
_AFTER_LABEL = re.compile(r"\s*(?:[:\t\n|=№_–—-]|$)|\s+[A-ZА-ЯЁ0-9«\"“„+(]")
_MAX_LABEL_PREFIX_CHARS = 30
_SEPARATORS = " \t\n:;=|№,–—-"
_TRAILING_LIST_NUMBER = re.compile(r"\n[ \t]*[0-9]{1,2}(?:\.[0-9]+)*[.)]\s*$")
"""The item number of the next label in a numbered list."""

_VALUE_CHARACTER = re.compile(r"[0-9«\"“„@]")
_LABEL_NUMBER = re.compile(r"^\s*[0-9]{1,2}[.)]\s+")
_STARTS_LIKE_INN = re.compile(r"\s*[0-9]{10}(?:[0-9]{2})?(?![0-9])")
_MIN_COLUMN_LABELS = 3
"""Two labels in a row may be a heading and a label, as «Банковские реквизиты» and «БИК»."""

_TAX_NUMBER_LABELS = frozenset({Label.INN, Label.KPP, Label.INN_KPP})


def split_into_sections(text: str) -> list[Section]:
    """Split organisation details at their labels; the first section is the text before any."""
    text = _pair_column_with_values(_pair_header_with_values(text))
    labels = list(_find_labels(text))
    boundaries = [(0, 0, Label.NONE), *labels, (len(text), len(text), Label.NONE)]
    sections: list[Section] = []
    for (start, end, label), (next_start, _, _) in pairwise(boundaries):
        after_bank = bool(sections) and _may_belong_to_bank(label, sections[-1])
        value = _TRAILING_LIST_NUMBER.sub("", text[end:next_start])
        value = value.lstrip(_SEPARATORS + ".").rstrip(_SEPARATORS)
        sections.append(Section(label, text[start:end], value, label is Label.BANK or after_bank))
    return sections


def _pair_header_with_values(text: str) -> str:
    """Turn a row of labels above a row of values, as a spreadsheet gives, into labelled lines."""
    rows = [line.split("\t") for line in text.splitlines()]
    for index, (header, values) in enumerate(pairwise(rows)):
        is_header = sum(map(bool, map(_as_bare_label, header))) > 1 and not any(
            map(_VALUE_CHARACTER.search, header)
        )
        if is_header and 1 < len(values) <= len(header) and not _as_bare_label(values[0]):
            rows[index : index + 2] = [[line] for line in _label_values(header, values)]
            return "\n".join(map("\t".join, rows))
    return text


def _pair_column_with_values(text: str) -> str:
    """Turn a column of labels followed by a column of values, as a PDF gives, into labelled lines.

    If the columns differ in length, as when a value is wrapped, only the values are kept.
    """
    lines = [line for line in text.splitlines() if line.strip()]
    labels = [_as_bare_label(line) for line in lines]
    start = next((index for index, label in enumerate(labels) if label), len(lines))
    end = start
    for index in range(start, len(lines)):
        if labels[index]:
            end = index + 1
        elif _VALUE_CHARACTER.search(lines[index]):
            break
    column, values = labels[start:end], lines[end:]
    has_inn = any(map(_STARTS_LIKE_INN.match, values))
    is_inn_apart = has_inn and bool({Label.INN, Label.INN_KPP} & {*column[:-1]})
    is_solid = any(
        all(column[index : index + _MIN_COLUMN_LABELS])
        for index in range(len(column) - _MIN_COLUMN_LABELS + 1)
    )
    has_more_labels = labels[end + 1 : end + 2] != [None] and len(values) > 1
    if not (is_inn_apart or is_solid) or has_more_labels:
        return text
    if len(values) == len(column):
        values = _label_values(lines[start:end], values)
    return "\n".join([*lines[:start], *values])


def _label_values(labels: Sequence[str], values: Sequence[str]) -> list[str]:
    """Return "label: value" lines, without the values whose label is unknown."""
    pairs = zip(labels, values, strict=False)
    return [f"{label.strip(_SEPARATORS)}: {text}" for label, text in pairs if _as_bare_label(label)]


def _as_bare_label(cell: str) -> Label | None:
    """Return the kind of label that a line or cell consists of; None if it has anything else."""
    text = _LABEL_NUMBER.sub("", cell).strip(_SEPARATORS + ".")
    whole = (label for start, end, label in _find_labels(text) if (start, end) == (0, len(text)))
    return next((label for label in whole if label is not Label.NONE), None)


def _may_belong_to_bank(label: Label, previous: Section) -> bool:
    if label is Label.ADDRESS:
        return bool(re.search(r"(?i)банка?\b|bank", previous.label_text))
    return previous.is_bank_detail and label in _TAX_NUMBER_LABELS


def _find_labels(text: str) -> Iterator[tuple[int, int, Label]]:
    for match in re.finditer(_LABEL_PATTERN, text, re.IGNORECASE):
        group_prefix, index = str(match.lastgroup)[0], int(str(match.lastgroup)[1:])
        if group_prefix == "n":
            yield match.start(), match.end(), _UNAMBIGUOUS_LABELS[index][0]
        elif _is_used_as_label(text, match):
            yield match.start(), match.end(), _AMBIGUOUS_LABELS[index][0]


def _is_used_as_label(text: str, match: re.Match[str]) -> bool:
    """Return whether the word starts a line or cell and precedes a value, or precedes a colon."""
    line = text[text.rfind("\n", 0, match.start()) + 1 : match.start()]
    line = line.rstrip(" ")[-_MAX_LABEL_PREFIX_CHARS:]
    starts_cell = (
        any(prefix.end() == len(line) for prefix in _BEFORE_LABEL.finditer(line))
        or not line.strip()
    )
    value_follows = _AFTER_LABEL.match(text, match.end())
    return bool(value_follows) and (starts_cell or text[match.end() :].lstrip(" ").startswith(":"))
