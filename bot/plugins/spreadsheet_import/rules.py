"""Compares a parsed list with the participants, and plans what importing it adds.

An import only adds and completes cards. It never overwrites a value on one, and never brings back a
former participant or somebody whose listing was ended. It asks before it adds a person where
somebody was erased. For staff's own columns, see `own_columns`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from hashlib import blake2b
from itertools import combinations, product
from textwrap import shorten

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
from bot.features.people.organisations.sameness import Match, OrganisationIndex, Reason, Traces
from bot.features.people.sheet_columns import ORGANISATION_COLUMNS
from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.plugins.spreadsheet_import.doubtful_rows import find_doubtful_names, may_be_status
from bot.plugins.spreadsheet_import.models import (
    NAME_COLUMNS,
    UNREAD_KINDS,
    AddressAnswer,
    EndedListing,
    Entry,
    ImportTask,
    Note,
    NoteKind,
    StatusAnswer,
)
from bot.plugins.spreadsheet_import.own_columns.models import ColumnsPlan

_LISTED_FIELDS = ("name", "position", "phone", "email")
_MAX_QUOTED_ROW_CHARS = 300
_ROW_KEYS = ("short_name", "inn", "ogrn", "email")
"""The values of a row that was left out, by which it is later found on a card."""
ALL_NEW = 0
"""Stands for the digest of the question whether all the new organisations are observers."""


@dataclass(frozen=True)
class Holder:
    """Whoever already has an address of the list."""

    name: str | None
    is_shared_mailbox: bool = False
    has_signed_in: bool = False
    is_organiser: bool = False
    cut_off: str = ""
    """The organisations that they would lose with the address, if the list has another name."""


@dataclass(frozen=True)
class Register:
    """What the cluster knows before the import."""

    organisations: Sequence[Organisation] = ()
    """All organisations: present, former and merged ones."""
    listings: Mapping[int, Sequence[Listing]] = field(default_factory=dict)
    """The present listings, by organisation id."""
    ended: Sequence[EndedListing] = ()
    holders: Mapping[str, Holder] = field(default_factory=dict)
    """Who already has the addresses of the list, by lower-case address."""
    former_names: Mapping[int, Sequence[str]] = field(default_factory=dict)
    """The names that organisations used to have, by id."""
    ids_with_erasure: Collection[int] = ()
    """The organisations for which an erased person was listed."""


@dataclass
class PersonPlan:
    """One of an organisation's people, as they will be after the import."""

    row: int
    """The first row that names them; 0 if none does."""
    details: ListingDetails
    role: ListingRole | None
    listing: Listing | None = None
    """Their present listing; None for somebody new."""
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
    """The organisation after the import. A new one has a provisional id."""
    stored: Organisation | None
    """The organisation as it is now; None for a new one."""
    people: list[PersonPlan]
    rows: list[Entry] = field(default_factory=list)
    notes: list[tuple[int, Note]] = field(default_factory=list)
    """The remarks for the preview, each with the number of its row."""
    possible_duplicate_of: int | None = None
    """The id of the organisation that a new one resembles, while staff have not answered."""
    unread: list[tuple[int, Note, PersonPlan | None]] = field(default_factory=list)
    """What could not be read, each with the number of its row and that row's person."""

    @property
    def filled(self) -> list[str]:
        """The fields that an existing organisation gains."""
        if self.stored is None:
            return []
        old = vars(self.stored.details)
        new = vars(self.organisation.details)
        return [key for key in ORGANISATION_COLUMNS if old[key] != new[key]]

    @property
    def has_only_addresses(self) -> bool:
        """Whether its people are all nameless, as when a name was read as part of its own."""
        return bool(self.people) and not any(person.details.name for person in self.people)

    def list_further_voters(self) -> list[str]:
        """Name the new people who may vote for it, although somebody else does already."""
        voters = [person for person in self.people if person.role is not ListingRole.CONTACT]
        voters.sort(key=lambda person: (not person.listing, person.role is not ListingRole.MAIN))
        return [each.details.name or each.address for each in voters[1:] if not each.listing]

    @property
    def is_completed(self) -> bool:
        """Whether it exists already, and gains a field, a person or a person's field."""
        gains_people = any(person.filled or not person.listing for person in self.people)
        return bool(self.stored and (self.filled or gains_people))

    def note_kept(self, row: int, column: str, kept: str | None, cell: str | None) -> None:
        """Note that a value stays although the row has a really different one."""
        split = organisation_rules.split_words
        if kept and cell and split(kept) != split(cell):
            self.notes.append((row, Note(NoteKind.KEPT, column, {"value": kept, "cell": cell})))


