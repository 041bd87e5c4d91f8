"""Organisations, their representatives and amendments. An organisation has at most one vote."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from enum import StrEnum

from bot.refusal import Refusal
from bot.text_folding import fold_words

CLUSTER_ROLES = (
    "core_manufacturer",
    "supplier",
    "science",
    "education",
    "medical",
    "infrastructure",
    "engineering",
    "distribution",
    "finance",
    "authority",
    "association",
)
"""The roles that an organisation can have in the cluster, labelled by `cluster-role-<role>`."""

ENTREPRENEUR = "ip"
"""The legal form of an individual entrepreneur."""

OBSERVER_ROLES = frozenset({"authority"})
"""Cluster roles that get no voting right by default."""

LEGAL_FORMS = (
    "ooo",
    "nao",
    "pao",
    "ip",
    "ano",
    "association",
    "fund",
    "fgbu",
    "fgbnu",
    "fgbou",
    "gbuz",
    "gau",
    "gapou",
    "authority",
    "other",
)


ORGANISATION_DEACTIVATED_JOB = "organisation: out"


_LEGAL_FORM_ABBREVIATIONS = frozenset(
    {
        "ооо",
        "ао",
        "пао",
        "нао",
        "зао",
        "оао",
        "ип",
        "ано",
        "фгбу",
        "фгбну",
        "фгбоу",
        "гбуз",
        "гау",
        "гапоу",
        "llc",
        "jsc",
    }
)

EMPTY_ANSWERS = frozenset({"-", "–", "—", "нет", "no", "none"})
"""Answers that clear an optional field."""

MAX_NEEDS_CHARS = 500

_FIELD_SLOTS = 32


class OrganisationStatus(StrEnum):
    CONFIRMED = "confirmed"
    """Admitted and active."""
    SUSPENDED = "suspended"
    EXCLUDED = "excluded"
    WITHDRAWN = "withdrawn"
    """Left the cluster by its own decision."""


class Basis(StrEnum):
    """The legal basis on which a person acts for an organisation."""

    HEAD = "head"
    SELF = "self"
    """An individual entrepreneur; stored as HEAD."""
    POWER_OF_ATTORNEY = "proxy"
    """Stored names call a power of attorney "proxy", and a claim to hold one "power"."""
    CONTACT = "contact"
    """Listed on the card, with no right to act."""


@dataclass(frozen=True)
class Authority:
    """A person's right to act for an organisation, with the details of any power of attorney."""

    basis: Basis
    number: str | None = None
    """None if the power of attorney has no number."""
    issued: date | None = None
    """A power of attorney without a date is void (Civil Code, art. 186)."""
    valid_until: date | None = None
    scan: str | None = None
    """Reference to the attached file."""

    @property
    def is_head(self) -> bool:
        """Whether the person acts without a power of attorney and may issue one."""
        return self.basis in {Basis.HEAD, Basis.SELF}


@dataclass(frozen=True, kw_only=True)
class OrganisationDetails:
    """An organisation's requisites and business profile; only the names are always known.

    Numbers are strings because they can start with zeros. The field names are stored as keys.
    """

    inn: str | None = None
    """Taxpayer number (ИНН)."""
    ogrn: str | None = None
    """State registration number (ОГРН)."""
    kpp: str | None = None
    """Tax registration reason code (КПП)."""
    full_name: str
    short_name: str
    legal_form: str | None = None
    cluster_role: str | None = None
    specialisation: str | None = None
    offers: str | None = None
    needs: str | None = None
    address: str | None = None


@dataclass(frozen=True)
class Organisation:
    """A current or former participant of the cluster."""

    id: int
    details: OrganisationDetails
    votes: bool
    """Whether it has a voting right; False for an observer."""
    status: OrganisationStatus

    @property
    def name(self) -> str:
        """The short name, by which screens and messages call it."""
        return self.details.short_name

    @property
    def is_confirmed(self) -> bool:
        """Whether it is active: not suspended, excluded or withdrawn."""
        return self.status is OrganisationStatus.CONFIRMED


