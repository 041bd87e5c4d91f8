"""What is unclear in an organiser's message is asked, with the reason (product rule 6)."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path

import pytest

from bot.framework.forms import reading
from bot.framework.forms.services import load_route
from bot.framework.request import Request
from bot.lib.parsing.text import normalise_filled
from tests.support import typed_texts
from tests.support.labels import has_text, ru
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import QUESTION, latest_vote, send_vote
from tests.support.steps.meetings import call_meeting, open_meeting
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = VOTER_BASE + 2
CALL = ru("shortcut-meeting")
MOVE = ru("typed-change-meeting")
OLD_PLACE = "ул. Мира, 2, зал 3"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    await call_meeting(world, title="Совет", place=OLD_PLACE)
    return world


async def start(world: World, text: str, *labels: str) -> str:
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, *labels)


async def move(world: World, text: str) -> str:
    await open_meeting(world, ORGANISER, ru("record-move", type="meeting"), title="Совет")
    return await world.says(ORGANISER, text)


async def save_move(world: World) -> str:
    await world.presses(ORGANISER, ru("record-save"))
    await wait(world, minutes=10)
    return world.screen(MEMBER)


@pytest.mark.parametrize("is_at_question", [True, False])
async def test_a_weekday_that_does_not_fit_is_explained(cluster: World, is_at_question: bool):
    text = "19 марта (пятница) в 11:00"
    if is_at_question:
        await start(cluster, "/menu", CALL)
        answer = await cluster.says(ORGANISER, "Правление", text)
    else:
        answer = await start(cluster, f"Правление {text}", CALL, "Правление")
    assert "Не сходится: «пятница» и 19 марта (четверг)" in answer


async def test_an_unclear_end_is_asked_once_with_her_words(cluster: World):
    text = "Правление 19 марта в 11:00 в офисе. Управимся за час. Повестка: смета; план"
    question = await start(cluster, text, CALL, "Правление")
    assert "Когда закончится?" in question
    assert "«Управимся за час»" in question
    await cluster.presses(ORGANISER, ru("form-skip"), ru("meeting-other-place"))
    assert "Где зал?" in cluster.screen(ORGANISER)


async def test_a_reply_date_after_the_start_is_asked_with_the_reason(cluster: World):
    text = (
        "Тема: Экспорт\nДата: 19 марта, 11:00\nМесто: зал 2\nПовестка: а; б\nОтветьте до 25 марта"
    )
    question = await start(cluster, text, CALL, ru("meeting-mode-hall"))
    assert "До какого срока ждём ответов?" in question
    assert "19 марта" in question.partition("До какого срока")[2]


async def test_a_move_that_contradicts_itself_is_asked_and_gives_no_reason(cluster: World):
    text = "на неделю позже, на 30 марта"
    assert f"«{text}»" in await start(cluster, text, MOVE, "Совет")
    review = await cluster.says(ORGANISER, "23 марта в 11:00")
    assert "Не вошло" not in review
    assert "23 марта, 11:00" in await save_move(cluster)


async def test_an_hour_alone_after_a_doubt_is_on_the_meetings_day(cluster: World):
    await start(cluster, "на час раньше, в 12:00", MOVE, "Совет")
    await cluster.says(ORGANISER, "12:00")
    assert "16 марта, 12:00" in await save_move(cluster)


async def test_a_move_to_a_morning_asks_the_hour_of_that_day(cluster: World):
    await move(cluster, "на 23 марта утром")
    await cluster.says(ORGANISER, "в 9:00")
    assert "23 марта, 09:00" in await save_move(cluster)


async def test_a_corrected_day_keeps_the_hour_of_her_first_message(cluster: World):
    await start(cluster, "на 23 марта в 12:00", MOVE, "Совет")
    await start(cluster, "ой, 24 марта", "Начало")
    assert "24 марта, 12:00" in await save_move(cluster)


async def test_the_end_of_an_unclear_move_is_asked_after_its_start(cluster: World):
    await start(cluster, "на 23 или 24 марта, закончим в 14:30", MOVE, "Совет")
    assert "Когда закончится?" in await cluster.says(ORGANISER, "23 марта в 11:00")
    await cluster.says(ORGANISER, "14:30")
    await save_move(cluster)
    meeting = await as_organiser(cluster, lambda request: request.store.meetings.get(1))
    assert meeting.ends_at - meeting.starts_at == timedelta(hours=3, minutes=30)


@pytest.mark.parametrize("text", ["с 16 на 23 марта", "с 16.03 на 23.03"])
async def test_the_old_day_of_a_move_is_no_hour(cluster: World, text: str):
    await move(cluster, text)
    assert "23 марта, 10:00" in await save_move(cluster)


async def test_the_reason_for_a_move_is_offered_as_its_reason(cluster: World):
    await move(cluster, "Добрый день! Зал занят. Переносим на 23 марта, место то же")
    await cluster.presses(ORGANISER, ru("move-use-as-reason"))
    news = await save_move(cluster)
    assert "Причина: Зал занят" in news
    assert OLD_PLACE in news


@pytest.mark.parametrize("is_typed", [True, False])
async def test_a_move_can_keep_the_present_place(cluster: World, is_typed: bool):
    await move(cluster, "на 23 марта в библиотеке")
    assert cluster.labels(ORGANISER)[:2] == ["библиотека", ru("form-keep")]
    if is_typed:
        await cluster.says(ORGANISER, "там же")
    else:
        await cluster.presses(ORGANISER, ru("form-keep"))
    await save_move(cluster)
    assert await cluster.rows("SELECT place FROM meetings") == [(OLD_PLACE,)]


async def test_a_move_to_a_video_call_without_a_link_asks_about_the_hall(cluster: World):
    text = "на 23 марта, по видео"
    question = await move(cluster, text)
    assert has_text(question, "form-doubt-with-offer", words=text)
    assert ru("meeting-mode-online") in cluster.labels(ORGANISER)


async def test_an_extension_from_one_day_to_another_ends_on_that_day(cluster: World):
    await send_vote(cluster)
    old_day = (await latest_vote(cluster)).ends_at.day
    await start(cluster, f"с {old_day} до 25 марта", MOVE, QUESTION[:20], ru("record-save"))
    assert (await latest_vote(cluster)).ends_at.day == 25


def _list_added_words(request: Request) -> list[str]:
    """Return the lines that "Add these words" would give the open draft."""
    draft = request.store.drafts.find_open(request.actor.id)
    form = load_route(request, draft).form
    question = reading.find_covering_question(form, draft)
    return reading.with_unused(form, draft, question).splitlines() if question else []


async def test_only_whole_sentences_of_the_labelled_texts_can_be_added(tmp_path: Path):
    cases = [
        case for path in typed_texts.FIXTURES.iterdir() for case in typed_texts.load_cases(path)
    ]
    world = await typed_texts.open_cluster(tmp_path)
    added_count = 0
    try:
        for case in cases:
            if case["job"] not in {"meeting", "choice_ballot", "motions"}:
                continue
            await world.reset()
            await typed_texts.send_to_job(world, case)
            lines = normalise_filled(case["text"].splitlines())
            for added in await as_organiser(world, _list_added_words):
                added_count += 1
                whole = rf"(?:^|[.!?] ){re.escape(added)}(?:$|(?<=[.!?]) )"
                assert any(re.search(whole, line) for line in lines), (added, case["text"])
    finally:
        await world.close()
    assert added_count > 150