@dataclass(frozen=True)
class AddressQuestion:
    """Whether an address is one person's, shared or a successor's, with the answer in force."""

    address: str
    names: Sequence[str]
    """The names given for it. If they are all one person's, the first one is used."""
    holder: Holder
    answer: AddressAnswer

    @property
    def is_shared(self) -> bool:
        return self.answer is AddressAnswer.SHARED

    @property
    def is_passed(self) -> bool:
        return self.answer is AddressAnswer.PASSED

    def goes_to(self, name: str | None) -> bool:
        """Return whether a row has the address, if it is passed on or an organiser keeps it."""
        return not name or _is_named(self.holder.name, name) != self.is_passed

    @property
    def may_be_passed(self) -> bool:
        """Whether it has one holder, who is no organiser, and one new name to pass to."""
        return bool(self.holder.name) and not self.holder.is_organiser and len(self.names[1:]) == 1

    @property
    def digest(self) -> int:
        """A short number that stands for the address in a button."""
        return to_digest(self.address)


@dataclass(frozen=True)
class SamenessQuestion:
    """Whether a row is a participant, or an earlier row, that it resembles.

    Until staff answer, a probable match is taken to be the same. Any other row is added, but as an
    observer and with a task, so that neither a second vote nor a lost row goes unnoticed.
    The exception is a row that `is_listed_apart`.
    """

    row: int
    name: str
    match: Match
    digest: int
    """A short number that stands for the question in a button and in the stored answers."""
    answer: bool | None
    is_listed_apart: bool = False
    """Whether the list has both, with only part-alike names and each with its own people.

    Whoever made the list meant two organisations, so the row is another one, with its vote.
    """

    @property
    def is_undecided(self) -> bool:
        return self.answer is None and not self.is_listed_apart

    @property
    def is_same(self) -> bool:
        if self.answer is None:
            return self.match.is_probable
        return self.answer


@dataclass(frozen=True)
class DoubtfulRow:
    """A row that may be a subheading. It is left out unless staff say that it is a participant."""

    row: int
    name: str
    digest: int
    """A short number that stands for the name in a button and in the stored answers."""
    is_participant: bool


@dataclass(frozen=True)
class ErasureQuestion:
    """Whether to add a person who may be one that was erased. Without a yes, they are left out."""

    row: int
    person: str
    """Their name, or else their address or telephone."""
    organisation: str
    has_erased_contact: bool
    """Whether they have an erased person's contact. Otherwise they only have their organisation."""
    digest: int
    """A short number that stands for the question in a button and in the stored answers."""
    is_added: bool


@dataclass
class StatusQuestion:
    """What a list's words about some new organisations mean. The import waits for the answer."""

    words: str
    """As the list has them; "" for the public authorities, of whose vote it says nothing."""
    digest: int
    """A short number that stands for the question in a button and in the stored answers."""
    answer: StatusAnswer | None
    names: list[str] = field(default_factory=list)
    """The organisations that it is about."""
    remarks: Sequence[str] = ()
    """In place of `words`: all the list's unexplained remarks, which share one question."""


@dataclass(frozen=True)
class Plan:
    """What importing a list would do."""

    organisations: Sequence[OrganisationPlan]
    """The organisations, in the order of the list."""
    skipped: Sequence[tuple[int, Note]]
    """The rows that are left out, each with its number and the reason."""
    questions: Sequence[AddressQuestion]
    sameness_questions: Sequence[SamenessQuestion]
    doubtful_rows: Sequence[DoubtfulRow] = ()
    erasure_questions: Sequence[ErasureQuestion] = ()
    status_questions: Sequence[StatusQuestion] = ()
    are_all_observers: bool = False
    """Whether staff said that none of the new organisations votes."""
    left_out: Sequence[Note] = ()
    """The sheets and columns that are not read, although they have participants or people."""
    columns: ColumnsPlan = field(default_factory=ColumnsPlan)

    @property
    def unanswered_statuses(self) -> list[StatusQuestion]:
        return [question for question in self.status_questions if question.answer is None]

    @property
    def unread_rows(self) -> list[tuple[int, Note]]:
        return [(row, note) for row, note in self.skipped if note.key in UNREAD_KINDS]

    @property
    def unread_count(self) -> int:
        """How many values, and whole rows, columns and sheets, could not be read."""
        value_count = sum(len(plan.unread) for plan in self.organisations)
        value_count += len(self.columns.unread)
        return value_count + len(self.unread_rows) + len(self.left_out)

    @property
    def has_effect(self) -> bool:
        """Whether importing the list would store anything, if only a task."""
        has_values = bool(self.columns.changes or self.columns.new_columns)
        return bool(self.new or self.completed or self.unread_count or has_values)

    def without_new_columns(self) -> Plan:
        return replace(self, columns=self.columns.without_new_columns())

    @property
    def new(self) -> list[OrganisationPlan]:
        return [plan for plan in self.organisations if not plan.stored]

    @cached_property
    def completed(self) -> list[OrganisationPlan]:
        return [plan for plan in self.organisations if plan.is_completed]

    @cached_property
    def unchanged(self) -> list[OrganisationPlan]:
        return [plan for plan in self.organisations if plan.stored and not plan.is_completed]

    @property
    def unchanged_count(self) -> int:
        """How many of the `unchanged` cards get no value in staff's own columns either."""
        changed_ids = {change.key.organisation_id for change in self.columns.changes}
        return sum(plan.organisation.id not in changed_ids for plan in self.unchanged)

    @property
    def new_people_count(self) -> int:
        count = 0
        for plan in self.organisations:
            count += sum(person.listing is None for person in plan.people)
        return count

    @property
    def fingerprint(self) -> int:
        """A number by which the button that imports the list detects an outdated preview."""
        changes: list[object] = []
        for plan in (*self.new, *self.completed):
            stored_id = plan.stored.id if plan.stored else None
            people = [
                (person.details, person.role, person.is_shared_mailbox) for person in plan.people
            ]
            changes.append((stored_id, plan.organisation.details, plan.organisation.status, people))
        changes += [question.digest for question in self.unanswered_statuses]
        changes += [question.address for question in self.questions if question.is_passed]
        for column in self.columns.new_columns:
            changes.append((column.name, column.kind, column.unit, column.is_yearly))
        for change in self.columns.changes:
            changes.append((*change.key, change.old, change.new))
        return to_digest(repr(changes))


