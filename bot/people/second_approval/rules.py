"""Acts that take two organisers: one proposes, another confirms.

Where nobody else can or does, the act takes effect by itself, a day after everybody was told.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime, time, timedelta, tzinfo
from enum import StrEnum

from bot.quiet_hours import next_at
from bot.refusal import Refusal

WAITS_FOR_A_SECOND = timedelta(days=3)
"""How long another organiser has before everybody is told."""

OBJECTIONS = timedelta(hours=24)
"""How long after that notice an act takes effect by itself."""

TRIED_FOR = timedelta(days=7)
"""How long an organiser confirms only votes of whoever invited them: it may be the same person."""

NOTICES_GO = time(17)
"""One notice tells of everything new of the day."""


class Act(StrEnum):
    """What is proposed: a vote, an exclusion, a return, a representative from outside.

    A mandate is proposed where nobody of the organisation can admit its representative, or where
    the present ones are disputed.
    """

    VOTE = "vote"
    EXCLUSION = "exclusion"
    MANDATE = "mandate"
    READMISSION = "readmission"


@dataclass(frozen=True)
class Proposal:
    """One act that waits for a second organiser; `settled_at` says when it was decided.

    `takes_effect_at` is known once everybody has been told. `application_id` is set for a mandate.
    """

    id: int
    act: Act
    organisation_id: int
    application_id: int | None
    reason: str
    proposed_by: int
    proposed_at: datetime
    takes_effect_at: datetime | None
    settled_at: datetime | None


def notice_at(proposal: Proposal, *, has_second: bool, zone: tzinfo) -> datetime:
    """Return when everybody is told of a proposal that nobody has confirmed by then."""
    waits = WAITS_FOR_A_SECOND if has_second else timedelta()
    return next_at(NOTICES_GO, proposal.proposed_at + waits, zone)


def effective_at(proposal: Proposal, *, has_second: bool, zone: tzinfo) -> datetime:
    """Return when a proposal takes effect that nobody confirms and nobody drops."""
    notice = notice_at(proposal, has_second=has_second, zone=zone)
    return proposal.takes_effect_at or notice + OBJECTIONS


def list_seconds(
    proposal: Proposal, organisers: Collection[int], *, concerned: Collection[int]
) -> list[int]:
    """Return the organisers who may confirm or drop a proposal.

    Not the one who made it, and nobody whom it concerns.
    """
    return [one for one in organisers if one not in {proposal.proposed_by, *concerned}]


def list_protected(proposal: Proposal, invited: Iterable[tuple[int, datetime]]) -> list[int]:
    """Return whom the proposer has made organisers of late, each with the day they came."""
    if proposal.act is Act.VOTE:
        return []
    return [one for one, came_at in invited if came_at > proposal.proposed_at - TRIED_FOR]


def check_may_confirm(proposal: Proposal, person_id: int, *, seconds: Collection[int]) -> None:
    """Refuse a settled proposal, its own proposer, and whoever is concerned."""
    check_is_open(proposal)
    if person_id in seconds:
        return
    is_own = proposal.proposed_by == person_id
    raise Refusal("proposal-needs-another" if is_own else "proposal-concerns-you")


def check_may_drop(proposal: Proposal, person_id: int, *, seconds: Collection[int]) -> None:
    """Refuse whoever may not confirm it either; the proposer may think better of it."""
    check_is_open(proposal)
    if person_id not in {*seconds, proposal.proposed_by}:
        raise Refusal("proposal-concerns-you")


def check_is_open(proposal: Proposal) -> None:
    if proposal.settled_at is not None:
        raise Refusal("proposal-settled")
