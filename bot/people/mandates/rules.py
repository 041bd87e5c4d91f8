"""Ending somebody's mandate, and giving it back: one person is enough, and everybody is told."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.people.organisations.rules import Representative


@dataclass(frozen=True)
class EndedMandate:
    """A mandate that somebody ended; `had_vote` says whose vote went to a colleague."""

    id: int
    representative_id: int
    organisation_id: int
    person_id: int
    name: str
    language: str
    had_vote: bool
    reason: str
    given_back_at: datetime | None


def may_change(
    team: Sequence[Representative], holder: int, person_id: int, *, is_organiser: bool
) -> bool:
    """Tell whether somebody may end or give back the mandate of its `holder`.

    The main representative may, and organisers who do not act for the organisation themselves.
    """
    own = next((r for r in team if r.person_id == person_id), None)
    has_power = is_organiser if own is None else own.is_voting
    return has_power and holder != person_id
