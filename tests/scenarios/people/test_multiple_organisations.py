"""One person acts for two organisations: wherever it matters, buttons name the organisation."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import FIRST, call, seat, seat_voters
from tests.support.steps.meetings import call as call_meeting
from tests.support.steps.meetings import card, run
from tests.support.world import World

BOSS = users.ORGANISER
BOTH = FIRST + 2
ONE, OTHER = users.participant(2).short_name, users.participant(3).short_name


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    await seat_voters(world, 2)
    await seat(world, 3, BOTH)
    return world


async def test_a_vote_is_for_the_organisation_on_the_button(cluster: World) -> None:
    await call(cluster)
    await cluster.presses(BOTH, f"Голосовать: {OTHER}", "За")
    said = await cluster.presses(BOTH, "Подтвердить голос")
    assert f"{OTHER} — «За»" in said
    assert f"{ONE}: голоса ещё нет" in said
    await cluster.presses(BOTH, f"Голосовать: {ONE}", "Против", "Подтвердить голос")
    votes = "SELECT organisation_id, choice FROM votes ORDER BY organisation_id"
    assert await cluster.rows(votes) == [(1, "against"), (2, "for")]


async def test_replies_and_registrations_are_too(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(BOTH, f"От имени: {ONE}", "Буду очно")
    assert f"{OTHER}: ответа пока нет" in await card(cluster, BOTH)
    cluster.clock.tick(days=13, hours=23, minutes=30)
    await run(cluster)
    await cluster.presses(BOSS, "Открыть регистрацию")
    await card(cluster, BOTH)
    await cluster.presses(BOTH, f"От имени: {OTHER}", "Я на месте")
    present = "SELECT organisation_id FROM attendance"
    assert await cluster.rows(present) == [(2,)]


async def test_a_question_says_for_whom_it_is(cluster: World) -> None:
    await cluster.says(BOTH, "/menu")
    await cluster.presses(BOTH, "Спросить организаторов")
    said = await cluster.says(BOTH, "Когда взнос?")
    assert f"От организации: {ONE}, {OTHER}" in said
    again = await cluster.restart()
    chosen = await again.presses(BOTH, OTHER)
    assert f"От организации: {OTHER}." in chosen
    await again.says(BOSS, "/desk")
    assert OTHER in again.screen(BOSS)
    assert ONE not in again.screen(BOSS)
    await again.app.close()
