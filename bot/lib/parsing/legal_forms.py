"""Recognises, abbreviates and expands the legal form in an organisation's name."""

from __future__ import annotations

import re

from bot.lib.vocabulary.alphabet import YE, YO
from bot.lib.vocabulary.organisations import (
    FOREIGN_LEGAL_FORMS,
    LEGAL_FORM_NAMES,
    OTHER_AUTHORITIES,
    LegalFormName,
)

ABBREVIATIONS_PATTERN = "|".join(
    sorted({re.escape(form.abbreviation) for form in LEGAL_FORM_NAMES}, key=len, reverse=True)
)
"""Alternatives for a regular expression: every abbreviation, the longest first."""


def _normalise_spelling(name: str) -> str:
    """Replace ё and the non-breaking hyphen, keeping every character in its position."""
    return name.replace(YO, YE).replace(YO.upper(), YE.upper()).replace("\u2011", "-")


def _list_prefix_patterns() -> list[tuple[LegalFormName, str]]:
    """Return (form, pattern) for each spelling, with the spaces and commas that follow it."""
    patterns = []
    for form in LEGAL_FORM_NAMES:
        for spelling in (form.full_name, form.abbreviation):
            escaped = re.escape(_normalise_spelling(spelling))
            patterns.append((form, rf"(?i:{escaped})(?![\w-])[\s,]*"))
    return patterns


_PREFIXES = _list_prefix_patterns()
_ANY_FORM = rf"\b(?:{'|'.join(prefix for _, prefix in _PREFIXES)})"
_LEADING_FORM = "|".join(f"({prefix})" for _, prefix in _PREFIXES)
"""Has a group for each of the prefixes, in their order."""
_OTHER_AUTHORITY = re.compile(rf"(?:{OTHER_AUTHORITIES})(?![\w-])", re.IGNORECASE)
_FOREIGN_FORM = re.compile(rf"\b(?:{FOREIGN_LEGAL_FORMS})\b")


def detect_legal_form(name: str) -> str:
    """Return the id, such as "ooo", of the legal form that starts the name; "" if unclear."""
    form, _rest = _split_legal_form(" ".join(name.split()))
    if form:
        return form.id
    return "authority" if _is_other_authority(name) else ""


def _is_other_authority(name: str) -> bool:
    """Return whether a name such as «Минпромторг НСО» is an authority's, and no company's."""
    if not _OTHER_AUTHORITY.match(name.lstrip('«" ')):
        return False
    forms = re.findall(_ANY_FORM, _normalise_spelling(name))
    is_company = any(detect_legal_form(form) != "authority" for form in forms)
    return not (is_company or _FOREIGN_FORM.search(name))


def find_legal_form(name: str) -> str:
    """Return the id of a legal form anywhere in the name, as in «Лад, ООО»; "" if unclear."""
    match = re.search(_ANY_FORM, _normalise_spelling(name))
    return detect_legal_form(match[0] if match else name)


def list_spellings(form_id: str) -> list[str]:
    """Return the short and the full spellings of the legal form with an id such as "ooo"."""
    spellings = []
    for form in LEGAL_FORM_NAMES:
        if form.id == form_id:
            spellings += [form.abbreviation, form.full_name]
    return spellings


def is_abbreviation(word: str) -> bool:
    """Return whether a word is the short spelling of a legal form, in any case."""
    return bool(re.fullmatch(ABBREVIATIONS_PATTERN, word, re.IGNORECASE))


def abbreviate_legal_form(name: str) -> str:
    """Turn Акционерное общество «Х» into АО «Х»; a name without a known form is unchanged."""
    form, rest = _split_legal_form(name)
    if form is None:
        return name
    return f"{form.abbreviation} {rest}".strip()


def expand_legal_form(name: str) -> str:
    """Turn АО «Х» into Акционерное общество «Х»; a name without a known form is unchanged."""
    form, rest = _split_legal_form(name)
    if form is None:
        return name
    capitalised = form.full_name[:1].upper() + form.full_name[1:]
    return f"{capitalised} {rest}".strip()


def _split_legal_form(name: str) -> tuple[LegalFormName | None, str]:
    """Return the legal form that starts the name, if there is one, and the rest of the name."""
    match = re.match(_LEADING_FORM, _normalise_spelling(name))
    if match is None or match.lastindex is None:
        return None, name
    form, _prefix = _PREFIXES[match.lastindex - 1]
    return form, name[match.end() :]
