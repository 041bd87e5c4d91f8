"""What people write to the organisers: what it is about, when it may be sent and answered."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.refusal import Refusal

MOST_UNANSWERED = 5
"""Messages of one person that wait for an answer at the same time."""

LIMIT_COUNTS = timedelta(hours=24)
"""How long messages count against it after the erasure of whoever wrote them."""

_KINDS = 16
_OTHERS = 2**40

JOINS_WITHIN = timedelta(minutes=2)
"""One thought in several messages: each comes this soon, with no press in between."""

LONGEST = 3000
"""How many characters may join up."""

IS_KEPT = timedelta(days=30)


class Kind(StrEnum):
    """What a message may be about. The order stays: drafts of forms count by it."""

    NOTHING = ""
    ANNOUNCEMENT = "announcement"
    MEETING = "meeting"
    BALLOT = "ballot"
    MILESTONE = "milestone"
    APPLICATION = "application"


@dataclass(frozen=True)
class Subject:
    """One thing that a message is about; `id` is its number among its kind."""

    kind: Kind = Kind.NOTHING
    id: int = 0

    @property
    def number(self) -> int:
        """The subject as one number, which a draft can keep; announcements keep their own."""
        if self.kind in {Kind.NOTHING, Kind.ANNOUNCEMENT}:
            return self.id
        return _OTHERS + self.id * _KINDS + list(Kind).index(self.kind)

    @classmethod
    def of_number(cls, number: int) -> Subject:
        """Read what `number` made."""
        if number < _OTHERS:
            return cls(Kind.ANNOUNCEMENT, number) if number else cls()
        id_, kind = divmod(number - _OTHERS, _KINDS)
        return cls(list(Kind)[kind], id_)


@dataclass(frozen=True)
class ByLetter:
    """How a message came that came by letter: what the letter calls itself, and its files."""

    name: str = ""
    subject: str = ""
    files: str = ""


NO_LETTER = ByLetter()


@dataclass(frozen=True)
class Answer:
    """What an organiser answered as the bot; `name` is seen by other organisers only."""

    name: str
    text: str
    answered_at: datetime


@dataclass(frozen=True)
class Inquiry:
    """A message to the organisers; its id is its number.

    `organisation` names the one for which the person wrote, `quoted` is what they replied to.
    `answered_at` is the moment of the first answer, or when an organiser said that none is needed.
    An inquiry is also an addressee: a message to it goes to the person who wrote.
    """

    id: int
    subject: Subject
    person_id: int
    name: str
    language: str
    organisation: str
    quoted: str
    text: str
    asked_at: datetime
    answered_at: datetime | None = None
    is_erased: bool = False
    answers: tuple[Answer, ...] = ()
    by_letter: ByLetter = NO_LETTER


def check_may_ask(*, unanswered: int, is_read: bool) -> None:
    """Refuse a person who has written enough for now, or whom nobody would read."""
    if unanswered >= MOST_UNANSWERED:
        raise Refusal("questions-enough", many=MOST_UNANSWERED)
    if not is_read:
        raise Refusal("questions-nobody-reads")


def check_may_be_answered(inquiry: Inquiry) -> None:
    """Refuse a first answer where there is one, and name the organiser who gave it."""
    check_may_be_supplemented(inquiry)
    if inquiry.answers:
        raise Refusal("questions-answered-already", name=inquiry.answers[0].name)


def check_may_be_supplemented(inquiry: Inquiry) -> None:
    """Refuse an answer that nobody can be sent."""
    if inquiry.is_erased:
        raise Refusal("questions-forgotten")


@dataclass(frozen=True)
class Unaddressed:
    """What a person wrote to nobody in particular, as plain text and as its messages by their ids.

    `speakers` wrote those that were forwarded. `inquiry_id` or `announcement_id` tells what it
    became.
    """

    id: int
    text: str
    messages: Mapping[str, str]
    written_at: datetime
    speakers: Mapping[str, str]
    inquiry_id: int | None = None
    announcement_id: int | None = None

    @property
    def is_settled(self) -> bool:
        return self.inquiry_id is not None or self.announcement_id is not None
