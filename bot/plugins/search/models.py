"""What a search looks through, and what it finds."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from bot.features.assembly.models import Decision
from bot.framework.records.models import Void


class Kind(StrEnum):
    """What is found although it is not a record type."""

    SECTION = "section"
    PERSON = "person"
    DECISION = "decision"
    MINUTES = "minutes"


@dataclass(frozen=True)
class Contact:
    """A person's details, which only staff search. A person has one for each present listing."""

    person_id: int
    name: str | None
    full_name: str | None
    """The name that minutes print."""
    email: str | None
    unconfirmed_email: str | None
    phone: str | None
    listing_id: int | None
    """None for somebody who is not listed, such as an organiser or a guest."""
    organisation: str | None
    """The name of the listing's organisation."""
    has_left: bool
    """Whether that organisation has left the cluster."""
    is_organiser: bool


class Entry(NamedTuple):
    """Something that the user may open. Not a dataclass, since each search builds thousands."""

    kind: str
    """A `Kind`, or the name of a record type."""
    id: int
    title: str
    text: str = ""
    """The rest of its words, as lines of plain text."""
    day: str = ""
    """Its local date as YYYY-MM-DD; "" if it has none."""
    number: int | None = None
    """The number by which people cite it, as in "minutes no. 8"."""
    void: Void | None = None
    names: str = ""
    """Its names, any part of which finds it: "ray" finds "MedRay"."""
    contact: Contact | None = None
    """Set only for `Kind.PERSON`."""
    decision: Decision | None = None
    """Set only for `Kind.DECISION`, by `load_shown`. Its result cites it."""
    load_shown: Callable[[], Entry] | None = None
    """Returns the entry as a result shows it, if that is too slow to build for every search."""

    def as_shown(self) -> Entry:
        if self.load_shown is None:
            return self
        return self.load_shown()


class Hit(NamedTuple):
    """An entry that a search has found."""

    entry: Entry
    word_count: int
    """How many of the typed words it has."""
    words_in_text: Collection[str]
    """The typed words that are in its title or text, rather than its kind, number or year."""
