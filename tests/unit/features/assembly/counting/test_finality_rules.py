"""When the organisations' own votes decide a ballot without a signature."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.counting.models import RollCounts
from bot.features.assembly.counting.rules import has_every_own_vote, is_decided_by_own_votes
from bot.features.assembly.models import BallotBox, Procedure, QuorumRule, VoteSource, VotingTerms
from tests.support.samples.ballots import MOTION, make_box, make_choice

NO_QUORUM_NEEDED = VotingTerms(quorum=QuorumRule.NONE)


def mix(own: str, entered: str = "", *, is_secret: bool = False) -> BallotBox:
    """Return a roll of five with these choices, separated by spaces."""
    box = make_box(dict(enumerate(f"{own} {entered}".split())), range(5), is_secret=is_secret)
    votes = {
        id_: vote if id_ < len(own.split()) else replace(vote, source=VoteSource.LISTED_LATE)
        for id_, vote in box.votes.items()
    }
    return replace(box, votes=votes)


def test_one_person_decides_nothing_however_many_organisations_they_represent():
    box = mix("for for for")
    assert is_decided_by_own_votes(MOTION, box)
    votes = {id_: replace(vote, person_id=1) for id_, vote in box.votes.items()}
    assert not is_decided_by_own_votes(MOTION, replace(box, votes=votes))


@pytest.mark.parametrize(
    ("seats", "own", "entered", "is_decided"),
    [(1, "A A B", "A", True), (1, "A A B", "B B", False), (0, "A A B", "C C", False)],
)
def test_own_votes_must_give_the_same_winners_or_order(seats, own, entered, is_decided):
    ballot = make_choice("abc", terms=NO_QUORUM_NEEDED, seats=seats)
    assert is_decided_by_own_votes(ballot, mix(own, entered)) == is_decided


def test_entered_votes_cannot_outweigh_pressed_ones_that_are_not_own():
    """Own votes give 3:2 and all votes 5:4, but those that were pressed give 3:4."""
    choices = ["for", "for", "for", "against", "against", "against", "against", "for", "for"]
    box = make_box(dict(enumerate(choices)), range(9))
    assert is_decided_by_own_votes(MOTION, box)

    votes = dict(box.votes)
    for id_ in (5, 6):
        votes[id_] = replace(votes[id_], source=VoteSource.EXPIRED_POWER)
    for id_ in (7, 8):
        votes[id_] = replace(votes[id_], source=VoteSource.ENTERED)
    assert not is_decided_by_own_votes(MOTION, replace(box, votes=votes))


def test_one_secret_vote_that_is_not_own_needs_a_signature():
    ballot = replace(MOTION, procedure=Procedure.SECRET)
    assert is_decided_by_own_votes(ballot, mix("for for for for", is_secret=True))
    assert not is_decided_by_own_votes(ballot, mix("for for for for", "for", is_secret=True))


def test_own_secret_votes_decide_in_a_large_cluster_too():
    box = make_box(dict.fromkeys(range(300), "for"), range(300), is_secret=True)
    assert is_decided_by_own_votes(replace(MOTION, procedure=Procedure.SECRET), box)


def test_an_entered_vote_does_not_complete_the_roll():
    assert has_every_own_vote(RollCounts(eligible=5, present=0, voted=5, pressed=5, own=5))
    assert not has_every_own_vote(RollCounts(eligible=5, present=0, voted=5, pressed=4, own=4))


def test_the_own_votes_of_two_people_are_enough():
    assert is_decided_by_own_votes(replace(MOTION, terms=NO_QUORUM_NEEDED), mix("for for"))


def test_the_order_of_those_who_lost_does_not_need_a_signature():
    ballot = make_choice("abc", terms=NO_QUORUM_NEEDED, max_marks=2)
    assert is_decided_by_own_votes(ballot, mix("A A AB", "AC AC"))
