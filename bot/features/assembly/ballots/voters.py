"""What a user may see of an organisation's vote before the count, and whether they may cast it."""

from __future__ import annotations

from dataclasses import dataclass

from bot.features.assembly.models import Ballot, BallotBox, RollEntry, Vote, VoteSource
from bot.features.assembly.operations import votes
from bot.framework.request import Request


@dataclass(frozen=True)
class Voter:
    """An organisation on a ballot's roll, as one user finds it."""

    organisation_id: int
    name: str
    source: VoteSource | None
    """How the user's vote would count; None if they are only its contact."""
    has_voted: bool
    visible_vote: Vote | None
    """Its vote, if the user may see the choice."""
    may_vote: bool
    """Whether the user may cast or replace its vote, as long as the ballot takes votes."""

    @property
    def is_entered(self) -> bool:
        """Whether the user acts for it as staff."""
        return self.source is VoteSource.ENTERED


def load_voter(request: Request, ballot: Ballot, box: BallotBox, entry: RollEntry) -> Voter:
    """Whoever cannot replace a vote does not see it, and staff see only what staff entered."""
    source, vote = votes.find_source(request, box, entry), box.votes.get(entry.organisation_id)
    is_entered = source is VoteSource.ENTERED
    if source is None or ballot.is_secret:
        may_vote, is_visible = bool(source) and not (vote or is_entered), False
    else:
        may_vote = source is VoteSource.OWN or not (vote and vote.is_own)
        is_visible = may_vote and not (is_entered and vote and vote.source.is_pressed)
    visible_vote = vote if is_visible else None
    return Voter(entry.organisation_id, entry.name, source, bool(vote), visible_vote, may_vote)


def get_voter(request: Request, ballot: Ballot, box: BallotBox, organisation_id: int) -> Voter:
    """Return an organisation that has a vote in the ballot."""
    entry = next(each for each in box.voters if each.organisation_id == organisation_id)
    return load_voter(request, ballot, box, entry)


def list_own_voters(request: Request, ballot: Ballot, box: BallotBox) -> list[Voter]:
    """Return those of the user's organisations that have a vote in the ballot."""
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    entries = (entry for entry in box.voters if entry.organisation_id in own_ids)
    return [load_voter(request, ballot, box, entry) for entry in entries]


def list_enterable_ids(request: Request, ballot: Ballot, box: BallotBox) -> set[int]:
    """Return the organisations for which the user, as staff, can enter or correct a vote."""
    if ballot.is_secret:
        return set()
    settled_ids = {id_ for id_, vote in box.votes.items() if vote.is_own}
    return (
        {each.organisation_id for each in box.voters} - settled_ids - {*request.list_acting_ids()}
    )
