"""The keys of the built-in columns of the table of participants."""

from __future__ import annotations

IDENTITY_COLUMNS = ("short_name", "inn", "ogrn")
"""The columns that the row of a further person repeats, to say whose person it is."""

ORGANISATION_COLUMNS = (
    "short_name",
    "full_name",
    "inn",
    "ogrn",
    "kpp",
    "legal_form",
    "cluster_role",
    "specialisation",
    "offers",
    "needs",
    "address",
)
"""The fields of `OrganisationDetails` that the table of participants has, in its order."""

PERSON_COLUMNS = ("name", "position", "phone", "email", "role")

COLUMNS = (*ORGANISATION_COLUMNS, "status", *PERSON_COLUMNS)
"""The keys of all supported columns, in the order of the export."""
