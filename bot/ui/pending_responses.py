"""What the cluster waits for: whoever asks organisations for an answer says here who owes one."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Screen, Text

if TYPE_CHECKING:
    from bot.people.non_responders.rules import Contact  # a noun of the story that shows them all


class Matter(StrEnum):
    """What is awaited; buttons and the database keep the values."""

    MEETING = "m"
    BALLOT = "b"
    ANNOUNCEMENT = "a"
    MILESTONE = "r"
    APPLICATION = "p"


@dataclass(frozen=True)
class Owed:
    """One answer that is awaited.

    `id` names it among the others: the organisation, or what it answers for. `about` says what that
    is. `since` is None where it is not late yet. `entered` is what an organiser has entered for the
    organisation, which may be corrected. `contact` is given where no participant answers.
    """

    id: int
    organisation_id: int
    since: datetime | None
    about: Text | None = None
    entered: Text | None = None
    contact: Contact | None = None


@dataclass(frozen=True)
class Awaited:
    """The answers to one thing as they stand now.

    `answers` are those that an organiser may enter, each with its label. `instead` leads to where
    that is done otherwise.
    """

    title: Text
    back: Button
    owed: Sequence[Owed]
    answers: Mapping[str, Text] = field(default_factory=dict)
    instead: Button | None = None


@dataclass(frozen=True)
class Entered:
    """An answer that was entered for an organisation: what its people are told."""

    organisation_id: int
    told: Screen


Reminders = Sequence[tuple[Recipient, Screen]]


@dataclass(frozen=True)
class Awaits:
    """What a feature waits for; the int is always the id of the thing that was asked about.

    `may_see` asks whether somebody may see who is silent. `look` refuses what awaits nobody.
    `remind` returns whom a reminder reaches, and what it says to them; `holds` whether it still
    concerns a person. `enter` keeps an answer for what is owed under an id: the answer, and its
    source. It refuses where the organisation has answered by itself.
    """

    may_see: Callable[[Request, int], bool]
    look: Callable[[Context, int], Awaited]
    remind: Callable[[Context, int], Reminders]
    holds: Callable[[Context, int, int], bool]
    enter: Callable[[Request, int, int, str, str], Entered] | None = None
