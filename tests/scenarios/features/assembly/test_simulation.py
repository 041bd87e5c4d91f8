"""Short runs of the simulation. The long one is in tests/system."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

import pytest

from tests.support.simulation.machine import Simulation, simulate

pytestmark = pytest.mark.sqlite_only


class Elections(Simulation):
    """Among all the moves, it takes a thousand steps or more to finish a by-election."""

    steps_per_run = 2

    def _list_moves(self) -> dict[Callable[[], None], int]:
        return {self.hold_elections: 1}


def simulate_until(reached: set[str], steps: int, machine: type[Simulation]) -> Counter[str]:
    """Any change of the rules gives other random runs, so it goes on until it has met the rare."""
    counters: Counter[str] = Counter()
    while reached - counters.keys() and counters["steps"] < 3 * steps:
        counters += simulate(steps, first_seed=counters["steps"], machine=machine)
    return counters


def test_rules_hold_whatever_people_do():
    rare = {"typed: final", "swapped names"}
    counters = simulate_until(rare, 700, Simulation)
    assert any(name.startswith("final: ") for name in counters), counters
    assert rare <= counters.keys(), counters


def test_rules_hold_through_elections_and_by_elections():
    kinds = {"final elections", "final by-elections"}
    counters = simulate_until(kinds, 8, Elections)
    assert kinds <= counters.keys(), counters
