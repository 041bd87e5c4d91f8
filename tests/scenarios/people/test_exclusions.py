"""Excluding a participant takes two organisers, or one who has waited a day."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.invitations import invites_organiser
from tests.support.steps.people import accepted, seat_organisers
from tests.support.world import World

MAKER = 2
REASON = "Организация прекратила деятельность"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world with one accepted organisation, represented by the applicant."""
    await seat_organisers(world)
    await accepted(world, users.participant(MAKER))
    return world


async def _propose(world: World, organiser: int = users.ORGANISER) -> str:
    await world.says(organiser, "/participants", "ООО «Обь-Имплант»")
    await world.presses(organiser, "Предложить исключить")
    await world.says(organiser, REASON)
    return await world.says(organiser, users.participant(MAKER).inn)


async def test_two_organisers_exclude_and_everybody_concerned_learns_why(cluster: World) -> None:
    assert "согласится ещё один организатор" in await _propose(cluster)
    assert "Решение ещё не принято" in cluster.screen(users.APPLICANT)
    asked = cluster.screen(users.SECOND_ORGANISER)
    assert REASON in asked
    card = await cluster.says(users.ORGANISER, "/participants", "ООО «Обь-Имплант»")
    assert "Подтвердить может: Пётр Кластеров" in card
    assert "Подтвердить исключение" not in cluster.labels(users.ORGANISER)
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, newest, "py:1:2")
    await cluster.settle()
    assert "нужен другой организатор" in cluster.alert(users.ORGANISER)

    done = await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    assert "Организация ООО «Обь-Имплант» исключена из кластера" in done
    assert REASON in cluster.screen(users.APPLICANT)
    assert REASON in cluster.screen(users.ORGANISER)
    acts = await cluster.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 2")
    assert "organisation excluded" in str(acts[0])
    assert "exclusion proposed" in str(acts[1])


async def test_an_excluded_organisation_keeps_its_card_and_loses_its_rights(
    cluster: World,
) -> None:
    await _propose(cluster)
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    assert "заявитель" in await cluster.says(users.APPLICANT, "/menu")
    card = await cluster.presses(users.APPLICANT, "Моя организация")
    assert "Состояние: исключена" in card
    history = await cluster.presses(users.APPLICANT, "История")
    assert f"исключена. Причина: {REASON}" in history
    assert "недоступна" in await cluster.says(users.APPLICANT, "/participants")
    assert "Участников пока нет" in await cluster.says(users.ORGANISER, "/participants")


async def test_a_dropped_proposal_excludes_nobody(cluster: World) -> None:
    await _propose(cluster)
    dropped = await cluster.presses(users.SECOND_ORGANISER, "Отменить предложение")
    assert "остаётся участником" in dropped
    assert "остаётся участником" in cluster.screen(users.APPLICANT)
    await cluster.presses(users.ORGANISER, "Отменить предложение")
    assert "уже есть решение" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT status FROM organisations") == [("confirmed",)]


async def test_a_single_organiser_waits_until_everybody_has_known_for_a_day(
    cluster: World,
) -> None:
    await cluster.says(users.SECOND_ORGANISER, "/organisers")
    await cluster.presses(users.SECOND_ORGANISER, "Уйти из организаторов", "Да, уйти")
    assert "3 марта 2026 г., вторник, 17:00" in await _propose(cluster)
    cluster.clock.tick(hours=7)
    await cluster.settle()
    told = cluster.screen(users.APPLICANT)
    assert "ООО «Обь-Имплант» (ИНН 5499000025): организация будет исключена из кластера" in told

    again = await cluster.restart()
    again.clock.tick(hours=23, minutes=59)
    await again.settle()
    assert await again.rows("SELECT status FROM organisations") == [("confirmed",)]
    again.clock.tick(minutes=1)
    await again.settle()
    assert "исключена из кластера" in again.screen(users.ORGANISER)
    assert "исключена из кластера" in again.screen(users.APPLICANT)
    await again.app.close()


async def test_the_typed_confirmation_must_name_the_same_organisation(cluster: World) -> None:
    await cluster.says(users.ORGANISER, "/participants", "ООО «Обь-Имплант»")
    await cluster.presses(users.ORGANISER, "Предложить исключить")
    await cluster.says(users.ORGANISER, REASON)
    refused = await cluster.says(users.ORGANISER, users.participant(3).inn)
    assert "Это ИНН другой организации. Нужен ИНН этой: ООО «Обь-Имплант»" in refused
    assert await cluster.rows("SELECT COUNT(*) FROM proposals WHERE act = 'exclusion'") == [(0,)]


async def test_nobody_but_an_organiser_excludes_and_strangers_see_no_list(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/participants")
    await _propose(cluster)
    for person in (users.STRANGER, users.APPLICANT):
        newest = cluster.messages(person)[-1]["message_id"]
        for data in ("px:1", "py:1:1", "pn:1:1"):
            cluster.telegram.press(person, newest, data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
    assert await cluster.rows("SELECT act, settled_at FROM proposals WHERE act = 'exclusion'") == [
        ("exclusion", None)
    ]


async def test_whom_the_proposer_has_just_invited_excludes_nobody(cluster: World) -> None:
    """They may be the same person with a second account."""
    await cluster.starts(users.STRANGER, await invites_organiser(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)", "Стать организатором")
    await cluster.presses(users.ORGANISER, "Подтвердить")
    await _propose(cluster)
    asked = await cluster.says(users.STRANGER, "/participants", "ООО «Обь-Имплант»")
    assert "Подтвердить может: Пётр Кластеров" in asked
    assert "Подтвердить исключение" not in cluster.labels(users.STRANGER)
