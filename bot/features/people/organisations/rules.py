"""Names of organisations, and the one test of whether two records are the same organisation."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import asdict, replace
from difflib import SequenceMatcher
from functools import lru_cache

from bot.features.people.models import (
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.lib.parsing.text_folding import fold_words

CLUSTER_ROLES = (
    "core_manufacturer",
    "supplier",
    "science",
    "education",
    "medical",
    "infrastructure",
    "engineering",
    "distribution",
    "finance",
    "authority",
    "association",
)
"""The roles that an organisation can have in the cluster, labelled by `cluster-role-<role>`."""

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

MAX_NEEDS_CHARS = 500

_ABBREVIATIONS = frozenset(
    "ооо ао пао нао зао оао ип ано фгбу фгбну фгбоу гбуз гау гапоу llc jsc".split()  # noqa: SIM905
)
_SPELT_OUT_FORMS = {
    "общество с ограниченной ответственностью": "ооо",
    "публичное акционерное общество": "пао",
    "непубличное акционерное общество": "нао",
    "закрытое акционерное общество": "зао",
    "открытое акционерное общество": "оао",
    "акционерное общество": "ао",
    "индивидуальный предприниматель": "ип",
    "автономная некоммерческая организация": "ано",
}
_SPELT_OUT_FORM = re.compile(rf"\b({'|'.join(_SPELT_OUT_FORMS)})\b")
_SAME_FORMS = {"ooo": "ооо", "llc": "ооо"} | dict.fromkeys(
    ("пао", "нао", "зао", "оао", "jsc"), "ао"
)
"""A joint-stock company may have changed its kind; "ooo" is typed in Latin letters."""
_LOOKALIKES = str.maketrans("abcehkmoptxy", "авсенкмортху")
_QUOTED = re.compile(r"[«\"„“](.+)[»\"“”]")


def is_entrepreneur_inn(inn: str | None) -> bool:
    return len(inn or "") == _ENTREPRENEUR_INN_DIGITS


def default_status(cluster_role: str | None) -> OrganisationStatus:
    """Return the status of a new participant: a public authority observes, all others vote."""
    return OrganisationStatus.OBSERVES if cluster_role == "authority" else OrganisationStatus.VOTES


@lru_cache(maxsize=20_000)  # an import compares every row with every organisation
def _split_name(name: str) -> tuple[str, str]:
    """Return the legal form that a name states, or "", and the rest of it, both normalised."""
    words = [w.translate(_LOOKALIKES) if re.search("[а-я]", w) else w for w in fold_words(name)]
    words = _SPELT_OUT_FORM.sub(lambda match: _SPELT_OUT_FORMS[match[1]], " ".join(words)).split()
    forms = [word for word in words if word in _ABBREVIATIONS or word in _SAME_FORMS]
    rest = [word for word in words if word not in forms] or words
    return _SAME_FORMS.get(forms[0], forms[0]) if forms else "", " ".join(rest)


def normalise_name(name: str) -> str:
    """Lower-case a name and drop its punctuation and legal form; ё becomes е.

    Latin letters in a Cyrillic word become the Cyrillic ones that they look like.
    """
    return _split_name(name)[1]


def is_same(one: OrganisationDetails, other: OrganisationDetails) -> bool:
    """Return whether two records describe one organisation.

    The INN decides if both have one, or else the OGRN. Otherwise a name must be the same, apart
    from case, punctuation and spaces, and the two must not state different legal forms.
    """
    for own_number, other_number in ((one.inn, other.inn), (one.ogrn, other.ogrn)):
        if own_number and other_number:
            return own_number == other_number
    own_form, own_names = _describe_names(one.short_name, one.full_name)
    other_form, other_names = _describe_names(other.short_name, other.full_name)
    has_other_form = bool(own_form and other_form) and own_form != other_form
    return not (has_other_form or own_names.isdisjoint(other_names))


@lru_cache(maxsize=20_000)
def _describe_names(short_name: str, full_name: str) -> tuple[str, frozenset[str]]:
    forms, names = zip(_split_name(short_name), _split_name(full_name), strict=True)
    return forms[0] or forms[1], frozenset(name.replace(" ", "") for name in names)


def sameness_keys(details: OrganisationDetails) -> set[str]:
    """Return keys for an index: `is_same` can hold only for records that share one."""
    _form, names = _describe_names(details.short_name, details.full_name)
    return {*names, *filter(None, (details.inn, details.ogrn))}


def find_same(
    details: OrganisationDetails, organisations: Iterable[Organisation]
) -> Organisation | None:
    """Return the organisation for which `is_same` holds.

    Of several, one with the same INN comes first, then present participants, then the oldest.
    """
    return min(
        (each for each in organisations if is_same(details, each.details)),
        key=lambda each: (
            not (details.inn and each.details.inn == details.inn),
            not each.is_participant,
            each.id,
        ),
        default=None,
    )


def sort_by_likeness(name: str, organisations: Sequence[Organisation]) -> list[Organisation]:
    """Put those first whose names are most like this one, for staff who look for a duplicate."""
    matcher = SequenceMatcher(b=normalise_name(name))

    def likeness(organisation: Organisation) -> float:
        matcher.set_seq1(normalise_name(organisation.name))
        return matcher.ratio()

    return sorted(organisations, key=likeness, reverse=True)


def fill_missing(old: OrganisationDetails, new: OrganisationDetails) -> OrganisationDetails:
    """Return `old` with its empty fields taken from `new`. A repeated short name is empty too."""
    filled = OrganisationDetails(
        **{field: value or getattr(new, field) for field, value in asdict(old).items()}
    )
    gains_full_name = old.full_name == old.short_name and new.full_name != new.short_name
    return replace(filled, full_name=new.full_name) if gains_full_name else filled


def correct_full_name(old: OrganisationDetails, short_name: str) -> str:
    """Return the full name with the same correction that the short name has had."""
    if old.short_name in old.full_name:
        return old.full_name.replace(old.short_name, short_name)
    return old.full_name.replace(_proper_name(old.short_name), _proper_name(short_name))


def _proper_name(name: str) -> str:
    if quoted := _QUOTED.search(name):
        return quoted[1]
    return " ".join(word for word in name.split() if word.casefold() not in _ABBREVIATIONS) or name


def split_needs(text: str | None) -> list[str]:
    """Return the needs in a text, one per line, without repeats."""
    needs: dict[str, str] = {}
    for line in filter(None, map(str.strip, (text or "").splitlines())):
        needs.setdefault(line.casefold(), line)
    return list(needs.values())
