"""A short run of the simulation. The long one is in tests/system."""

from __future__ import annotations

import pytest

from tests.support.simulation.machine import simulate


@pytest.mark.sqlite_only
def test_rules_hold_whatever_people_do():
    counters = simulate(700)
    assert any(name.startswith("final: ") for name in counters), counters
    assert counters["final by-elections"], counters
    assert counters["typed: final"], counters
    assert counters["swapped names"], counters
