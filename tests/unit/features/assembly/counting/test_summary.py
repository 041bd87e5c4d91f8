"""What is stored of a count for its screens."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.counting.summary import summarise_count
from bot.features.assembly.models import BallotKind, Procedure
from tests.support.samples.ballots import NOON, make_box, make_choice

CHOICE = replace(make_choice("xyz"), opened_at=NOON, closed_at=NOON, max_marks=2, seats=2)


def test_a_voter_stands_under_each_option_that_it_marked():
    summary = summarise_count(CHOICE, make_box({1: "AB", 2: "B"}, [1, 2]))
    assert summary.voters_by_key == {"x": "1", "y": "1 2"}


def test_in_a_ranking_a_voter_stands_only_under_its_first_choice():
    ranking = replace(CHOICE, kind=BallotKind.RANKING, seats=1)
    summary = summarise_count(ranking, make_box({1: "AB", 2: "BA"}, [1, 2]))
    assert summary.voters_by_key == {"x": "1", "y": "2"}


def test_a_secret_ballot_stores_no_voters():
    secret = replace(CHOICE, procedure=Procedure.SECRET)
    summary = summarise_count(secret, make_box({1: "AB", 2: "B"}, [1, 2], is_secret=True))
    assert (summary.vote_count, summary.voters_by_key) == (2, {})
