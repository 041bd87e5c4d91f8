"""Recognises, abbreviates and expands the legal form at the start of an organisation's name."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.ui.parsing.text import tidy


@dataclass(frozen=True)
class LegalForm:
    """The abbreviated and the full spelling of a legal form."""

    id: str
    """The stored id of the legal form; "" if the spelling does not determine it."""
    short: str
    words: str


_STATE = "государственное"
_EDUCATIONAL = "образовательное учреждение"
_OF_COMPANIES = (
    LegalForm("ooo", "ООО", "Общество с ограниченной ответственностью"),
    LegalForm("pao", "ПАО", "Публичное акционерное общество"),
    LegalForm("nao", "НАО", "Непубличное акционерное общество"),
    LegalForm("nao", "ЗАО", "Закрытое акционерное общество"),
    LegalForm("", "ОАО", "Открытое акционерное общество"),
    LegalForm("nao", "АО", "Акционерное общество"),
    LegalForm("ip", "ИП", "Индивидуальный предприниматель"),
    LegalForm("ooo", "LLC", "Limited Liability Company"),
    LegalForm("pao", "PJSC", "Public Joint Stock Company"),
    LegalForm("nao", "JSC", "Joint Stock Company"),
)
_OF_INSTITUTIONS = (
    LegalForm("fgbnu", "ФГБНУ", f"Федеральное {_STATE} бюджетное научное учреждение"),
    LegalForm(
        "fgbou", "ФГБОУ ВО", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL} высшего образования"
    ),
    LegalForm("fgbou", "ФГБОУ", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL}"),
    LegalForm(
        "other", "ФГАОУ ВО", f"Федеральное {_STATE} автономное {_EDUCATIONAL} высшего образования"
    ),
    LegalForm("other", "ФГАОУ", f"Федеральное {_STATE} автономное {_EDUCATIONAL}"),
    LegalForm("other", "ФГАУ", f"Федеральное {_STATE} автономное учреждение"),
    LegalForm("fgbu", "ФГБУ", f"Федеральное {_STATE} бюджетное учреждение"),
    LegalForm("other", "ФГУП", f"Федеральное {_STATE} унитарное предприятие"),
    LegalForm("gbuz", "ГБУЗ", f"{_STATE} бюджетное учреждение здравоохранения"),
    LegalForm("other", "ГАУЗ", f"{_STATE} автономное учреждение здравоохранения"),
    LegalForm("gapou", "ГАПОУ", f"{_STATE} автономное профессиональное {_EDUCATIONAL}"),
    LegalForm("other", "ГБПОУ", f"{_STATE} бюджетное профессиональное {_EDUCATIONAL}"),
    LegalForm("gau", "ГАУ", f"{_STATE} автономное учреждение"),
    LegalForm("other", "ГБУ", f"{_STATE} бюджетное учреждение"),
    LegalForm("other", "ГУП", f"{_STATE} унитарное предприятие"),
    LegalForm("other", "МУП", "Муниципальное унитарное предприятие"),
    LegalForm("other", "МБУ", "Муниципальное бюджетное учреждение"),
    LegalForm("other", "МАУ", "Муниципальное автономное учреждение"),
)
_OF_OTHERS = (
    LegalForm("ano", "АНО", "Автономная некоммерческая организация"),
    LegalForm("other", "НП", "Некоммерческое партнёрство"),
    LegalForm("association", "Ассоциация", "Ассоциация"),
    LegalForm("association", "Союз", "Союз"),
    LegalForm("fund", "Фонд", "Фонд"),
    *(
        LegalForm("authority", word, word)
        for word in ("Министерство", "Департамент", "Правительство", "Администрация", "Мэрия")
    ),
)
LEGAL_FORMS = (*_OF_COMPANIES, *_OF_INSTITUTIONS, *_OF_OTHERS)

ABBREVIATIONS = "|".join(
    sorted({re.escape(form.short) for form in LEGAL_FORMS}, key=len, reverse=True)
)


def _even(name: str) -> str:
    return name.replace("ё", "е").replace("Ё", "Е").replace("\u2011", "-")


_PREFIXES = tuple(
    (form, re.compile(rf"{re.escape(_even(spelling))}(?![\w-])[\s,]*", re.IGNORECASE))
    for form in LEGAL_FORMS
    for spelling in (form.words, form.short)
)


def legal_form(name: str) -> str:
    """Return the id, such as "ooo", of the legal form that starts the name; "" if unclear."""
    found = _found(tidy(name))
    return found[0].id if found else ""


def short_name(name: str) -> str:
    """Turn Акционерное общество «Х» into АО «Х»; a name without a known form is unchanged."""
    found = _found(name)
    return f"{found[0].short} {found[1]}".strip() if found else name


def full_name(name: str) -> str:
    """Turn АО «Х» into Акционерное общество «Х»; a name without a known form is unchanged."""
    found = _found(name)
    if found is None:
        return name
    words = found[0].words
    return f"{words[:1].upper()}{words[1:]} {found[1]}".strip()


def _found(name: str) -> tuple[LegalForm, str] | None:
    """Return (the legal form that starts the name, the rest of the name), or None."""
    normalised = _even(name)
    for form, prefix in _PREFIXES:
        if match := prefix.match(normalised):
            return form, name[match.end() :]
    return None
