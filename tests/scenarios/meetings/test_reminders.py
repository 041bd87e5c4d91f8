"""Reminders of a meeting: to whom, when, never in quiet hours, once after a night without power."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meetings import (
    CERAMICS,
    LINK,
    OBSERVER,
    PEOPLE,
    PLACE,
    call,
    change,
    gather,
    run,
    texts,
)
from tests.support.world import World

EVE = datetime(2026, 3, 18, 3, tzinfo=UTC)
TWO_HOURS = datetime(2026, 3, 19, 6, tzinfo=UTC)


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting on Thursday, 19 March at 15:00; the first comes, the second is silent."""
    await gather(world)
    await call(world, starts="19.03.2026 15:00", reply_by="16.03.2026 18:00")
    await world.presses(users.APPLICANT, "Буду очно")
    return world


async def _at(world: World, moment: datetime) -> None:
    world.clock.moment = moment
    await world.settle()


def _reminders(world: World, person: int) -> list[str]:
    return [text for text in texts(world, person) if text.startswith("Напоминаем")]


async def test_the_silent_are_reminded_five_days_before_and_those_who_come_twice(
    cluster: World,
) -> None:
    await _at(cluster, datetime(2026, 3, 14, 7, 59, tzinfo=UTC))
    assert not _reminders(cluster, PEOPLE[CERAMICS])
    # five days before is a Saturday: it waits for Monday, 09:00
    await _at(cluster, datetime(2026, 3, 16, 2, tzinfo=UTC))
    (to_reply,) = _reminders(cluster, PEOPLE[CERAMICS])
    assert "ответ нужен до 16 марта 2026" in to_reply
    assert "Ещё не ответили: ООО «Приобская биокерамика»" in to_reply
    assert len(_reminders(cluster, PEOPLE[OBSERVER])) == 1
    assert not _reminders(cluster, users.APPLICANT)

    await cluster.presses(PEOPLE[CERAMICS], "Не смогу")
    await _at(cluster, EVE)
    assert len(_reminders(cluster, users.APPLICANT)) == 1
    await _at(cluster, TWO_HOURS)
    assert len(_reminders(cluster, users.APPLICANT)) == 2
    assert "19 марта 2026 г., четверг, 15:00 (НСК)" in _reminders(cluster, users.APPLICANT)[1]
    assert _reminders(cluster, PEOPLE[CERAMICS]) == [to_reply], "no other came"


async def test_after_a_day_of_silence_one_reminder_goes_not_two(cluster: World) -> None:
    again = await cluster.restart()
    await _at(again, TWO_HOURS)
    assert len(_reminders(again, users.APPLICANT)) == 1
    await _at(again, TWO_HOURS)
    assert len(_reminders(again, users.APPLICANT)) == 1
    assert not _reminders(again, PEOPLE[CERAMICS])  # the deadline for replies is over
    await again.app.close()


async def test_a_reminder_that_is_late_in_the_night_waits_for_the_morning(cluster: World) -> None:
    await _at(cluster, datetime(2026, 3, 18, 16, tzinfo=UTC))  # 23:00
    assert not _reminders(cluster, users.APPLICANT)
    await _at(cluster, datetime(2026, 3, 19, 2, tzinfo=UTC))
    assert len(_reminders(cluster, users.APPLICANT)) == 1


async def test_once_the_meeting_has_begun_nobody_is_reminded(cluster: World) -> None:
    await _at(cluster, datetime(2026, 3, 19, 8, tzinfo=UTC))
    assert not _reminders(cluster, users.APPLICANT)


async def test_reminders_move_with_the_meeting(cluster: World) -> None:
    await change(cluster, "Начало", "26.03.2026 15:00")
    await cluster.presses(users.APPLICANT, "Буду онлайн")
    await _at(cluster, TWO_HOURS)
    assert not [t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]
    await _at(cluster, datetime(2026, 3, 25, 3, tzinfo=UTC))
    assert len([t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]) == 1


async def test_what_a_night_without_power_kept_back_comes_in_the_morning_as_one(
    cluster: World,
) -> None:
    await change(cluster, "Начало", "19.03.2026 09:30")
    await cluster.presses(users.APPLICANT, "Буду очно")
    await _at(cluster, datetime(2026, 3, 18, 15, tzinfo=UTC))  # 22:00: both are late by now
    assert not [t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]
    await _at(cluster, datetime(2026, 3, 19, 2, tzinfo=UTC))
    assert len([t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]) == 1


async def test_an_hour_before_people_get_the_place_or_the_link(cluster: World) -> None:
    await cluster.presses(PEOPLE[CERAMICS], "Буду онлайн")
    await _at(cluster, TWO_HOURS)
    await _at(cluster, datetime(2026, 3, 19, 7, tzinfo=UTC))
    there, online = cluster.screen(users.APPLICANT), cluster.screen(PEOPLE[CERAMICS])
    assert "четверг, 15:00 (НСК)\nМесто: " + PLACE in there
    assert LINK not in there
    assert "четверг, 15:00 (НСК)\nСсылка: " + LINK in online
    assert PLACE not in online
    assert len(_reminders(cluster, users.APPLICANT)) == 2, "two hours and one hour before"


async def test_an_organiser_chooses_when_people_are_reminded(cluster: World) -> None:
    await run(cluster)
    shown = await cluster.presses(users.ORGANISER, "Напоминания")
    assert "— за час: 19 марта 2026 г., четверг, 14:00" in shown
    assert "— за неделю: не приходит" in shown
    await cluster.presses(users.ORGANISER, "Отключить: за два часа", "Включить: за неделю")
    await cluster.presses(users.ORGANISER, "Отключить: накануне")
    again = await cluster.restart()
    await _at(again, datetime(2026, 3, 12, 3, tzinfo=UTC))
    assert len(_reminders(again, users.APPLICANT)) == 1
    await _at(again, EVE)
    await _at(again, TWO_HOURS)
    assert len(_reminders(again, users.APPLICANT)) == 1
    await _at(again, datetime(2026, 3, 19, 7, tzinfo=UTC))
    assert len(_reminders(again, users.APPLICANT)) == 2
    await again.app.close()