def to_digest(text: str) -> int:
    """Return a number that stands for a text, and is short enough for a button."""
    return int.from_bytes(blake2b(text.encode(), digest_size=5).digest())


def name_by_numbers(entries: Sequence[Entry], known: Sequence[Organisation]) -> list[Entry]:
    """Give each row that has an INN or OGRN but no name that of the organisation with it."""
    by_number = {}
    for organisation in sorted(known, key=lambda organisation: organisation.is_participant):
        for number in (organisation.details.inn, organisation.details.ogrn):
            if number:
                by_number[number] = organisation
    named = []
    for entry in entries:
        owner = by_number.get(entry.values.get("inn") or entry.values.get("ogrn", ""))
        if owner and "short_name" not in entry.values:
            named.append(replace(entry, values={**entry.values, "short_name": owner.name}))
        else:
            named.append(entry)
    return named


def plan_import(
    entries: Sequence[Entry],
    register: Register,
    shared_mailboxes: Mapping[str, int],
    same_organisations: Mapping[str, bool] = {},
    status_answers: Mapping[str, int] = {},
) -> Plan:
    """Return what importing the entries would do.

    Args:
        shared_mailboxes: Staff's `AddressAnswer` by lower-case address; the others get a default.
        same_organisations: Their answers to the other questions, by the digest of each.
        status_answers: Their `StatusAnswer` by the digest of a `StatusQuestion`, or by ALL_NEW.
    """
    grouping = _Grouping(register, same_organisations)
    grouping.add_rows(entries)
    plans = sorted(grouping.plans.values(), key=lambda plan: plan.rows[0].row)
    statuses = _Statuses(status_answers)
    plans = statuses.settle(plans)
    ended = defaultdict(list)
    for listing in register.ended:
        ended[listing.organisation_id].append(listing)
    erasure_questions = {}
    for plan in plans:
        had_erasure = plan.stored and plan.stored.id in register.ids_with_erasure
        for entry in plan.rows:
            known_count = len(plan.people)
            person = _plan_person(plan, entry, ended[plan.organisation.id], register.holders)
            if len(plan.people) > known_count and (had_erasure or entry.has_erased_contact):
                asked = _ask_about_erasure(plan, entry, same_organisations)
                erasure_questions[asked.digest] = asked
                if not asked.is_added:
                    plan.people.pop()
                    continue
            for note in entry.notes:
                if note.key in UNREAD_KINDS:
                    plan.unread.append((entry.row, note, person))
    questions = {
        question.address: question
        for question in _ask_about_addresses(plans, register.holders, shared_mailboxes)
    }
    for plan in plans:
        _apply_answers(plan, questions, register.holders)
        _assign_roles(plan)
    skipped = sorted([*grouping.skipped, *statuses.skipped], key=lambda pair: pair[0])
    return Plan(
        plans,
        skipped,
        list(questions.values()),
        list(grouping.questions.values()),
        grouping.doubtful_rows,
        list(erasure_questions.values()),
        list(statuses.questions.values()),
        statuses.are_all_observers,
    )


