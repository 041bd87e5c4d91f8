"""The interface through which a feature reports who has not responded and reminds them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Screen, Text

if TYPE_CHECKING:
    from bot.people.non_responders.rules import Contact


class Matter(StrEnum):
    """What a response is expected to. The values are stored in buttons and in the database."""

    MEETING = "m"
    BALLOT = "b"
    ANNOUNCEMENT = "a"
    MILESTONE = "r"
    APPLICATION = "p"


@dataclass(frozen=True)
class Owed:
    """One response that an organisation or applicant has not given itself."""

    id: int
    """Unique within its list: the id of the organisation, milestone or application."""
    organisation_id: int
    """0 for an applicant."""
    since: datetime | None
    """Since when the response is outstanding; None if it is not late yet."""
    about: Text | None = None
    """What the response is about, where the organisation's name is not enough."""
    entered: Text | None = None
    """What staff have recorded on the organisation's behalf; it can still be corrected."""
    contact: Contact | None = None
    """Whom to contact if the responder is not a participant."""


@dataclass(frozen=True)
class Awaited:
    """The responses still missing for one subject, such as a meeting or a ballot."""

    title: Text
    back: Button
    owed: Sequence[Owed]
    answers: Mapping[str, Text] = field(default_factory=dict)
    """The responses that staff may record on an organisation's behalf, as {value: label}."""
    instead: Button | None = None
    """Leads to the feature's own screen for recording responses, if it has one."""


@dataclass(frozen=True)
class Entered:
    """The result of recording a response on an organisation's behalf."""

    organisation_id: int
    told: Screen
    """The message for the organisation's representatives."""


Reminders = Sequence[tuple[Recipient, Screen]]


@dataclass(frozen=True)
class Awaits:
    """A feature's functions for tracking non-responders.

    The second argument of each is the id of the subject, such as a meeting or a ballot.
    """

    may_see: Callable[[Request, int], bool]
    """Whether the user may see who has not responded."""
    look: Callable[[Context, int], Awaited]
    """Raises Refusal if the subject does not expect responses."""
    remind: Callable[[Context, int], Reminders]
    """Returns (recipient, message) pairs; the caller queues them."""
    holds: Callable[[Context, int, int], bool]
    """Whether a queued reminder still applies to the person whose id is the third argument."""
    enter: Callable[[Request, int, int, str, str], Entered] | None = None
    """Saves a response given (request, subject id, `PendingResponse.id`, value, source).

    Raises Refusal if the organisation has responded itself.
    """
