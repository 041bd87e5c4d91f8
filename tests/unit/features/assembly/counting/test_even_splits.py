"""Equal votes that leave a ballot without a majority."""

from __future__ import annotations

import pytest

from bot.features.assembly.counting.rules import count_choices, list_evenly_split
from bot.features.assembly.models import Ballot, BallotKind, Option


@pytest.mark.parametrize(
    ("options", "seats", "choices", "expected"),
    [
        ("", 1, {"for": 4, "against": 4}, ("for", "against")),
        ("", 1, {"for": 3, "against": 5}, ()),
        ("", 1, {"abstain": 8}, ()),
        ("12", 1, {"A": 4, "B": 4}, ("1", "2")),
        ("12", 1, {"A": 3, "B": 3, "abstain": 2}, ("1", "2")),
        ("12", 1, {"A": 4, "B": 3, "abstain": 1}, ()),
        ("12", 1, {"A": 2, "B": 2, "against_all": 4}, ()),
        ("123", 1, {"A": 4, "B": 4}, ()),  # a run-off
        ("1234", 2, {"AB": 4, "CD": 4}, ("1", "2", "3", "4")),
        ("123", 2, {"AB": 4, "abstain": 4}, ()),
        ("123", 2, {"A": 4, "abstain": 4}, ()),
    ],
)
def test_only_choices_that_compete_for_one_place_are_evenly_split(
    options, seats, choices, expected
):
    ballot = Ballot(
        question="Кого избрать?",
        kind=BallotKind.CHOICE if options else BallotKind.MOTION,
        options=tuple(Option(key, key) for key in options),
        seats=seats,
        max_marks=seats,
    )
    outcome = count_choices(ballot, choices, eligible=9, took_part=8)
    assert list_evenly_split(ballot, outcome) == expected
