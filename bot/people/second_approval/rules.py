"""Decisions that need two organisers: one proposes and another confirms.

If nobody can or does confirm, the proposal is announced to the cluster and takes effect a day later
unless it is dropped.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, time, timedelta
from enum import StrEnum

from bot.refusal import Refusal
from bot.work_calendar import WorkCalendar

APPROVAL_PERIOD = timedelta(days=3)
"""How long other organisers have to respond before a proposal is announced."""

OBJECTION_PERIOD = timedelta(hours=24)
"""How long after its announcement a proposal takes effect automatically."""

INDEPENDENCE_PERIOD = timedelta(days=30)
"""How long a person cannot check whoever made them staff; the accounts might have one owner."""

ANNOUNCEMENT_TIME = time(17)
"""Local time at which the day's proposals are announced in a single notice."""


class ProposalKind(StrEnum):
    VOTE = "vote"
    """Grant an observer organisation a voting right."""
    EXCLUSION = "exclusion"
    MANDATE = "mandate"
    """Appoint a representative whom no colleague can admit, or replace disputed ones."""
    READMISSION = "readmission"
    SUSPENSION = "suspension"
    RESUMPTION = "resumption"
    DISMISSAL = "dismissal"
    """End the mandate of somebody who may vote, from outside their organisation."""
    ORGANISER = "organiser"
    RULES = "rules"
    """Change the cluster's rules."""
    BALLOT = "ballot"
    """Allow a ballot to open under weaker terms than the cluster's."""


@dataclass(frozen=True)
class Proposal:
    """An organiser's decision that needs a second approval."""

    id: int
    act: ProposalKind
    """What happens when the proposal is approved."""
    organisation_id: int
    """0 for an organiser, the rules or a ballot."""
    application_id: int | None
    """Set only for a mandate."""
    reason: str
    """For a ballot, its title."""
    proposed_by: int
    proposed_at: datetime
    takes_effect_at: datetime | None
    """None until the proposal has been announced."""
    settled_at: datetime | None
    """When it was applied or dropped; None while it is open."""
    settled_by: int | None = None
    """None if it took effect unopposed; the proposer if it needed no approval."""
    proposer_name: str | None = None
    approver_name: str | None = None
    person_id: int | None = None
    """The new organiser, or the representative to dismiss."""
    ballot_id: int | None = None
    terms: Mapping[str, str | int] = field(default_factory=dict)
    """The proposed rules, or the ballot's terms, by column name; see also `voter_id`."""

    @property
    def voter_id(self) -> int:
        """The person id of the main representative when a voting right was proposed, or 0."""
        return int(self.terms.get("voter_id", 0))


def announcement_time(
    proposal: Proposal, *, has_approver: bool, calendar: WorkCalendar
) -> datetime:
    """Return when a proposal is announced to the cluster if nobody has decided it.

    This is the first `ANNOUNCEMENT_TIME` on a working day after `APPROVAL_PERIOD`, which is skipped
    if nobody could approve.
    """
    delay = APPROVAL_PERIOD if has_approver else timedelta()
    return calendar.next_working_day_at(ANNOUNCEMENT_TIME, after=proposal.proposed_at + delay)


def auto_approval_time(
    proposal: Proposal, *, has_approver: bool, calendar: WorkCalendar
) -> datetime:
    """Return when a proposal takes effect if nobody confirms or drops it."""
    announced_at = announcement_time(proposal, has_approver=has_approver, calendar=calendar)
    return proposal.takes_effect_at or announced_at + OBJECTION_PERIOD


def eligible_approver_ids(
    proposal: Proposal, organiser_ids: Collection[int], *, conflicted_ids: Collection[int]
) -> list[int]:
    """Return the organisers other than the proposer and those with a conflict of interest."""
    excluded_ids = {proposal.proposed_by, *conflicted_ids}
    return [person_id for person_id in organiser_ids if person_id not in excluded_ids]


def are_independent(first_id: int, second_id: int, appointments: Iterable[tuple[int, int]]) -> bool:
    """Return False if one person made the other staff or somebody made both, even indirectly.

    `appointments` holds (appointer id, appointee id) for the last INDEPENDENCE_PERIOD.
    """
    appointments = list(appointments)

    def with_appointers(person_id: int) -> set[int]:
        people = {person_id}
        while added := {by for by, appointee in appointments if appointee in people} - people:
            people |= added
        return people

    return with_appointers(first_id).isdisjoint(with_appointers(second_id))


def check_can_confirm_proposal(
    proposal: Proposal, person_id: int, *, approver_ids: Collection[int]
) -> None:
    """Raise Refusal if the proposal is already decided or the person is not an approver."""
    check_proposal_open(proposal)
    if person_id in approver_ids:
        return
    is_own = proposal.proposed_by == person_id
    raise Refusal("proposal-needs-another" if is_own else "proposal-not-independent")


def check_can_drop_proposal(
    proposal: Proposal, person_id: int, *, objector_ids: Collection[int]
) -> None:
    """Raise Refusal unless the proposal is open and the person is its proposer or may object."""
    check_proposal_open(proposal)
    if person_id not in {*objector_ids, proposal.proposed_by}:
        raise Refusal("proposal-concerns-you")


def check_proposal_open(proposal: Proposal) -> None:
    """Raise Refusal if the proposal was already applied or dropped."""
    if proposal.settled_at is not None:
        raise Refusal("proposal-settled")
