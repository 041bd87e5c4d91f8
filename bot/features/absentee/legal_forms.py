"""Legal forms for the cluster's specialised organisation, loaded from legal_forms.json."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

Translations = Mapping[str, str]
"""A text by language code, "ru" and "en"."""


@dataclass(frozen=True)
class LegalForm:
    """Facts about one legal form. The field names are the keys in legal_forms.json."""

    id: str
    name: Translations
    short_name: Translations
    founders: Translations
    governance: Translations
    member_liability: Translations
    exit: Translations
    summary: Translations
    profit: Translations
    laws: tuple[Translations, ...]


@dataclass(frozen=True)
class Guide:
    """The contents of legal_forms.json."""

    disclaimer: Translations
    forms: tuple[LegalForm, ...]
    """All forms, starting with those in the ready-made ballot."""


@cache
def load_guide() -> Guide:
    """Load the bundled guide to legal forms; the result is cached."""
    path = Path(__file__).with_name("legal_forms.json")
    data = json.loads(path.read_text(encoding="utf-8"))
    forms = []
    for fields in data["forms"]:
        fields["laws"] = tuple(fields["laws"])
        forms.append(LegalForm(**fields))
    return Guide(data["disclaimer"], tuple(forms))
