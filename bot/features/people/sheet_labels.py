"""How the table of participants words its built-in headings and their values."""

from __future__ import annotations

from collections.abc import Mapping

from bot.features.people.labels import CLUSTER_ROLE_LABELS, LEGAL_FORM_LABELS
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.organisations.rules import CLUSTER_ROLES, LEGAL_FORMS
from bot.framework.phones import phone_text
from bot.framework.screen import Text

HEADING_TEXT_KEYS = {
    "short_name": "sheet-heading-short_name",
    "full_name": "sheet-heading-full_name",
    "inn": "sheet-heading-inn",
    "ogrn": "sheet-heading-ogrn",
    "kpp": "sheet-heading-kpp",
    "legal_form": "sheet-heading-legal_form",
    "cluster_role": "sheet-heading-cluster_role",
    "specialisation": "sheet-heading-specialisation",
    "offers": "sheet-heading-offers",
    "needs": "sheet-heading-needs",
    "address": "sheet-heading-address",
    "status": "sheet-heading-status",
    "name": "sheet-heading-name",
    "position": "sheet-heading-position",
    "phone": "sheet-heading-phone",
    "email": "sheet-heading-email",
    "role": "sheet-heading-role",
}
"""The locale key of each column's heading."""


CHOICES: Mapping[str, Mapping[str, str]] = {
    "legal_form": {form: LEGAL_FORM_LABELS[form].key for form in LEGAL_FORMS},
    "cluster_role": {role: CLUSTER_ROLE_LABELS[role].key for role in CLUSTER_ROLES},
    "status": {
        OrganisationStatus.VOTES: "sheet-status-votes",
        OrganisationStatus.OBSERVES: "sheet-status-observes",
    },
    "role": {
        ListingRole.MAIN: "sheet-role-main",
        ListingRole.REPRESENTATIVE: "sheet-role-representative",
        ListingRole.CONTACT: "sheet-role-contact",
    },
}
"""The columns with a fixed set of values, as {column key: {stored value: key of its label}}."""


def heading(column: str) -> Text:
    return Text(HEADING_TEXT_KEYS[column])


def cell_text(column: str, value: str) -> Text:
    """Format a stored value as a choice's label, a telephone number or plain text."""
    if label := CHOICES.get(column, {}).get(value):
        return Text(label)
    if column == "phone":
        return phone_text(value)
    return Text.of("as-is", text=value)
