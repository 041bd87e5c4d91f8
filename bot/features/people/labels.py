"""The texts for the roles, statuses and legal forms of organisations and the roles of people."""

from __future__ import annotations

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.framework.screen import Text, by_channel

BACK_TO_REGISTER = by_channel(chat=Text("form-back"), elsewhere=Text("menu-participants"))

STATUS_LABELS: dict[OrganisationStatus, Text] = {
    OrganisationStatus.VOTES: Text("organisation-status-votes"),
    OrganisationStatus.OBSERVES: Text("organisation-status-observes"),
    OrganisationStatus.FORMER: Text("organisation-status-former"),
}

LISTING_ROLE_LABELS: dict[ListingRole, Text] = {
    ListingRole.MAIN: Text("listing-role-main"),
    ListingRole.REPRESENTATIVE: Text("listing-role-representative"),
    ListingRole.CONTACT: Text("listing-role-contact"),
}

CLUSTER_ROLE_LABELS: dict[str, Text] = {
    "core_manufacturer": Text("cluster-role-core_manufacturer"),
    "supplier": Text("cluster-role-supplier"),
    "science": Text("cluster-role-science"),
    "education": Text("cluster-role-education"),
    "medical": Text("cluster-role-medical"),
    "infrastructure": Text("cluster-role-infrastructure"),
    "engineering": Text("cluster-role-engineering"),
    "distribution": Text("cluster-role-distribution"),
    "finance": Text("cluster-role-finance"),
    "authority": Text("cluster-role-authority"),
    "association": Text("cluster-role-association"),
}
"""The label of each of `organisations.rules.CLUSTER_ROLES`."""

LEGAL_FORM_LABELS: dict[str, Text] = {
    "ooo": Text("legal-form-ooo"),
    "nao": Text("legal-form-nao"),
    "pao": Text("legal-form-pao"),
    "ip": Text("legal-form-ip"),
    "ano": Text("legal-form-ano"),
    "association": Text("legal-form-association"),
    "fund": Text("legal-form-fund"),
    "fgbu": Text("legal-form-fgbu"),
    "fgbnu": Text("legal-form-fgbnu"),
    "fgbou": Text("legal-form-fgbou"),
    "gbuz": Text("legal-form-gbuz"),
    "gau": Text("legal-form-gau"),
    "gapou": Text("legal-form-gapou"),
    "authority": Text("legal-form-authority"),
    "other": Text("legal-form-other"),
}
"""The label of each of `organisations.rules.LEGAL_FORMS`."""
