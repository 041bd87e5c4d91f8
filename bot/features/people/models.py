"""People, organisations, and the listings that connect them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

MIN_VALUES_IN_PRINTED_TOTAL = 3
"""From a total of two, either organisation could work out the figure of the other."""


@dataclass(frozen=True)
class Person:
    """Somebody who has signed in, or whom others have entered. Addresses are separate rows."""

    id: int
    ref: str
    """A random pseudonym for the journal; it survives erasure."""
    name: str | None
    """Their name; None if it was never given, and after erasure."""
    language: str
    """The language of their messages, "ru" or "en"."""
    has_signed_in: bool = False
    is_shared_mailbox: bool = False
    """Whether the record stands for an address that several people read. It then has no name."""

    @property
    def person_id(self) -> int:
        """The same as `id`, for the `Recipient` protocol."""
        return self.id


@dataclass(frozen=True)
class Organiser:
    """A person's term as one of the staff."""

    id: int
    person_id: int
    name: str | None
    language: str
    email: str | None
    has_signed_in: bool


@dataclass(frozen=True)
class ComingMeeting:
    """A meeting of which an organiser is to be the secretary."""

    id: int
    title: str
    starts_at: datetime


class OrganisationStatus(StrEnum):
    """How an organisation takes part in the cluster."""

    VOTES = "votes"
    OBSERVES = "observes"
    FORMER = "former"


@dataclass(frozen=True, kw_only=True)
class OrganisationDetails:
    """An organisation's registration details and profile. Only the names are always known.

    Numbers are strings because they can start with zeros.
    """

    inn: str | None = None
    """Taxpayer number (ИНН)."""
    ogrn: str | None = None
    """State registration number (ОГРН)."""
    kpp: str | None = None
    """Tax registration reason code (КПП)."""
    full_name: str
    """The official name; the same as `short_name` if no other was given."""
    short_name: str
    legal_form: str | None = None
    cluster_role: str | None = None
    specialisation: str | None = None
    offers: str | None = None
    needs: str | None = None
    """What it is looking for, one need on each line."""
    partner_contact: str | None = None
    """Whom other participants should call or write to. Every member sees it."""
    cluster_share: str | None = None
    """The whole per cent of its output that participants use. Other members never see it."""
    address: str | None = None

    @property
    def distinct_full_name(self) -> str | None:
        """The full name, unless it only repeats the short one."""
        return self.full_name if self.full_name != self.short_name else None


@dataclass(frozen=True)
class Organisation:
    """A present or former participant. A merged or deleted one stays stored, as a former one."""

    id: int
    details: OrganisationDetails
    status: OrganisationStatus
    status_reason: str | None = None
    """Why it has its status. Only staff and the organisation itself see this."""
    merged_into_id: int | None = None
    deleted_at: datetime | None = None

    @property
    def name(self) -> str:
        """The short name, by which screens and messages call it."""
        return self.details.short_name

    @property
    def votes(self) -> bool:
        return self.status is OrganisationStatus.VOTES

    @property
    def is_participant(self) -> bool:
        return self.status is not OrganisationStatus.FORMER


def select_participants(organisations: Iterable[Organisation]) -> list[Organisation]:
    return [organisation for organisation in organisations if organisation.is_participant]


@dataclass(frozen=True)
class Participation:
    """How an organisation took part in the meetings and remote ballots of a period."""

    meeting_count: int
    """The meetings that were held with it on the roll."""
    attended_count: int
    ballot_count: int
    """The remote ballots that were counted with it on the roll."""
    voted_count: int


class ListingRole(StrEnum):
    """What a listed person may do for their organisation."""

    MAIN = "main"
    """Votes, and lists and removes colleagues. An organisation has at most one."""
    REPRESENTATIVE = "representative"
    """Votes."""
    CONTACT = "contact"
    """Is informed, and may RSVP."""


@dataclass(frozen=True)
class PowerOfAttorney:
    """A representative's authority, which Veche records but does not check. Fields may be empty."""

    number: str | None = None
    issued: date | None = None
    valid_until: date | None = None
    """The last day on which it is valid."""
    scan: str | None = None
    """The reference of a stored file."""

    def is_expired(self, day: date) -> bool:
        return self.valid_until is not None and self.valid_until < day


@dataclass(frozen=True)
class ListingDetails:
    """What staff or a main representative enter about a person."""

    name: str | None = None
    email: str | None = None
    position: str | None = None
    phone: str | None = None
    """The telephone number in E.164, with any extension."""
    power: PowerOfAttorney | None = None