@dataclass(frozen=True)
class Representative:
    """A person's record at one organisation, as a representative or only as a contact."""

    id: int
    organisation_id: int
    person_id: int
    ref: str
    """The person's pseudonym in the journal."""
    name: str | None
    language: str
    position: str | None
    phone: str | None
    email: str | None
    authority: Authority
    is_voting: bool
    """Whether this is the voting (main) representative; an organisation has at most one."""
    source: str = ""
    """Where a contact's data came from: "<ContactOrigin>:<ISO day>", or words in older records.

    The name of the person who added the contact follows after a comma.
    """
    named_by: int | None = None
    """Id of the person who added the contact."""
    verified_at: datetime | None = None
    is_unchecked: bool = False
    """Whether an authority that they submitted still awaits verification."""
    channel: str = ""
    """Where they receive messages: "none" if unreachable, "" if the query did not load it."""
    has_account: bool = False
    """Whether they can sign in; False if the query did not load it."""

    @property
    def is_contact(self) -> bool:
        return self.authority.basis is Basis.CONTACT


class ContactOrigin(StrEnum):
    """How a contact was entered."""

    ORGANISER = "organiser"
    LIST = "list"
    CONSOLE = "console"


class MembershipEvent(StrEnum):
    """A new membership status, or VOTES for the grant of a voting right."""

    CONFIRMED = "confirmed"
    SUSPENDED = "suspended"
    EXCLUDED = "excluded"
    WITHDRAWN = "withdrawn"
    VOTES = "votes"


@dataclass(frozen=True)
class MembershipChange:
    """An entry in an organisation's membership history."""

    at: datetime
    status: MembershipEvent
    reason: str
    actor_name: str | None = None
    """None for a scheduled job or an erased person."""


def classify_changes(
    changes: Sequence[MembershipChange], *, has_vote: bool
) -> list[tuple[MembershipChange, str]]:
    """Pair each change, oldest first, with the suffix of its `organisation-turn-*` message.

    A confirmation becomes "came" (admitted with a vote), "observes" (admitted without one),
    "resumed" or "readmitted". Other changes use their status.
    """
    was_observer = any(change.status is MembershipEvent.VOTES for change in changes)
    admission_label = "came" if has_vote and not was_observer else "observes"
    activation_labels = {"": admission_label, MembershipEvent.SUSPENDED: "resumed"}
    previous_status, classified = "", []
    for change in changes:
        label: str = change.status
        if change.status is MembershipEvent.CONFIRMED:
            label = activation_labels.get(previous_status, "readmitted")
        classified.append((change, label))
        if change.status is not MembershipEvent.VOTES:
            previous_status = change.status
    return classified


def has_vote_by_default(cluster_role: str | None) -> bool:
    """Return whether a voting right is proposed on admitting an organisation of this role."""
    return cluster_role not in OBSERVER_ROLES


def check_can_get_voting_right(organisation: Organisation) -> None:
    """Raise Refusal if the organisation already has a voting right or is inactive."""
    if organisation.votes or not organisation.is_confirmed:
        raise Refusal("organisation-needs-no-vote")


def check_not_contact(authority: Authority) -> None:
    """Raise Refusal if the person is only a contact. Expiry is not checked."""
    if authority.basis is Basis.CONTACT:
        raise Refusal("organisation-contact-only")


_LOOKALIKES = str.maketrans("abcehkmoptxy", "авсенкмортху")


def normalise_name(name: str) -> str:
    """Lower-case a name and drop punctuation and legal form abbreviations; ё becomes е.

    Latin letters in a Cyrillic word become the Cyrillic ones that they look like.
    """
    words = [w.translate(_LOOKALIKES) if re.search("[а-я]", w) else w for w in fold_words(name)]
    return " ".join(w for w in words if w not in _LEGAL_FORM_ABBREVIATIONS) or " ".join(words)


def is_identified_by(details: OrganisationDetails, text: str) -> bool:
    """Return whether a text contains the INN or is the short name, in any case and quotes."""
    words = fold_words(text)
    return details.inn in words or words == fold_words(details.short_name)


