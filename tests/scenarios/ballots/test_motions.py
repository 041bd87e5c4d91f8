"""A question that nobody prepared is decided at a meeting: in the bot, or by raised hands."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import finish, hold, vote
from tests.support.steps.meetings import CERAMICS, MAKER, OBSERVER, PEOPLE, call, gather, run
from tests.support.steps.people import accepted
from tests.support.world import World

THIRD = 2004
ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]
WORDS = "Поручить совету подготовить устав до 1 мая"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting is going on; two of its three voters are there."""
    await gather(world)
    world.telegram.add_person("Третий", person_id=THIRD)
    await accepted(world, users.participant(4), person=THIRD)
    await call(world)
    await hold(world, ONE, TWO)
    return world


async def _move(world: World, who: int = users.ORGANISER) -> str:
    """Type the words of a decision at the second item."""
    await run(world, who=who)
    await world.presses(who, "Решить вопрос сейчас", "2")
    return await world.says(who, WORDS)


async def test_a_typed_question_becomes_a_ballot_in_three_presses(cluster: World) -> None:
    card = await _move(cluster)
    assert WORDS in card
    assert "О создании кластера" in card
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert f"Открыто голосование № 1 «О создании кластера»\n{WORDS}" in cluster.screen(ONE)
    await vote(cluster, ONE, "За")
    await vote(cluster, TWO, "За")
    done = "Вопрос 2: голосование № 1 «О создании кластера» — решение принято"
    assert done in await finish(cluster)


async def test_hands_are_entered_with_one_press_and_stand_in_the_minutes(cluster: World) -> None:
    await _move(cluster)
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала")
    again = await cluster.restart()
    await again.presses(users.ORGANISER, "Остальные (2): «За»")
    await finish(again)
    assert "решение принято" in again.screen(THIRD)
    assert "Голоса поимённо" in again.labels(THIRD)

    await run(again)
    await again.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await again.presses(users.ORGANISER, "Да, закрыть собрание")
    assert "Голосовали: «за» — 2, «против» — 0, «воздержались» — 0. Решение принято." in minutes
    await again.app.close()


async def test_two_organisers_record_one_result(cluster: World) -> None:
    await _move(cluster)
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    both = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in both:
        await run(cluster, who=organiser)
        await cluster.presses(organiser, "Голоса из зала", "Против")
    for organiser in both:
        newest = cluster.messages(organiser)[-1]["message_id"]
        cluster.telegram.press_label(organiser, newest, "Остальные (2): «Против»")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(2,)]
    await finish(cluster)
    results = [m for m in cluster.messages(ONE) if "завершено: решение не принято" in m["text"]]
    assert len(results) == 1


async def test_only_organisers_put_questions_and_only_at_a_meeting(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    for person in (users.STRANGER, PEOPLE[OBSERVER], ONE):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("kf:1", "kg:1:2"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, newest, "kg:1:2")
    await cluster.settle()
    assert "Это собрание завершено" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM ballots") == [(0,)]


async def test_hands_at_a_late_item_are_counted_for_a_reason_of_the_chair(world: World) -> None:
    await gather(world)
    await call(world)
    await run(world)
    await world.presses(users.ORGANISER, "Изменить повестку", "Добавить вопрос")
    await world.says(users.ORGANISER, "О бюджете")
    await hold(world, ONE, TWO)
    await run(world)
    await world.presses(users.ORGANISER, "Решить вопрос сейчас", "О бюджете")
    await world.says(users.ORGANISER, WORDS)
    asked = await world.presses(users.ORGANISER, "Открыть сейчас")
    assert "Почему собрание решает этот вопрос?" in asked
    assert "Напишите словами" in await world.says(users.ORGANISER, "2 0 0")
    await world.says(users.ORGANISER, "Все участники согласны")
    await run(world)
    await world.presses(users.ORGANISER, "Голоса из зала", "Остальные (2): «За»")
    await finish(world)
    assert "решение принято" in world.screen(ONE)
    reasons = await world.rows("SELECT entry FROM journal")
    assert sum("late item admitted" in str(entry) for entry in reasons) == 1
