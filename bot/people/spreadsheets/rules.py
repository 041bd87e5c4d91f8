"""The parsed participants spreadsheet and its comparison with existing organisations."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum
from hashlib import blake2b
from typing import Any

from bot.legal_forms import abbreviate_legal_form, find_legal_form, is_abbreviation
from bot.people.applications.rules import is_entrepreneur
from bot.people.organisations.rules import (
    CLUSTER_ROLES,
    ENTREPRENEUR,
    LEGAL_FORMS,
    Organisation,
    OrganisationDetails,
    Representative,
)
from bot.people.spreadsheets.names import are_compatible, are_identical, split_name
from bot.text_folding import fold_case, fold_words

NAME_COLUMNS = frozenset({"short_name", "full_name"})
"""A sheet needs one of these."""

CONTACT_COLUMNS = ("name", "position", "phone", "email")

ContactFields = Mapping[str, str]
"""A contact person's non-empty values, keyed by CONTACT_COLUMNS."""

ORGANISATION_COLUMNS = tuple(OrganisationDetails.__dataclass_fields__)

OBSERVES = "observes"
VOTES = "votes"
CHOICE_LABEL_PREFIXES = {
    "legal_form": "legal-form",
    "cluster_role": "cluster-role",
    "votes": "sheet-is",
}
"""For each choice column, the prefix of the locale keys `<prefix>-<value>`."""

EXAMPLE_INN = "0012345673"
"""Identifies the template's example row. No real INN has the region code 00."""


OrganisationWithPeople = tuple[Organisation, Sequence[Representative]]

UNDECIDED_UPLOAD_TTL = timedelta(days=7)

COLUMNS = (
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
    "votes",
    *CONTACT_COLUMNS,
)
"""Keys of all supported columns, in the order of the template and the export."""

COLUMN_CHOICES = {
    "legal_form": LEGAL_FORMS,
    "cluster_role": CLUSTER_ROLES,
    "votes": (VOTES, OBSERVES),
}


def choice_labels(translate: Callable[[str], str]) -> dict[str, dict[str, str]]:
    """Return `{column key: {stored value: label}}`, given a function that translates a key."""
    return {
        key: {value: translate(f"{CHOICE_LABEL_PREFIXES[key]}-{value}") for value in values}
        for key, values in COLUMN_CHOICES.items()
    }


@dataclass(frozen=True)
class Entry:
    """An organisation parsed from the spreadsheet.

    Field names are stored as JSON, and the class name is part of `ImportPlan.fingerprint`.
    """

    row: int
    """Number of its first row in the sheet."""
    answers: Mapping[str, str]
    """Parsed values by column key; empty cells are omitted."""
    is_guessed: bool = False
    """Whether the short name was derived from a longer name."""
    more: tuple[ContactFields, ...] = ()
    """Contacts from further rows of the same organisation."""
    invalid_inn: str = ""
    """The text of an INN cell that failed validation."""

    @property
    def inn(self) -> str | None:
        return self.answers.get("inn")

    @property
    def name(self) -> str:
        return self.answers["short_name"]

    @property
    def name_key(self) -> str:
        """The name as it is compared; the full one if the short name was cut."""
        is_cut = self.name.endswith("…")
        return _normalise(self.answers.get("full_name", self.name) if is_cut else self.name)

    @property
    def contacts(self) -> tuple[ContactFields, ...]:
        """The contact people from all of the organisation's rows."""
        first = {key: self.answers[key] for key in CONTACT_COLUMNS if self.answers.get(key)}
        return (*([first] if first else []), *self.more)

    @property
    def is_observer(self) -> bool:
        """Whether it joins without a vote, which is the default for public authorities."""
        participation = self.answers.get("votes", "")
        return participation == OBSERVES or (
            not participation and details_from_entry(self).cluster_role == "authority"
        )


