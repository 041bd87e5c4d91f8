"""What is stored about any record: its changes, its messages and who has responded."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import NamedTuple, Protocol

MAX_DAILY_CORRECTIONS = 100
"""How often a member may change one thing in a day. Its history keeps every version."""
URGENT_PERIOD = timedelta(hours=2)
"""This close to a start or a deadline, a correction does not wait for further ones."""
CORRECTION_WINDOW = timedelta(minutes=10)
"""Corrections that follow each other within this time make one message."""


class Record(Protocol):
    """A stored object, such as an announcement. Its id is never given to another."""

    @property
    def id(self) -> int: ...


def type_name(model: type) -> str:
    """Return the name of a record class in policies and tables: "action_item" for ActionItem."""
    return re.sub(r"(?<=.)(?=[A-Z])", "_", model.__name__).lower()


class Subject(NamedTuple):
    """Names a record, which may have been deleted since."""

    type: str
    id: int

    @classmethod
    def of(cls, record: Record) -> Subject:
        if isinstance(record, Subject):
            return record
        return cls(type_name(type(record)), record.id)

    @classmethod
    def from_key(cls, key: str) -> Subject:
        """Return the subject at the start of a job or message key."""
        name, record_id, *_ = key.split(":")
        return cls(name, int(record_id))

    @property
    def key(self) -> str:
        return f"{self.type}:{self.id}"


@dataclass(frozen=True)
class Audience:
    """To whom a record is sent."""

    organisation_ids: Collection[int] = ()
    """Everybody who is listed for these organisations."""
    person_ids: Collection[int] = ()
    """Further people."""
    informed_ids: Collection[int] = ()
    """Those of its people who cannot answer, and so get no buttons that act for an organisation."""
    invited_ids: Collection[int] = ()
    """Those who get `Messages.for_invited` unless they can answer for an organisation: a guest."""


@dataclass(frozen=True)
class Addressee:
    """A person in an audience, or a group chat."""

    person_id: int
    language: str


@dataclass(frozen=True)
class StoredFile:
    id: int
    reference: str
    name: str
    sha256: str
    """What `AppContext.read_file_content` takes; "" while there is no copy on this server."""


class Action(StrEnum):
    """What an entry of a record's history says was done."""

    CREATED = "created"
    EDITED = "edited"
    CANCELLED = "cancelled"
    DELETED = "deleted"


@dataclass(frozen=True)
class Change:
    """An entry of a record's history. An edit has one for each field."""

    id: int
    action: Action
    field: str | None
    """The key of the question, for an edit."""
    old_value: str | None
    """The answer before an edit, in words; None if it was empty or has been erased."""
    new_value: str | None
    """The answer after an edit, or the reason of a cancellation; None if empty or erased."""
    is_erased: bool
    author_id: int | None
    """The id of the person who acted; None for a cancellation by a restore."""
    author_name: str | None
    at: datetime


@dataclass(frozen=True)
class Edit:
    """A change of one field that is about to enter a record's history; see `Change`."""

    subject: Subject
    field: str
    old_value: str | None
    new_value: str | None


@dataclass(frozen=True)
class Copy:
    """An outbox message about a record."""

    id: int
    person_id: int
    language: str
    is_group: bool
    has_access: bool
    """Whether the recipient may still be told of it.

    It is False if they belonged to the cluster when the message was queued, and have left since.
    """
    kind: str
    """The name of its `MessageKind`."""
    state: str
    """The value of its `DeliveryState` in the outbox."""
    body: str
    """The rendered screen as JSON; "" once it is past its retention period."""
    message_id: int | None
    """Its id in the chat; None for an email, and if it is not known to have arrived."""
    part_ids: tuple[int, ...]
    """The chat messages that were sent ahead of it, such as its files."""
    uncertain_attempts: int
    """How many attempts to send it ended without a known result."""
    due_at: datetime
    """When it was meant to go; the working morning, if it waited for one."""
    is_retitled: bool = False
    """Whether it is a sent email whose `body` has got another title since."""
    emailed_title: str | None = None
    """The title with which such an email went out; None if that has been erased."""

    @property
    def is_sent(self) -> bool:
        return self.state == "sent"

    @property
    def is_sent_email(self) -> bool:
        return self.is_sent and self.message_id is None and not self.is_group

    @property
    def is_being_sent(self) -> bool:
        """Whether an attempt to send it is running, so that it cannot be changed now."""
        return self.state == "sending"

    @property
    def is_pending(self) -> bool:
        """Whether it is queued or being sent."""
        return self.state == "ready" or self.is_being_sent

    @property
    def may_have_arrived(self) -> bool:
        return self.is_sent or bool(self.uncertain_attempts or self.part_ids)

    @property
    def is_lost_post(self) -> bool:
        """Whether it failed in a group, was deleted there, or predates its new chat id."""
        return self.is_group and not self.is_pending and not self.message_id