def split_needs(text: str | None) -> list[str]:
    """Return the needs in a text, one per line, without repeats."""
    needs: dict[str, str] = {}
    for line in filter(None, map(str.strip, (text or "").splitlines())):
        needs.setdefault(line.casefold(), line)
    return list(needs.values())


def list_added_needs(before: str | None, after: str | None) -> list[str]:
    """Return the needs of `after` that `before` lacks, ignoring case."""
    known = {need.casefold() for need in split_needs(before)}
    return [need for need in split_needs(after) if need.casefold() not in known]


class OrganisationField(StrEnum):
    """An editable field of an organisation's card, in display order."""

    OFFERS = "offers"
    NEEDS = "needs"
    SPECIALISATION = "specialisation"
    ADDRESS = "address"
    SHORT_NAME = "short_name"
    FULL_NAME = "full_name"
    INN = "inn"
    OGRN = "ogrn"
    KPP = "kpp"
    LEGAL_FORM = "legal_form"
    CLUSTER_ROLE = "cluster_role"


UNREVIEWED_FIELDS = frozenset(
    {
        OrganisationField.OFFERS,
        OrganisationField.NEEDS,
        OrganisationField.SPECIALISATION,
        OrganisationField.ADDRESS,
    }
)
"""Fields that representatives can change without an organiser's review."""

OPTIONAL_FIELDS = frozenset(
    {OrganisationField.OFFERS, OrganisationField.NEEDS, OrganisationField.KPP}
)


class RepresentativeField(StrEnum):
    """An editable detail of a representative. Only organisers can change the name."""

    POSITION = "position"
    PHONE = "phone"
    EMAIL = "email"
    NAME = "name"


@dataclass(frozen=True)
class FieldRef:
    """One field of a particular organisation or representative."""

    owner_id: int
    """Organisation id or representative id, according to the type of `field`."""
    field: OrganisationField | RepresentativeField

    @property
    def subject(self) -> int:
        """The reference packed into one integer, for use as a draft's subject."""
        return self.owner_id * _FIELD_SLOTS + _ALL_FIELDS.index(self.field)

    @classmethod
    def from_subject(cls, subject: int) -> FieldRef:
        """Unpack the integer produced by the `subject` property."""
        owner_id, index = divmod(subject, _FIELD_SLOTS)
        return cls(owner_id, _ALL_FIELDS[index])


_ALL_FIELDS: tuple[OrganisationField | RepresentativeField, ...] = (
    *OrganisationField,
    *RepresentativeField,
)
"""Do not reorder: saved drafts refer to fields by index."""


@dataclass(frozen=True)
class Amendment:
    """A requested or applied change to one field of an organisation's card."""

    id: int
    organisation_id: int
    field: OrganisationField
    was: str | None
    """The old value."""
    becomes: str | None
    """The new value."""
    proposed_by: int
    author_name: str | None
    proposed_at: datetime
    reviewer_name: str | None
    settled_at: datetime | None
    """None while it awaits review."""
    is_accepted: bool | None
    reason: str
    """Why it was refused."""


def check_amendment_pending(amendment: Amendment) -> None:
    """Raise Refusal if the amendment was already accepted or refused."""
    if amendment.settled_at is not None:
        raise Refusal("amendment-settled", name=amendment.reviewer_name)


def check_amendment_current(amendment: Amendment, details: OrganisationDetails) -> None:
    """Raise Refusal if the field has changed since the amendment was requested."""
    if get_field_value(details, amendment.field) != amendment.was:
        raise Refusal("amendment-stale")


def get_field_value(details: OrganisationDetails, field: OrganisationField) -> str | None:
    value: str | None = getattr(details, field)
    return value


def with_field_value(
    details: OrganisationDetails, field: OrganisationField, value: str | None
) -> OrganisationDetails:
    """Return a copy of the details with one field replaced."""
    return OrganisationDetails(**{**asdict(details), field: value})
