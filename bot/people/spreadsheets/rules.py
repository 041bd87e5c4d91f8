"""The parsed participants spreadsheet and its comparison with existing organisations."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from hashlib import blake2b

from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import (
    LEGAL_FORMS,
    Basis,
    Organisation,
    Particulars,
    Representative,
)

CONTACT = ("name", "position", "phone", "email")

Contact = Mapping[str, str]
"""A contact person's non-empty values, keyed by CONTACT_COLUMNS."""

PARTICULARS = tuple(Particulars.__dataclass_fields__)

OBSERVES, VOTES = "observes", "votes"
LABELS = {"legal_form": "legal-form", "cluster_role": "cluster-role", "votes": "list-is"}
"""For each choice column, the prefix of the locale keys `<prefix>-<value>`."""

EXAMPLE_INN = "0012345673"
"""Identifies the template's example row. No real INN has the region code 00."""

_FORMS = {
    "ооо": "ooo",
    "ао": "nao",
    "пао": "pao",
    "ип": "ip",
    "ано": "ano",
    "ассоциация": "association",
    "союз": "association",
    "фонд": "fund",
    "фгбу": "fgbu",
    "фгбну": "fgbnu",
    "фгбоу": "fgbou",
    "гбуз": "gbuz",
    "гау": "gau",
    "гапоу": "gapou",
    "министерство": "authority",
    "департамент": "authority",
    "администрация": "authority",
    "правительство": "authority",
    "мэрия": "authority",
}
_ENTREPRENEUR_INN = 12


Known = Mapping[str, tuple[Organisation, Sequence[Representative]]]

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
    *CONTACT,
)
"""Keys of all supported columns, in the order of the template and the export."""

CHOICES = {"legal_form": LEGAL_FORMS, "cluster_role": CLUSTER_ROLES, "votes": (VOTES, OBSERVES)}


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
    more: tuple[Contact, ...] = ()
    """Contacts from further rows with the same INN."""

    @property
    def inn(self) -> str:
        return self.answers["inn"]

    @property
    def name(self) -> str:
        return self.answers["short_name"]

    @property
    def contacts(self) -> tuple[Contact, ...]:
        """The contact people from all of the organisation's rows."""
        own = {key: self.answers[key] for key in CONTACT if self.answers.get(key)}
        return (*([own] if own else []), *self.more)

    @property
    def observes(self) -> bool:
        """Whether it joins without a vote, which is the default for public authorities."""
        says = self.answers.get("votes", "")
        return says == OBSERVES or (not says and particulars_of(self).cluster_role == "authority")


@dataclass(frozen=True)
class Flaw:
    """A validation error in one cell. Field names are stored as JSON."""

    row: int
    name: str
    """Name of the organisation in that row, or ""."""
    column: str
    typed: str
    """The cell's text; "" if a required value is missing."""
    why: str
    """Locale key of the error message."""
    details: Mapping[str, str | int] = field(default_factory=dict)
    """Variables of that message."""


@dataclass(frozen=True)
class Faulty:
    """An unparsed row, returned to the user if rejected. Field names are stored as JSON."""

    row: int
    typed: Mapping[str, str]
    """Cell texts by column key."""


@dataclass(frozen=True)
class Listing:
    """The result of parsing a participants spreadsheet. Field names are stored as JSON."""

    entries: tuple[Entry, ...] = ()
    """Organisations whose rows are all valid."""
    flaws: tuple[Flaw, ...] = ()
    unknown: tuple[str, ...] = ()
    """Headings of the columns that were not recognised."""
    fault: str = ""
    """Why the whole file is unusable, as in the locale key `list-fault-<fault>`, or ""."""
    faulty: tuple[Faulty, ...] = ()
    """All rows of the organisations that have an error in any row."""

    def kept(self) -> str:
        return json.dumps(asdict(self), ensure_ascii=False)

    @classmethod
    def from_kept(cls, text: str) -> Listing:
        fields = json.loads(text)
        entries = tuple(Entry(**one | {"more": tuple(one["more"])}) for one in fields["entries"])
        flaws = tuple(Flaw(**one) for one in fields["flaws"])
        faulty = tuple(Faulty(**one) for one in fields.get("faulty", ()))
        return cls(entries, flaws, tuple(fields["unknown"]), fields["fault"], faulty)


def joined(first: Entry, second: Entry) -> Entry | None:
    """Return `first` with the contacts of `second`, a later row of the same organisation.

    Returns None if `second` has an organisation value that `first` lacks or contradicts.
    """
    is_same = all(first.answers.get(k) == v for k, v in second.answers.items() if k not in CONTACT)
    return replace(first, more=(*first.more, *second.contacts)) if is_same else None


def particulars_of(entry: Entry) -> Particulars:
    """Build a new organisation's details from an entry.

    A missing full name, legal form or public authority's role is inferred; the rest stay empty.
    """
    said = {key: entry.answers.get(key, "") for key in PARTICULARS}
    said["full_name"] = said["full_name"] or said["short_name"]
    said["legal_form"] = said["legal_form"] or form_of(entry)
    if said["legal_form"] == "authority":
        said["cluster_role"] = said["cluster_role"] or "authority"
    return Particulars(**said)


def form_of(entry: Entry) -> str:
    """Return "ip" for a 12-digit INN, else the legal form in the name, else "other"."""
    return "ip" if len(entry.inn) == _ENTREPRENEUR_INN else legal_form_in(entry.name) or "other"


