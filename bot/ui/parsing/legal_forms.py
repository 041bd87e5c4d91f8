"""The legal form of an organisation as its name says it, in words or as an abbreviation."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.ui.parsing.text import tidy


@dataclass(frozen=True)
class LegalForm:
    """A form that names begin with; `id` is empty where the name does not settle which it is."""

    id: str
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
    """Return the id of the legal form that a name says, or nothing."""
    found = _found(tidy(name))
    return found[0].id if found else ""


def short_name(name: str) -> str:
    """Abbreviate the legal form: Общество с ограниченной ответственностью «Х» is ООО «Х»."""
    found = _found(name)
    return f"{found[0].short} {found[1]}".strip() if found else name


def full_name(name: str) -> str:
    """Write the legal form out: ООО «Х» is Общество с ограниченной ответственностью «Х»."""
    found = _found(name)
    if found is None:
        return name
    words = found[0].words
    return f"{words[:1].upper()}{words[1:]} {found[1]}".strip()


def _found(name: str) -> tuple[LegalForm, str] | None:
    """Return the form with which a name begins, and the rest of the name."""
    normalised = _even(name)
    for form, prefix in _PREFIXES:
        if match := prefix.match(normalised):
            return form, name[match.end() :]
    return None
