"""Sending, scheduling and stopping announcements, and progress estimates."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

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
from bot.work_calendar import WorkCalendar
from tests.support.samples import announcements
from tests.support.samples.announcements import COMPOSED, NOON, SCHEDULED, SENT
from tests.support.samples.announcements import SENT as RUNNING

STOPPED = replace(RUNNING, stopped_at=NOON)
WITHDRAWN = replace(RUNNING, state=AnnouncementState.WITHDRAWN, withdrawn_at=NOON)
IN_PROGRESS = DeliveryProgress(people=3, sent=1, waiting=2)
DONE = DeliveryProgress(people=3, sent=3)

ONE_RECIPIENT = Reach(people=1, organisations=1, unreachable=2)


def test_broadcast_in_progress_can_be_stopped():
    check_may_be_stopped(RUNNING, IN_PROGRESS)


@pytest.mark.parametrize(
    ("announcement", "progress", "key"),
    [
        (STOPPED, IN_PROGRESS, "stopped-before"),
        (WITHDRAWN, IN_PROGRESS, "stop-nothing-pending"),
        (RUNNING, DONE, "stop-nothing-pending"),
    ],
)
def test_stopped_withdrawn_or_finished_broadcast_cannot_be_stopped(
    announcement: Announcement, progress: DeliveryProgress, key: str
):
    with pytest.raises(Refusal) as exc_info:
        check_may_be_stopped(announcement, progress)
    assert exc_info.value.key.endswith(key)


def test_three_rejections_stop_a_running_broadcast():
    assert should_stop_after_rejections(RUNNING, Rejections(3))
    assert not should_stop_after_rejections(RUNNING, Rejections(2))
    for announcement in (STOPPED, WITHDRAWN):
        assert not should_stop_after_rejections(announcement, Rejections(3))


@pytest.mark.parametrize("announcement", [COMPOSED, SCHEDULED])
def test_previewed_version_can_be_sent(announcement: Announcement):
    check_may_be_sent(announcement, ONE_RECIPIENT, version=3)


@pytest.mark.parametrize(
    ("announcement", "reach", "version", "key"),
    [
        (SENT, ONE_RECIPIENT, 3, "already-sent"),
        (announcements.WITHDRAWN, ONE_RECIPIENT, 3, "already-sent"),
        (replace(COMPOSED, audience=None), ONE_RECIPIENT, 3, "no-audience"),
        (COMPOSED, ONE_RECIPIENT, 2, "changed"),
        (COMPOSED, Reach(people=0, organisations=0, unreachable=2), 3, "nobody"),
        (COMPOSED, Reach(people=0, organisations=0), 3, "nobody"),
    ],
)
def test_sending_is_refused_if_sent_changed_or_without_recipients(
    announcement: Announcement, reach: Reach, version: int, key: str
):
    with pytest.raises(Refusal, match=key):
        check_may_be_sent(announcement, reach, version=version)


def test_scheduling_requires_an_audience():
    check_may_be_scheduled(COMPOSED)
    check_may_be_scheduled(SCHEDULED)
    with pytest.raises(Refusal, match="no-audience"):
        check_may_be_scheduled(replace(COMPOSED, audience=None))


@pytest.mark.parametrize(
    ("due", "now", "hours"),
    [
        ((2, 14), (2, 19), 5),  # both outside quiet hours
        ((2, 18), (2, 21), 15),  # due before quiet hours, now delayed until the morning
        ((2, 21), (3, 2), 0),  # both in the same quiet period
        ((13, 21), (16, 11), 2),  # from Friday evening to Monday
    ],
)
def test_delay_takes_quiet_hours_into_account(
    due: tuple[int, int], now: tuple[int, int], hours: int
):
    scheduled = replace(SCHEDULED, due_at=datetime(2026, 3, *due, tzinfo=UTC))
    assert delivery_delay(
        scheduled, datetime(2026, 3, *now, tzinfo=UTC), WorkCalendar("RU", ZoneInfo("UTC"))
    ) == timedelta(hours=hours)


def test_delay_of_an_urgent_announcement_ignores_quiet_hours():
    scheduled = replace(
        SCHEDULED, due_at=datetime(2026, 3, 2, 18, tzinfo=UTC), importance=Importance.URGENT
    )
    assert delivery_delay(
        scheduled, datetime(2026, 3, 2, 21, tzinfo=UTC), WorkCalendar("RU", ZoneInfo("UTC"))
    ) == timedelta(hours=3)


def test_deliveries_in_no_other_category_count_as_failed():
    progress = DeliveryProgress(
        10, sent=4, waiting=1, blocked=1, never_started=1, cancelled=1, maybe_duplicated=3
    )
    assert progress.failed == 2


@pytest.mark.parametrize(
    ("waiting", "percent"), [(300, 0), (298, 0), (297, 1), (150, 50), (1, 99), (0, 100)]
)
def test_progress_percentage_is_rounded_down(waiting: int, percent: int):
    assert DeliveryProgress(300, waiting=waiting).percent == percent


def test_broadcast_without_recipients_is_complete():
    assert DeliveryProgress(0).percent == 100


@pytest.mark.parametrize(
    ("elapsed", "recently_sent", "waiting", "minutes"),
    [
        (timedelta(hours=1), 600, 1200, 2),
        (timedelta(hours=1), 600, 1201, 3),
        (timedelta(seconds=10), 100, 1200, 2),
        (timedelta(0), 5, 1, 1),
    ],
)
def test_end_is_estimated_from_the_rate_of_the_last_minute(
    elapsed: timedelta, recently_sent: int, waiting: int, minutes: int
):
    progress = DeliveryProgress(5000, waiting=waiting, recently_finished=recently_sent)
    end = estimate_finish_time(progress, started_at=NOON - elapsed, now=NOON)
    assert end == NOON + timedelta(minutes=minutes)


def test_no_estimate_without_recent_or_pending_deliveries():
    assert estimate_finish_time(DeliveryProgress(9, waiting=9), started_at=NOON, now=NOON) is None
    assert (
        estimate_finish_time(DeliveryProgress(9, recently_finished=9), started_at=NOON, now=NOON)
        is None
    )
