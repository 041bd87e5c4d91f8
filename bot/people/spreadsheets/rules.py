"""What a spreadsheet says of participants: its columns, its rows, and what is wrong in them."""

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
"""What a list says of the person to ask."""

Contact = Mapping[str, str]

PARTICULARS = tuple(Particulars.__dataclass_fields__)

OBSERVES, VOTES = "observes", "votes"
LABELS = {"legal_form": "legal-form", "cluster_role": "cluster-role", "votes": "list-is"}
"""Columns that take one of a few values, and with what the names of the values begin."""

EXAMPLE_INN = "0012345673"
"""No region has the code 00: a row with this number can only be the example of our template."""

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
"""Organisations by their ИНН, each with the people who stand on its card."""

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
"""What a list may say, in the order in which we write it."""

CHOICES = {"legal_form": LEGAL_FORMS, "cluster_role": CLUSTER_ROLES, "votes": (VOTES, OBSERVES)}


@dataclass(frozen=True)
class Entry:
    """One row: what it says of an organisation and of its contact; what it leaves out is absent.

    `is_guessed` tells that the short name was made of the full one. `more` are contacts from
    further rows about the same organisation.
    """

    row: int
    answers: Mapping[str, str]
    is_guessed: bool = False
    more: tuple[Contact, ...] = ()

    @property
    def inn(self) -> str:
        return self.answers["inn"]

    @property
    def name(self) -> str:
        return self.answers["short_name"]

    @property
    def contacts(self) -> tuple[Contact, ...]:
        """Return whom the list names as people to ask, each with what is said of them."""
        own = {key: self.answers[key] for key in CONTACT if self.answers.get(key)}
        return (*([own] if own else []), *self.more)

    @property
    def observes(self) -> bool:
        """Whether the organisation is to take part without a vote."""
        says = self.answers.get("votes", "")
        return says == OBSERVES or (not says and particulars_of(self).cluster_role == "authority")


@dataclass(frozen=True)
class Flaw:
    """What is wrong in a cell; `why` names the sentence that says what belongs there."""

    row: int
    name: str
    column: str
    typed: str
    why: str
    details: Mapping[str, str | int] = field(default_factory=dict)


@dataclass(frozen=True)
class Faulty:
    """A row that cannot be loaded, as it was typed: it is given back to be corrected."""

    row: int
    typed: Mapping[str, str]


@dataclass(frozen=True)
class Listing:
    """A list as it was read: `fault` says why nothing could be read at all.

    `unknown` are headings of columns that are left out. `entries` are without mistakes; `faulty`
    are all rows of the organisations in whose rows there is one.
    """

    entries: tuple[Entry, ...] = ()
    flaws: tuple[Flaw, ...] = ()
    unknown: tuple[str, ...] = ()
    fault: str = ""
    faulty: tuple[Faulty, ...] = ()

    def kept(self) -> str:
        return json.dumps(asdict(self), ensure_ascii=False)

    @classmethod
    def from_kept(cls, text: str) -> Listing:
        """Read what `kept` wrote."""
        fields = json.loads(text)
        entries = tuple(Entry(**one | {"more": tuple(one["more"])}) for one in fields["entries"])
        flaws = tuple(Flaw(**one) for one in fields["flaws"])
        faulty = tuple(Faulty(**one) for one in fields.get("faulty", ()))
        return cls(entries, flaws, tuple(fields["unknown"]), fields["fault"], faulty)


def joined(first: Entry, second: Entry) -> Entry | None:
    """Add the contact of a second row about an organisation; None when the rows contradict."""
    is_same = all(first.answers.get(k) == v for k, v in second.answers.items() if k not in CONTACT)
    return replace(first, more=(*first.more, *second.contacts)) if is_same else None


def particulars_of(entry: Entry) -> Particulars:
    """Return the card of a new organisation; what the list leaves out is guessed or empty."""
    said = {key: entry.answers.get(key, "") for key in PARTICULARS}
    said["full_name"] = said["full_name"] or said["short_name"]
    said["legal_form"] = said["legal_form"] or form_of(entry)
    if said["legal_form"] == "authority":
        said["cluster_role"] = said["cluster_role"] or "authority"
    return Particulars(**said)


def form_of(entry: Entry) -> str:
    """Guess the legal form by the first words of the name, where it usually stands."""
    return "ip" if len(entry.inn) == _ENTREPRENEUR_INN else legal_form_in(entry.name) or "other"


def legal_form_in(text: str) -> str:
    """Return the legal form that a text names first, or nothing."""
    words = "".join(c if c.isalpha() else " " for c in text.casefold()).split()
    return next((_FORMS[word] for word in words if word in _FORMS), "")


class UploadState(StrEnum):
    """Where a file stands that somebody sent: it waits to be read, or for a decision."""

    SENT = "sent"
    READ = "read"
    KEPT = "kept"
    DROPPED = "dropped"


@dataclass(frozen=True)
class Upload:
    """A spreadsheet that an organiser sent; `file` is its reference in the messenger.

    `content` is the list as it was read, until it is decided. `organisations` are those that it
    brought. Without `sent_by` it came from whoever runs the bot.
    """

    id: int
    file: str
    sent_by: int | None
    sent_at: datetime
    state: UploadState
    content: str
    organisations: tuple[int, ...] = ()

    @property
    def listing(self) -> Listing:
        return Listing.from_kept(self.content)


@dataclass(frozen=True)
class Difference:
    """A part of a card that the list says otherwise.

    `whose` names the representative whose own words it changes.
    """

    column: str
    before: str
    after: str
    whose: str = ""


@dataclass(frozen=True)
class Renewal:
    """A participant whose card differs from the list."""

    entry: Entry
    organisation: Organisation
    differences: tuple[Difference, ...]


@dataclass(frozen=True)
class Plan:
    """What a list would change; `out` are organisations that take no part any more."""

    new: tuple[Entry, ...] = ()
    renewed: tuple[Renewal, ...] = ()
    same: int = 0
    out: tuple[str, ...] = ()

    @property
    def mark(self) -> str:
        """Tell this plan from every other: a button carries it."""
        return blake2b(repr((self.new, self.renewed)).encode(), digest_size=6).hexdigest()


def planned(entries: Sequence[Entry], known: Known) -> Plan:
    """Compare a list with the participants of now; what it leaves out stays as it is."""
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
        del said["short_name"]  # the list has one column for both names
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
    """Compare what a list says of a person with what the card does."""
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
    """Return who on a card is meant: by name, or without one whoever stands there.

    The only contact of a list is the only one of the card, under whatever name: a name that was
    corrected makes no other person, whose invitation would be void. Whoever came by themselves has
    no source, and keeps their name.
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
    """Return a text for comparison: quotes, ё and spaces are written in many ways."""
    letters = text.casefold().replace("ё", "е")
    return " ".join("".join(c for c in letters if c not in "«»„“”\"'").split())


def renewed_by(renewal: Renewal) -> Particulars:
    """Return the card of a participant as the list has it."""
    has = renewal.organisation.particulars
    changes = {d.column: d.after for d in renewal.differences if d.column in PARTICULARS}
    return Particulars(**{**asdict(has), **changes})
