"""Rules of the vote on offer: each answers for themselves, and only once."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.people.handovers.rules import Handover, check_may_take, check_may_take_back
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, 3, tzinfo=UTC)
OFFER = Handover(1, 1, 2, 10, "Анна", 20, "Игорь", None, None)


@pytest.mark.parametrize(
    ("check", "own", "foreign"), [(check_may_take, 20, 10), (check_may_take_back, 10, 20)]
)
def test_each_answers_for_themselves(check, own, foreign):
    check(OFFER, own)
    with pytest.raises(Refusal, match="handover-not-yours"):
        check(OFFER, foreign)
    with pytest.raises(Refusal, match="handover-over"):
        check(replace(OFFER, settled_at=NOW), own)