@dataclass(frozen=True)
class Holder:
    """A person or group chat that had a copy which was recalled."""

    name: str | None
    organisation: str | None
    phone: str | None
    has_email: bool
    """Whether a copy went by email, which cannot be deleted."""
    is_waiting: bool
    """Whether the deletion of a copy is still queued."""
    has_undeleted_copy: bool
    """Whether Telegram refused to delete a copy, or an uncertain attempt may have left one."""

    @property
    def may_still_have_it(self) -> bool:
        return self.has_email or self.has_undeleted_copy


class EmailFault(StrEnum):
    """Why an email has not reached its recipient, as stored in `outbox.reason`."""

    NO_SUCH_ADDRESS = "no such address"
    MAILBOX_FULL = "mailbox full"
    DEFERRED = "deferred"
    REFUSED = "refused"
    DOUBTFUL = "doubtful"
    """Refused in words that may be about this email or about all of ours."""
    UNCONFIRMED = "unconfirmed"
    """Given up because the server never said whether it had taken the email."""
    BOUNCED = "bounced"


@dataclass(frozen=True)
class Delivered:
    """How far a record has got to one organisation."""

    organisation_id: int
    has_arrived: bool
    """Whether at least one of its people has the record's notice, or wrote it."""
    is_waiting: bool
    """Whether a notice to one of its people is still queued."""


@dataclass(frozen=True)
class Progress:
    """How far a record has got among the participants in its audience."""

    total: int
    arrived: int
    """How many have its notice; see `Delivered.has_arrived`."""
    arrived_or_queued: int
    asked: int
    """How many are asked to respond."""
    answered: int
    entered: int
    """How many of the responses staff have entered."""


@dataclass(frozen=True)
class Turnout:
    """How many organisations have answered a request that is still open."""

    subject_type: str
    subject_id: int
    due_at: datetime
    answered: int
    total: int
    """How many were asked."""

    @property
    def subject(self) -> Subject:
        return Subject(self.subject_type, self.subject_id)


@dataclass(frozen=True)
class Response:
    """An organisation's response to a request, given or still missing."""

    subject_type: str
    subject_id: int
    organisation_id: int
    due_at: datetime
    answered_at: datetime | None
    is_entered: bool
    """Whether staff entered it for the organisation."""
    reminded_at: datetime | None
    """When the last reminder that staff asked for went, or will go."""
    answered_by: int | None = None
    """The id of the person who gave or entered it."""

    @property
    def subject(self) -> Subject:
        return Subject(self.subject_type, self.subject_id)

    def is_own_after(self, at: datetime) -> bool:
        """Return whether the organisation itself last answered later than this."""
        return not self.is_entered and self.answered_at is not None and self.answered_at > at


@dataclass(frozen=True)
class Contact:
    """Whom to call at an organisation."""

    organisation_id: int
    organisation: str
    name: str | None
    phone: str | None
    email: str | None


class Void(StrEnum):
    """Why a record no longer holds. It is still found, but marked so, after those that do hold."""

    CANCELLED = "cancelled"
    REPEALED = "repealed"
    WITHDRAWN = "withdrawn"
    SUPERSEDED = "superseded"
    CLOSED = "closed"
    LEFT = "left"

    @classmethod
    def from_column(cls, value: str | None) -> Void | None:
        return cls(value) if value else None


class SearchEntry(NamedTuple):
    """The words by which a record is found. Not a dataclass, since a search builds thousands."""

    id: int
    title: str
    lines: Sequence[str | None] = ()
    """The rest of its words, as plain text. Empty lines are skipped."""
    when: date | datetime | None = None
    """The latest is listed first, and a result shows the local date."""
    number: int | None = None
    """The number by which people cite it, as in "ballot no. 8"."""
    void: Void | None = None
    names: str = ""
    """Its names, any part of which finds it: "ray" finds "MedRay"."""
