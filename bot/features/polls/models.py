"""A poll: an informal question to a body. It decides nothing."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

NONE_SUITS = 0
"""The key of the built-in answer to a poll on dates."""


@dataclass(frozen=True)
class PollOption:
    key: int
    """Its number, from 1. No other option of the same poll ever gets it."""
    title: str
    """Its text. A date is "10.03.2026", "10.03.2026 15:00" or "10.03.2026 15:00-17:30", in the
    cluster's time zone."""


@dataclass(frozen=True, kw_only=True)
class Poll:
    id: int = 0
    body_id: int
    question: str
    is_on_dates: bool = False
    """Whether it finds a date. The options of any other poll are never read as dates."""
    is_anonymous: bool = False
    """Whether an answer is seen only by the person who gave it."""
    options: tuple[PollOption, ...] = ()
    last_key: int = 0
    """The greatest key that an option has ever had."""
    allows_several: bool = False
    """Whether several options can be marked. A poll on dates allows that in any case."""
    closes_at: datetime
    cancel_reason: str | None = None
    has_totals: bool | None = None
    """Whether an anonymous poll shows its totals; None until its close. See `tally.has_totals`."""

    @property
    def titles(self) -> list[str]:
        return [option.title for option in self.options]

    def title_of(self, key: int) -> str:
        return next(option.title for option in self.options if option.key == key)

    def is_open(self, now: datetime) -> bool:
        return now < self.closes_at and not self.cancel_reason


@dataclass(frozen=True)
class LaterMeeting:
    """A meeting that was called from a poll, or for the poll's body after its close."""

    id: int
    starts_at: datetime
    is_from_poll: bool


@dataclass(frozen=True)
class DroppedAnswer:
    """An answer as it was before an edit of the options took marks from it."""

    offered: list[str]
    """The case-folded titles of the options at that time."""
    marked: list[str]
    """Those of them that were marked; empty for "None suits"."""
    answered_by: int
    answered_at: datetime
    is_entered: bool


class Withheld(Enum):
    """Why a user does not see the answer of their own organisation to an anonymous poll."""

    GIVEN_BY_ANOTHER = auto()
    EMAILED_LINK = auto()
    """The link is that of the person who gave it, but the email may have been forwarded."""


@dataclass(frozen=True)
class PollAnswer:
    """An organisation that was asked, and what it has marked."""

    organisation_id: int
    name: str
    keys: frozenset[int]
    """The keys of the marked options; empty until it answers."""
    dropped: DroppedAnswer | None = None
    """The answer before an edit took marks from it. It is kept until it answers again."""
    has_vote: bool = False
    """Whether it counts for the body's quorum or, in a closed poll, did at the close."""
    given_by: int | None = None
    """The id of the person who gave the answer; None if there is none, or staff entered it."""
    withheld: Withheld | None = None
    """Set if it has answered, but `keys` were emptied for one reader."""

    @property
    def has_lost_marks(self) -> bool:
        """Whether an edit took marks that have not come back. "None suits" counts as one."""
        return self.dropped is not None and len(self.keys) < max(len(self.dropped.marked), 1)
