"""Compares a parsed list with the participants, and plans what importing it adds.

An import only adds and completes. It never overwrites a value, and never brings back a former
participant or somebody whose listing was ended.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from hashlib import blake2b
from itertools import combinations

from bot.features.people.listings import rules as listing_rules
from bot.features.people.listings.rules import is_same_name
from bot.features.people.models import (
    Listing,
    ListingDetails,
    ListingRole,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import rules as organisation_rules
from bot.features.people.organisations.rules import find_same, sameness_keys
from bot.features.people.spreadsheets.models import (
    NAME_COLUMNS,
    ORGANISATION_COLUMNS,
    EndedListing,
    Entry,
    Note,
)
from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.text_folding import fold_words

_LISTED_FIELDS = ("name", "position", "phone", "email")


@dataclass(frozen=True)
class Holder:
    """Whoever already has an address of the list."""

    name: str | None
    is_shared_mailbox: bool = False
    has_signed_in: bool = False
    is_organiser: bool = False


@dataclass(frozen=True)
class Register:
    """What the cluster knows before the import."""

    organisations: Sequence[Organisation] = ()
    """Present, former and merged ones."""
    listings: Mapping[int, Sequence[Listing]] = field(default_factory=dict)
    """By organisation id."""
    ended: Sequence[EndedListing] = ()
    holders: Mapping[str, Holder] = field(default_factory=dict)
    """By lower-case address."""


@dataclass
class PersonPlan:
    """One of an organisation's people, as they will be after the import."""

    row: int
    """The first row that names them; 0 if none does."""
    details: ListingDetails
    role: ListingRole | None
    listing: Listing | None = None
    """None for somebody new."""
    is_shared_mailbox: bool = False

    @property
    def address(self) -> str:
        return (self.details.email or "").lower()

    @property
    def filled(self) -> list[str]:
        """The fields that an existing listing gains."""
        old = self.listing.details if self.listing else self.details
        return [key for key in _LISTED_FIELDS if getattr(old, key) != getattr(self.details, key)]


@dataclass
class OrganisationPlan:
    """An organisation of the list, as it will be after the import."""

    organisation: Organisation
    """A new one has a provisional id."""
    stored: Organisation | None
    people: list[PersonPlan]
    rows: list[Entry] = field(default_factory=list)
    notes: list[tuple[int, Note]] = field(default_factory=list)
    """Each with the number of its row."""

    @property
    def filled(self) -> list[str]:
        """The fields that an existing organisation gains."""
        old, new = vars((self.stored or self.organisation).details), vars(self.organisation.details)
        return [key for key in ORGANISATION_COLUMNS if old[key] != new[key]]

    @property
    def is_completed(self) -> bool:
        gains_people = any(person.filled or not person.listing for person in self.people)
        return bool(self.stored and (self.filled or gains_people))

    def note_kept(self, row: int, column: str, kept: str | None, cell: str | None) -> None:
        """Note that a value stays although the row has a really different one."""
        if kept and cell and fold_words(kept) != fold_words(cell):
            self.notes.append((row, Note("kept", column, {"value": kept, "cell": cell})))


@dataclass(frozen=True)
class AddressQuestion:
    """Whether an address is one person's or a shared mailbox, with the answer in force."""

    address: str
    names: Sequence[str]
    """The holder's first, who is the person if they are all one."""
    holder: Holder
    is_shared: bool

    @property
    def digest(self) -> int:
        """Stands for the address in a button."""
        return _digest(self.address)


@dataclass(frozen=True)
class Plan:
    organisations: Sequence[OrganisationPlan]
    """In the order of the list."""
    skipped: Sequence[tuple[int, Note]]
    """The rows that are left out, each with its number and the reason."""
    questions: Sequence[AddressQuestion]

    @property
    def new(self) -> list[OrganisationPlan]:
        return [each for each in self.organisations if not each.stored]

    @property
    def completed(self) -> list[OrganisationPlan]:
        return [each for each in self.organisations if each.is_completed]

    @property
    def unchanged(self) -> list[OrganisationPlan]:
        return [each for each in self.organisations if each.stored and not each.is_completed]

    @property
    def new_people_count(self) -> int:
        return sum(not person.listing for each in self.organisations for person in each.people)

    @property
    def fingerprint(self) -> int:
        """A number by which the button that imports the list detects an outdated preview."""
        changes = [
            (
                each.stored and each.stored.id,
                each.organisation.details,
                each.organisation.status,
                [(person.details, person.role, person.is_shared_mailbox) for person in each.people],
            )
            for each in (*self.new, *self.completed)
        ]
        return _digest(repr(changes))


