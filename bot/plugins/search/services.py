"""Collects what a user may open, and searches it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from bot.features.assembly.policies import limiting_guest_id
from bot.features.bodies.forms import list_body_names
from bot.features.decisions.wording import decision_text
from bot.framework.forms.questions import in_user_language
from bot.framework.permissions import Permission
from bot.framework.records.models import SearchEntry, Void
from bot.framework.request import Request
from bot.lib.batches import load_in_batches
from bot.lib.parsing.phone_and_email import format_phone
from bot.lib.parsing.text import join_filled
from bot.plugins.search import rules
from bot.plugins.search.groups import list_groups
from bot.plugins.search.models import Entry, Hit, Kind
from bot.plugins.search.repository import SearchRepository
from bot.plugins.search.sections import FindableScreen, list_names


def search(request: Request, text: str, sections: Sequence[FindableScreen]) -> rules.Results:
    """Search what the user may open. The id of a section's entry is its index in `sections`."""
    entries = []
    for index, section in enumerate(sections):
        entries.append(Entry(Kind.SECTION, index, section.label, section.names))
    if text:
        entries += _list_records(request)
    groups = list_groups(request.app.features)
    kind_names = {kind: list_names(request, group.label) for kind, group in groups.items()}
    results = rules.search(text, entries, kind_names)
    return replace(results, hits=_with_decision_loaders(request, results.hits))


def _list_records(request: Request) -> Iterator[Entry]:
    """Yield the records that the user may open.

    A guest gets only what belongs to their own meetings, and any other outsider gets nothing.
    """
    zone = request.app.zone
    if request.has_permission(Permission.SEE_MEETINGS):
        repository = request.store.use(SearchRepository)
        guest_id = limiting_guest_id(request)
        yield from _to_entries(Kind.DECISION, repository.list_decisions(guest_id), zone)
        minutes = repository.list_minutes(list_body_names(request), guest_id)
        yield from _to_entries(Kind.MINUTES, minutes, zone)
    for name, record_type in request.app.features.record_types.items():
        searching = record_type.searching
        if searching and request.has_permission(searching.permission):
            yield from _to_entries(name, searching.list_entries(request), zone)
    if request.actor.is_organiser:
        yield from _list_people(request)


def _to_entries(kind: str, records: Iterable[SearchEntry], zone: ZoneInfo) -> Iterator[Entry]:
    for record in records:
        when = record.when
        if isinstance(when, datetime):
            when = when.astimezone(zone).date()
        day = when.isoformat() if when else ""
        text = join_filled("\n", record.lines)
        yield Entry(
            kind, record.id, record.title, text, day, record.number, record.void, record.names
        )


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


def _list_people(request: Request) -> Iterator[Entry]:
    """Yield everybody whose data is stored, with their contact details. This is for staff only."""
    for contact in request.store.use(SearchRepository).list_contacts():
        details = [
            contact.name,
            contact.full_name,
            contact.email,
            contact.unconfirmed_email,
            contact.phone,
        ]
        names = join_filled("\n", details)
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
