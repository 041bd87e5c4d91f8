"""Names of organisations, and when two records are certainly the same organisation.

`sameness` adds the likely matches, and is what the rest of the product asks.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import asdict
from difflib import SequenceMatcher
from functools import lru_cache

from bot.features.people.models import (
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.lib.parsing.legal_forms import ABBREVIATIONS_PATTERN
from bot.lib.parsing.text_folding import fold_case, pad_numbers
from bot.lib.vocabulary.alphabet import CYRILLIC_BASIC_LOWER, FOLDED_LATIN_TO_CYRILLIC_LOOKALIKES
from bot.lib.vocabulary.organisations import (
    ABBREVIATION_BY_SPELT_OUT_FORM,
    COMMON_FORM_ABBREVIATIONS,
    EQUIVALENT_FORMS,
    WORD_BY_SIGN,
)

CLUSTER_ROLES = (
    "core_manufacturer",
    "supplier",
    "distribution",
    "science",
    "education",
    "medical",
    "engineering",
    "infrastructure",
    "finance",
    "association",
    "authority",
)
"""The roles that an organisation can have in the cluster. Their texts are in `labels`."""

AUTHORITY = "authority"
"""The role whose vote staff are asked about (product rule 10)."""

ENTREPRENEUR = "ip"
"""The legal form of an individual entrepreneur."""
_ENTREPRENEUR_INN_DIGITS = 12

LEGAL_FORMS = (
    "ooo",
    "nao",
    "pao",
    "ip",
    "ano",
    "association",
    "fund",
    "fgbu",
    "fgbnu",
    "fgbou",
    "gbuz",
    "gau",
    "gapou",
    "authority",
    "other",
)
"""The stored ids of legal forms: mostly Russian abbreviations, such as ООО, in Latin letters."""

MAX_NEEDS_CHARS = 500

_SPELT_OUT_FORM = re.compile(rf"\b({'|'.join(ABBREVIATION_BY_SPELT_OUT_FORM)})\b")
_CYRILLIC_LETTER = re.compile(f"[{CYRILLIC_BASIC_LOWER}]")
_LEADING_FORM = re.compile(rf"({ABBREVIATIONS_PATTERN})\s+(.+)")


def is_entrepreneur_inn(inn: str | None) -> bool:
    return len(inn or "") == _ENTREPRENEUR_INN_DIGITS


def default_status(cluster_role: str | None) -> OrganisationStatus:
    """Return the status of an imported participant: a public authority observes, others vote."""
    if cluster_role == AUTHORITY:
        return OrganisationStatus.OBSERVES
    return OrganisationStatus.VOTES


def split_words(name: str) -> list[str]:
    """Return the folded words of a name. "+" and "&" count: «Альфа+» is not «Альфа»."""
    words = re.findall(r"[^\W_]+|[+&]", fold_case(name))
    return [WORD_BY_SIGN.get(word, word) for word in words]


@lru_cache(maxsize=20_000)  # an import compares every row with every organisation
def _split_name(name: str) -> tuple[str, str]:
    """Return the legal form that a name states, or "", and the rest of it, both normalised."""
    folded = " ".join(_replace_lookalikes(word) for word in split_words(name))
    abbreviated = _SPELT_OUT_FORM.sub(
        lambda match: ABBREVIATION_BY_SPELT_OUT_FORM[match[1]], folded
    )
    forms = []
    other_words = []
    for word in abbreviated.split():
        if word in COMMON_FORM_ABBREVIATIONS or word in EQUIVALENT_FORMS:
            forms.append(word)
        else:
            other_words.append(word)
    if not forms:
        return "", abbreviated
    form = EQUIVALENT_FORMS.get(forms[0], forms[0])
    return form, " ".join(other_words or forms)


def _replace_lookalikes(word: str) -> str:
    if _CYRILLIC_LETTER.search(word):
        return word.translate(FOLDED_LATIN_TO_CYRILLIC_LOOKALIKES)
    return word


def normalise_name(name: str) -> str:
    """Lower-case a name and drop its punctuation and legal form; ё becomes е.

    Latin letters in a Cyrillic word become the Cyrillic ones that they look like.
    """
    return _split_name(name)[1]


@lru_cache(maxsize=20_000)  # every list of organisations is sorted with it
def name_sort_key(name: str) -> str:
    """Return the text by which a name is sorted: without its legal form, and numbers by value.

    «ФГБОУ ВО «ПМТУ»» stands under П, and «Завод № 12» before «Завод № 108». A form that is an
    ordinary word, as in «Фонд развития», is a part of the name.
    """
    match = _LEADING_FORM.fullmatch(name)
    if match and match[1].isupper():
        name = match[2]
    return pad_numbers(normalise_name(name))


def is_same(one: OrganisationDetails, other: OrganisationDetails) -> bool:
    """Return whether two records describe one organisation.

    The INN decides if both have one, or else the OGRN. Otherwise a name must be the same, apart
    from case, punctuation and spaces, and the two must not state different legal forms.
    """
    has_same_number = compare_numbers(one, other)
    if has_same_number is not None:
        return has_same_number
    _own_form, own_names = _describe_names(one.short_name, one.full_name)
    _other_form, other_names = _describe_names(other.short_name, other.full_name)
    return not (have_different_forms(one, other) or own_names.isdisjoint(other_names))


def compare_numbers(one: OrganisationDetails, other: OrganisationDetails) -> bool | None:
    """Return whether the INNs are equal, or else the OGRNs; None if neither can be compared."""
    if one.inn and other.inn:
        return one.inn == other.inn
    if one.ogrn and other.ogrn:
        return one.ogrn == other.ogrn
    return None


def have_different_forms(one: OrganisationDetails, other: OrganisationDetails) -> bool:
    """Return whether the names of both state a legal form, and not the same one."""
    own_form, _own_names = _describe_names(one.short_name, one.full_name)
    other_form, _other_names = _describe_names(other.short_name, other.full_name)
    return bool(own_form and other_form) and own_form != other_form


@lru_cache(maxsize=20_000)
def _describe_names(short_name: str, full_name: str) -> tuple[str, frozenset[str]]:
    """Return the legal form that either name states, and both names without it and any spaces."""
    short_form, short_rest = _split_name(short_name)
    full_form, full_rest = _split_name(full_name)
    names = frozenset({short_rest.replace(" ", ""), full_rest.replace(" ", "")})
    return short_form or full_form, names


def sameness_keys(details: OrganisationDetails) -> set[str]:
    """Return keys for an index: `is_same` can hold only for records that share one."""
    _form, names = _describe_names(details.short_name, details.full_name)
    numbers = [number for number in (details.inn, details.ogrn) if number]
    return {*names, *numbers}


def find_same(
    details: OrganisationDetails, organisations: Iterable[Organisation]
) -> Organisation | None:
    """Return the organisation for which `is_same` holds.

    Of several, one with the same INN comes first, then present participants, then one with
    exactly this name and INN, then the oldest.
    """

    def preference(organisation: Organisation) -> tuple[bool, bool, bool, int]:
        has_same_inn = bool(details.inn) and organisation.details.inn == details.inn
        is_exact = (
            organisation.name == details.short_name and organisation.details.inn == details.inn
        )
        return not has_same_inn, not organisation.is_participant, not is_exact, organisation.id

    same = [other for other in organisations if is_same(details, other.details)]
    return min(same, key=preference, default=None)


def sort_by_likeness(name: str, organisations: Sequence[Organisation]) -> list[Organisation]:
    """Put those first whose names are most like this one, for staff who look for a duplicate."""
    matcher = SequenceMatcher(b=normalise_name(name))

    def likeness(organisation: Organisation) -> float:
        matcher.set_seq1(normalise_name(organisation.name))
        return matcher.ratio()

    return sorted(organisations, key=likeness, reverse=True)


def fill_missing(old: OrganisationDetails, new: OrganisationDetails) -> OrganisationDetails:
    """Return `old` with its empty fields taken from `new`.

    A full name that only repeats the short one counts as empty.
    """
    values = {field: value or getattr(new, field) for field, value in asdict(old).items()}
    if old.full_name == old.short_name and new.full_name != new.short_name:
        values["full_name"] = new.full_name
    return OrganisationDetails(**values)