class _Statuses:
    """Gives new organisations their statuses, and asks where the list leaves a doubt."""

    def __init__(self, answers: Mapping[str, int]) -> None:
        self.questions: dict[int, StatusQuestion] = {}
        self.skipped: list[tuple[int, Note]] = []
        self.are_all_observers = answers.get(str(ALL_NEW)) == StatusAnswer.OBSERVE
        self._answers = answers
        self._remarks: list[str] = []
        self._remarks_digest = 0

    def settle(self, plans: Sequence[OrganisationPlan]) -> list[OrganisationPlan]:
        """Set each new one's legal form and status, and return those that are not left out."""
        self._remarks = list(dict.fromkeys(filter(None, map(_find_open_remark, plans))))
        self._remarks_digest = to_digest(f"remarks {self._remarks}")
        kept = {}
        for plan in plans:
            if plan.stored or self._settle_new(plan):
                kept[plan.organisation.id] = plan
        left_out_ids = {plan.organisation.id for plan in plans} - kept.keys()
        for plan in kept.values():
            if plan.possible_duplicate_of in left_out_ids:
                plan.possible_duplicate_of = None
            if plan.possible_duplicate_of:
                plan.organisation = replace(plan.organisation, status=OrganisationStatus.OBSERVES)
        return list(kept.values())

    def _settle_new(self, plan: OrganisationPlan) -> bool:
        """Return False if staff leave the organisation out."""
        details = _with_inferred_legal_form(plan.organisation.details)
        stated = [row.values["status"] for row in plan.rows if "status" in row.values]
        words = next((row.status_words for row in plan.rows if row.status_words), "")
        status = organisation_rules.default_status(details.cluster_role)
        if stated:
            status = OrganisationStatus(stated[0])
        is_authority = details.legal_form == organisation_rules.AUTHORITY
        votes_by_default = not stated and status is OrganisationStatus.VOTES
        title = plan.rows[0].blank_status_title
        if title and votes_by_default and not (words or is_authority):
            words = f"{title}: —"
        remarks = self._remarks if _find_open_remark(plan) else []
        if words or remarks or (is_authority and votes_by_default):
            answer = self._ask(words, remarks, details.short_name)
            if answer is StatusAnswer.LEAVE_OUT:
                note = Note(NoteKind.EXCLUDED, values={"cell": details.short_name})
                self.skipped += [(row.row, note) for row in plan.rows]
                return False
            status = OrganisationStatus.OBSERVES
            if answer is StatusAnswer.VOTE:
                status = OrganisationStatus.VOTES
        if self.are_all_observers:
            status = OrganisationStatus.OBSERVES
        plan.organisation = replace(plan.organisation, details=details, status=status)
        return True

    def _ask(self, words: str, remarks: Sequence[str], name: str) -> StatusAnswer | None:
        """Add an organisation to the question about these words, and return the answer in force."""
        digest = to_digest(f"status {fold_case(words)}")
        if remarks:  # an answer does not cover the remarks of lines that are sent later
            digest = self._remarks_digest
        given = self._answers.get(str(digest))
        answer = next((each for each in StatusAnswer if each == given), None)
        if self.are_all_observers and answer is not StatusAnswer.LEAVE_OUT:
            answer = StatusAnswer.OBSERVE
        question = StatusQuestion(words, digest, answer, remarks=remarks)
        self.questions.setdefault(digest, question).names.append(name)
        return answer


def _find_open_remark(plan: OrganisationPlan) -> str:
    """Return the remark about a new organisation that would otherwise get a vote unasked, or ""."""
    details = _with_inferred_legal_form(plan.organisation.details)
    if plan.stored or organisation_rules.AUTHORITY in {details.legal_form, details.cluster_role}:
        return ""
    if any(
        "status" in row.values or row.status_words or row.blank_status_title for row in plan.rows
    ):
        return ""
    return ", ".join(row.remark for row in plan.rows if row.remark)


def _ask_about_erasure(
    plan: OrganisationPlan, entry: Entry, answers: Mapping[str, bool]
) -> ErasureQuestion:
    details = _to_person(entry)
    organisation = plan.organisation.name
    digest = to_digest(f"erased {organisation} {details}")
    return ErasureQuestion(
        row=entry.row,
        person=details.name or details.email or str(details.phone),
        organisation=organisation,
        has_erased_contact=entry.has_erased_contact,
        digest=digest,
        is_added=answers.get(str(digest), False),
    )


