"""Inquiries to the organisers, their topics and limits, and saved free messages."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.refusal import Refusal

MOST_UNANSWERED = 5
"""The limit for one person."""

LIMIT_COUNTS = timedelta(hours=24)
"""How long after sending an erased person's inquiry still counts towards the limit."""

_KINDS = 16
_OTHERS = 2**40

JOINS_WITHIN = timedelta(minutes=2)
"""Messages this close together are merged, unless a button was pressed in between."""

LONGEST = 3000

IS_KEPT = timedelta(days=30)


class Kind(StrEnum):
    """What an inquiry can be about. Drafts store a member's index: do not reorder."""

    NOTHING = ""
    ANNOUNCEMENT = "announcement"
    MEETING = "meeting"
    BALLOT = "ballot"
    MILESTONE = "milestone"
    APPLICATION = "application"


@dataclass(frozen=True)
class Subject:
    """The meeting, ballot or other object that an inquiry is about; by default, none."""

    kind: Kind = Kind.NOTHING
    id: int = 0

    @property
    def number(self) -> int:
        """The topic packed into one integer for a draft; for an announcement, just its id."""
        if self.kind in {Kind.NOTHING, Kind.ANNOUNCEMENT}:
            return self.id
        return _OTHERS + self.id * _KINDS + list(Kind).index(self.kind)

    @classmethod
    def of_number(cls, number: int) -> Subject:
        """Unpack the integer produced by `draft_subject`."""
        if number < _OTHERS:
            return cls(Kind.ANNOUNCEMENT, number) if number else cls()
        id_, kind = divmod(number - _OTHERS, _KINDS)
        return cls(list(Kind)[kind], id_)


@dataclass(frozen=True)
class ByLetter:
    """The email in which an inquiry arrived; all fields are "" for other channels."""

    name: str = ""
    subject: str = ""
    files: str = ""
    """Space-separated references to the attachments."""


NO_LETTER = ByLetter()


@dataclass(frozen=True)
class Answer:
    """An answer given on behalf of the organisers."""

    name: str
    """Who answered; shown to staff only."""
    text: str
    answered_at: datetime


@dataclass(frozen=True)
class Inquiry:
    """A message to the organisers. As a `Recipient` it addresses its author."""

    id: int
    """Also the number shown to users."""
    subject: Subject
    person_id: int
    name: str
    language: str
    organisation: str
    """Comma-separated names of the organisations for which the author wrote, or ""."""
    quoted: str
    """Text of the bot's message to which the author replied, or ""."""
    text: str
    asked_at: datetime
    answered_at: datetime | None = None
    """When it was first answered or closed without an answer."""
    is_erased: bool = False
    """Whether the author's data has been erased."""
    answers: tuple[Answer, ...] = ()
    by_letter: ByLetter = NO_LETTER


def check_may_ask(*, unanswered: int, is_read: bool) -> None:
    """Raise Refusal at MAX_UNANSWERED_INQUIRIES, or if no staff would read the inquiry."""
    if unanswered >= MOST_UNANSWERED:
        raise Refusal("questions-enough", many=MOST_UNANSWERED)
    if not is_read:
        raise Refusal("questions-nobody-reads")


def check_may_be_answered(inquiry: Inquiry) -> None:
    """Raise Refusal if the inquiry already has an answer or its author is erased."""
    check_may_be_supplemented(inquiry)
    if inquiry.answers:
        raise Refusal("questions-answered-already", name=inquiry.answers[0].name)


def check_may_be_supplemented(inquiry: Inquiry) -> None:
    """Raise Refusal if the author's data is erased, so that no answer can be delivered."""
    if inquiry.is_erased:
        raise Refusal("questions-forgotten")


@dataclass(frozen=True)
class Unaddressed:
    """Text sent outside any form, saved until its author chooses what to do with it."""

    id: int
    text: str
    """All of its messages joined as plain text."""
    messages: Mapping[str, str]
    """The HTML of each merged chat message, by message id."""
    written_at: datetime
    speakers: Mapping[str, str]
    """Names of the original authors of forwarded messages, by message id."""
    inquiry_id: int | None = None
    announcement_id: int | None = None

    @property
    def is_settled(self) -> bool:
        """Whether it has become an inquiry or an announcement."""
        return self.inquiry_id is not None or self.announcement_id is not None
