"""Reading, previewing and applying a list of participants."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from bot.features.people.listings import passing
from bot.features.people.listings import services as listings
from bot.features.people.listings.rules import is_same_name
from bot.features.people.members import changing_many_members, members_have_changed
from bot.features.people.models import Listing
from bot.features.people.organisations import services as organisations
from bot.features.people.sheet_columns import PERSON_COLUMNS
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Marker, Screen
from bot.lib.address import email_address
from bot.lib.mailboxes import mailbox_key
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.spreadsheet_import import erased_people, rules, tasks, views
from bot.plugins.spreadsheet_import.cells import RowParser, excerpt, list_choice_spellings
from bot.plugins.spreadsheet_import.doubtful_rows import WHOLE_LIST, may_list_other_things
from bot.plugins.spreadsheet_import.latest_plan import PlanInputs, latest_plan
from bot.plugins.spreadsheet_import.models import (
    Entry,
    Fault,
    Import,
    ImportTask,
    Note,
    NoteKind,
    ParsedList,
)
from bot.plugins.spreadsheet_import.own_columns import services as own_columns
from bot.plugins.spreadsheet_import.parser import parse_pasted
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.rules import Holder, OrganisationPlan, PersonPlan, Plan

MAX_LINES_READ_AT_ONCE = 50
"""A longer paste would hold the writing thread, so the upload worker reads it."""


def _current_preview(context: Context, _person_id: int, subject: Subject) -> bool | Screen:
    pending = context.store.use(ImportRepository).get(subject.id)
    if pending.parsed is None:
        return False
    return show(context, pending).marked(Marker.ORGANISATION)


def _emailed_preview(context: Context, person_id: int, subject: Subject) -> bool | Screen:
    """Only point to a preview that has staff's own columns: no email contains their values."""
    pending = context.store.use(ImportRepository).get(subject.id)
    if pending.parsed and any(entry.other_cells for entry in pending.parsed.entries):
        return views.read_screen(pending)
    return _current_preview(context, person_id, subject)


LIST_READ = MessageKind(
    "list read",
    permission=Permission.MANAGE,
    before_send=_current_preview,
    before_email=_emailed_preview,
)


def read_again(request: Request, pending: Import) -> Screen:
    """Save a changed import and show it. Only a short text is not left to the upload worker."""
    parsed = None
    text = "\n".join(pending.messages)
    is_short = len(text) <= MAX_MESSAGE_UTF16_UNITS and text.count("\n") < MAX_LINES_READ_AT_ONCE
    if is_short and not pending.file:
        region = request.store.cluster_settings.get().country
        parser = RowParser(list_choice_spellings(request.app.renderer.translator), region)
        columns = request.store.use(RegisterColumnRepository).list_all()
        parsed = parse_pasted(pending.messages, pending.layout, parser, columns)
    pending = replace(pending, parsed=parsed, revision=pending.revision + 1)
    request.store.use(ImportRepository).save(pending)
    return show(request, pending)


def save_parse_result(context: Context, queued: Import, parsed: ParsedList) -> None:
    """Save what the worker has read and send the preview, unless the import has changed since.

    The queued message holds no rows: the preview is made when it is sent. Of a file that did not
    arrive, the download worker has told the sender.
    """
    is_saved = context.store.use(ImportRepository).save_parsed(queued, parsed)
    if is_saved and parsed.fault != Fault.LOST:
        sender = context.store.people.get(queued.sent_by)
        notice = views.reading_screen(queued).marked(Marker.ORGANISATION)
        context.notify(sender, notice, kind=LIST_READ, key=str(queued.revision), about=queued)


def delete_list(request: Request) -> None:
    """Delete the user's list, once it is imported or discarded."""
    request.store.use(ImportRepository).delete_of_person(request.actor.id)
    latest_plan.forget()


