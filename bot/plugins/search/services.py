"""Collects what a user may open, and searches it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from bot.features.assembly.decisions.wording import decision_text
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.framework.forms.questions import in_user_language
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.lib.batches import load_in_batches
from bot.lib.parsing.phone_and_email import format_phone
from bot.plugins.search import rules
from bot.plugins.search.models import Entry, Hit, Kind, Void
from bot.plugins.search.repository import SearchRepository
from bot.plugins.search.sections import Section, list_names
from bot.plugins.search.views import KIND_TEXT_KEYS


def search(request: Request, text: str, sections: Sequence[Section]) -> rules.Results:
    """Search what the user may open. The id of a section's entry is its index in `sections`."""
    entries = []
    for index, section in enumerate(sections):
        entries.append(Entry(Kind.SECTION, index, section.label, section.names))
    if text:
        entries += _list_records(request)
    kind_names = {kind: list_names(request, KIND_TEXT_KEYS[kind]) for kind in Kind}
    results = rules.search(text, entries, kind_names)
    return replace(results, hits=_with_decision_loaders(request, results.hits))


def _list_records(request: Request) -> Iterator[Entry]:
    """Yield the records that the user may open.

    A guest gets only what belongs to their own meetings, and any other outsider gets nothing.
    """
    repository = request.store.use(SearchRepository)
    zone = request.app.zone
    is_staff = request.actor.is_organiser
    is_insider = request.has_permission(Permission.READ)
    assembly_name = request.app.renderer.translator.for_language(request.language)("body-assembly")
    body_names = {body.id: body.name or assembly_name for body in request.store.bodies.list_all()}
    if request.has_permission(Permission.SEE_MEETINGS):
        guest_id = None if is_insider else request.actor.id
        yield from repository.list_of_meetings(zone, body_names, guest_id, is_staff=is_staff)
    if is_insider:
        own_ids = [organisation.id for organisation in request.list_own_organisations()]
        yield from _list_participants(request)
        yield from repository.list_shared(zone)
        yield from repository.list_announcements(zone, own_ids, is_staff=is_staff)
        yield from repository.list_documents(request.list_acting_ids(), is_staff=is_staff)
    if is_staff:
        yield from _list_people(request)


def _with_decision_loaders(request: Request, hits: Sequence[Hit]) -> list[Hit]:
    """Let each decision that was found be loaded and worded only if it is shown."""
    ids = [hit.entry.id for hit in hits if hit.entry.kind is Kind.DECISION]
    get_decision = load_in_batches(ids, request.store.decisions.get_many)

    def load_shown(entry: Entry) -> Entry:
        decision = get_decision(entry.id)
        words = in_user_language(request, decision_text(decision))
        ballot_words = ""
        if decision.ballot:
            ballot_words = f"{decision.ballot.question}\n{decision.winners}"
        return entry._replace(title=words, text=ballot_words, decision=decision)

    completed = []
    for hit in hits:
        entry = hit.entry
        if entry.kind is Kind.DECISION:
            entry = entry._replace(load_shown=partial(load_shown, entry))
        completed.append(Hit(entry, hit.word_count, hit.words_in_text))
    return completed


def _list_participants(request: Request) -> Iterator[Entry]:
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
        text = "\n".join(line for line in lines if line)
        name = organisation.name
        void = None if organisation.is_participant else Void.LEFT
        yield Entry(Kind.PARTICIPANT, organisation.id, name, text, void=void, names=name)


def _list_people(request: Request) -> Iterator[Entry]:
    """Yield everybody whose data is stored, with their contact details. This is for staff only."""
    for contact in request.store.use(SearchRepository).list_contacts():
        details = [contact.name, contact.full_name, contact.email, contact.phone]
        names = "\n".join(detail for detail in details if detail)
        if not names:
            continue
        title = names.partition("\n")[0]
        text = names
        if contact.phone:
            text += f"\n{format_phone(contact.phone)}"
        void = Void.LEFT if contact.has_left else None
        yield Entry(
            Kind.PERSON, contact.person_id, title, text, void=void, names=names, contact=contact
        )
