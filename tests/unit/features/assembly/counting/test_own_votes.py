"""Which pressed vote is an organisation's own, and who may put another in its place."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.features.assembly.counting.rules import classify_press, is_final_at_once, may_replace
from bot.features.assembly.models import FOR, LegalForce, RollEntry, Vote, VoteSource, VotingTerms
from bot.features.people.models import Listing, ListingRole, PowerOfAttorney
from tests.support.samples.ballots import MOTION, NOON, make_box

TODAY = date(2016, 10, 11)
ANNA = 10
"""She represented organisation 1 when the ballot opened."""
BORIS = 20
ENTRY = RollEntry(1, "ООО 1", is_left_out=False, is_present=False, representative_ids=(ANNA,))
LISTING = Listing(
    id=1,
    organisation_id=1,
    person_id=ANNA,
    name=None,
    language="ru",
    role=ListingRole.REPRESENTATIVE,
    position=None,
    phone=None,
    email=None,
    power=None,
    listed_by=None,
    listed_at=NOON,
    has_signed_in=True,
    channel="telegram",
)


def classify(
    listing: Listing, *votes: Vote, is_organiser: bool = False, is_listed_by_staff: bool = False
) -> VoteSource:
    return classify_press(
        listing,
        ENTRY,
        votes,
        is_organiser=is_organiser,
        is_listed_by_staff=is_listed_by_staff,
        today=TODAY,
    )


def test_somebody_listed_after_the_opening_has_an_own_vote_only_through_a_colleague():
    by_colleague = replace(LISTING, person_id=BORIS, listed_by=ANNA)
    assert classify(by_colleague) is VoteSource.OWN
    assert classify(by_colleague, is_listed_by_staff=True) is VoteSource.LISTED_LATE
    assert classify(replace(by_colleague, listed_by=30)) is VoteSource.LISTED_LATE


@pytest.mark.parametrize(("day", "source"), [(11, VoteSource.OWN), (10, VoteSource.EXPIRED_POWER)])
def test_a_power_of_attorney_is_valid_on_its_last_day(day: int, source: VoteSource):
    power = PowerOfAttorney(valid_until=date(2016, 10, day))
    assert classify(replace(LISTING, power=power)) is source


def test_only_an_organisers_own_vote_for_another_organisation_uses_hers_up():
    other = Vote(2, FOR, VoteSource.OWN, ANNA, NOON)
    assert classify(LISTING, other, is_organiser=True) is VoteSource.ORGANISER
    assert classify(LISTING, other) is VoteSource.OWN
    for change in ({"organisation_id": 1}, {"person_id": BORIS}, {"source": VoteSource.ENTERED}):
        assert classify(LISTING, replace(other, **change), is_organiser=True) is VoteSource.OWN


@pytest.mark.parametrize(
    ("standing", "person_id", "source", "is_organiser", "is_allowed"),
    [
        (VoteSource.ENTERED, BORIS, VoteSource.ENTERED, True, True),
        (VoteSource.OWN, ANNA, VoteSource.ENTERED, True, False),
        (VoteSource.OWN, ANNA, VoteSource.EXPIRED_POWER, True, True),
        (VoteSource.OWN, BORIS, VoteSource.OWN, False, True),
        (VoteSource.LISTED_LATE, BORIS, VoteSource.OWN, True, False),
        (VoteSource.LISTED_LATE, BORIS, VoteSource.LISTED_LATE, False, False),
    ],
)
def test_who_may_replace_annas_vote(standing, person_id, source, is_organiser, is_allowed):
    vote = Vote(1, FOR, standing, ANNA, NOON)
    assert may_replace(vote, person_id, source, is_organiser=is_organiser) == is_allowed


def test_own_votes_make_nothing_final_in_a_body_under_a_charter():
    box = make_box({1: FOR, 2: FOR}, [1, 2])
    assert is_final_at_once(MOTION, box)
    statutory = replace(MOTION, terms=VotingTerms(legal_force=LegalForce.STATUTORY))
    assert not is_final_at_once(statutory, box)