def show(context: Context, pending: Import) -> Screen:
    """Return the preview, or why there is none."""
    if pending.parsed is None:
        return views.reading_screen(pending)
    if pending.parsed.fault:
        return views.unreadable_screen(pending, pending.parsed)
    plan = make_plan(context, pending)
    is_confirmed = pending.same_organisations.get(str(WHOLE_LIST))
    names = [planned.organisation.name for planned in plan.new]
    if names and not is_confirmed and may_list_other_things(pending.parsed, names):
        return views.doubtful_list_screen(pending, names)
    return views.preview_screen(pending, pending.parsed, plan)


def prepare_plan(context: Context, queued: Import, parsed: ParsedList) -> Callable[[], Plan]:
    """Return a function that makes the plan which the preview will need, without the store."""
    return partial(latest_plan.get_or_make, _load_plan_inputs(context, queued, parsed))


def _load_plan_inputs(context: Context, pending: Import, parsed: ParsedList) -> PlanInputs:
    store = context.store
    entries = _spell_mailboxes_alike(context, parsed.entries)
    listed = store.listings.list_by_organisation()
    entries = list(erased_people.mark_entries(context, entries, listed))
    register = rules.Register(
        [*store.organisations.list_all(), *store.organisations.list_merged()],
        listed,
        store.use(ImportRepository).list_ended_listings(),
        _find_holders(context, entries),
        store.organisations.list_former_names(),
        store.privacy.list_organisation_ids_with_erasure(),
    )
    if parsed.other_columns:
        entries = rules.name_by_numbers(entries, register.organisations)
    return PlanInputs(
        entries,
        register,
        pending.shared_mailboxes,
        pending.same_organisations,
        pending.layout.column_answers,
    )


def make_plan(context: Context, pending: Import) -> Plan:
    """Compare the list with the participants as they are now, without changing anything."""
    parsed = pending.parsed or ParsedList()
    inputs = _load_plan_inputs(context, pending, parsed)
    register = inputs.register
    plan = latest_plan.get_or_make(inputs)
    names = {organisation.name for organisation in register.organisations}
    names |= {planned.organisation.name for planned in plan.organisations}
    # A sheet whose last participant is known has been imported already.
    left_out = [note for note in parsed.left_out if note.values.get("short_name") not in names]
    columns = own_columns.make_plan(
        context, parsed, pending.layout.column_answers, plan.organisations, register.organisations
    )
    for title in columns.imported_titles:
        kept_people = Note(NoteKind.OTHER_PEOPLE, values={"cell": excerpt(title)})
        left_out = [note for note in left_out if note != kept_people]
    return replace(plan, left_out=left_out, columns=columns)


def _spell_mailboxes_alike(context: Context, entries: Sequence[Entry]) -> list[Entry]:
    """Write each mailbox as its holder's card has it, or else as the first row with it does."""
    spellings: dict[str, str] = {}
    respelled = []
    for entry in entries:
        values = dict(entry.values)
        if email := values.get("email"):
            stored = context.store.people.as_stored(email_address(email))
            spelling = spellings.setdefault(mailbox_key(email), stored.value)
            if spelling != stored.value and context.store.people.find_by_address(stored):
                spelling = stored.value  # two stored people have a spelling each
            if spelling != email.lower():
                values["email"] = spelling
        respelled.append(replace(entry, values=values))
    return respelled


def _find_holders(context: Context, entries: Sequence[Entry]) -> dict[str, Holder]:
    """Return the people who already have the addresses of these entries, by lower-case address."""
    organiser_ids = context.store.organisers.list_ids()
    holders = {}
    for entry in entries:
        name = entry.values.get("name")
        email = entry.values.get("email")
        if not email:
            continue
        person = context.store.people.find_by_address(email_address(email))
        if person is None:
            continue
        is_same = not name or not person.name or is_same_name(name, person.name)
        if is_same and email.lower() in holders:
            continue
        if is_same or listings.find_other_holder(context, name, email):
            holders[email.lower()] = Holder(
                person.name,
                person.is_shared_mailbox,
                person.has_signed_in,
                is_organiser=person.id in organiser_ids,
                cut_off="" if is_same else passing.name_cut_off(context, email),
            )
    return holders


