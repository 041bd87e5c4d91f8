"""An agenda item that says something else than the notice is decided for a reason of the chair."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import CERAMICS, PEOPLE, call, close, gather, run
from tests.support.world import World

BOSS = users.ORGANISER
FEE = "Об обязательном взносе 500 000 рублей"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting with three items: the opening, the cluster, any other business."""
    await gather(world)
    await call(world)
    return world


async def rewrite(world: World, item: str, words: str) -> str:
    await run(world)
    await world.presses(BOSS, "Изменить повестку", item, "Изменить вопрос")
    return await world.says(BOSS, words)


async def test_another_wording_is_marked_and_needs_a_reason(cluster: World) -> None:
    said = await rewrite(cluster, "О создании кластера", FEE)
    mark = "формулировка изменена после извещения: было «О создании кластера»"
    assert f"2. {FEE} — ЦКР ({mark})" in said, "the speaker stays"
    assert "понадобится основание" in said
    assert "Это исправление опечатки" not in cluster.labels(BOSS)
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    told = cluster.screen(users.APPLICANT)
    assert f"2. {FEE} — ЦКР\nБыло: 2. О создании кластера — ЦКР" in told
    assert mark in await cluster.presses(users.APPLICANT, "Повестка")

    await hold(cluster, users.APPLICANT, PEOPLE[CERAMICS])
    await run(cluster)
    await cluster.presses(BOSS, "Решить вопрос сейчас", FEE)
    await cluster.says(BOSS, "Ввести взнос")
    assert "сформулирован иначе" in await cluster.presses(BOSS, "Открыть сейчас")
    await cluster.says(BOSS, "Все участники согласны")
    assert "Ввести взнос" in cluster.screen(users.APPLICANT)
    await run(cluster)
    await cluster.presses(BOSS, "Закрыть голосование", "Да, закрыть")
    draft = await close(cluster)
    assert "Формулировка изменена после извещения: было «О создании кластера»." in draft
    assert "Основание для решения: Все участники согласны" in draft


async def test_a_typing_error_is_corrected_in_one_press(cluster: World) -> None:
    await rewrite(cluster, "О создании кластера", "О создании кластеров")
    same = await cluster.presses(BOSS, "Это исправление опечатки")
    assert "Опечатка исправлена" in same
    assert "2. О создании кластеров — ЦКР" in same
    assert "формулировка изменена" not in same
    assert await cluster.rows("SELECT COUNT(*) FROM agenda_changes") == [(2,)]
    assert "формулировка изменена" in await rewrite(cluster, "О создании кластеров", FEE)
    assert "формулировка" not in await rewrite(cluster, FEE, "О создании кластера — ЦКР")


async def test_a_topic_alone_keeps_its_speaker_and_minutes(cluster: World) -> None:
    await rewrite(cluster, "О создании кластера", "О создании кластера — Демидова А. А. — 20")
    said = await rewrite(cluster, "О создании кластера", "О создании кластера!")
    assert "2. О создании кластера! — Демидова А. А., 20 мин" in said
    said = await rewrite(cluster, "О создании кластера", "О создании кластера — без докладчика")
    assert "2. О создании кластера\n" in said
