"""When an announcement may be stopped, and when it is stopped automatically."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.announcements.composing.rules import Importance, Reach
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import (
    DeliveryProgress,
    Rejections,
    check_may_be_scheduled,
    check_may_be_sent,
    check_may_be_stopped,
    delivery_delay,
    estimate_finish_time,
    should_stop_after_rejections,
)
from bot.refusal import Refusal
from tests.support.samples import announcements
from tests.support.samples.announcements import COMPOSED, NOON, PLANNED, SENT
from tests.support.samples.announcements import SENT as GOING

STOPPED = replace(GOING, stopped_at=NOON)
WITHDRAWN = replace(GOING, state=AnnouncementState.WITHDRAWN, withdrawn_at=NOON)
WAITS = DeliveryProgress(people=3, sent=1, waiting=2)
DONE = DeliveryProgress(people=3, sent=3)

SOMEBODY = Reach(people=1, organisations=1, unreachable=2)


def test_what_goes_on_may_be_stopped():
    check_may_be_stopped(GOING, WAITS)


@pytest.mark.parametrize(
    ("announcement", "progress", "key"),
    [
        (STOPPED, WAITS, "stopped-before"),
        (WITHDRAWN, WAITS, "nothing-waits"),
        (GOING, DONE, "nothing-waits"),
    ],
)
def test_nothing_else_may_be_stopped(
    announcement: Announcement, progress: DeliveryProgress, key: str
):
    with pytest.raises(Refusal) as refused:
        check_may_be_stopped(announcement, progress)
    assert refused.value.key.endswith(key)


def test_three_refusals_are_a_poison_of_what_goes_on():
    assert should_stop_after_rejections(GOING, Rejections(3))
    assert not should_stop_after_rejections(GOING, Rejections(2))
    for announcement in (STOPPED, WITHDRAWN):
        assert not should_stop_after_rejections(announcement, Rejections(3))


@pytest.mark.parametrize("announcement", [COMPOSED, PLANNED])
def test_what_was_looked_at_is_sent(announcement: Announcement):
    check_may_be_sent(announcement, SOMEBODY, version=3)


@pytest.mark.parametrize(
    ("announcement", "reach", "version", "key"),
    [
        (SENT, SOMEBODY, 3, "already-sent"),
        (announcements.WITHDRAWN, SOMEBODY, 3, "already-sent"),
        (replace(COMPOSED, audience=None), SOMEBODY, 3, "no-audience"),
        (COMPOSED, SOMEBODY, 2, "changed"),
        (COMPOSED, Reach(people=0, organisations=0, unreachable=2), 3, "nobody"),
        (COMPOSED, Reach(people=0, organisations=0), 3, "nobody"),
    ],
)
def test_what_was_sent_changed_or_reaches_nobody_is_not_sent(
    announcement: Announcement, reach: Reach, version: int, key: str
):
    with pytest.raises(Refusal, match=key):
        check_may_be_sent(announcement, reach, version=version)


def test_a_time_is_given_to_what_has_an_audience_and_was_not_sent():
    check_may_be_scheduled(COMPOSED)
    check_may_be_scheduled(PLANNED)
    with pytest.raises(Refusal, match="no-audience"):
        check_may_be_scheduled(replace(COMPOSED, audience=None))


@pytest.mark.parametrize(
    ("due", "now", "hours"),
    [
        ((2, 14), (2, 19), 5),  # both while people may be disturbed
        ((2, 18), (2, 21), 15),  # it would have gone that day, now it waits for the morning
        ((2, 21), (3, 2), 0),  # either way it waits for the same morning
        ((6, 21), (9, 11), 2),  # from Friday evening to Monday
    ],
)
def test_it_is_late_by_what_people_notice(due: tuple[int, int], now: tuple[int, int], hours: int):
    planned = replace(PLANNED, due_at=datetime(2026, 3, *due, tzinfo=UTC))
    assert delivery_delay(planned, datetime(2026, 3, *now, tzinfo=UTC), UTC) == timedelta(
        hours=hours
    )


def test_what_is_urgent_waits_for_no_morning():
    planned = replace(
        PLANNED, due_at=datetime(2026, 3, 2, 18, tzinfo=UTC), importance=Importance.URGENT
    )
    assert delivery_delay(planned, datetime(2026, 3, 2, 21, tzinfo=UTC), UTC) == timedelta(hours=3)


def test_what_did_not_arrive_for_another_reason_is_the_rest():
    progress = DeliveryProgress(
        10, sent=4, waiting=1, blocked=1, never_started=1, cancelled=1, maybe_duplicated=3
    )
    assert progress.failed == 2


@pytest.mark.parametrize(
    ("waiting", "percent"), [(300, 0), (298, 0), (297, 1), (150, 50), (1, 99), (0, 100)]
)
def test_a_hundred_per_cent_is_reached_at_the_very_end_only(waiting: int, percent: int):
    assert DeliveryProgress(300, waiting=waiting).percent == percent


def test_a_campaign_for_nobody_is_done():
    assert DeliveryProgress(0).percent == 100


@pytest.mark.parametrize(
    ("running", "lately", "waiting", "minutes"),
    [
        (timedelta(hours=1), 600, 1200, 2),
        (timedelta(hours=1), 600, 1201, 3),
        (timedelta(seconds=10), 100, 1200, 2),
        (timedelta(0), 5, 1, 1),
    ],
)
def test_the_end_follows_from_the_pace_of_the_last_minute(
    running: timedelta, lately: int, waiting: int, minutes: int
):
    progress = DeliveryProgress(5000, waiting=waiting, recently_finished=lately)
    end = estimate_finish_time(progress, started_at=NOON - running, now=NOON)
    assert end == NOON + timedelta(minutes=minutes)


def test_without_a_pace_nobody_knows_the_end():
    assert estimate_finish_time(DeliveryProgress(9, waiting=9), started_at=NOON, now=NOON) is None
    assert (
        estimate_finish_time(DeliveryProgress(9, recently_finished=9), started_at=NOON, now=NOON)
        is None
    )