def _digest(text: str) -> int:
    return int.from_bytes(blake2b(text.encode(), digest_size=5).digest())


def plan_import(
    entries: Sequence[Entry], register: Register, shared_mailboxes: Mapping[str, bool]
) -> Plan:
    """Return what importing the entries would do.

    Args:
        shared_mailboxes: Staff's answers by lower-case address; the others get a default.
    """
    plans, skipped = _group_by_organisation(entries, register)
    ended = defaultdict(list)
    for each in register.ended:
        ended[each.organisation_id].append(each)
    for plan in plans:
        for entry in plan.rows:
            _plan_person(plan, entry, ended[plan.organisation.id], register.holders)
    questions = {
        question.address: question
        for question in _ask_about_addresses(plans, register.holders, shared_mailboxes)
    }
    for plan in plans:
        _apply_answers(plan, questions, register.holders)
        _assign_roles(plan)
        if not plan.stored:
            _apply_defaults(plan)
    return Plan(plans, skipped, list(questions.values()))


class _Finder:
    """Gives `find_same` only the organisations that can be the same, so long lists stay quick."""

    def __init__(self, organisations: Sequence[Organisation]) -> None:
        self.by_id: dict[int, Organisation] = {}
        self._ids_by_key: dict[str, set[int]] = defaultdict(set)
        for organisation in organisations:
            self.put(organisation)

    def put(self, organisation: Organisation) -> None:
        self.by_id[organisation.id] = organisation
        for key in sameness_keys(organisation.details):
            self._ids_by_key[key].add(organisation.id)

    def find(self, details: OrganisationDetails) -> Organisation | None:
        """A merged duplicate stands for the organisation that remained."""
        ids = set().union(*(self._ids_by_key[key] for key in sameness_keys(details)))
        found = find_same(details, (self.by_id[id_] for id_ in ids))
        while found and found.merged_into_id:
            found = self.by_id.get(found.merged_into_id)
        return found


def _group_by_organisation(
    entries: Sequence[Entry], register: Register
) -> tuple[list[OrganisationPlan], list[tuple[int, Note]]]:
    finder, plans, skipped = _Finder(register.organisations), dict[int, OrganisationPlan](), []
    first_free_id = max(finder.by_id, default=0) + 1
    for entry in entries:
        if "short_name" not in entry.values:
            skipped.append((entry.row, _explain_missing_name(entry)))
            continue
        details = _to_details(entry)
        name, same = details.short_name, finder.find(details)
        if same is None:
            same = Organisation(first_free_id + len(plans), details, OrganisationStatus.VOTES)
            plans[same.id] = OrganisationPlan(same, None, [])
        elif not same.is_participant:
            skipped.append((entry.row, Note("former", values={"cell": name})))
            continue
        elif same.id not in plans:
            listings = register.listings.get(same.id, ())
            people = [PersonPlan(0, each.details, each.role, each) for each in listings]
            plans[same.id] = OrganisationPlan(same, same, people)
        plan = plans[same.id]
        if _repeats_number(entry, plan):
            skipped.append((entry.row, Note("repeated", values={"cell": name, "name": same.name})))
            continue
        _add_row(plan, entry, details)
        finder.put(plan.organisation)
    return list(plans.values()), skipped


def _explain_missing_name(entry: Entry) -> Note:
    invalid_name = (note for note in entry.notes if note.column in NAME_COLUMNS)
    cells = [*entry.values.values(), *(note.values["cell"] for note in entry.notes)]
    return next(invalid_name, Note("no-name", values={"cell": ", ".join(cells[:2])}))


def _to_details(entry: Entry) -> OrganisationDetails:
    values = {key: entry.values[key] for key in ORGANISATION_COLUMNS if key in entry.values}
    return OrganisationDetails(**{"full_name": values["short_name"], **values})