@dataclass(frozen=True)
class Listing:
    """A person's place at one organisation."""

    id: int
    organisation_id: int
    person_id: int
    name: str | None
    """The person's name or, if a member listed a known address, the name that the member typed."""
    language: str
    role: ListingRole
    position: str | None
    phone: str | None
    email: str | None
    """The person's address, which is the same on all their listings."""
    power: PowerOfAttorney | None
    listed_by: int | None
    """The id of whoever listed the person."""
    listed_at: datetime
    has_signed_in: bool
    """Whether the person has ever signed in. Like `channel`, this is shown only to staff."""
    channel: str
    """Where messages go: "telegram", "email", or "none" if no address works."""
    unconfirmed_email: str | None = None
    """An address that was listed or given for somebody who has only Telegram, and so no `email`.

    It is plain text, like the telephone: it signs nobody in, and no message goes to it.
    """

    @property
    def is_main(self) -> bool:
        return self.role is ListingRole.MAIN

    @property
    def is_contact(self) -> bool:
        return self.role is ListingRole.CONTACT

    @property
    def scans(self) -> list[str]:
        """The reference of the scanned power of attorney, if there is one."""
        if self.power and self.power.scan:
            return [self.power.scan]
        return []

    @property
    def shown_email(self) -> str | None:
        """The address on the card, confirmed or not. Never use it to find or write to a person."""
        return self.email or self.unconfirmed_email

    @property
    def details(self) -> ListingDetails:
        return ListingDetails(self.name, self.shown_email, self.position, self.phone, self.power)

    @property
    def name_or_email(self) -> str | None:
        return self.name or self.email


@dataclass(frozen=True)
class Invitation:
    """A single-use link that moves one listing to whoever takes it."""

    id: int
    listing_id: int
    """The listing that it moves or, once it is taken, the taker's listing."""
    made_by: int
    expires_at: datetime
    taken_at: datetime | None
    taker_name: str | None
    """What the taker's account was called at that time."""


@dataclass(frozen=True)
class AddressClaim:
    """A person's proof of the email address of their predecessor or successor."""

    person_id: int
    name: str | None
    email: str
    owner_name: str | None
    """The name of whoever has the address."""
    is_successor: bool
    """Whether the person came after its owner. Otherwise the address has passed from them."""


@dataclass(frozen=True)
class KnownPerson:
    """Anybody whose data is stored, with enough to tell them from a namesake."""

    id: int
    name: str | None
    email: str | None
    organisation: str | None
    """The name of one for which they are listed, or else were listed last."""
    is_listed: bool
    created_at: datetime


class Act(StrEnum):
    """A kind of entry in the activity log."""

    ORGANISATION_ADDED = "organisation_added"
    ORGANISATION_RENAMED = "organisation_renamed"
    ORGANISATION_DELETED = "organisation_deleted"
    ORGANISATIONS_MERGED = "organisations_merged"
    STATUS_CHANGED = "status_changed"
    PERSON_LISTED = "person_listed"
    PERSON_RENAMED = "person_renamed"
    ROLE_CHANGED = "role_changed"
    POWER_CHANGED = "power_changed"
    """A power of attorney was entered, edited or removed. The log does not say how."""
    LISTING_ENDED = "listing_ended"
    INVITATION_TAKEN = "invitation_taken"
    ORGANISER_ADDED = "organiser_added"
    ORGANISER_REMOVED = "organiser_removed"
    RULES_CHANGED = "rules_changed"
    """The rules of the general assembly were changed."""
    BODY_ADDED = "body_added"
    BODY_RENAMED = "body_renamed"
    BODY_RULES_CHANGED = "body_rules_changed"
    BODY_JOINED = "body_joined"
    BODY_ELECTED = "body_elected"
    BODY_LEFT = "body_left"
    BODY_DISSOLVED = "body_dissolved"
    BODY_DELETED = "body_deleted"


@dataclass(frozen=True)
class Activity:
    """An entry of the activity log. Names are the present ones, and None once erased."""

    at: datetime
    act: Act
    actor: str | None
    is_by_organiser: bool
    """Whether the actor was one then. Anybody can change their own name."""
    organisation: str | None
    other_organisation: str | None
    """The one that remained after a merge."""
    person: str | None
    value: str | None
    """The new status or role, an organisation's earlier name, or a body's name."""


@dataclass(frozen=True)
class MembershipChange:
    """An entry of the activity log that changed the register or a body's list."""

    at: datetime
    act: Act
    organisation_id: int
    other_id: int | None
    """The organisation that remained after a merge."""
    value: str | None
    """The status with which the organisation was added, or its new one."""
