"""Collects what a user may open, and searches it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.features.search import rules
from bot.features.search.models import Entry, Kind
from bot.features.search.sections import Section, list_names
from bot.framework.permissions import Permission
from bot.framework.request import Request


def search(request: Request, text: str, sections: Sequence[Section]) -> rules.Results:
    """Search what the user may open. The id of a section's entry is its index."""
    entries = [
        *(Entry(Kind.SECTION, at, each.label, each.names) for at, each in enumerate(sections)),
        *(_list_records(request) if text else ()),
    ]
    kind_names = {kind: list_names(request, f"search-kind-{kind}") for kind in Kind}
    return rules.search(text, entries, kind_names)


def _list_records(request: Request) -> Iterator[Entry]:
    """A guest has only their own meetings, and anybody else outside the cluster has nothing."""
    repository, zone = request.store.search, request.app.zone
    is_staff, is_insider = request.actor.is_organiser, request.has_permission(Permission.READ)
    assembly = request.app.renderer.translator.for_language(request.language)("body-assembly")
    body_names = {body.id: body.name or assembly for body in request.store.bodies.list_all()}
    if request.has_permission(Permission.SEE_MEETINGS):
        guest_id = None if is_insider else request.actor.id
        yield from repository.list_of_meetings(zone, body_names, guest_id, is_staff=is_staff)
    if is_insider:
        own_ids = [organisation.id for organisation in request.list_own_organisations()]
        yield from _list_participants(request)
        yield from repository.list_shared(zone)
        yield from repository.list_announcements(zone, own_ids, is_staff=is_staff)
        yield from repository.list_documents(request.list_acting_ids(), is_staff=is_staff)


def _list_participants(request: Request) -> Iterator[Entry]:
    """Of an organisation's people, other members know only the main representative."""
    translate = request.app.renderer.translator.for_language(request.language)
    roles = {role: translate(f"cluster-role-{role}") for role in CLUSTER_ROLES}
    needs = translate("search-needs")
    is_staff, people = request.actor.is_organiser, request.store.listings.list_by_organisation()
    for organisation in request.store.organisations.list_all():
        if not (is_staff or organisation.is_participant):
            continue
        details = organisation.details
        lines = (
            details.offers,
            details.specialisation,
            *(f"{needs} {need}" for need in (details.needs or "").splitlines()),
            *(each.name for each in people.get(organisation.id, ()) if is_staff or each.is_main),
            roles.get(details.cluster_role or ""),
            details.full_name,
            details.address,
            details.partner_contact,
            details.inn,
            details.ogrn,
        )
        text = "\n".join(filter(None, lines))
        yield Entry(Kind.PARTICIPANT, organisation.id, organisation.name, text)
