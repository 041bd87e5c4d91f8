"""Input data for the minutes and the briefing.

All strings are already in the report's language and are printed as they are. An empty value is
omitted together with its heading.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Protocol


class Say(Protocol):
    """Formats locale messages as plain text in the report's language."""

    def __call__(self, key: str, /, **values: object) -> str:
        """Return the message `key` with `values` filled in."""


@dataclass(frozen=True)
class Person:
    """A chair, secretary or vote counter who signs the minutes."""

    name: str
    position: str = ""


@dataclass(frozen=True)
class Present:
    """An organisation that attended, and its representative."""

    organisation: str
    person: str = ""
    position: str = ""
    authority: str = ""
    """The basis on which the person acts, such as the charter or a power of attorney."""
    votes: bool = True
    is_online: bool = False
    remark: str = ""
    """An extra note, for example that the entry was made after the meeting."""


@dataclass(frozen=True)
class Quorum:
    """How many voting organisations checked in, out of how many."""

    registered: int
    eligible: int
    is_there: bool


@dataclass(frozen=True)
class NamedVote:
    """One organisation's vote in a non-secret ballot."""

    organisation: str
    choice: str
    """Empty if it did not vote."""
    ground: str = ""
    """The basis on which staff entered the vote, such as a show of hands; otherwise empty."""
    was_there: bool = True


@dataclass(frozen=True)
class Resolution:
    """A motion, adopted or not, and the vote on it."""

    text: str
    is_adopted: bool = True
    tallies: tuple[tuple[str, int], ...] = ()
    """Pairs of (choice label, number of votes); empty if there was no vote."""
    outcome: str = ""
    """A complete sentence such as «Решение принято.»"""
    against: tuple[str, ...] = ()
    """Names of those who voted against and asked for that to be recorded."""
    by_name: tuple[NamedVote, ...] = ()
    """Empty for a secret ballot."""

    @property
    def entered(self) -> str:
        """The votes that staff entered, as "organisation — «choice» (basis); …"."""
        entered = (v for v in self.by_name if v.ground)
        return "; ".join(f"{v.organisation} — «{v.choice}» ({v.ground})" for v in entered)


@dataclass(frozen=True)
class Opinion:
    whose: str
    text: str


@dataclass(frozen=True)
class Item:
    """An agenda item with its discussion and resolutions."""

    number: int
    title: str
    speaker: str = ""
    is_added: bool = False
    """Whether it was added or reworded after the meeting notice went out."""
    added: str = ""
    """Why it was added or reworded; may be empty."""
    noticed: str = ""
    """Its title in the meeting notice, if that was different."""
    heard: str = ""
    """Summary of the speaker's report («Слушали»); may be empty."""
    spoke: tuple[str, ...] = ()
    """Contributions to the discussion («Выступили»), one paragraph each."""
    resolved: tuple[Resolution, ...] = ()
    opinions: tuple[Opinion, ...] = ()
    undecided: str = ""
    """The sentence printed if nothing was resolved."""


@dataclass(frozen=True)
class Assignment:
    """An action item or a milestone, as printed in a report."""

    text: str
    who: str
    due: date | None = None


class Annex(StrEnum):
    """The kinds of annex that can follow the minutes."""

    DUTIES = "duties"
    ATTENDANCE = "attendance"
    VOTES = "votes"


@dataclass(frozen=True)
class Minutes:
    """Everything that is printed in the minutes of a meeting."""

    cluster: str
    body: str
    """The name of the body that met."""
    number: int | None
    """For a draft, the number that it will get."""
    held_on: date
    is_draft: bool = False
    hours: str = ""
    """In the cluster's time zone, such as «10:00–12:30 (НСК)»."""
    place: str = ""
    form: str = ""
    """How the meeting was held, for example in person."""
    chair: Person | None = None
    secretary: Person | None = None
    counting: tuple[Person, ...] = ()
    present: tuple[Present, ...] = ()
    apologies: str = ""
    """A sentence about those who said that they would not attend."""
    quorum: Quorum | None = None
    items: tuple[Item, ...] = ()
    assignments: tuple[Assignment, ...] = ()
    annexes: tuple[Annex, ...] = ()
    remarks: tuple[str, ...] = ()
    """Paragraphs after the agenda items, for example on the legal force of the decisions."""


@dataclass(frozen=True)
class Decided:
    source: str
    """Where it is recorded, such as «№ 4 от 30 декабря 2026 г.»."""
    text: str


@dataclass(frozen=True)
class Phase:
    """A roadmap phase with the numbers of its completed and planned milestones."""

    name: str
    done: int
    planned: int
    following: Assignment | None = None


@dataclass(frozen=True)
class Summary:
    """The state of the cluster on one day, for its leadership."""

    cluster: str
    made_on: date
    participants: tuple[tuple[str, int], ...] = ()
    """Pairs of (label, number), such as («с правом голоса», 20)."""
    decisions: tuple[Decided, ...] = ()
    meeting: str = ""
    """Its title, time and place in one sentence."""
    phases: tuple[Phase, ...] = ()
    overdue: tuple[Assignment, ...] = ()
    assignments: tuple[Assignment, ...] = ()