def _save_cards(request: Request, plan: Plan) -> dict[int, int]:
    """Store organisations and people, and return the real ids by those in the plan."""
    real_ids = {}
    people: list[tuple[int, PersonPlan]] = []
    for planned in plan.organisations:
        details = planned.organisation.details
        if planned.stored:
            organisation_id = planned.stored.id
            organisations.update_details(request, planned.stored, details)
        else:
            status = planned.organisation.status
            organisation_id = organisations.add_organisation(request, details, status)
        real_ids[planned.organisation.id] = organisation_id
        people += [(organisation_id, person) for person in planned.people]
    # An address becomes a shared mailbox with its second name, so the nameless rows wait for that.
    people.sort(key=lambda pair: _is_nameless_mailbox(pair[1]))
    with ExitStack() as passed_addresses:
        for question in plan.questions:
            if question.is_passed:
                passed_addresses.enter_context(passing.passing_address(request, question.address))
        for organisation_id, person in people:
            _save_person(request, organisation_id, person)
    return real_ids


def apply_plan(request: Request, plan: Plan) -> int:
    """Store organisations, people and values, and return how many tasks staff are left with.

    Only somebody who loses an address is told.
    """
    with changing_many_members(request) as bulk_request:
        real_ids = _save_cards(bulk_request, plan)
    if plan.new or plan.completed:
        members_have_changed(request)
    request.audit("participants imported", new=len(plan.new), completed=len(plan.completed))

    left_to_do = [ImportTask(row, note) for row, note in plan.unread_rows]
    left_to_do += [ImportTask(0, note) for note in plan.left_out]
    listed = request.store.listings.list_by_organisation()
    for planned in plan.organisations:
        left_to_do += _list_tasks(planned, real_ids, listed)
    left_to_do += own_columns.apply_plan(request, plan.columns, real_ids)
    return tasks.add_tasks(request, left_to_do)


def _list_tasks(
    plan: OrganisationPlan, real_ids: Mapping[int, int], listed: Mapping[int, Sequence[Listing]]
) -> Iterator[ImportTask]:
    """Yield what staff must still do for an organisation that has just been imported."""
    organisation_id = real_ids[plan.organisation.id]
    colleagues = listed.get(organisation_id, ())
    if plan.possible_duplicate_of:
        other_id = real_ids.get(plan.possible_duplicate_of, plan.possible_duplicate_of)
        note = Note(NoteKind.POSSIBLE_DUPLICATE)
        yield ImportTask(plan.rows[0].row, note, organisation_id, other_id=other_id)
    for row, note, person in plan.unread:
        person_id = None
        if person and note.column in {*PERSON_COLUMNS, ""}:
            person_id = _find_person_id(person, colleagues)
        values = dict(note.values)
        if person_id is None and note.column in PERSON_COLUMNS:
            # Nobody was listed, so the task ends when one more person has such a value.
            values["had"] = str(rules.count_with_value(colleagues, note.column))
        yield ImportTask(row, replace(note, values=values), organisation_id, person_id)


def _find_person_id(person: PersonPlan, colleagues: Sequence[Listing]) -> int | None:
    """Find an imported person among the listings, by their name, address or telephone."""
    details = person.details
    for listing in colleagues:
        if details.name:
            is_found = is_same_name(details.name, listing.name)
        elif details.email:
            is_found = listing.shown_email == person.address
        else:
            is_found = listing.phone == details.phone
        if is_found:
            return listing.person_id
    return None


def _is_nameless_mailbox(person: PersonPlan) -> bool:
    return person.is_shared_mailbox and not person.details.name


def _save_person(request: Request, organisation_id: int, person: PersonPlan) -> None:
    listing = person.listing
    details = person.details
    is_shared = person.is_shared_mailbox
    if listing is None:
        listings.list_person(
            request,
            organisation_id,
            person.role,
            details,
            is_shared_mailbox=is_shared,
            is_imported=True,
        )
    elif "email" in person.filled:
        listings.replace_person(
            request, listing, listing.role, details, is_shared_mailbox=is_shared
        )
    elif person.filled:
        listings.save_details(request, listing.id, details)
        if "name" in person.filled:
            listings.rename(request, listing, details.name)