def legal_form_in(text: str) -> str:
    """Return the code of the first legal form in a text ("ooo" for «ООО»), or ""."""
    words = "".join(c if c.isalpha() else " " for c in text.casefold()).split()
    return next((_FORMS[word] for word in words if word in _FORMS), "")


class UploadState(StrEnum):
    """The processing stage of an uploaded spreadsheet. The values are stored."""

    SENT = "sent"
    READ = "read"
    KEPT = "kept"
    DROPPED = "dropped"


@dataclass(frozen=True)
class Upload:
    """An uploaded spreadsheet of participants."""

    id: int
    file: str
    """The channel's reference to the file; cleared after parsing."""
    sent_by: int | None
    """The uploader's person id; None for a command-line import."""
    sent_at: datetime
    state: UploadState
    content: str
    """The `ParsedSheet` as JSON while the state is PARSED, otherwise ""."""
    organisations: tuple[int, ...] = ()
    """Ids of organisations that the import added."""

    @property
    def listing(self) -> Listing:
        return Listing.from_kept(self.content)


@dataclass(frozen=True)
class Difference:
    """A value in the spreadsheet that differs from the stored one."""

    column: str
    before: str
    after: str
    whose: str = ""
    """Set if the change overwrites details that this representative entered."""


@dataclass(frozen=True)
class Renewal:
    """The changes that an import would make to an existing participant."""

    entry: Entry
    organisation: Organisation
    differences: tuple[Difference, ...]


@dataclass(frozen=True)
class Plan:
    """What importing a spreadsheet would change."""

    new: tuple[Entry, ...] = ()
    renewed: tuple[Renewal, ...] = ()
    same: int = 0
    out: tuple[str, ...] = ()
    """Names of known organisations that are skipped as no longer participating."""

    @property
    def mark(self) -> str:
        """A 12-character hash by which the confirm button detects an outdated preview."""
        return blake2b(repr((self.new, self.renewed)).encode(), digest_size=6).hexdigest()


def planned(entries: Sequence[Entry], known: Known) -> Plan:
    """Sort entries by INN into new, changed, unchanged and inactive organisations.

    An empty cell never clears a stored value.
    """
    new = tuple(entry for entry in entries if entry.inn not in known)
    met = [(entry, *known[entry.inn]) for entry in entries if entry.inn in known]
    present = [each for each in met if each[1].is_confirmed]
    compared = [Renewal(e, o, _differences(e, o.particulars, people)) for e, o, people in present]
    renewed = tuple(one for one in compared if one.differences)
    out = tuple(o.particulars.short_name for _, o, _ in met if not o.is_confirmed)
    return Plan(new, renewed, len(compared) - len(renewed), out)


def _differences(
    entry: Entry, has: Particulars, people: Sequence[Representative]
) -> tuple[Difference, ...]:
    said = {key: value for key, value in entry.answers.items() if key in PARTICULARS and value}
    if entry.is_guessed or _same(said["short_name"], has.full_name):
        del said["short_name"]  # the sheet has one column for both names
    card = [
        Difference(key, getattr(has, key), value)
        for key, value in said.items()
        if not _same(value, getattr(has, key))
    ]
    is_only = len(entry.contacts) == 1
    contacts = [d for each in entry.contacts for d in _of_contact(each, people, is_only=is_only)]
    return (*card, *contacts)


def _of_contact(
    said: Contact, people: Sequence[Representative], *, is_only: bool
) -> list[Difference]:
    known = person_meant(said, people, is_only=is_only)
    if known is None:
        news = {"name": said["name"]} if "name" in said else said
        return [Difference(key, "", value) for key, value in news.items()]
    whose = "" if known.authority.basis is Basis.CONTACT else known.name
    told = {key: str(getattr(known, key)) for key in said}
    return [
        Difference(key, told[key], value, whose)
        for key, value in said.items()
        if not _same(told[key], value)
    ]


def person_meant(
    said: Contact, people: Sequence[Representative], *, is_only: bool
) -> Representative | None:
    """Return the existing person that a spreadsheet contact refers to, or None if new.

    Matches by name. A contact without a name matches the first stored contact, or else the first
    person. If the sheet and the card each have just one contact, they match under any name, so that
    correcting a name keeps the invitation valid. That does not apply to contacts who signed up
    themselves (they have no `source`).
    """
    contacts = [one for one in people if one.authority.basis is Basis.CONTACT]
    if "name" not in said:
        return next(iter([*contacts, *people]), None)
    named = next((one for one in people if _same(one.name, said["name"])), None)
    is_same = is_only and len(contacts) == 1 and contacts[0].source
    return named or (contacts[0] if is_same else None)


def _same(one: str, other: str) -> bool:
    return _plain(one) == _plain(other)


def _plain(text: str) -> str:
    """Remove differences in case, quotes, ё/е and spacing."""
    letters = text.casefold().replace("ё", "е")
    return " ".join("".join(c for c in letters if c not in "«»„“”\"'").split())


def renewed_by(renewal: Renewal) -> Particulars:
    """Return the organisation's details with the update applied, ignoring contacts."""
    has = renewal.organisation.particulars
    changes = {d.column: d.after for d in renewal.differences if d.column in PARTICULARS}
    return Particulars(**{**asdict(has), **changes})