@dataclass(frozen=True)
class CellNote:
    """Why a cell is invalid or was altered."""

    row: int
    name: str
    """Name of the organisation in that row, or ""."""
    column: str
    typed: str
    """The cell's text; "" if a required value is missing."""
    why: str
    """Locale key of the explanation."""
    details: Mapping[str, str | int] = field(default_factory=dict)
    """Variables of that message."""

    @property
    def rejects_row(self) -> bool:
        """Whether this error leaves out the whole row and not just the cell."""
        return self.column == "short_name" or self.why == "list-wrong-repeated"


@dataclass(frozen=True)
class RawRow:
    """An unparsed row, returned to the user for correction."""

    row: int
    typed: Mapping[str, str]
    """Cell texts by column key."""


@dataclass(frozen=True)
class Layout:
    """How to read a file; None leaves it to the parser."""

    sheet: int | None = None
    """1-based position among the visible, non-empty sheets."""
    header_row: int | None = None
    """0 if the sheet has no headings."""
    columns: Sequence[tuple[int, str | None]] = ()
    """The user's corrections, oldest first: (column number, column key or None to leave it out)."""
    excluded_rows: Sequence[int] = ()
    """Numbers of the rows that the user has left out."""

    def override(self, guessed: Mapping[int, str]) -> dict[int, str]:
        """Apply the corrections to keys by column number. A key leaves its former columns."""
        keys = dict(guessed)
        for number, key in self.columns:
            keys = {other: old for other, old in keys.items() if other != number and old != key}
            if key:
                keys[number] = key
        return keys


@dataclass(frozen=True)
class Column:
    """A column of the file as it was understood."""

    number: int
    """Counted from 1."""
    heading: str
    sample: str
    """The start of its first value."""
    key: str | None
    """One of COLUMNS; None if the column is left out."""


@dataclass(frozen=True)
class ParsedSheet:
    """The result of parsing a participants spreadsheet."""

    entries: tuple[Entry, ...] = ()
    """The organisations that can be imported, without their invalid cells."""
    flaws: tuple[CellNote, ...] = ()
    """The cells that failed validation."""
    fault: str = ""
    """Why no row was parsed, as in the locale key `sheet-unreadable-<fault>`, or ""."""
    faulty: tuple[RawRow, ...] = ()
    """The rows that have an invalid cell."""
    altered: tuple[CellNote, ...] = ()
    """The cells that are imported with another value than the file has."""
    layout: Layout = field(default_factory=Layout)
    """The layout that was used, including the guessed sheet and header row."""
    sheet_names: tuple[str, ...] = ()
    """Empty if the file could not be read, or was parsed by a version that did not keep it."""
    columns: tuple[Column, ...] = ()
    top_rows: tuple[tuple[int, str], ...] = ()
    """Number and start of each of the first rows, among which the user can pick the header."""
    skipped: tuple[tuple[int, str], ...] = ()
    """Number and start of each row that is no organisation, such as a title or a total."""
    has_two_header_rows: bool = False

    def to_json(self) -> str:
        return json.dumps(asdict(self), ensure_ascii=False)

    @classmethod
    def from_json(cls, text: str) -> ParsedSheet:
        fields = json.loads(text)
        layout = Layout(**fields["layout"])
        corrections = tuple((number, key) for number, key in layout.columns)
        return cls(
            tuple(Entry(**item | {"more": tuple(item["more"])}) for item in fields["entries"]),
            tuple(CellNote(**item) for item in fields["flaws"]),
            fields["fault"],
            tuple(RawRow(**item) for item in fields["faulty"]),
            tuple(CellNote(**item) for item in fields["altered"]),
            replace(layout, columns=corrections, excluded_rows=tuple(layout.excluded_rows)),
            tuple(fields["sheet_names"]),
            tuple(Column(**item) for item in fields["columns"]),
            tuple(map(tuple, fields["top_rows"])),
            tuple(map(tuple, fields["skipped"])),
            fields["has_two_header_rows"],
        )