class _Grouping:
    """Sorts the rows of a list by organisation, and asks about those that may be known ones."""

    def __init__(self, register: Register, answers: Mapping[str, bool]) -> None:
        self.plans: dict[int, OrganisationPlan] = {}
        self.skipped: list[tuple[int, Note]] = []
        self.questions: dict[str, SamenessQuestion] = {}
        """The questions, by the key that `_identify_rows` gave their rows."""
        self.doubtful_rows: list[DoubtfulRow] = []
        self._ids_by_key: dict[str, int] = {}
        self._register = register
        self._answers = answers
        self._index = OrganisationIndex(
            register.organisations, register.former_names, register.listings
        )
        self._first_free_id = max(self._index.by_id, default=0) + 1

    def add_rows(self, entries: Sequence[Entry]) -> None:
        named = []
        for entry in entries:
            if "short_name" in entry.values:
                named.append(entry)
            else:
                self.skipped.append((entry.row, _explain_missing_name(entry)))

        known = []
        others = []
        people = defaultdict(list)
        for key, entry in zip(_identify_rows(named), named, strict=True):
            people[key].append(_to_person(entry))
            if self._index.find_same(_to_details(entry)):
                known.append((key, entry))
            else:
                others.append((key, entry))
        self._index.ignore_common_contacts(people.values())
        doubtful_names = find_doubtful_names(named)
        subheading = ""  # an unknown one is asked about as the status of the new rows below it
        # Known organisations come first: the numbers that they gain rule out some likely matches.
        for key, entry in (*known, *others):
            name = entry.values["short_name"]
            is_doubtful = name in doubtful_names and not self._index.find(_to_details(entry))
            if is_doubtful and not self._ask_if_participant(entry.row, name):
                note = Note(NoteKind.DOUBTFUL, values={"cell": name, "short_name": name})
                self.skipped.append((entry.row, note))
                subheading = name if may_be_status(name) else ""
            elif subheading and not (entry.status_words or "status" in entry.values):
                self._add_row(key, replace(entry, status_words=subheading), people[key])
            else:
                self._add_row(key, entry, people[key])

    def _ask_if_participant(self, row: int, name: str) -> bool:
        """Add the question about a doubtful row, and return the answer in force."""
        digest = to_digest(f"participant {name}")
        is_participant = self._answers.get(str(digest), False)
        self.doubtful_rows.append(DoubtfulRow(row, name, digest, is_participant))
        return is_participant

    def _add_row(self, key: str, entry: Entry, people: Sequence[ListingDetails]) -> None:
        details = _to_details(entry)
        name = details.short_name
        same = self._find_same(key, entry, people)
        if same is None:
            new_id = self._first_free_id + len(self.plans)
            same = Organisation(new_id, details, OrganisationStatus.VOTES)
            self.plans[same.id] = OrganisationPlan(same, None, [])
            question = self.questions.get(key)
            if question and question.is_undecided:
                self.plans[same.id].possible_duplicate_of = question.match.organisation.id
        elif not same.is_participant:
            self.skipped.append((entry.row, Note(NoteKind.FORMER, values={"cell": name})))
            return
        elif key not in self.questions and self._has_only_its_number(same, entry, people):
            values = {"cell": name, "name": same.name, "short_name": name}
            self.skipped.append((entry.row, Note(NoteKind.REPEATED, values=values)))
            return
        elif same.id not in self.plans:
            listings = self._register.listings.get(same.id, ())
            listed = [PersonPlan(0, listing.details, listing.role, listing) for listing in listings]
            self.plans[same.id] = OrganisationPlan(same, same, listed)
        plan = self.plans[same.id]
        _add_row(plan, entry, details)
        self._ids_by_key[key] = same.id
        self._index.put(plan.organisation, people)

    def _has_only_its_number(
        self, same: Organisation, entry: Entry, people: Sequence[ListingDetails]
    ) -> bool:
        """Return whether a row seems to be a stranger's, with a number copied by mistake."""
        details = _to_details(entry)
        if same.id in self.plans and _repeats_number(entry, self.plans[same.id]):
            return True
        has_its_number = organisation_rules.is_same(details, same.details)
        if not has_its_number or _has_same_name(details, same.details):
            return False
        return self._index.contradicts(same.id, details, people)

    def _find_same(
        self, key: str, entry: Entry, people: Sequence[ListingDetails]
    ) -> Organisation | None:
        """Return the organisation that a row is taken for. A likely match adds a question."""
        if key in self._ids_by_key:
            return self._index.by_id[self._ids_by_key[key]]
        details = _to_details(entry)
        match = self._index.find(details, people)
        if match is None:
            return None
        if match.is_certain:
            return match.organisation
        is_apart = self._is_listed_apart(match, people)
        if is_apart:  # it may also resemble somebody else, and then that is the question
            for other in self._index.list_likely(details, people):
                if not self._is_listed_apart(other, people):
                    match = other
                    is_apart = False
                    break
        digest = to_digest(f"{key} {match.organisation.name}")
        answer = self._answers.get(str(digest))
        question = SamenessQuestion(entry.row, details.short_name, match, digest, answer, is_apart)
        self.questions.setdefault(key, question)
        return match.organisation if question.is_same else None

    def _is_listed_apart(self, match: Match, people: Sequence[ListingDetails]) -> bool:
        """Return whether the match is another row, only part-alike and with other people."""
        plan = self.plans.get(match.organisation.id)
        if plan is None or not _is_only_part_alike(match):
            return False
        return _are_different_people(people, [_to_person(entry) for entry in plan.rows])


def _is_only_part_alike(match: Match) -> bool:
    """Return whether the two share a part of the name, but no person, mailbox or telephone.

    A mail domain may be shared, as the companies of one group do. An abbreviation may be too:
    «КНИТУ» is a part of «КНИТУ-КАИ».
    """
    parts = {Reason.PART_OF_NAME, Reason.SHARED_WORD}
    others = match.reasons.keys() - parts - {Reason.ABBREVIATION, Reason.DOMAIN}
    return not others and not parts.isdisjoint(match.reasons)


