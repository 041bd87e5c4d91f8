"""A forward counts from its own day in every form, and what has passed since is asked about."""

from __future__ import annotations

import pytest

from tests.support.labels import has_text, ru
from tests.support.steps.meetings import call_meeting, open_meeting
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

TWO_DAYS_SECONDS = 2 * 24 * 60 * 60
VOTE = ru("typed-to-vote")
DATE_POLL = ru("ballot-kind-date_poll")


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


async def forward(world: World, text: str, age_seconds: int = TWO_DAYS_SECONDS) -> str:
    """Forward, on Monday 2 March, what the chair wrote: by default on Saturday 28 February."""
    world.telegram.say_forwarded(ORGANISER, text, "Председатель", age_seconds)
    await world.settle()
    return world.screen(ORGANISER)


async def start_move(world: World) -> None:
    await call_meeting(world, title="Совет")
    await open_meeting(world, ORGANISER, ru("record-move", type="meeting"), title="Совет")


async def test_the_dates_of_a_poll(cluster: World):
    await forward(cluster, "Когда проведём совет?\nчерез 10 дней\nчерез 2 недели")
    review = await cluster.presses(ORGANISER, VOTE, DATE_POLL)
    assert "10 марта" in review
    assert "14 марта" in review


async def test_a_list_of_milestones(cluster: World):
    await forward(cluster, "Смета — через 10 дней\nОтчёт — через 2 недели")
    await cluster.presses(ORGANISER, ru("typed-to-roadmap"), ru("form-send-action_item"))
    rows = await cluster.rows("SELECT text, due FROM action_items ORDER BY id")
    assert rows == [("Смета", "2026-03-10"), ("Отчёт", "2026-03-14")]


async def test_an_answer_to_one_question(cluster: World):
    await start_move(cluster)
    assert "10 марта" in await forward(cluster, "через 10 дней в 11:00")


@pytest.mark.parametrize("text", ["Переносим на завтра", "завтра в 11:00"])
async def test_a_move_to_a_day_that_has_passed_is_asked_about(cluster: World, text: str):
    await start_move(cluster)
    assert has_text(await forward(cluster, text), "date-day-passed", date=..., offer="none")
    assert ru("record-save") not in cluster.labels(ORGANISER)


async def test_a_deadline_that_has_passed_is_asked_about(cluster: World):
    await forward(cluster, "Когда проведём совет? 17 или 18 марта. Ответьте до завтра")
    question = await cluster.presses(ORGANISER, VOTE, DATE_POLL)
    assert has_text(question, "date-day-passed", date=..., offer="none")


async def test_a_long_move_that_names_other_dates_is_read(cluster: World):
    await start_move(cluster)
    text = (
        "Собрание, назначенное на 16 марта, переносится на 26 марта в 15:00, с повесткой, "
        "которую мы разослали 2 марта, просим всех подтвердить участие"
    )
    assert "26 марта, 15:00" in await cluster.says(ORGANISER, text)


async def test_a_long_move_that_is_unclear_is_quoted(cluster: World):
    await start_move(cluster)
    text = (
        "Собрание, назначенное на 16 марта, переносится на 26 марта в 15:00 или, "
        "если не получится договориться о зале, на 27 марта"
    )
    assert has_text(await cluster.says(ORGANISER, text), "form-doubt", words=...)


async def test_hours_count_from_when_it_was_written(cluster: World):
    await start_move(cluster)
    assert "2 марта, 11:0" in await forward(cluster, "через 2 часа", age_seconds=3600)


async def test_hours_that_have_passed_since_are_asked_about(cluster: World):
    await start_move(cluster)
    question = await forward(cluster, "через 2 часа", age_seconds=3 * 3600)
    assert has_text(question, "date-passed", at=..., offer="none")
    assert ru("record-save") not in cluster.labels(ORGANISER)
