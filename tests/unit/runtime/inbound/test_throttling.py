"""The per-user token bucket that throttles incoming actions."""

from __future__ import annotations

import pytest

from bot.runtime.inbound.throttling import Throttle, ThrottleDecision

ANN, BORIS = 1, 2
CHAT, SCREEN = 1, 500
ALLOW, WARN, IGNORE = ThrottleDecision.ALLOW, ThrottleDecision.WARN, ThrottleDecision.IGNORE


class ManualClock:
    def __init__(self) -> None:
        self.seconds = 1000.0

    def __call__(self) -> float:
        return self.seconds


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock()


@pytest.fixture
def throttle(clock: ManualClock) -> Throttle:
    return Throttle(clock)


def send_actions(throttle: Throttle, count: int, user_id: int = ANN) -> list[ThrottleDecision]:
    return [throttle.check_and_charge(user_id, costs_token=True) for _ in range(count)]


def send_form_answers(throttle: Throttle, count: int) -> list[ThrottleDecision]:
    return [throttle.check_and_charge(ANN, costs_token=False) for _ in range(count)]


def test_twenty_actions_pass_then_one_warns_and_the_rest_are_dropped(throttle: Throttle):
    assert send_actions(throttle, 50) == [ALLOW] * 20 + [WARN] + [IGNORE] * 29


def test_one_action_every_three_seconds_always_passes(throttle: Throttle, clock: ManualClock):
    send_actions(throttle, 20)
    for _ in range(100):
        clock.seconds += 3.01
        assert send_actions(throttle, 1) == [ALLOW]


def test_bucket_refills_in_a_minute_and_is_capped(throttle: Throttle, clock: ManualClock):
    for idle_seconds in (60.01, 365 * 86400.0):
        assert send_actions(throttle, 25)[19:22] == [ALLOW, WARN, IGNORE]
        clock.seconds += idle_seconds


def test_half_refilled_bucket_warns_again(throttle: Throttle, clock: ManualClock):
    send_actions(throttle, 30)
    clock.seconds += 36

    assert send_actions(throttle, 14) == [ALLOW] * 12 + [WARN, IGNORE]


def test_continued_flooding_is_warned_only_once(throttle: Throttle, clock: ManualClock):
    send_actions(throttle, 21)
    reactions = []
    for _ in range(60):
        clock.seconds += 1
        reactions += send_actions(throttle, 5)

    assert WARN not in reactions
    assert reactions.count(ALLOW) in {19, 20}


def test_dropped_actions_cost_no_tokens(throttle: Throttle, clock: ManualClock):
    send_actions(throttle, 500)
    clock.seconds += 60.01

    assert send_actions(throttle, 20) == [ALLOW] * 20


def test_form_answers_cost_no_tokens(throttle: Throttle):
    send_form_answers(throttle, 200)

    assert send_actions(throttle, 21) == [ALLOW] * 20 + [WARN]


def test_form_answers_pass_when_the_bucket_is_empty(throttle: Throttle):
    send_actions(throttle, 30)

    assert send_form_answers(throttle, 200) == [ALLOW] * 200


def test_invalid_form_answers_are_eventually_throttled(throttle: Throttle):
    reactions = []
    for _ in range(60):
        reactions += send_form_answers(throttle, 1)
        throttle.charge(ANN)

    assert reactions == [ALLOW] * 40 + [WARN] + [IGNORE] * 19


def test_form_answers_recover_before_other_actions(throttle: Throttle, clock: ManualClock):
    for _ in range(60):
        throttle.charge(ANN)
    assert send_form_answers(throttle, 2) == [WARN, IGNORE]

    clock.seconds += 3.01
    assert send_form_answers(throttle, 1) == [ALLOW]
    assert send_actions(throttle, 1) == [IGNORE]
    clock.seconds += 60.01
    assert send_actions(throttle, 1) == [ALLOW]


def test_each_user_has_a_separate_bucket(throttle: Throttle):
    send_actions(throttle, 50)
    for _ in range(60):
        throttle.charge(ANN)

    assert send_actions(throttle, 21, BORIS) == [ALLOW] * 20 + [WARN]


def test_only_the_first_press_on_a_screen_is_free(throttle: Throttle):
    throttle.grant_free_press(CHAT, SCREEN)

    assert [throttle.use_free_press(CHAT, SCREEN) for _ in range(3)] == [True, False, False]


def test_edited_screen_gets_another_free_press(throttle: Throttle):
    for _ in range(3):
        throttle.grant_free_press(CHAT, SCREEN)
        assert throttle.use_free_press(CHAT, SCREEN)


def test_each_screen_has_its_own_free_press(throttle: Throttle) -> None:
    throttle.grant_free_press(1, 500)
    throttle.grant_free_press(1, 501)
    assert throttle.use_free_press(1, 500)
    assert not throttle.use_free_press(1, 500)
    assert throttle.use_free_press(1, 501)
    throttle.grant_free_press(1, 501)
    assert throttle.use_free_press(1, 501)


def test_unknown_screen_has_no_free_press(throttle: Throttle):
    assert not throttle.use_free_press(CHAT, SCREEN)
    assert not throttle.use_free_press(CHAT, None)


def test_number_of_tracked_users_is_bounded(throttle: Throttle):
    for stranger in range(20_000):
        throttle.check_and_charge(stranger, costs_token=True)
        throttle.grant_free_press(stranger, SCREEN)

    assert len(throttle._buckets._refilled_at) == len(throttle._unpressed) == 10_000


def test_active_flooder_is_not_evicted_by_other_users(throttle: Throttle):
    send_actions(throttle, 21)
    for stranger in range(1000, 21_000):
        throttle.check_and_charge(stranger, costs_token=True)
        if stranger % 5000 == 0:
            assert send_actions(throttle, 1) == [IGNORE]
