"""Action items (who does what by when), and matching of assignee names."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from bot.people.models import OrganisationDetails
from bot.text_folding import fold_case, fold_words

ITEM_RADIX = 1000
"""Packs a meeting id and an agenda item number into one form subject."""

ALL_PARTICIPANTS_ALIASES = frozenset(
    {
        *("все", "все участники", "участники", "всем", "всем участникам", "участникам"),
        *("all", "everybody", "all participants"),
    }
)


class ActionItemState(StrEnum):
    OPEN = "open"
    DONE = "done"
    DROPPED = "dropped"


@dataclass(frozen=True)
class ActionItem:
    """A task for a person, an organisation or, if both ids are None, all participants."""

    id: int
    text: str
    due: date
    who: str | None = None
    """Short name of the assigned organisation, or empty."""
    person: str | None = None
    """Name of the assigned person, or empty."""
    organisation_id: int | None = None
    """None if assigned to all participants or to an organiser."""
    person_id: int | None = None
    """The assigned person. Becomes None when they stop representing the organisation."""
    meeting_id: int | None = None
    item: int = 0
    """Number of the agenda item; 0 for none."""
    ballot_id: int | None = None
    state: ActionItemState = ActionItemState.OPEN
    told_at: datetime | None = None
    """When the assignees were notified; None until the minutes are published."""

    def is_assigned_to_organisation(self, organisation_id: int) -> bool:
        """Return whether it is for this organisation or for all, and not for one person."""
        return self.person_id is None and self.organisation_id in {None, organisation_id}


@dataclass(frozen=True)
class ActionItemSource:
    """Where action items come from: a ballot's decision, or a meeting. Unused ids are 0."""

    meeting_id: int = 0
    item: int = 0
    """Number of the agenda item; 0 for the meeting as a whole."""
    ballot_id: int = 0

    @property
    def form_subject(self) -> int:
        """The source packed into one integer: odd for a ballot, even for a meeting."""
        if self.ballot_id:
            return 2 * self.ballot_id + 1
        return 2 * (self.meeting_id * ITEM_RADIX + self.item)

    @classmethod
    def from_form_subject(cls, subject: int) -> ActionItemSource:
        value, is_ballot = divmod(subject, 2)
        return cls(ballot_id=value) if is_ballot else cls(value // ITEM_RADIX, value % ITEM_RADIX)


def means_all_participants(assignee: str) -> bool:
    """Return whether a typed assignee is a phrase such as «все» or "everybody"."""
    return assignee.casefold().strip(" .") in ALL_PARTICIPANTS_ALIASES


def names_organisation(assignee: str, details: OrganisationDetails) -> bool:
    """Return whether each word of `assignee` starts a word of the organisation's names or INN."""
    known = fold_words(f"{details.short_name} {details.full_name} {details.inn or ''}")
    words = fold_words(assignee)
    return bool(words) and all(any(each.startswith(word) for each in known) for word in words)


def find_name_index(assignee: str, names: Sequence[str]) -> int | None:
    """Return the index of the equal name, else 0 if there is only one name, else None.

    Case and punctuation are ignored.
    """
    for index, name in enumerate(names):
        if _normalise_name(name) == _normalise_name(assignee):
            return index
    return 0 if len(names) == 1 else None


def _normalise_name(name: str) -> str:
    return re.sub(r"[^\w]+", " ", fold_case(name)).strip()
