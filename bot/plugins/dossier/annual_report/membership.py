"""Who took part at the end of a year, and who came and went during it, by the activity log.

A report's "participants" are the organisations with a vote. Observers are counted beside them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

from bot.features.people.models import Act, MembershipChange, OrganisationStatus

Statuses = dict[int, OrganisationStatus]
"""By organisation id. One that had not been entered yet is missing."""


class MoveKind(Enum):
    ADMITTED = auto()
    """It got the vote: as a new participant, as an observer, or on its return."""
    OBSERVER_ADDED = auto()
    BECAME_OBSERVER = auto()
    LEFT = auto()
    MERGED = auto()
    """A participant of earlier years was merged into another one."""


@dataclass(frozen=True)
class Move:
    """A change of the register that a report mentions."""

    kind: MoveKind
    organisation_id: int
    at: datetime


def find_statuses(changes: Sequence[MembershipChange], before: datetime) -> Statuses:
    """Return the register as it stood just before a moment. `changes` are oldest first."""
    statuses: Statuses = {}
    for change in changes:
        if change.at < before:
            statuses[change.organisation_id] = _status_after(change)
    return statuses


def _status_after(change: MembershipChange) -> OrganisationStatus:
    if change.act is Act.ORGANISATIONS_MERGED:
        return OrganisationStatus.FORMER
    return OrganisationStatus(str(change.value))


def select_ids(statuses: Statuses, wanted: OrganisationStatus) -> set[int]:
    return {organisation_id for organisation_id, status in statuses.items() if status is wanted}


def list_moves(changes: Sequence[MembershipChange], start: datetime, end: datetime) -> list[Move]:
    """Return what changed from `start` until just before `end`, oldest first.

    The moves add up: those who voted at the start, plus the admitted, less those who became
    observers, left or were merged, are those who vote at the end. So an organisation that left and
    came back has no move, and one that was entered twice and then merged has only one.
    """
    at_start = find_statuses(changes, start)
    at_end = find_statuses(changes, end)
    voter_ids = select_ids(at_start, OrganisationStatus.VOTES)
    in_year = [change for change in changes if start <= change.at < end]
    last_changes = {change.organisation_id: change for change in in_year}
    got_vote = _find_new_voters(in_year, voter_ids)

    moves = []
    for organisation_id, change in last_changes.items():
        status = at_end[organisation_id]
        has_voted = organisation_id in voter_ids or organisation_id in got_vote
        if change.act is Act.ORGANISATIONS_MERGED:
            if organisation_id in got_vote:
                del got_vote[organisation_id]
            elif has_voted and change.other_id in got_vote:
                del got_vote[change.other_id]  # an old participant goes on under the new record
            elif has_voted:
                moves.append(Move(MoveKind.MERGED, organisation_id, change.at))
        elif status is OrganisationStatus.FORMER and has_voted:
            moves.append(Move(MoveKind.LEFT, organisation_id, change.at))
        elif status is OrganisationStatus.OBSERVES and has_voted:
            moves.append(Move(MoveKind.BECAME_OBSERVER, organisation_id, change.at))
        elif status is OrganisationStatus.OBSERVES and at_start.get(organisation_id) is not status:
            moves.append(Move(MoveKind.OBSERVER_ADDED, organisation_id, change.at))

    admissions = [Move(MoveKind.ADMITTED, each_id, at) for each_id, at in got_vote.items()]
    return sorted(admissions + moves, key=lambda move: move.at)


def _find_new_voters(
    changes: Sequence[MembershipChange], voter_ids: set[int]
) -> dict[int, datetime]:
    """Return when each organisation that is not among `voter_ids` first got the vote."""
    got_vote: dict[int, datetime] = {}
    for change in changes:
        is_new = change.organisation_id not in voter_ids
        if is_new and _status_after(change) is OrganisationStatus.VOTES:
            got_vote.setdefault(change.organisation_id, change.at)
    return got_vote