def merge_repeated_entries(
    rows: Sequence[Entry],
) -> tuple[list[Entry], list[CellNote], list[CellNote]]:
    """Merge rows with the same INN or, where it is missing, the same name.

    A later row adds contacts and missing values. Returns the merged entries, a note for each merged
    row, and an error for each row that is left out because it contradicts an earlier one.
    """
    inn_by_name = {row.name_key: row.inn for row in rows if row.inn}
    entries: dict[str, Entry] = {}
    merges, errors = [], []
    for row in rows:
        identity = row.inn or inn_by_name.get(row.name_key, row.name_key)
        if row.invalid_inn:
            identity = f"{row.name_key} {row.invalid_inn}"
        first = entries.setdefault(identity, row)
        if first is row:
            continue
        values = {key: value for key, value in row.answers.items() if key not in CONTACT_COLUMNS}
        answers = {**values, **first.answers}
        key, details = "inn" if row.inn else "short_name", {"row": first.row}
        note = CellNote(row.row, row.name, key, values[key], "list-altered-merged", details)
        if all(_is_same_text(answers[key], value) for key, value in values.items()):
            contacts = [contact for contact in row.contacts if contact not in first.contacts]
            entries[identity] = replace(first, answers=answers, more=(*first.more, *contacts))
            merges.append(note)
        else:
            errors.append(replace(note, why="list-wrong-repeated"))
    return list(entries.values()), merges, errors


def details_from_entry(entry: Entry) -> OrganisationDetails:
    """Build a new organisation's details from an entry.

    A missing full name, legal form or public authority's role is inferred; the rest stay empty.
    """
    values = {key: entry.answers.get(key) for key in ORGANISATION_COLUMNS}
    values["full_name"] = values["full_name"] or values["short_name"]
    guessed = ENTREPRENEUR if is_entrepreneur(entry.answers) else find_legal_form(entry.name)
    values["legal_form"] = values["legal_form"] or guessed
    if values["legal_form"] == "authority":
        values["cluster_role"] = values["cluster_role"] or "authority"
    return OrganisationDetails(**{key: value for key, value in values.items() if value})


class UploadState(StrEnum):
    """The processing stage of an uploaded spreadsheet. The values are stored."""

    QUEUED = "sent"
    PARSED = "read"
    IMPORTED = "kept"
    DISCARDED = "dropped"


@dataclass(frozen=True)
class Upload:
    """An uploaded spreadsheet of participants."""

    id: int
    file: str
    """The channel's reference to the file; cleared once the upload is decided."""
    sent_by: int | None
    """The uploader's person id; None for a command-line import."""
    sent_at: datetime
    state: UploadState
    content: str
    """The `ParsedSheet` as JSON while the state is PARSED, otherwise ""."""
    organisations: tuple[int, ...] = ()
    """Ids of organisations that the import added."""
    layout: Layout = field(default_factory=Layout)
    revision: int = 0
    """How many times the user has changed the layout."""

    @property
    def sheet(self) -> ParsedSheet:
        return ParsedSheet.from_json(self.content)


@dataclass(frozen=True)
class FieldChange:
    """A value in the spreadsheet that differs from the stored one."""

    column: str
    before: str
    after: str
    representative_name: str | None = None
    """Set if the change overwrites details that this representative entered."""


@dataclass(frozen=True)
class FormerPerson:
    """Someone who was dismissed from an organisation, resigned or had their data erased."""

    organisation_id: int
    name: str | None
    email: str | None
    is_erased: bool

    def has_name_of(self, contact: ContactFields) -> bool:
        return are_compatible(contact.get("name"), self.name)

    def may_be(self, contact: ContactFields) -> bool:
        """Compare names and emails. Nothing is known of an erased person, so anyone may be them."""
        has_email = "email" in contact and _is_same_text(contact["email"], self.email)
        return self.is_erased or has_email or self.has_name_of(contact)


