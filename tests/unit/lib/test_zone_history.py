"""A moment is read in the zone that was in force at that moment."""

from __future__ import annotations

import pickle
from copy import deepcopy
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.lib.zone_history import EarlierZone, build_zone, zone_at

NOVOSIBIRSK, MOSCOW, BERLIN = "Asia/Novosibirsk", "Europe/Moscow", "Europe/Berlin"


def utc(text: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=UTC)


ZONE = build_zone(
    BERLIN,
    (
        EarlierZone(ZoneInfo(NOVOSIBIRSK), utc("2026-01-01"), utc("2026-03-02 07:00")),
        EarlierZone(ZoneInfo(MOSCOW), utc("2025-06-01"), utc("2026-05-04 07:00")),
    ),
)


@pytest.mark.parametrize(
    ("instant", "on_the_clock", "key"),
    [
        ("2026-02-09 03:00", "2026-02-09 10:00", NOVOSIBIRSK),
        ("2026-01-08 23:30", "2026-01-09 06:30", NOVOSIBIRSK),
        ("2026-03-02 07:00", "2026-03-02 10:00", MOSCOW),
        ("2025-07-01 07:00", "2025-07-01 10:00", MOSCOW),  # entered while Moscow time was in force
        ("2024-07-01 08:00", "2024-07-01 10:00", BERLIN),  # entered since
        ("2026-05-04 07:00", "2026-05-04 09:00", BERLIN),
        ("2026-12-01 09:00", "2026-12-01 10:00", BERLIN),
    ],
)
def test_a_moment_is_shown_in_the_zone_of_its_time(instant: str, on_the_clock: str, key: str):
    local = utc(instant).astimezone(ZONE)
    assert f"{local:%F %H:%M}" == on_the_clock
    assert local.timestamp() == utc(instant).timestamp()
    assert zone_at(ZONE, local) is ZoneInfo(key)


@pytest.mark.parametrize(
    "typed", ["2026-02-09 11:00", "2026-04-01 11:00", "2024-07-01 11:00", "2026-12-01 11:00"]
)
def test_a_typed_time_reads_as_it_was_typed(typed: str):
    at = datetime.fromisoformat(typed).replace(tzinfo=ZONE)
    for copy in (at, deepcopy(at), pickle.loads(pickle.dumps(at))):
        assert f"{copy.astimezone(UTC).astimezone(ZONE):%F %H:%M}" == typed


def test_an_hour_that_the_change_repeats_is_the_coming_one():
    assert datetime(2026, 5, 4, 9, 30, tzinfo=ZONE).astimezone(UTC) == utc("2026-05-04 07:30")


def test_a_summer_hour_that_the_present_zone_repeats_keeps_its_moment():
    second = utc("2026-10-25 01:30")
    assert second.astimezone(ZONE).astimezone(UTC) == second