def _are_different_people(ones: Sequence[ListingDetails], others: Sequence[ListingDetails]) -> bool:
    """Return whether there are names, addresses or telephones to compare, and all differ."""
    is_compared = False
    for one, other in product(ones, others):
        for column in ("name", "email", "phone"):
            value = getattr(one, column)
            other_value = getattr(other, column)
            if not (value and other_value):
                continue
            if value.lower() == other_value.lower():
                return False
            is_compared = True
    return is_compared


def _identify_rows(entries: Sequence[Entry]) -> list[str]:
    """Return for each row a key that the rows of one organisation's several people share.

    Rows with one name and no number get different keys if their towns or mail domains conflict.
    """
    keys: list[str] = []
    namesakes: dict[str, list[Traces]] = defaultdict(list)
    previous_identity = None
    position = 0
    for entry in entries:
        details = _to_details(entry)
        people = [_to_person(entry)]
        words = organisation_rules.split_words(details.short_name)
        identity = " ".join([*words, details.inn or "", details.ogrn or ""])
        groups = namesakes[identity]
        if details.inn or details.ogrn:
            position = 0
        elif not (entry.is_continuation and identity == previous_identity):
            position = _pick_namesake(groups, Traces().add(details, people))
        if position == len(groups):
            groups.append(Traces())
        groups[position].add(details, people)
        keys.append(f"{identity} {position}")
        previous_identity = identity
    return keys


def _pick_namesake(groups: Sequence[Traces], row: Traces) -> int:
    """Return the position of the group that a row belongs to; the next free one if none fits."""
    for position, group in enumerate(groups):
        if group.overlaps(row):
            return position
    for position in reversed(range(len(groups))):  # the nearest above it
        if not groups[position].find_conflicts(row):
            return position
    return len(groups)


def _to_person(entry: Entry) -> ListingDetails:
    values = entry.values
    return ListingDetails(values.get("name"), values.get("email"), phone=values.get("phone"))


def _explain_missing_name(entry: Entry) -> Note:
    """Return a note that quotes the row, with the values by which it can be found on a card."""
    keys = {key: entry.values[key] for key in _ROW_KEYS if key in entry.values}
    for note in entry.notes:
        if note.column in NAME_COLUMNS:
            return replace(note, values={**note.values, **keys})
    cells = [*entry.values.values(), *(note.values["cell"] for note in entry.notes)]
    return Note(
        NoteKind.NO_NAME,
        values={"cell": shorten(", ".join(cells), _MAX_QUOTED_ROW_CHARS, placeholder="…"), **keys},
    )


def _to_details(entry: Entry) -> OrganisationDetails:
    values = {key: entry.values[key] for key in ORGANISATION_COLUMNS if key in entry.values}
    return OrganisationDetails(**{"full_name": values["short_name"], **values})


def _has_same_name(one: OrganisationDetails, other: OrganisationDetails) -> bool:
    return organisation_rules.is_same(replace(one, inn=None, ogrn=None), other)


def _repeats_number(entry: Entry, plan: OrganisationPlan) -> bool:
    """Return whether a row has an earlier row's INN or OGRN under another name.

    Such a row was probably copied from the earlier one, and its number left unchanged.
    """
    details = _to_details(entry)
    known = plan.organisation.details
    if not plan.rows or _has_same_name(details, known):
        return False
    first = _to_details(plan.rows[0])
    return organisation_rules.is_same(details, first) and not _has_same_name(details, first)


def _add_row(plan: OrganisationPlan, entry: Entry, details: OrganisationDetails) -> None:
    """Fill the organisation's empty fields from a row, and note the values that differ."""
    known = plan.organisation.details
    plan.rows.append(entry)
    plan.notes += [(entry.row, note) for note in entry.notes]
    if not _has_same_name(details, known):
        plan.note_kept(entry.row, "short_name", known.short_name, details.short_name)
        details = replace(details, full_name=details.short_name)  # it is not this one's full name
    for column in ORGANISATION_COLUMNS:
        if column not in NAME_COLUMNS:
            plan.note_kept(entry.row, column, getattr(known, column), getattr(details, column))
    if plan.stored and "status" in entry.values:
        status = entry.status_words or entry.values["status"]
        plan.note_kept(entry.row, "status", plan.stored.status, status)
    filled = organisation_rules.fill_missing(known, details)
    plan.organisation = replace(plan.organisation, details=filled)


def _with_inferred_legal_form(details: OrganisationDetails) -> OrganisationDetails:
    """Fill in the legal form that the INN or a name shows. Show it before saving it."""
    if details.legal_form:
        return details
    if organisation_rules.is_entrepreneur_inn(details.inn):
        return replace(details, legal_form=organisation_rules.ENTREPRENEUR)
    form = find_legal_form(details.short_name) or find_legal_form(details.full_name)
    return replace(details, legal_form=form or None)