def _has_same_name(one: OrganisationDetails, other: OrganisationDetails) -> bool:
    return organisation_rules.is_same(replace(one, inn=None, ogrn=None), other)


def _repeats_number(entry: Entry, plan: OrganisationPlan) -> bool:
    """A row with an earlier row's INN or OGRN under another name was probably copied from it."""
    details, known = _to_details(entry), plan.organisation.details
    if not plan.rows or _has_same_name(details, known):
        return False
    first = _to_details(plan.rows[0])
    return organisation_rules.is_same(details, first) and not _has_same_name(details, first)


def _add_row(plan: OrganisationPlan, entry: Entry, details: OrganisationDetails) -> None:
    known = plan.organisation.details
    plan.rows.append(entry)
    plan.notes += [(entry.row, note) for note in entry.notes]
    if not _has_same_name(details, known):
        plan.note_kept(entry.row, "short_name", known.short_name, details.short_name)
        details = replace(details, full_name=details.short_name)  # it is not this one's full name
    for column in ORGANISATION_COLUMNS:
        if column not in NAME_COLUMNS:
            plan.note_kept(entry.row, column, getattr(known, column), getattr(details, column))
    if plan.stored:
        plan.note_kept(entry.row, "status", plan.stored.status, entry.values.get("status"))
    filled = organisation_rules.fill_missing(known, details)
    plan.organisation = replace(plan.organisation, details=filled)


def _apply_defaults(plan: OrganisationPlan) -> None:
    """Infer a new organisation's legal form, and from that whether it is a public authority."""
    details = plan.organisation.details
    is_entrepreneur = organisation_rules.is_entrepreneur_inn(details.inn)
    form = details.legal_form or (
        organisation_rules.ENTREPRENEUR if is_entrepreneur else find_legal_form(details.short_name)
    )
    role = details.cluster_role or ("authority" if form == "authority" else None)
    stated = (
        OrganisationStatus(row.values["status"]) for row in plan.rows if "status" in row.values
    )
    plan.organisation = replace(
        plan.organisation,
        details=replace(details, legal_form=form or None, cluster_role=role),
        status=next(stated, organisation_rules.default_status(role)),
    )


def _plan_person(
    plan: OrganisationPlan,
    entry: Entry,
    ended: Sequence[EndedListing],
    holders: Mapping[str, Holder],
) -> None:
    """Add the row's person to the plan, or complete the one with the same name or address."""
    name, position, phone, email = map(entry.values.get, _LISTED_FIELDS)
    if any(each.details.name == entry.typed_name for each in plan.people):
        name = entry.typed_name
    if not (name or email or phone):
        return
    role = ListingRole(entry.values["role"]) if "role" in entry.values else None
    new = PersonPlan(entry.row, ListingDetails(name, email, position, phone), role)
    is_mailbox = new.address in holders and holders[new.address].is_shared_mailbox
    at_address = [each for each in plan.people if email and each.address == new.address]
    if is_mailbox and at_address and name:
        new.details, at_address = replace(new.details, email=None), []
    if known := _find_person(plan.people, new, at_address):
        _complete_person(plan, known, new)
    elif any(
        _is_named(each.name, name) or (email and not at_address and each.email == new.address)
        for each in ended
    ):
        plan.notes.append((entry.row, Note("ended", values={"cell": name or email or ""})))
    else:
        plan.people.append(new)


def _is_named(one: str | None, other: str | None) -> bool:
    return bool(one and other and is_same_name(one, other))


def _find_person(
    people: Sequence[PersonPlan], new: PersonPlan, at_address: Sequence[PersonPlan]
) -> PersonPlan | None:
    """Another name at the same address is nobody's match yet: staff are asked about it."""
    name, phone = new.details.name, new.details.phone
    if not (name or new.address):
        return next((each for each in people if each.details.phone == phone), None)
    namesakes = [each for each in people if _is_named(each.details.name, name)]
    nameless = [each for each in at_address if not (name and each.details.name)]
    return max(
        [*namesakes, *nameless],
        key=lambda each: (each.address == new.address, each.details.phone == phone),
        default=None,
    )


