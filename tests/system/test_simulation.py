"""Twenty thousand steps of the simulation, in parts that can run side by side.

They run nightly. Every change gets the short run in tests/scenarios/features/assembly.
"""

from __future__ import annotations

from collections import Counter

import pytest

from tests.support.simulation.machine import simulate
from tests.support.simulation.timing import simulate_timing

pytestmark = pytest.mark.nightly

STEPS = 20_000
PARTS = 4
CARD_STEPS = 600
EXTRA_STEPS = 1500
MAX_EXTRA_RUNS = 4
ACTIONS = (
    *("list_person", "remove_person", "merge_people", "merge_organisations", "save_body"),
    *("call_meeting", "send_absentee_vote", "finish_meeting", "cancel_meeting"),
    *("check_in", "check_in_everybody", "set_presence", "prepare_ballot", "put_to_vote"),
    *("vote", "take_back", "enter_hand", "enter_other_hands", "enter_papers", "close_ballot"),
    *("add_next_round", "reword", "cancel_ballot", "issue", "sign", "upload_scan"),
    *("edit_listing", "appoint", "dismiss", "edit_meeting", "pass_address"),
    *("type_resolution", "reword_resolution", "remove_resolution"),
    *("add_to_counts", "say_decided_before", "correct_typed_hall", "correct_ballot_hall"),
)
MUST_BE_REACHED = (
    *(f"{action} {outcome}" for action in ACTIONS for outcome in ("accepted", "refused")),
    *(f"final: remote, {procedure}, by own votes" for procedure in ("open", "secret")),
    *(f"final: remote, {procedure}, by a signature" for procedure in ("open", "secret")),
    *(f"final: hall, {procedure}, by a signature" for procedure in ("open", "secret", "paper")),
    *(f"final: {kind}, open, by a scan" for kind in ("remote", "hall")),
    *(f"verdict: {verdict}" for verdict in ("adopted", "not_adopted", "no_quorum")),
    "postpone accepted",
    *("restarts", "extended votes", "signed reissues", "finishing steps", "reminders: 2"),
    *("swapped names", "minuted corrections", "struck off during a meeting"),
    *(f"old screen: {kind}" for kind in ("the other hands", "a phoned vote", "an RSVP")),
    *("final elections", "final by-elections", "elections signed out of order"),
    *(
        f"typed: {state}"
        for state in ("final", "corrected", "without a quorum", "after a newcomer")
    ),
    *("typed: before a latecomer", "typed: with a mark added afterwards"),
    "typed: final with a corrected hall",
    *(f"typed: {change}" for change in ("outdated", "reissued", "dropped")),
)


@pytest.mark.timeout(4 * 3600)
@pytest.mark.parametrize("part", range(1, PARTS + 1))
def test_rules_hold_in_a_long_simulation(part: int):
    counters = simulate(STEPS // PARTS, first_seed=part)
    # The rarest states come only two or three times in a part, and any change of the code
    # reshuffles the draws. So a part that has missed one goes on for a while.
    for extra in range(1, MAX_EXTRA_RUNS + 1):
        if all(counters[name] for name in MUST_BE_REACHED):
            break
        counters += simulate(EXTRA_STEPS, first_seed=part + extra * PARTS)
    assert [name for name in MUST_BE_REACHED if not counters[name]] == []


def test_cards_stay_true_while_edits_fail_at_random():
    assert simulate(CARD_STEPS, follows_cards=True)["sign accepted"]


@pytest.mark.parametrize("part", range(1, PARTS + 1))
def test_people_hear_in_time_through_nights_weekends_and_the_new_year(part: int):
    counters = sum((simulate_timing(10 * part + run) for run in range(5)), Counter())
    assert counters.keys() == {"by day", "in quiet hours", "reminders", "moved", "cancelled"}
