"""What the papers of an assembly are drawn from: its words are already in the paper's language.

Names, texts and labels are shown as they are. Whatever is empty leaves nothing behind in a paper,
not even a heading.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Protocol


class Say(Protocol):
    """Returns a sentence of `locales/` without markup, in the language of the paper."""

    def __call__(self, key: str, /, **values: object) -> str:
        """Fill the sentence with `values`."""


@dataclass(frozen=True)
class Person:
    """Somebody who has a part in the meeting, and signs for it."""

    name: str
    position: str = ""


@dataclass(frozen=True)
class Present:
    """An organisation that came: who acts for it, and by what authority («устав»).

    `remark` says what else is to be known, such as an entry made after the meeting.
    """

    organisation: str
    person: str = ""
    position: str = ""
    authority: str = ""
    votes: bool = True
    is_online: bool = False
    remark: str = ""


@dataclass(frozen=True)
class Quorum:
    """How many organisations with a vote registered, of how many; `is_there` if that suffices."""

    registered: int
    eligible: int
    is_there: bool


@dataclass(frozen=True)
class NamedVote:
    """How an organisation voted, "" if it did not, perhaps because it was not there.

    `ground` says why somebody else entered the vote: «поднятая рука», the number of a letter.
    """

    organisation: str
    choice: str
    ground: str = ""
    was_there: bool = True


@dataclass(frozen=True)
class Resolution:
    """What was resolved, or only proposed, and the votes for each choice («за», 14).

    `outcome` is a whole sentence: «Решение принято.» `against` names those who voted against and
    asked to be recorded. `by_name` stays empty for a secret ballot, `tallies` where nobody voted.
    """

    text: str
    is_adopted: bool = True
    tallies: tuple[tuple[str, int], ...] = ()
    outcome: str = ""
    against: tuple[str, ...] = ()
    by_name: tuple[NamedVote, ...] = ()

    @property
    def entered(self) -> str:
        """Return the votes that somebody else entered, each with its ground."""
        entered = (v for v in self.by_name if v.ground)
        return "; ".join(f"{v.organisation} — «{v.choice}» ({v.ground})" for v in entered)


@dataclass(frozen=True)
class Opinion:
    """A special opinion that somebody asked to have in the minutes."""

    whose: str
    text: str


@dataclass(frozen=True)
class Item:
    """An item of the agenda and its course: heard, spoke, resolved.

    `heard` is "" where the title and the speaker say it all. `added` is the reason for which an
    item was taken up that the notice did not have; `is_added` marks it also without one. `noticed`
    is what the notice called it, where that was something else.
    `undecided` is a sentence that stands where nothing was resolved.
    """

    number: int
    title: str
    speaker: str = ""
    is_added: bool = False
    added: str = ""
    noticed: str = ""
    heard: str = ""
    spoke: tuple[str, ...] = ()
    resolved: tuple[Resolution, ...] = ()
    opinions: tuple[Opinion, ...] = ()
    undecided: str = ""


@dataclass(frozen=True)
class Assignment:
    """Who does what, and by when."""

    text: str
    who: str
    due: date | None = None


class Annex(StrEnum):
    """What the minutes can have behind them."""

    DUTIES = "duties"
    ATTENDANCE = "attendance"
    VOTES = "votes"


@dataclass(frozen=True)
class Minutes:
    """A meeting as its minutes tell it; a draft has the number that it will get.

    `hours` are on the clock of the cluster: «10:00–12:30 (НСК)». `apologies` is a sentence on those
    who had said that they would not come. `remarks` stand below the items, such as the legal force
    of the decisions.
    """

    cluster: str
    body: str
    number: int | None
    held_on: date
    is_draft: bool = False
    hours: str = ""
    place: str = ""
    form: str = ""
    chair: Person | None = None
    secretary: Person | None = None
    counting: tuple[Person, ...] = ()
    present: tuple[Present, ...] = ()
    apologies: str = ""
    quorum: Quorum | None = None
    items: tuple[Item, ...] = ()
    assignments: tuple[Assignment, ...] = ()
    annexes: tuple[Annex, ...] = ()
    remarks: tuple[str, ...] = ()


@dataclass(frozen=True)
class Decided:
    """What was decided; `source` says where it is written: «№ 4 от 30 декабря 2026 г.»."""

    source: str
    text: str


@dataclass(frozen=True)
class Phase:
    """A phase of the road map: how many of its milestones are done, and what comes next in it."""

    name: str
    done: int
    planned: int
    following: Assignment | None = None


@dataclass(frozen=True)
class Summary:
    """How the cluster stands on one day, on one page for those who lead it.

    `meeting` is the next one in a sentence of its own: what, when and where. `participants` are
    numbers below what they count: («с правом голоса», 20). `overdue` are milestones, `assignments`
    what meetings gave to somebody who has still to do it.
    """

    cluster: str
    made_on: date
    participants: tuple[tuple[str, int], ...] = ()
    decisions: tuple[Decided, ...] = ()
    meeting: str = ""
    phases: tuple[Phase, ...] = ()
    overdue: tuple[Assignment, ...] = ()
    assignments: tuple[Assignment, ...] = ()