def _plan_person(
    plan: OrganisationPlan,
    entry: Entry,
    ended: Sequence[EndedListing],
    holders: Mapping[str, Holder],
) -> PersonPlan | None:
    """Add the row's person, or complete the one with the same name or address; return them."""
    name = entry.values.get("name")
    position = entry.values.get("position")
    phone = entry.values.get("phone")
    email = entry.values.get("email")
    if any(person.details.name == entry.typed_name for person in plan.people):
        name = entry.typed_name
    if not (name or email or phone):
        return None
    role = ListingRole(entry.values["role"]) if "role" in entry.values else None
    new = PersonPlan(entry.row, ListingDetails(name, email, position, phone), role)
    is_mailbox = new.address in holders and holders[new.address].is_shared_mailbox
    at_address = [person for person in plan.people if email and person.address == new.address]
    if is_mailbox and at_address and name:  # the mailbox is listed already, so add only the name
        new.details = replace(new.details, email=None)
        at_address = []

    if known := _find_person(plan.people, new, at_address):
        _complete_person(plan, known, new)
        return known
    for former in ended:
        has_same_address = email and not at_address and former.email == new.address
        if _is_named(former.name, name) or has_same_address:
            note = Note(NoteKind.ENDED, values={"cell": name or email or ""})
            plan.notes.append((entry.row, note))
            return None
    plan.people.append(new)
    return new


def _is_named(one: str | None, other: str | None) -> bool:
    """Return whether both names are known and are the same."""
    return bool(one and other and is_same_name(one, other))


def _find_person(
    people: Sequence[PersonPlan], new: PersonPlan, at_address: Sequence[PersonPlan]
) -> PersonPlan | None:
    """Return the one of `people` who is the same as `new`, by name, address or else telephone.

    Somebody with another name at the same address is no match yet: staff are asked about that.
    An unconfirmed address cannot be shared, so a row with it and an unknown name is its holder's.
    """
    name = new.details.name
    phone = new.details.phone
    if not (name or new.address):
        for person in people:
            if person.details.phone == phone:
                return person
        return None

    def likeness(person: PersonPlan) -> tuple[bool, bool]:
        return person.address == new.address, person.details.phone == phone

    namesakes = [person for person in people if _is_named(person.details.name, name)]
    nameless = [person for person in at_address if not (name and person.details.name)]
    unconfirmed = [each for each in at_address if each.listing and each.listing.unconfirmed_email]
    return max([*namesakes, *nameless] or unconfirmed, key=likeness, default=None)


def _complete_person(plan: OrganisationPlan, known: PersonPlan, new: PersonPlan) -> None:
    """Fill the empty fields of `known` from `new`, and note the values that differ."""
    details = new.details
    for column in _LISTED_FIELDS:
        if column != "name" or not _is_named(known.details.name, details.name):
            plan.note_kept(
                new.row, column, getattr(known.details, column), getattr(details, column)
            )
    plan.note_kept(new.row, "role", known.role, new.role)
    if details.email and not known.address and known.listing and known.listing.has_signed_in:
        values = {"cell": details.email, "name": known.details.name or ""}
        plan.notes.append((new.row, Note(NoteKind.ADDRESS_NOT_ADDED, values=values)))
        details = replace(details, email=None)
    known.details = listing_rules.fill_missing(known.details, details)
    known.row = known.row or new.row
    known.role = known.role or new.role


