"""Which item of which meeting a ballot opens at, and a run-off that follows."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.application_form import kept
from tests.support.steps.meeting_ballots import begin, finish, hold, prepare, put, vote
from tests.support.steps.meetings import (
    CERAMICS,
    MAKER,
    PEOPLE,
    TITLE,
    approve,
    call,
    gather,
    open_minutes,
    run,
)
from tests.support.steps.people import accepted
from tests.support.world import World

THIRD = 2004
ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Three voters and an observer are invited to a meeting."""
    await gather(world)
    world.telegram.add_person("Третий", person_id=THIRD)
    await accepted(world, users.participant(4), person=THIRD)
    await call(world)
    return world


async def test_a_ballot_is_prepared_for_an_item_and_read_back(cluster: World) -> None:
    asked = await begin(cluster)
    assert "По какому вопросу повестки?" in asked
    assert "16 марта 2026 г., понедельник, 10:00 (НСК)" in asked
    items = ["1. Открытие собрания", "2. О создании кластера", "3. Разное"]
    assert cluster.labels(users.ORGANISER)[:3] == items
    assert "Когда открыть?" in await cluster.presses(users.ORGANISER, "Назад")
    await cluster.presses(users.ORGANISER, "На собрании", "3. Разное")
    assert "число минут от 1 до 60" in await cluster.says(users.ORGANISER, "два часа")
    shown = await cluster.says(users.ORGANISER, "15 минут")
    assert "Вопрос 3 повестки собрания" in shown
    assert f"Откроется на собрании «{TITLE}»" in shown
    assert "3. Разное" in shown
    assert "Голосовать можно 15 минут после открытия" in shown
    assert "организаций, отмеченных на собрании" in shown
    assert "Открыть сейчас" not in cluster.labels(users.ORGANISER)
    again = await cluster.presses(users.ORGANISER, "Изменить")
    place = "на собрании 16 марта 2026 г., понедельник, 10:00 (НСК), вопрос 3 повестки"
    assert f"Открытие: {place}" in again
    assert "Продлится: 15 мин после открытия" in again
    await cluster.presses(users.ORGANISER, "Открытие", "Сразу")
    assert "Когда закрыть?" in cluster.screen(users.ORGANISER)


async def test_of_several_meetings_one_is_chosen_first(cluster: World) -> None:
    await call(cluster, starts="20.03.2026 10:00", reply_by="18.03.2026 18:00")
    assert "На каком собрании?" in await begin(cluster)
    await cluster.presses(users.ORGANISER, "20 марта 2026 г., пятница, 10:00 (НСК)")
    assert "20 марта" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "1. Открытие собрания")
    await cluster.says(users.SECOND_ORGANISER, "/meetings")
    await cluster.presses(users.SECOND_ORGANISER, "20 марта 2026 г.", "Вести собрание")
    await cluster.presses(users.SECOND_ORGANISER, "Изменить", "Начало")
    await cluster.says(users.SECOND_ORGANISER, "20.03.2026 11:00")
    await cluster.presses(users.SECOND_ORGANISER, "Изменить собрание")
    await cluster.presses(users.ORGANISER, "Закроет организатор")
    shown = kept(cluster, users.ORGANISER)
    assert "это собрание изменили" in shown
    assert "20 марта 2026 г., пятница, 10:00 (НСК), вопрос 1" in shown, "the answers are kept"


async def test_an_english_speaker_reads_it_in_english(cluster: World) -> None:
    await cluster.says(TWO, "/language")
    await cluster.presses(TWO, "English")
    await prepare(cluster)
    await hold(cluster, ONE)
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Открыть голосование 2", "Всё равно открыть")
    assert "is open" in cluster.screen(TWO)
    assert "Item 2 on the meeting’s agenda" in cluster.screen(TWO)
    await vote(cluster, ONE, "За")
    await finish(cluster)
    assert "has closed: no quorum" in cluster.screen(TWO)
    assert "1 of 3 took part, but the quorum is 2" in cluster.screen(TWO)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await approve(cluster)
    assert "Minutes No. 1 are approved" in cluster.screen(TWO)
    minutes = await cluster.presses(TWO, "Minutes")
    assert "Votes: “for” — 1, “against” — 0, “abstained” — 0. There was no quorum" in minutes


async def test_a_run_off_is_held_after_the_meeting_and_leaves_its_minutes_alone(
    cluster: World,
) -> None:
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Новое голосование")
    form = ("Организационно-правовая форма", "Большинство", "На собрании", "2. О создании кластера")
    await cluster.says(users.ORGANISER, *form[:3])
    await cluster.presses(users.ORGANISER, form[3], "Закроет организатор")
    await hold(cluster, ONE, TWO, THIRD)
    await put(cluster, title=form[0])
    for person, choice in ((ONE, "Ассоциация"), (TWO, "АНО"), (THIRD, "Воздержаться")):
        await vote(cluster, person, choice)
    await finish(cluster)
    assert "Второй тур откроется 23 марта 2026 г., понедельник, 09:00" in cluster.screen(ONE)
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    assert "Голосовали: «Ассоциация» — 1, «АНО» — 1, «ООО» — 0," in minutes
    assert "«воздержались» — 1. Решение не принято, будет второй тур." in minutes

    cluster.clock.tick(days=7)
    await cluster.settle()
    await vote(cluster, ONE, "Ассоциация")
    await vote(cluster, TWO, "Ассоциация")
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "Участвовало 2 из 3" in cluster.screen(ONE)
    assert await open_minutes(cluster) == minutes
    await cluster.says(ONE, "/ballots")
    assert "Принято на собрании" not in await cluster.presses(ONE, "Решения")


async def test_a_meeting_that_is_called_off_meanwhile_is_not_chosen(cluster: World) -> None:
    await begin(cluster)
    await cluster.presses(users.ORGANISER, "3. Разное")
    await cluster.says(users.SECOND_ORGANISER, "/meetings")
    await cluster.presses(users.SECOND_ORGANISER, TITLE, "Вести собрание", "Отменить собрание")
    await cluster.says(users.SECOND_ORGANISER, "Зал закрыт")
    await cluster.presses(users.SECOND_ORGANISER, "Отменить собрание")
    await cluster.presses(users.ORGANISER, "5 минут")
    assert "завершено или отменено" in kept(cluster, users.ORGANISER)
    await cluster.presses(users.ORGANISER, "Открытие", "Сразу", "Закроет организатор")
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert "Открыто голосование № 1" in cluster.screen(ONE)