@dataclass(frozen=True)
class ContactUpdate:
    """What an import does with one of an organisation's contact rows."""

    values: ContactFields
    """The whole row for a new person; only what differs for a known one."""
    person: Representative | None = None
    """The known person whom the row updates or replaces."""
    is_replacement: bool = False
    """Whether the row is somebody else, who takes the place of `person`."""

    @property
    def changes(self) -> list[FieldChange]:
        """The lines of the preview, in which a new person has only their name."""
        person, values = self.person, self.values
        if person is None:
            shown = {"name": values["name"]} if "name" in values else values
            return [FieldChange(key, "", value) for key, value in shown.items()]
        owner = None if person.is_contact else person.name
        return [
            FieldChange(key, getattr(person, key) or "", values.get(key, ""), owner)
            for key in (CONTACT_COLUMNS if self.is_replacement else values)
            if not _is_same_text(getattr(person, key), values.get(key))
        ]


@dataclass(frozen=True)
class OrganisationUpdate:
    """The changes that an import would make to an existing participant."""

    entry: Entry
    organisation: Organisation
    changes: tuple[FieldChange, ...]
    contacts: tuple[ContactUpdate, ...] = field(default=(), repr=False)


@dataclass(frozen=True)
class ImportPlan:
    """What importing a spreadsheet would change."""

    new: tuple[Entry, ...] = ()
    updates: tuple[OrganisationUpdate, ...] = ()
    unchanged_count: int = 0
    inactive_names: tuple[str, ...] = ()
    """Names of known organisations that are skipped as no longer participating."""
    ambiguous_names: tuple[str, ...] = ()
    """Names of entries that are skipped because they cannot be paired with one organisation."""
    skipped_contacts: tuple[tuple[str, ContactFields], ...] = ()
    """Contacts that may be a `FormerPerson`, each after the name of its organisation."""

    @property
    def fingerprint(self) -> str:
        """A 12-character hash by which the confirm button detects an outdated preview."""
        return blake2b(repr((self.new, self.updates)).encode(), digest_size=6).hexdigest()


def build_import_plan(
    entries: Sequence[Entry],
    existing: Sequence[OrganisationWithPeople],
    former_people: Sequence[FormerPerson] = (),
) -> ImportPlan:
    """Sort entries into new, changed, unchanged, inactive and ambiguous organisations.

    They are matched by INN, or by name if either side has no INN. An empty cell never clears a
    stored value. An entry with an invalid INN is either new or ambiguous, never an update. A
    contact that may be one of the organisation's `former_people` is not added.
    """
    duplicates = _find_possible_duplicates(entries, existing)
    matches = _match_entries(entries, existing)
    claims = Counter(organisation.id for found in matches for organisation, _ in found)
    former = defaultdict(list)
    for person in former_people:
        former[person.organisation_id].append(person)
    new, updates, inactive, ambiguous = [], [], [], []
    skipped_contacts: list[tuple[str, ContactFields]] = []
    for entry, found in zip(entries, matches, strict=True):
        if entry.row in duplicates:
            ambiguous.append(entry.name)
            continue
        if not found:
            new.append(entry)
            continue
        organisation, people = found[0]
        has_same_inn = entry.inn and entry.inn == organisation.details.inn
        if not has_same_inn and (len(found) > 1 or claims[organisation.id] > 1):
            ambiguous.append(entry.name)
        elif not organisation.is_confirmed:
            inactive.append(organisation.name)
        else:
            contacts, skipped = _plan_contacts(entry.contacts, people, former[organisation.id])
            skipped_contacts += [(organisation.name, contact) for contact in skipped]
            if changes := _list_changes(entry, organisation.details, contacts):
                updates.append(OrganisationUpdate(entry, organisation, changes, tuple(contacts)))
    unchanged = len(entries) - len(new) - len(updates) - len(inactive) - len(ambiguous)
    return ImportPlan(
        tuple(new),
        tuple(updates),
        unchanged,
        tuple(inactive),
        tuple(ambiguous),
        tuple(skipped_contacts),
    )