def _ask_about_addresses(
    plans: Sequence[OrganisationPlan], holders: Mapping[str, Holder], answers: Mapping[str, int]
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
        names = _list_distinct_names(holder, [person for _plan, person in claimants])
        if len(names) <= 1 or holder.is_shared_mailbox:
            continue
        is_renaming = len(claimants) == 1 and _is_listed_under_another_name(*claimants[0])
        is_one_person = is_renaming or all(
            _agree(one, other) for one, other in combinations(names, 2)
        )
        default = AddressAnswer.ONE_PERSON if is_one_person else AddressAnswer.SHARED
        answer = AddressAnswer(answers.get(address, default))
        question = AddressQuestion(address, names, holder, answer)
        if question.is_passed and not question.may_be_passed:  # the register has changed since
            question = replace(question, answer=default)
        yield question


def _list_distinct_names(holder: Holder, claimants: Sequence[PersonPlan]) -> list[str]:
    """Return the holder's name, and each other one that the import would give to their address."""
    names = [holder.name] if holder.name else []
    for person in claimants:
        name = person.details.name or ""
        is_claim = not person.listing or person.filled
        if is_claim and not any(is_same_name(name, other) for other in names):
            names.append(name)
    return names


def _is_listed_under_another_name(plan: OrganisationPlan, person: PersonPlan) -> bool:
    """Return whether the organisation already has another listing with this person's address."""
    return any(
        other.listing and other is not person and other.address == person.address
        for other in plan.people
    )


def _agree(one: str, other: str) -> bool:
    """Return whether one name is the other, shortened: «Орлова А.П.» and «Анна Орлова»."""
    for surname, *given_names in _list_readings(one):
        for other_surname, *other_given_names in _list_readings(other):
            if surname == other_surname and all(
                map(_is_same_or_initial, given_names, other_given_names)
            ):
                return True
    return False


def _list_readings(name: str) -> list[list[str]]:
    """Return the words of a name with the surname first. It may be the first word or the last."""
    words = fold_words(name)
    readings = [words, words[-1:] + words[:-1]]
    return [reading for reading in readings if reading and len(reading[0]) > 1]


def _is_same_or_initial(one: str, other: str) -> bool:
    return one in {other, other[0]} or one[0] == other


def _apply_answers(
    plan: OrganisationPlan, questions: Mapping[str, AddressQuestion], holders: Mapping[str, Holder]
) -> None:
    """Mark the shared mailboxes, and make one person of the names that are said to be one."""
    first_at: dict[str, PersonPlan] = {}
    for person in list(plan.people):
        holder = holders.get(person.address, Holder(None))
        question = questions.get(person.address)
        first = first_at.setdefault(person.address, person)
        if person.listing and "email" not in person.filled:
            continue
        if question is None:
            person.is_shared_mailbox = holder.is_shared_mailbox
        elif question.is_shared and not question.holder.is_organiser:
            person.is_shared_mailbox = True
        elif question.answer is not AddressAnswer.ONE_PERSON:
            if not question.goes_to(person.details.name):
                person.details = replace(person.details, email=None)
        elif first is not person and not person.listing:
            plan.people.remove(person)
            _complete_person(plan, first, person)
        elif not person.listing:
            person.details = replace(person.details, name=question.names[0])


def _assign_roles(plan: OrganisationPlan) -> None:
    """Give each new person a role. The first becomes the main representative if nobody else is."""
    mains = [person for person in plan.people if person.role is ListingRole.MAIN]
    main = mains[0] if mains else None
    for person in plan.people:
        if person.listing:
            continue
        is_nobody = not person.details.name and (person.is_shared_mailbox or not person.address)
        if is_nobody and (person.is_shared_mailbox or not person.role):
            person.role = ListingRole.CONTACT
        elif person.role is None and main is None:
            person.role = ListingRole.MAIN
            main = person
        elif person.role in {None, ListingRole.MAIN} and person is not main:
            plan.note_kept(person.row, "role", ListingRole.REPRESENTATIVE, person.role)
            person.role = ListingRole.REPRESENTATIVE


def filter_open_tasks(
    tasks: Sequence[ImportTask],
    organisations: Mapping[int, Organisation],
    listings: Mapping[int, Sequence[Listing]],
) -> list[ImportTask]:
    """Return the tasks that are not yet mended, given the organisations and listings by id.

    A row that was left out is mended once a card has its name, number or address.
    """
    on_cards: set[str | None] = set()
    for organisation in organisations.values():
        on_cards |= {organisation.name, organisation.details.inn, organisation.details.ogrn}
        on_cards |= {listing.shown_email for listing in listings.get(organisation.id, ())}

    open_tasks = []
    for task in tasks:
        if task.organisation_id is None:
            keys = [task.note.values[key] for key in _ROW_KEYS if key in task.note.values]
            if not (keys and on_cards.issuperset(keys)):
                open_tasks.append(task)
            continue
        owner = organisations.get(task.organisation_id)
        if owner is None or not owner.is_participant:
            continue
        if task.other_id:
            is_separate = task.other_id in organisations and task.other_id != owner.id
            if is_separate and not owner.votes:
                open_tasks.append(task)
        elif _lacks_value(task, owner, listings.get(owner.id, ())):
            open_tasks.append(task)
    return open_tasks


def _lacks_value(task: ImportTask, organisation: Organisation, listings: Sequence[Listing]) -> bool:
    """Return whether the card still lacks what was not read. True if that cannot be seen."""
    column = task.note.column
    if column in ORGANISATION_COLUMNS:
        details = organisation.details
        if column == "full_name":
            return details.full_name == details.short_name
        return not getattr(details, column)
    if column == "status":
        return not organisation.votes
    if column not in _LISTED_FIELDS:
        return True
    if task.person_id is None:
        return count_with_value(listings, column) <= int(task.note.values["had"])
    listing = listing_rules.find_listing(listings, task.person_id)
    return listing is not None and not count_with_value([listing], column)


def count_with_value(listings: Sequence[Listing], column: str) -> int:
    """Count the people whose cards have something in one of `PERSON_COLUMNS`."""
    attribute = "shown_email" if column == "email" else column
    return sum(bool(getattr(listing, attribute)) for listing in listings)
