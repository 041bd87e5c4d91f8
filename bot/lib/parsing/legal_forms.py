"""Recognises, abbreviates and expands the legal form in an organisation's name."""

from __future__ import annotations

import re
from dataclasses import dataclass


@dataclass(frozen=True)
class LegalFormName:
    """The abbreviated and the full spelling of a legal form."""

    id: str
    """The stored id of the legal form; "" if the spelling does not determine it."""
    abbreviation: str
    full_name: str


_STATE = "государственное"
_EDUCATIONAL = "образовательное учреждение"
_COMPANY_FORMS = (
    LegalFormName("ooo", "ООО", "Общество с ограниченной ответственностью"),
    LegalFormName("pao", "ПАО", "Публичное акционерное общество"),
    LegalFormName("nao", "НАО", "Непубличное акционерное общество"),
    LegalFormName("nao", "ЗАО", "Закрытое акционерное общество"),
    LegalFormName("", "ОАО", "Открытое акционерное общество"),
    LegalFormName("nao", "АО", "Акционерное общество"),
    LegalFormName("ip", "ИП", "Индивидуальный предприниматель"),
    LegalFormName("ooo", "LLC", "Limited Liability Company"),
    LegalFormName("pao", "PJSC", "Public Joint Stock Company"),
    LegalFormName("nao", "JSC", "Joint Stock Company"),
)
_INSTITUTION_FORMS = (
    LegalFormName("fgbnu", "ФГБНУ", f"Федеральное {_STATE} бюджетное научное учреждение"),
    LegalFormName(
        "fgbou", "ФГБОУ ВО", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL} высшего образования"
    ),
    LegalFormName("fgbou", "ФГБОУ", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL}"),
    LegalFormName(
        "other", "ФГАОУ ВО", f"Федеральное {_STATE} автономное {_EDUCATIONAL} высшего образования"
    ),
    LegalFormName("other", "ФГАОУ", f"Федеральное {_STATE} автономное {_EDUCATIONAL}"),
    LegalFormName("other", "ФГАУ", f"Федеральное {_STATE} автономное учреждение"),
    LegalFormName("fgbu", "ФГБУН", f"Федеральное {_STATE} бюджетное учреждение науки"),
    LegalFormName("fgbu", "ФГБУ", f"Федеральное {_STATE} бюджетное учреждение"),
    LegalFormName("other", "ФГУП", f"Федеральное {_STATE} унитарное предприятие"),
    LegalFormName("gbuz", "ГБУЗ", f"{_STATE} бюджетное учреждение здравоохранения"),
    LegalFormName("other", "ГАУЗ", f"{_STATE} автономное учреждение здравоохранения"),
    LegalFormName("gapou", "ГАПОУ", f"{_STATE} автономное профессиональное {_EDUCATIONAL}"),
    LegalFormName("other", "ГБПОУ", f"{_STATE} бюджетное профессиональное {_EDUCATIONAL}"),
    LegalFormName("gau", "ГАУ", f"{_STATE} автономное учреждение"),
    LegalFormName("other", "ГБУ", f"{_STATE} бюджетное учреждение"),
    LegalFormName("other", "ГУП", f"{_STATE} унитарное предприятие"),
    LegalFormName("other", "МУП", "Муниципальное унитарное предприятие"),
    LegalFormName("other", "МБУ", "Муниципальное бюджетное учреждение"),
    LegalFormName("other", "МАУ", "Муниципальное автономное учреждение"),
)
_OTHER_FORMS = (
    LegalFormName("ano", "АНО", "Автономная некоммерческая организация"),
    LegalFormName("other", "НП", "Некоммерческое партнёрство"),
    LegalFormName("other", "СНТ", "Садоводческое некоммерческое товарищество"),
    LegalFormName("other", "ТСЖ", "Товарищество собственников жилья"),
    LegalFormName("other", "ТСН", "Товарищество собственников недвижимости"),
    LegalFormName("association", "Ассоциация", "Ассоциация"),
    LegalFormName("association", "Союз", "Союз"),
    LegalFormName("fund", "Фонд", "Фонд"),
    *(
        LegalFormName("authority", word, word)
        for word in (
            *("Министерство", "Департамент", "Правительство", "Администрация", "Мэрия"),
            *("Ministry", "Government of", "City Hall"),
        )
    ),
)
LEGAL_FORMS = (*_COMPANY_FORMS, *_INSTITUTION_FORMS, *_OTHER_FORMS)

ABBREVIATIONS_PATTERN = "|".join(
    sorted({re.escape(form.abbreviation) for form in LEGAL_FORMS}, key=len, reverse=True)
)


def _normalise_spelling(name: str) -> str:
    return name.replace("ё", "е").replace("Ё", "Е").replace("\u2011", "-")


_PREFIXES = tuple(
    (form, rf"(?i:{re.escape(_normalise_spelling(spelling))})(?![\w-])[\s,]*")
    for form in LEGAL_FORMS
    for spelling in (form.full_name, form.abbreviation)
)
_ANY_FORM = rf"\b(?:{'|'.join(prefix for _, prefix in _PREFIXES)})"


def detect_legal_form(name: str) -> str:
    """Return the id, such as "ooo", of the legal form that starts the name; "" if unclear."""
    match = _split_legal_form(" ".join(name.split()))
    return match[0].id if match else ""


def find_legal_form(name: str) -> str:
    """Like `detect_legal_form`, but anywhere in the name, as in «Лад, ООО»."""
    match = re.search(_ANY_FORM, _normalise_spelling(name))
    return detect_legal_form(match[0]) if match else ""


def is_abbreviation(word: str) -> bool:
    """Return whether a word is the short spelling of a legal form, in any case."""
    return bool(re.fullmatch(ABBREVIATIONS_PATTERN, word, re.IGNORECASE))


def abbreviate_legal_form(name: str) -> str:
    """Turn Акционерное общество «Х» into АО «Х»; a name without a known form is unchanged."""
    match = _split_legal_form(name)
    return f"{match[0].abbreviation} {match[1]}".strip() if match else name


def expand_legal_form(name: str) -> str:
    """Turn АО «Х» into Акционерное общество «Х»; a name without a known form is unchanged."""
    match = _split_legal_form(name)
    if match is None:
        return name
    spelling = match[0].full_name
    return f"{spelling[:1].upper()}{spelling[1:]} {match[1]}".strip()


def _split_legal_form(name: str) -> tuple[LegalFormName, str] | None:
    """Return (the legal form that starts the name, the rest of the name), or None."""
    normalised = _normalise_spelling(name)
    for form, prefix in _PREFIXES:
        if match := re.match(prefix, normalised):
            return form, name[match.end() :]
    return None
