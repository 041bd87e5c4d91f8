"""A meeting that nobody opened on its day: organisers hear of it in time, and nothing is lost."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meetings import CERAMICS, PEOPLE, TITLE, call, card, gather, run, texts
from tests.support.world import World

EVE = datetime(2026, 3, 13, 3, tzinfo=UTC)  # the Friday before the Monday of the meeting, 10:00
MORNING = datetime(2026, 3, 16, 2, tzinfo=UTC)
BEGINNING = datetime(2026, 3, 16, 3, tzinfo=UTC)
NEXT_MORNING = datetime(2026, 3, 17, 2, tzinfo=UTC)
LATER = datetime(2026, 3, 19, 5, tzinfo=UTC)


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Two participants have promised to come on Monday, 16 March at 10:00."""
    await gather(world)
    await call(world)
    for person in (users.APPLICANT, PEOPLE[CERAMICS]):
        await world.presses(person, "Буду очно")
    return world


async def _at(world: World, moment: datetime, person: int = users.SECOND_ORGANISER) -> str:
    world.clock.moment = moment
    await world.settle()
    return world.screen(person)


async def test_organisers_are_reminded_before_that_morning_and_at_the_beginning(
    cluster: World,
) -> None:
    assert "В этот день откройте регистрацию" in await _at(cluster, EVE)
    assert "Сегодня собрание" in await _at(cluster, MORNING)
    assert "регистрация не открыта" in await _at(cluster, BEGINNING)
    await cluster.presses(users.SECOND_ORGANISER, "Открыть регистрацию")
    assert "Регистрация на собрание открыта" in cluster.screen(users.APPLICANT)
    told = len(texts(cluster, users.SECOND_ORGANISER))
    await _at(cluster, NEXT_MORNING)
    assert len(texts(cluster, users.SECOND_ORGANISER)) == told, "an open one needs no reminder"


async def test_who_was_there_is_entered_days_later_and_the_minutes_say_so(cluster: World) -> None:
    assert "прошло без регистрации" in await _at(cluster, NEXT_MORNING)
    await _at(cluster, LATER)
    assert "внести, кто был на собрании" in await cluster.says(users.ORGANISER, "/desk")
    told = len(texts(cluster, users.APPLICANT))
    await run(cluster)
    assert "Кто был на собрании" in await cluster.presses(users.ORGANISER, "Внести, кто был")
    assert len(texts(cluster, users.APPLICANT)) == told, "nobody is asked to come to what is over"
    await card(cluster, users.APPLICANT)
    assert "Я на месте" not in cluster.labels(users.APPLICANT)
    newest = cluster.messages(users.APPLICANT)[-1]["message_id"]
    cluster.telegram.press(users.APPLICANT, newest, "ui:1:1:in_person")
    await cluster.settle()
    assert "участников вносят организаторы" in cluster.alert(users.APPLICANT)

    again = await cluster.restart()
    await again.presses(users.ORGANISER, "Отметить: ООО «Обь-Имплант»", "Закрыть собрание")
    minutes = await again.presses(users.ORGANISER, "Да, закрыть собрание")
    assert minutes.startswith(f"ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.\n{TITLE}")
    assert "Генеральный директор; очно; устав; внесено после собрания" in minutes
    assert "внесли организаторы после собрания: 19 марта 2026 г." in minutes
    marked = "SELECT COUNT(*) FROM journal WHERE entry LIKE '%afterwards%'"
    assert await again.rows(marked) == [(2,)]
    await again.app.close()


async def test_a_forgotten_meeting_is_entered_within_thirty_days(cluster: World) -> None:
    await _at(cluster, datetime(2026, 4, 16, 5, tzinfo=UTC))
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Внести, кто был")
    assert "в течение 30 дней" in cluster.alert(users.ORGANISER)


async def test_a_meeting_called_before_this_version_is_reminded_of_too(cluster: World) -> None:
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE due_work SET due_at = 1, not_before = 1 WHERE kind = 'meeting: to open'"
    )
    told = len(texts(cluster, users.SECOND_ORGANISER))
    await cluster.settle()
    assert len(texts(cluster, users.SECOND_ORGANISER)) == told
    assert "Сегодня собрание" in await _at(cluster, MORNING)
