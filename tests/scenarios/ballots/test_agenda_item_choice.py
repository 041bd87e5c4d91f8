"""Choosing the meeting and agenda item for a ballot, and a run-off after the meeting."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.application_form import chat_transcript
from tests.support.steps.meeting_ballots import (
    THIRD_VOTER,
    close_voting,
    draft_motion,
    go_to_item,
    invite_three_voters,
    open_check_in,
    put_to_vote,
    start_motion_form,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    REPRESENTATIVES,
    TITLE,
    approve_minutes,
    open_minutes,
    schedule_meeting,
)
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
async def cluster(world: World) -> World:
    """Three voters and an observer are invited to a meeting."""
    await invite_three_voters(world)
    return world


async def test_ballot_prepared_for_agenda_item_shows_item_and_duration(cluster: World) -> None:
    prompt = await start_motion_form(cluster)
    assert "По какому вопросу повестки?" in prompt
    assert "16 марта 2026 г., понедельник, 10:00 (НСК)" in prompt
    items = ["1. Открытие собрания", "2. О создании кластера", "3. Разное"]
    assert cluster.labels(users.ORGANISER)[:3] == items
    assert "Когда открыть?" in await cluster.presses(users.ORGANISER, "Назад")
    await cluster.presses(users.ORGANISER, "На собрании", "3. Разное")
    assert "число минут от 1 до 60" in await cluster.says(users.ORGANISER, "два часа")
    screen_text = await cluster.says(users.ORGANISER, "15 минут", "Поимённо")
    assert "Вопрос 3 повестки собрания" in screen_text
    assert f"Собрание: {TITLE}" in screen_text
    assert "Вопрос повестки: Разное" in screen_text
    assert "Голосовать можно 15 минут после открытия" in screen_text
    assert "организаций, отмеченных на собрании" in screen_text
    assert "Открыть сейчас" not in cluster.labels(users.ORGANISER)
    review = await cluster.presses(users.ORGANISER, "Изменить")
    place = "на собрании 16 марта 2026 г., понедельник, 10:00 (НСК), вопрос 3 повестки"
    assert f"Открытие: {place}" in review
    assert "Продлится: 15 мин после открытия" in review
    await cluster.presses(users.ORGANISER, "Открытие", "Сразу")
    assert "Когда закрыть?" in cluster.screen(users.ORGANISER)


async def test_meeting_is_chosen_first_and_its_later_change_is_reported(cluster: World) -> None:
    await schedule_meeting(cluster, starts="20.03.2026 10:00", reply_by="18.03.2026 18:00")
    assert "На каком собрании?" in await start_motion_form(cluster)
    await cluster.presses(users.ORGANISER, "20 марта 2026 г., пятница, 10:00 (НСК)")
    assert "20 марта" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "1. Открытие собрания")
    await cluster.says(users.SECOND_ORGANISER, "/meetings")
    await cluster.presses(users.SECOND_ORGANISER, f"2. {TITLE}")
    await cluster.presses(users.SECOND_ORGANISER, "Изменить", "Начало")
    await cluster.says(users.SECOND_ORGANISER, "20.03.2026 11:00")
    await cluster.presses(users.SECOND_ORGANISER, "Изменить собрание")
    await cluster.presses(users.ORGANISER, "Закроет организатор", "Поимённо")
    screen_text = chat_transcript(cluster, users.ORGANISER)
    assert "это собрание изменили" in screen_text
    assert "20 марта 2026 г., пятница, 10:00 (НСК), вопрос 1" in screen_text, "the answers are kept"


async def test_meeting_ballot_in_english(cluster: World) -> None:
    await cluster.says(SECOND_VOTER, "/language")
    await cluster.presses(SECOND_VOTER, "English")
    await draft_motion(cluster)
    await open_check_in(cluster, FIRST_VOTER)
    await go_to_item(cluster)
    await cluster.presses(users.ORGANISER, "Голосовать", "Всё равно открыть")
    assert "is open" in cluster.screen(SECOND_VOTER)
    assert "Item 2 on the meeting’s agenda" in cluster.screen(SECOND_VOTER)
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    await close_voting(cluster)
    assert "has closed: no quorum" in cluster.screen(SECOND_VOTER)
    assert "1 of 3 took part, but the quorum is 2" in cluster.screen(SECOND_VOTER)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await approve_minutes(cluster)
    assert "Minutes No. 1 are approved" in cluster.screen(SECOND_VOTER)
    minutes = await cluster.presses(SECOND_VOTER, "Minutes")
    assert "Votes: “for” — 1, “against” — 0, “abstained” — 0. There was no quorum" in minutes


async def test_run_off_after_the_meeting_does_not_change_its_minutes(
    cluster: World,
) -> None:
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Новое голосование")
    form = ("Организационно-правовая форма", "Большинство", "На собрании", "2. О создании кластера")
    await cluster.says(users.ORGANISER, *form[:3])
    await cluster.presses(users.ORGANISER, form[3], "Закроет организатор", "Поимённо")
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER, THIRD_VOTER)
    await put_to_vote(cluster)
    for person, choice in (
        (FIRST_VOTER, "Ассоциация"),
        (SECOND_VOTER, "АНО"),
        (THIRD_VOTER, "Воздержаться"),
    ):
        await vote_on_motion(cluster, person, choice)
    await close_voting(cluster)
    assert "Второй тур откроется 23 марта 2026 г., понедельник, 09:00" in cluster.screen(
        FIRST_VOTER
    )
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    assert "Голосовали: «Ассоциация» — 1, «АНО» — 1, «ООО» — 0," in minutes
    assert "«воздержались» — 1. Решение не принято, будет второй тур." in minutes

    cluster.clock.tick(days=7)
    await cluster.settle()
    await vote_on_motion(cluster, FIRST_VOTER, "Ассоциация")
    await vote_on_motion(cluster, SECOND_VOTER, "Ассоциация")
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "Участвовало 2 из 3" in cluster.screen(FIRST_VOTER)
    assert await open_minutes(cluster) == minutes
    await cluster.says(FIRST_VOTER, "/ballots")
    assert "Принято на собрании" not in await cluster.presses(FIRST_VOTER, "Решения")


async def test_meeting_cancelled_while_the_form_is_open_is_refused(cluster: World) -> None:
    await start_motion_form(cluster)
    await cluster.presses(users.ORGANISER, "3. Разное")
    await cluster.says(users.SECOND_ORGANISER, "/meetings")
    await cluster.presses(users.SECOND_ORGANISER, TITLE, "Отменить собрание")
    await cluster.says(users.SECOND_ORGANISER, "Зал закрыт")
    await cluster.presses(users.SECOND_ORGANISER, "Отменить собрание")
    await cluster.presses(users.ORGANISER, "5 минут", "Поимённо")
    assert "завершено или отменено" in chat_transcript(cluster, users.ORGANISER)
    await cluster.presses(users.ORGANISER, "Исправить", "Открытие", "Сразу", "Через неделю")
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert "Открыто голосование № 1" in cluster.screen(FIRST_VOTER)