def _find_possible_duplicates(
    entries: Sequence[Entry], existing: Sequence[OrganisationWithPeople]
) -> set[int]:
    """Return the rows with an invalid INN that resemble a stored organisation or a valid row."""
    doubtful = [entry for entry in entries if entry.invalid_inn]
    if not doubtful:
        return set()
    others = [entry.answers for entry in entries if not entry.invalid_inn]
    others += [asdict(organisation.details) for organisation, _ in existing]
    taken = {key for values in others for key in _similarity_keys(values)}
    return {
        entry.row
        for entry in doubtful
        if taken & _similarity_keys({**entry.answers, "inn": entry.invalid_inn})
    }


def _similarity_keys(values: Mapping[str, str | None]) -> set[str]:
    """Return the OGRN, the names without legal forms, and the INN less any one digit.

    Two INNs share a key if a digit is wrong, missing, extra or swapped with the next.
    """
    keys = {values.get("ogrn") or ""}
    for column in NAME_COLUMNS:
        words = fold_words(abbreviate_legal_form(values.get(column) or ""))
        keys.add("".join(word for word in words if not is_abbreviation(word)))
    inn = values.get("inn") or ""
    for digits in (re.sub(r"\D", "", inn), *re.findall(r"\d{9,}", inn)):
        keys.update(digits[:index] + digits[index + 1 :] for index in range(len(digits) + 1))
    return keys - {""}


def _match_entries(
    entries: Sequence[Entry], existing: Sequence[OrganisationWithPeople]
) -> list[list[OrganisationWithPeople]]:
    """Return, for each entry, the stored organisations that it may refer to."""
    by_inn, by_name = {}, defaultdict(list)
    for known in existing:
        details = known[0].details
        by_inn[details.inn] = known
        for name in {_normalise(name) for name in (details.short_name, details.full_name) if name}:
            by_name[name].append(known)
    matches: list[list[OrganisationWithPeople]] = []
    for entry in entries:
        namesakes = by_name[entry.name_key]
        if entry.invalid_inn:
            matches.append([])
        elif not entry.inn:
            matches.append(namesakes)
        elif entry.inn in by_inn:
            matches.append([by_inn[entry.inn]])
        else:
            matches.append([known for known in namesakes if not known[0].details.inn])
    return matches


def _list_changes(
    entry: Entry, current: OrganisationDetails, contacts: Sequence[ContactUpdate]
) -> tuple[FieldChange, ...]:
    values = {
        key: value for key, value in entry.answers.items() if key in ORGANISATION_COLUMNS and value
    }
    if entry.is_guessed or _is_same_text(values["short_name"], current.full_name):
        del values["short_name"]  # the sheet has one column for both names
    elif _is_same_text(current.short_name, current.full_name):
        values.setdefault("full_name", values["short_name"])  # a copy follows its original
    changes = [
        FieldChange(key, getattr(current, key) or "", value)
        for key, value in values.items()
        if not _is_same_text(value, getattr(current, key))
    ]
    return (*changes, *(change for contact in contacts for change in contact.changes))


def _plan_contacts(
    rows: Sequence[ContactFields], people: Sequence[Representative], former: Sequence[FormerPerson]
) -> tuple[list[ContactUpdate], list[ContactFields]]:
    """Return the updates for an organisation's contact rows, and the rows that are skipped.

    A row that says nothing new about somebody changes nothing. Any other row updates a person only
    if each is the other's single strongest match and it cannot be a `former` person, so a doubt
    never overwrites anyone. The remaining rows are new people, unless they may be former ones.
    """
    matches = {
        (index, person.id): strength
        for index, row in enumerate(rows)
        for person in people
        if (strength := _match_strength(row, person))
    }
    updates, skipped, after = {}, [], {person.id: person for person in people}
    for (index, person_id), strength in matches.items():
        row, person = rows[index], after[person_id]
        rivals = [
            matches[pair]
            for pair in matches
            if pair != (index, person_id) and (pair[0] == index or pair[1] == person_id)
        ]
        if (
            all(rival < strength for rival in rivals)
            and not _is_known(row, people)
            and not _may_be_former(row, person, former)
        ):
            values: dict[str, Any] = _new_values(row, person)
            updates[index] = ContactUpdate(values, person)
            after[person_id] = replace(person, **values)
    for index, row in enumerate(rows):
        if index in updates or _is_known(row, after.values()):
            continue
        if any(other.may_be(row) for other in former):
            skipped.append(row)
        elif len(rows) == 1:
            updates[index] = _plan_only_contact(row, people)
        else:
            updates[index] = ContactUpdate(row)
    return [updates[index] for index in sorted(updates)], skipped