def _complete_person(plan: OrganisationPlan, known: PersonPlan, new: PersonPlan) -> None:
    details = new.details
    for column in _LISTED_FIELDS:
        if column != "name" or not _is_named(known.details.name, details.name):
            plan.note_kept(
                new.row, column, getattr(known.details, column), getattr(details, column)
            )
    plan.note_kept(new.row, "role", known.role, new.role)
    if details.email and not known.address and known.listing and known.listing.has_signed_in:
        values = {"cell": details.email, "name": known.details.name or ""}
        plan.notes.append((new.row, Note("address-not-added", values=values)))
        details = replace(details, email=None)
    known.details = listing_rules.fill_missing(known.details, details)
    known.row, known.role = known.row or new.row, known.role or new.role


def _ask_about_addresses(
    plans: Sequence[OrganisationPlan], holders: Mapping[str, Holder], answers: Mapping[str, bool]
) -> Iterator[AddressQuestion]:
    """Yield a question for each address that the import would give to a second name.

    By default it is a shared mailbox, unless the names are plainly one person's, or a row only
    gives another name to the holder's own listing, which then stays as it is.
    """
    claims = defaultdict(list)
    for plan in plans:
        for person in plan.people:
            if person.address and person.details.name and person.row:
                claims[person.address].append((plan, person))
    for address, claimants in claims.items():
        holder = holders.get(address, Holder(None))
        names = [holder.name] if holder.name else []
        for _, person in claimants:
            name = person.details.name or ""
            is_claim = not person.listing or person.filled
            if is_claim and not any(is_same_name(name, other) for other in names):
                names.append(name)
        if len(names) > 1 and not holder.is_shared_mailbox:
            (plan, first), *others = claimants
            is_renaming = not others and any(
                each.listing and each is not first and each.address == address
                for each in plan.people
            )
            is_one = is_renaming or all(_agree(*pair) for pair in combinations(names, 2))
            yield AddressQuestion(address, names, holder, answers.get(address, not is_one))


def _agree(one: str, other: str) -> bool:
    """Return whether one name is the other, shortened: «Орлова А.П.» and «Анна Орлова»."""

    def list_readings(name: str) -> list[list[str]]:
        """The surname, which is the first word or the last, and then the given names."""
        words = fold_words(name)
        return [each for each in (words, words[-1:] + words[:-1]) if each and len(each[0]) > 1]

    return any(
        surname == other_surname
        and all(a in {b, b[0]} or a[0] == b for a, b in zip(given, other_given, strict=False))
        for surname, *given in list_readings(one)
        for other_surname, *other_given in list_readings(other)
    )


def _apply_answers(
    plan: OrganisationPlan, questions: Mapping[str, AddressQuestion], holders: Mapping[str, Holder]
) -> None:
    first_at: dict[str, PersonPlan] = {}
    for person in list(plan.people):
        holder, question = holders.get(person.address), questions.get(person.address)
        first = first_at.setdefault(person.address, person)
        if person.listing and "email" not in person.filled:
            continue
        if question is None:
            person.is_shared_mailbox = bool(holder and holder.is_shared_mailbox)
        elif question.is_shared and not question.holder.is_organiser:
            person.is_shared_mailbox = True
        elif question.is_shared:
            if person.details.name and not _is_named(question.holder.name, person.details.name):
                person.details = replace(person.details, email=None)
        elif first is not person and not person.listing:
            plan.people.remove(person)
            _complete_person(plan, first, person)
        elif not person.listing:
            person.details = replace(person.details, name=question.names[0])


def _assign_roles(plan: OrganisationPlan) -> None:
    """The first new person is the main representative, unless there is one or a role says so."""
    main = next((each for each in plan.people if each.role is ListingRole.MAIN), None)
    for person in (each for each in plan.people if not each.listing):
        is_nobody = not person.details.name and (person.is_shared_mailbox or not person.address)
        if is_nobody and (person.is_shared_mailbox or not person.role):
            person.role = ListingRole.CONTACT
        elif person.role is None and main is None:
            main, person.role = person, ListingRole.MAIN
        elif person.role in {None, ListingRole.MAIN} and person is not main:
            plan.note_kept(person.row, "role", ListingRole.REPRESENTATIVE, person.role)
            person.role = ListingRole.REPRESENTATIVE
