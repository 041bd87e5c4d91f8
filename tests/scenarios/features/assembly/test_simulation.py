"""A short run of the simulation. The long one is in tests/system."""

from __future__ import annotations

import pytest

from tests.support.simulation.machine import simulate


@pytest.mark.sqlite_only
def test_rules_hold_whatever_people_do():
    """Any change of the rules gives other random runs, so it goes on until it has met the rare."""
    rare = {"final by-elections", "typed: final", "swapped names"}
    counters = +simulate(700)
    while rare - counters.keys() and counters["steps"] < 2000:
        counters += simulate(200, first_seed=counters["steps"])
    assert any(name.startswith("final: ") for name in counters), counters
    assert rare <= counters.keys(), counters
