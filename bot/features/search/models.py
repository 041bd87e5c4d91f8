"""What a search looks through, and what it finds."""

from __future__ import annotations

from collections.abc import Collection
from enum import StrEnum
from typing import NamedTuple


class Kind(StrEnum):
    """The groups of results in their order, which puts the most numerous last."""

    SECTION = "section"
    PARTICIPANT = "participant"
    DECISION = "decision"
    DOCUMENT = "document"
    PROJECT = "project"
    ACTION_ITEM = "action_item"
    MEETING = "meeting"
    MINUTES = "minutes"
    BALLOT = "ballot"
    POLL = "poll"
    ANNOUNCEMENT = "announcement"


class Entry(NamedTuple):
    """Something that the user may open. Not a dataclass, since each search builds thousands."""

    kind: Kind
    id: int
    title: str
    text: str = ""
    """The rest of its words, as lines of plain text."""
    day: str = ""
    """Its local date as YYYY-MM-DD; "" if it has none."""
    number: int | None = None
    """The number by which people cite it, as in "minutes no. 8"."""


class Hit(NamedTuple):
    """An entry that a search has found."""

    entry: Entry
    word_count: int
    """How many of the typed words it has."""
    words_in_text: Collection[str]
    """The typed words that are in its title or text, rather than its kind, number or year."""
