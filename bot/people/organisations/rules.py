"""Organisations and those who act for them: one organisation is one participant with one vote."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum

from bot.refusal import Refusal

ENTREPRENEUR = "ip"
"""The legal form of somebody who is the organisation."""

OBSERVING_ROLES = frozenset({"authority"})
"""Cluster roles whose organisations take part as observers by default."""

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


ORGANISATION_IS_OUT = "organisation: out"
"""The due work of an organisation that was excluded; the database keeps this name."""


_SHORTEST_STEM = 4
_ABBREVIATIONS = frozenset(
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

NOTHING = frozenset({"-", "–", "—", "нет", "no", "none"})
"""What people write to leave a line of the card empty."""

_LINES = 32


class OrganisationStatus(StrEnum):
    CONFIRMED = "confirmed"
    SUSPENDED = "suspended"
    EXCLUDED = "excluded"
    WITHDRAWN = "withdrawn"


class Basis(StrEnum):
    """By what right somebody acts; a contact is named on the card and has none.

    An entrepreneur acts for nobody else: SELF is how HEAD is read on such a card.
    """

    HEAD = "head"
    SELF = "self"
    PROXY = "proxy"
    CONTACT = "contact"


@dataclass(frozen=True)
class Authority:
    """On what basis somebody represents an organisation.

    A power of attorney without a date is void (Civil Code, Art. 186).
    """

    basis: Basis
    number: str = ""
    issued: date | None = None
    valid_until: date | None = None
    scan: str = ""

    @property
    def is_head(self) -> bool:
        """Whether the person needs no power of attorney, and may sign one."""
        return self.basis in {Basis.HEAD, Basis.SELF}


@dataclass(frozen=True)
class Particulars:
    """What an organisation says of itself.

    Numbers are text, because they may begin with zeros.
    """

    inn: str
    ogrn: str
    kpp: str
    full_name: str
    short_name: str
    legal_form: str
    cluster_role: str
    specialisation: str
    offers: str
    needs: str
    address: str


@dataclass(frozen=True)
class Organisation:
    """A participant of the cluster; `votes` is False for an observer."""

    id: int
    particulars: Particulars
    votes: bool
    status: OrganisationStatus

    @property
    def is_confirmed(self) -> bool:
        return self.status is OrganisationStatus.CONFIRMED


@dataclass(frozen=True)
class Representative:
    """A person on the card of an organisation; at most one is the main representative.

    `source` says from where a contact is known, `named_by` who named them. `is_unchecked` says that
    an organiser has still to look at the authority that they stated. `door` is where
    they get messages now, "none" where nothing arrives, and empty where nobody has asked.
    """

    id: int
    organisation_id: int
    person_id: int
    ref: str
    name: str
    language: str
    position: str
    phone: str
    email: str
    authority: Authority
    is_voting: bool
    source: str = ""
    named_by: int | None = None
    verified_at: datetime | None = None
    is_unchecked: bool = False
    door: str = ""


class Event(StrEnum):
    """What the history of an organisation notes: another status, or its vote."""

    CONFIRMED = "confirmed"
    SUSPENDED = "suspended"
    EXCLUDED = "excluded"
    WITHDRAWN = "withdrawn"
    VOTES = "votes"


@dataclass(frozen=True)
class Change:
    """A line of the history; `doer` is a name, "" for the clock and the forgotten."""

    at: datetime
    status: Event
    reason: str
    doer: str = ""


def turns_of(changes: Sequence[Change], *, votes: bool) -> list[tuple[Change, str]]:
    """Say what each change was, by what the organisation was before: it came, or it came back.

    It came as an observer where it has no vote, or got one later.
    """
    has_always_voted = votes and all(change.status is not Event.VOTES for change in changes)
    came = "came" if has_always_voted else "observes"
    comings = {"": came, Event.SUSPENDED: "resumed"}
    before, found = "", []
    for change in changes:
        is_coming = change.status is Event.CONFIRMED
        found.append((change, comings.get(before, "readmitted") if is_coming else change.status))
        before = before if change.status is Event.VOTES else change.status
    return found


def votes_by_default(cluster_role: str) -> bool:
    """Tell whether an organisation of this cluster role gets a vote when it is accepted."""
    return cluster_role not in OBSERVING_ROLES


def check_may_get_vote(organisation: Organisation) -> None:
    """Refuse a second vote, and one for whoever takes no part."""
    if organisation.votes or not organisation.is_confirmed:
        raise Refusal("organisation-needs-no-vote")


def is_in_force(authority: Authority, today: date) -> bool:
    """Tell whether the authority holds on a day, the last day included."""
    if authority.basis is Basis.CONTACT:
        return False
    return authority.valid_until is None or today <= authority.valid_until


def check_acts(authority: Authority) -> None:
    """Refuse whoever is only named as a contact."""
    if authority.basis is Basis.CONTACT:
        raise Refusal("organisation-contact-only")


def check_may_hand_over(
    representatives: Sequence[Representative], *, from_person: int, to: int
) -> Representative:
    """Return the colleague who takes the vote; only the main representative may hand it over."""
    holder = next((r for r in representatives if r.is_voting), None)
    if holder is None or holder.person_id != from_person:
        raise Refusal("organisation-vote-not-yours")
    colleague = next((r for r in representatives if r.id == to and not r.is_voting), None)
    if colleague is None or colleague.authority.basis is Basis.CONTACT:
        raise Refusal("organisation-no-such-colleague")
    return colleague


def folded(name: str) -> str:
    """Return a name for comparison: lower case, without quotes, legal form and ё."""
    words = "".join(c if c.isalnum() else " " for c in name.casefold().replace("ё", "е")).split()
    return " ".join(w for w in words if w not in _ABBREVIATIONS) or " ".join(words)


def is_able(particulars: Particulars, wanted: str) -> bool:
    """Tell whether specialisation and offers of an organisation contain every wanted word.

    Endings do not matter: «имплантаты» finds «имплантатов».
    """
    told = folded(f"{particulars.specialisation} {particulars.offers}").split()
    stems = [word[: max(_SHORTEST_STEM, len(word) - 2)] for word in folded(wanted).split()]
    return bool(stems) and all(any(word.startswith(s) for word in told) for s in stems)


class Field(StrEnum):
    """A line of the card, in the order in which it is offered."""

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


OWN = frozenset({Field.OFFERS, Field.NEEDS, Field.SPECIALISATION, Field.ADDRESS})
"""What an organisation says of itself alone; all else is checked by an organiser."""

MAY_BE_EMPTY = frozenset({Field.OFFERS, Field.NEEDS, Field.KPP})


class Detail(StrEnum):
    """What is corrected about a person on a card; only organisers correct a name."""

    POSITION = "position"
    PHONE = "phone"
    EMAIL = "email"
    NAME = "name"


@dataclass(frozen=True)
class Line:
    """One line of a card, or one detail about a representative, whose id is `id`."""

    id: int
    of: Field | Detail

    @property
    def number(self) -> int:
        """The line as one number, which a draft can keep."""
        return self.id * _LINES + _ALL.index(self.of)

    @classmethod
    def of_number(cls, number: int) -> Line:
        """Read what `number` made."""
        id_, place = divmod(number, _LINES)
        return cls(id_, _ALL[place])


_ALL: tuple[Field | Detail, ...] = (*Field, *Detail)
"""The order stays: drafts count by it."""


@dataclass(frozen=True)
class Amendment:
    """One correction of one line: what stood there, what shall stand there, and who said so.

    It waits for an organiser until it is settled. `author` and `settler` are names.
    """

    id: int
    organisation_id: int
    field: Field
    was: str
    becomes: str
    proposed_by: int
    author: str
    proposed_at: datetime
    settler: str
    settled_at: datetime | None
    is_accepted: bool | None
    reason: str


def check_may_correct(
    team: Sequence[Representative], person_id: int, *, is_organiser: bool
) -> bool:
    """Refuse whoever has no say; return whether they correct the card as an organiser."""
    own = next((one for one in team if one.person_id == person_id), None)
    if own is None and not is_organiser:
        raise Refusal("organisation-none")
    if own is not None and own.authority.basis is Basis.CONTACT:
        raise Refusal("organisation-contact-only")
    return own is None


def check_is_open(amendment: Amendment) -> None:
    if amendment.settled_at is not None:
        raise Refusal("amendment-settled", name=amendment.settler)


def check_still_fits(amendment: Amendment, particulars: Particulars) -> None:
    """Refuse to accept what was said about a value that has changed since."""
    if value_of(particulars, amendment.field) != amendment.was:
        raise Refusal("amendment-overtaken")


def value_of(particulars: Particulars, field: Field) -> str:
    return str(getattr(particulars, field))


def corrected(particulars: Particulars, field: Field, value: str) -> Particulars:
    """Return the card with one line changed and every other as it was."""
    return replace(particulars, **{str(field): value})
