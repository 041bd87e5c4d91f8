"""The words by which a search finds an organisation."""

from __future__ import annotations

from collections.abc import Iterator

from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.framework.records.models import SearchEntry, Void
from bot.framework.request import Request


def list_search_entries(request: Request) -> Iterator[SearchEntry]:
    """Yield the organisations that the user may open, with the text of their cards.

    Staff find an organisation by any of its people, and members only by its main representative.
    """
    translate = request.app.renderer.translator.for_language(request.language)
    role_names = {role: translate(label.key) for role, label in CLUSTER_ROLE_LABELS.items()}
    needs_label = translate("search-needs")
    former_name_label = translate("search-former-name")
    is_staff = request.actor.is_organiser
    listings_by_organisation = request.store.listings.list_by_organisation()
    former_names = request.store.organisations.list_former_names()
    for organisation in request.store.organisations.list_all():
        if not (is_staff or organisation.is_participant):
            continue
        details = organisation.details
        lines = [details.offers, details.specialisation]
        for need in (details.needs or "").splitlines():
            lines.append(f"{needs_label} {need}")
        for listing in listings_by_organisation.get(organisation.id, ()):
            if is_staff or listing.is_main:
                lines.append(listing.name)
        if details.cluster_role:
            lines.append(role_names.get(details.cluster_role))
        lines += [
            details.full_name,
            details.address,
            details.partner_contact,
            details.inn,
            details.ogrn,
        ]
        for former_name in former_names.get(organisation.id, ()):
            lines.append(f"{former_name_label} {former_name}")
        name = organisation.name
        void = None if organisation.is_participant else Void.LEFT
        yield SearchEntry(organisation.id, name, lines, void=void, names=name)
