"""What a user may see of an organisation's vote before the count, and whether they may cast it."""

from __future__ import annotations

from dataclasses import dataclass
from zlib import crc32

from bot.features.assembly.models import Ballot, BallotBox, RollEntry, Vote, VoteSource
from bot.features.assembly.operations import votes
from bot.framework.request import Request
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class Voter:
    """An organisation on a ballot's roll, from the point of view of one user."""

    organisation_id: int
    name: str
    source: VoteSource | None
    """How the user's vote would count; None if they are only its contact."""
    has_voted: bool
    visible_vote: Vote | None
    """Its vote, if the user may see the choice."""
    may_vote: bool
    """Whether the user may cast or replace its vote, as long as the ballot takes votes."""
    colleagues_vote: Vote | None
    """The visible vote, if another person has pressed it."""

    @property
    def is_entered(self) -> bool:
        """Whether the user acts for it as staff."""
        return self.source is VoteSource.ENTERED


def load_voter(request: Request, ballot: Ballot, box: BallotBox, entry: RollEntry) -> Voter:
    """Return what the user may see and do for one organisation on the roll.

    Whoever cannot replace a vote does not see it, so staff see only what staff entered.
    """
    source = votes.find_source(request, ballot, box, entry)
    vote = box.votes.get(entry.organisation_id)
    may_vote = source is not None and votes.may_cast(
        request, ballot, vote, request.actor.id, source
    )
    visible_vote = vote if may_vote else None
    is_colleagues = vote and vote.source.is_pressed and vote.person_id != request.actor.id
    return Voter(
        organisation_id=entry.organisation_id,
        name=entry.name,
        source=source,
        has_voted=vote is not None,
        visible_vote=visible_vote,
        may_vote=may_vote,
        colleagues_vote=visible_vote if is_colleagues else None,
    )


def vote_digest(vote: Vote) -> int:
    """Return a number that tells an open vote from those that replace it."""
    return crc32(f"{vote.person_id} {vote.choice}".encode())


def get_voter(request: Request, ballot: Ballot, box: BallotBox, organisation_id: int) -> Voter:
    """Return an organisation that has a vote in the ballot."""
    return load_voter(request, ballot, box, box.get_voter(organisation_id))


def list_own_voters(request: Request, ballot: Ballot, box: BallotBox) -> list[Voter]:
    """Return those of the user's organisations that have a vote in the ballot."""
    own_ids = request.list_own_ids()
    entries = (entry for entry in box.voters if entry.organisation_id in own_ids)
    return [load_voter(request, ballot, box, entry) for entry in entries]


def list_enterable_ids(request: Request, ballot: Ballot, box: BallotBox) -> set[int]:
    """Return the organisations for which the user, as staff, can enter or correct a vote."""
    if ballot.is_secret:
        return set()
    return box.voter_ids - box.pressed_votes.keys() - set(request.list_acting_ids())


def may_enter_any(request: Request, ballot: Ballot, own_box: BallotBox) -> bool:
    """Return whether `list_enterable_ids` would list anybody, given only the user's own box."""
    if ballot.is_secret:
        return False
    counts = request.store.votes.count_roll(ballot.id)
    acting_ids = own_box.voter_ids & set(request.list_acting_ids())
    own_unpressed_ids = acting_ids - own_box.pressed_votes.keys()
    return counts.eligible - counts.pressed > len(own_unpressed_ids)


def explain_refusal(request: Request, ballot: Ballot, voter: Voter) -> Refusal:
    """Return why the user may not vote for an organisation, and who may."""
    return votes.explain_refusal(
        request,
        ballot,
        voter.organisation_id,
        voter.name,
        has_voted=voter.has_voted,
        source=voter.source,
    )
