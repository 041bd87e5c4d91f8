"""No sequence of honest steps and corrections in a hall spoils the record."""

from __future__ import annotations

import pytest

from bot.features.assembly.operations import corrections
from tests.support.simulation.hall import HallSimulation, SpoiltRecordError
from tests.support.simulation.invariants import InvariantError
from tests.support.simulation.machine import simulate

pytestmark = pytest.mark.sqlite_only


def test_record_stays_possible_and_nothing_changes_unseen():
    counters = simulate(200, machine=HallSimulation, shrinks=False)
    assert counters["put_to_vote accepted"], counters


@pytest.mark.nightly
def test_long_run_reaches_later_rounds_and_signatures():
    counters = simulate(2000, machine=HallSimulation, shrinks=False)
    assert counters["later rounds"], counters
    assert any(name.startswith("final: ") for name in counters), counters


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("owner", "guard", "nothing", "finding"),
    [
        (corrections, "_describe_ballots", lambda *_: [], "changed unseen"),
        (corrections._Count, "surplus_papers", 0, "more votes than people"),
        # The model refuses such a correction, so its count may be the first thing to differ.
        (corrections._Count, "due_round", None, "the round|the count is right"),
    ],
)
def test_a_missing_guard_is_found(monkeypatch, owner, guard, nothing, finding):
    monkeypatch.setattr(owner, guard, nothing)
    with pytest.raises((SpoiltRecordError, InvariantError), match=finding):
        simulate(2000, machine=HallSimulation, shrinks=False)