def _plan_only_contact(row: ContactFields, people: Sequence[Representative]) -> ContactUpdate:
    """Let a list's only contact complete or replace the card's only person, unless a namesake."""
    if len(people) != 1 or not _is_listed_only(people[0]):
        return ContactUpdate(row)
    [person] = people
    values = _new_values(row, person)
    if person.name and ("name" not in row or are_compatible(row["name"], person.name)):
        return ContactUpdate(row)
    if "name" not in row or not (person.name or any(getattr(person, key) for key in values)):
        return ContactUpdate(values, person)
    return ContactUpdate(row, person, is_replacement=True)


def _match_strength(row: ContactFields, person: Representative) -> tuple[int, int, bool] | None:
    """Rank the evidence that a row is this person; None if it is not enough.

    Under an identical name, the phone or the email may differ. Under a merely compatible one, only
    the phone may, and only if the email is the same: colleagues often share a phone. A person
    without a name needs one of the two to be the same and neither to differ. More shared details
    rank first, then fewer changes.
    """
    name = row.get("name")
    if person.name and not are_compatible(name, person.name):
        return None
    compared = {key for key in ("phone", "email") if key in row and getattr(person, key)}
    shared = {key for key in compared if _is_same_text(row[key], getattr(person, key))}
    is_identical = are_identical(name, person.name)
    if not person.name:
        is_match = bool(shared) and shared == compared
    elif is_identical:
        is_match = len(compared - shared) <= 1
    else:
        is_match = "email" in shared or shared == compared
    return (len(shared), -len(_new_values(row, person)), is_identical) if is_match else None


def _may_be_former(
    row: ContactFields, person: Representative, former: Sequence[FormerPerson]
) -> bool:
    """Return whether a row that matches `person` may be a former person instead."""
    if are_identical(row.get("name"), person.name):
        return any(other.has_name_of(row) for other in former)
    return any(other.may_be(row) for other in former)


def _is_known(row: ContactFields, people: Iterable[Representative]) -> bool:
    return any(
        not _new_values(row, person)
        for person in people
        if "name" not in row
        or _is_same_text(row["name"], person.name)
        or are_compatible(row["name"], person.name)
    )


def _new_values(row: ContactFields, person: Representative) -> dict[str, str]:
    """Return the row's values that differ. A name is only ever completed, never shortened."""
    values = {
        key: value for key, value in row.items() if not _is_same_text(value, getattr(person, key))
    }
    if "name" in values and person.name:
        new, old = split_name(values["name"]), split_name(person.name)
        is_fuller = len(new) >= len(old) and len("".join(new)) > len("".join(old))
        if not (is_fuller and _is_listed_only(person)):
            del values["name"]
    return values


def _is_listed_only(person: Representative) -> bool:
    """Return whether this is a contact whom somebody else entered and who has no account."""
    return person.is_contact and bool(person.source) and not person.has_account


def _is_same_text(first: str | None, second: str | None) -> bool:
    return _normalise(first or "") == _normalise(second or "")


def _normalise(text: str) -> str:
    """Remove differences in case, quotes, commas, ё/е, spacing and the place of «ООО»."""
    words = re.sub("[«»„“”\"',]", " ", fold_case(text)).split()
    return " ".join(sorted(words, key=is_abbreviation))


def updated_details(update: OrganisationUpdate) -> OrganisationDetails:
    """Return the organisation's details with the update applied, ignoring contacts."""
    current = update.organisation.details
    changes = {
        change.column: change.after
        for change in update.changes
        if change.column in ORGANISATION_COLUMNS
    }
    return OrganisationDetails(**{**asdict(current), **changes})
