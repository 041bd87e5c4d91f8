"""Decisions that need two organisers: one proposes and another confirms.

If nobody can or does confirm, the proposal is announced to the cluster and takes effect a day later
unless it is dropped.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime, time, timedelta, tzinfo
from enum import StrEnum

from bot.quiet_hours import next_at
from bot.refusal import Refusal

WAITS_FOR_A_SECOND = timedelta(days=3)
"""How long other organisers have to respond before a proposal is announced."""

OBJECTIONS = timedelta(hours=24)
"""How long after its announcement a proposal takes effect automatically."""

TRIED_FOR = timedelta(days=7)
"""How long a new organiser may approve nothing but voting rights for their inviter.

The two accounts might belong to the same person.
"""

NOTICES_GO = time(17)
"""Local time at which the day's proposals are announced in a single notice."""


class Act(StrEnum):
    VOTE = "vote"
    """Grant an observer organisation a voting right."""
    EXCLUSION = "exclusion"
    MANDATE = "mandate"
    """Appoint a representative whom no colleague can admit, or replace disputed ones."""
    READMISSION = "readmission"


@dataclass(frozen=True)
class Proposal:
    """An organiser's decision that needs a second approval."""

    id: int
    act: Act
    organisation_id: int
    application_id: int | None
    """Set only for a mandate."""
    reason: str
    proposed_by: int
    proposed_at: datetime
    takes_effect_at: datetime | None
    """None until the proposal has been announced."""
    settled_at: datetime | None
    """When it was applied or dropped; None while it is open."""


def notice_at(proposal: Proposal, *, has_second: bool, zone: tzinfo) -> datetime:
    """Return when a proposal is announced to the cluster if nobody has decided it.

    This is the first `ANNOUNCEMENT_TIME` on a working day after `APPROVAL_PERIOD`, which is skipped
    if nobody could approve.
    """
    waits = WAITS_FOR_A_SECOND if has_second else timedelta()
    return next_at(NOTICES_GO, proposal.proposed_at + waits, zone)


def effective_at(proposal: Proposal, *, has_second: bool, zone: tzinfo) -> datetime:
    """Return when a proposal takes effect if nobody confirms or drops it."""
    notice = notice_at(proposal, has_second=has_second, zone=zone)
    return proposal.takes_effect_at or notice + OBJECTIONS


def list_seconds(
    proposal: Proposal, organisers: Collection[int], *, concerned: Collection[int]
) -> list[int]:
    """Return the organisers other than the proposer and those with a conflict of interest."""
    return [one for one in organisers if one not in {proposal.proposed_by, *concerned}]


def list_protected(proposal: Proposal, invited: Iterable[tuple[int, datetime]]) -> list[int]:
    """Return the organisers whom the proposer invited too recently to approve this proposal.

    `invitees` holds (person id, time of joining). Voting right proposals exclude nobody.
    """
    if proposal.act is Act.VOTE:
        return []
    return [one for one, came_at in invited if came_at > proposal.proposed_at - TRIED_FOR]


def check_may_confirm(proposal: Proposal, person_id: int, *, seconds: Collection[int]) -> None:
    """Raise Refusal if the proposal is already decided or the person is not an approver."""
    check_is_open(proposal)
    if person_id in seconds:
        return
    is_own = proposal.proposed_by == person_id
    raise Refusal("proposal-needs-another" if is_own else "proposal-concerns-you")


def check_may_drop(proposal: Proposal, person_id: int, *, seconds: Collection[int]) -> None:
    """Raise Refusal unless the proposal is open and the person is its proposer or an approver."""
    check_is_open(proposal)
    if person_id not in {*seconds, proposal.proposed_by}:
        raise Refusal("proposal-concerns-you")


def check_is_open(proposal: Proposal) -> None:
    """Raise Refusal if the proposal was already applied or dropped."""
    if proposal.settled_at is not None:
        raise Refusal("proposal-settled")
