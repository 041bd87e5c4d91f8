"""Votes at a meeting of those who have no telephone there: their raised hands are entered."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import finish, hold, prepare, put
from tests.support.steps.meetings import CERAMICS, MAKER, OBSERVER, PEOPLE, call, close, gather, run
from tests.support.steps.people import accepted
from tests.support.world import World

THIRD = 2004
ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]
MAKER_NAME, CERAMICS_NAME = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A ballot is on; one participant checked in by themselves, an organiser ticked two."""
    await gather(world)
    world.telegram.add_person("Третий", person_id=THIRD)
    await accepted(world, users.participant(4), person=THIRD)
    await call(world)
    await prepare(world)
    await hold(world, ONE)
    third = users.participant(4).short_name
    await world.presses(users.ORGANISER, f"Отметить: {CERAMICS_NAME}", f"Отметить: {third}")
    await put(world)
    return world


async def test_who_has_no_telephone_in_the_hall_does_not_count_against_a_proposal(
    cluster: World,
) -> None:
    await cluster.presses(ONE, "За", "Подтвердить голос")
    await run(cluster)
    sure = await cluster.presses(users.ORGANISER, "Закрыть голосование")
    assert "Не внесены голоса 2 организаций" in sure
    assert "Ещё без голоса: 2" in await cluster.presses(users.ORGANISER, "Голоса из зала")
    await cluster.presses(users.ORGANISER, "Против")
    assert MAKER_NAME not in str(cluster.labels(users.ORGANISER)), "it votes by itself"
    await cluster.presses(users.ORGANISER, CERAMICS_NAME)
    assert f"{CERAMICS_NAME} — Против" in cluster.labels(users.ORGANISER)
    assert users.participant(4).short_name in cluster.labels(users.ORGANISER)
    counted = await cluster.presses(users.ORGANISER, "За", "Остальные (1): «За»")
    assert "За: 1\nПротив: 1\nВоздержаться: 0\nЕщё без голоса: 0" in counted

    assert f"Организатор внёс голос: {CERAMICS_NAME} — «Против»" in cluster.screen(TWO)
    sure = await cluster.presses(TWO, "Изменить голос", "Воздержаться")
    assert "организатор внёс по поднятой руке: «Против»" in sure
    await cluster.presses(TWO, "Подтвердить голос")

    await finish(cluster)
    assert "решение принято" in cluster.screen(TWO)
    names = await cluster.presses(TWO, "Голоса поимённо")
    assert (
        f"{users.participant(4).short_name} — За (внесено организатором: по поднятой руке)" in names
    )
    await cluster.app.database._writer.execute_fetchall("UPDATE attendance SET mode = 'online'")
    names = await cluster.presses(TWO, "Итоги", "Голоса поимённо")
    assert "(внесено организатором: по видеосвязи)" in names, "nobody raised a hand at a distance"
    assert f"{CERAMICS_NAME} — Воздержаться\n" in f"{names}\n"
    assert "Голоса внесены организатором: " in await close(cluster)
    entries = [str(row[0]) for row in await cluster.rows("SELECT entry FROM journal")]
    assert sum('"act":"vote entered"' in entry for entry in entries) == 2


async def test_only_those_who_are_there_are_reminded_to_vote(cluster: World) -> None:
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Регистрация", CERAMICS_NAME)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "(идёт)")
    listed = await cluster.presses(users.ORGANISER, "Кто не проголосовал")
    assert "Не ответили: 2" in listed
    assert CERAMICS_NAME not in listed
    told = len(cluster.messages(TWO))
    assert "Его получат 2 человека" in await cluster.presses(users.ORGANISER, "Напомнить: 2")
    assert len(cluster.messages(TWO)) == told


async def test_an_organiser_does_not_turn_the_vote_of_an_organisation(cluster: World) -> None:
    await cluster.presses(TWO, "За", "Подтвердить голос")
    again = await cluster.restart()
    newest = again.messages(users.ORGANISER)[-1]["message_id"]
    again.telegram.press(users.ORGANISER, newest, "kl:1:0:2:against")
    await again.settle()
    assert "уже проголосовала сама" in again.alert(users.ORGANISER)
    assert await again.rows("SELECT organisation_id, choice FROM votes") == [(2, "for")]
    await again.app.close()


async def test_only_organisers_enter_hands(cluster: World) -> None:
    for person in (PEOPLE[OBSERVER], ONE):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("kh:1", "kj:1:0:for", "kl:1:0:2:for", "kka:1:0:for"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]


async def test_all_the_others_keeps_a_vote_cast_after_the_screen_was_shown(cluster: World) -> None:
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала")
    await cluster.presses(TWO, "Против", "Подтвердить голос")
    await cluster.presses(users.ORGANISER, "Остальные (3): «За»")
    votes = await cluster.rows("SELECT choice FROM votes ORDER BY organisation_id")
    assert votes == [("for",), ("against",), ("for",)]
    assert f"Организатор внёс голос: {MAKER_NAME} — «За»" in cluster.screen(ONE)
    assert "Остальные" not in str(cluster.labels(users.ORGANISER))


async def test_all_the_others_is_refused_when_attendance_has_changed(cluster: World) -> None:
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала")
    await run(cluster, who=users.SECOND_ORGANISER)
    await cluster.presses(users.SECOND_ORGANISER, "Регистрация", CERAMICS_NAME)
    await cluster.presses(users.ORGANISER, "Остальные (3): «За»")
    assert "Список присутствующих изменился" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    await cluster.presses(users.ORGANISER, "Остальные (2): «За»")
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(2,)]
