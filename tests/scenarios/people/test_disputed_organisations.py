"""Competing claims to an organisation, and reapplying after exclusion."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import (
    fill_organisation_details,
    fill_representative_details,
    start_and_consent,
)
from tests.scenarios.people.test_exclusions import propose_exclusion
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import admit_organisation, register_organisers, submit_application
from tests.support.steps.spreadsheets import make_xlsx, upload_spreadsheet
from tests.support.world import World

MAKER = users.participant(2)
IMPOSTOR, DIRECTOR = users.APPLICANT, users.COLLEAGUE
ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """An accepted organisation represented by an impostor."""
    await register_organisers(world)
    await admit_organisation(world, MAKER, person=IMPOSTOR)
    return world


async def _claim_organisation(world: World) -> None:
    """Apply as the director for an organisation that someone else represents."""
    await start_and_consent(world, DIRECTOR)
    await world.presses(DIRECTOR, "Подать заявку")
    await world.says(DIRECTOR, MAKER.inn)
    await world.presses(DIRECTOR, "Представитель нам неизвестен")
    await world.says(DIRECTOR, MAKER.ogrn, MAKER.kpp, "ООО «Обь-Имплант М»", MAKER.address)
    await world.presses(DIRECTOR, "Ядро")
    await world.says(DIRECTOR, MAKER.specialisation)
    participant, today = users.participant(3), world.clock.now().date()
    await fill_representative_details(world, participant, user_id=DIRECTOR, today=today)
    await world.presses(DIRECTOR, "Отправить")


async def _active_mandates(world: World) -> list[tuple[object, ...]]:
    return await world.rows(
        "SELECT CAST(i.address AS BIGINT), r.is_voting FROM representatives r"
        " JOIN identities i ON i.person_id = r.person_id WHERE r.ended_at IS NULL ORDER BY r.id"
    )


async def test_director_replaces_an_impostor_after_second_approval(cluster: World) -> None:
    await _claim_organisation(cluster)
    card = cluster.screen(ORGANISER)
    assert "Эта организация уже известна: ООО «Обь-Имплант», подтверждена" in card
    assert "Борис Заречный, " in card
    assert "Заявка № 2" not in str(cluster.messages(IMPOSTOR))

    receipt = await cluster.presses(ORGANISER, "Принять")
    assert "согласится ещё один организатор" in receipt
    assert await _active_mandates(cluster) == [(IMPOSTOR, 1)]
    restarted = await cluster.restart()
    await restarted.presses(SECOND_ORGANISER, "Принять")
    assert await _active_mandates(restarted) == [(DIRECTOR, 1)]
    assert "теперь организацию представляет Вера Полевая" in restarted.screen(IMPOSTOR)
    assert "с правом голоса" in await restarted.presses(DIRECTOR, "Моя организация")
    assert "ООО «Обь-Имплант М»" in restarted.screen(DIRECTOR)
    await restarted.app.close()


async def test_organiser_cannot_decide_on_their_own_replacement(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, MAKER, person=ORGANISER)
    await world.presses(SECOND_ORGANISER, "Принять")
    await _claim_organisation(world)
    assert "уже известна" not in world.screen(ORGANISER)
    await world.says(ORGANISER, "/applications")
    await world.presses(ORGANISER, "№ 2 ·")
    assert "Принять" not in world.labels(ORGANISER)


async def test_competing_applications_refer_to_each_other(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, MAKER, person=IMPOSTOR)
    await submit_application(world, MAKER, person=DIRECTOR)
    assert "с этим ИНН ждёт ещё заявка № 1: Борис Заречный" in world.screen(ORGANISER)
    await world.says(ORGANISER, "/applications")
    first_card = await world.presses(ORGANISER, "№ 1 ·")
    assert "с этим ИНН ждёт ещё заявка № 2" in first_card


async def test_excluded_organisation_rejoins_with_a_new_representative(
    cluster: World,
) -> None:
    await propose_exclusion(cluster)
    await cluster.presses(SECOND_ORGANISER, "Подтвердить исключение")
    await start_and_consent(cluster, DIRECTOR)
    await cluster.presses(DIRECTOR, "Подать заявку")
    await fill_organisation_details(cluster, MAKER, user_id=DIRECTOR)
    today = cluster.clock.now().date()
    await fill_representative_details(cluster, users.participant(3), user_id=DIRECTOR, today=today)
    await cluster.presses(DIRECTOR, "Отправить")
    assert "уже известна: ООО «Обь-Имплант», исключена" in cluster.screen(ORGANISER)

    await cluster.presses(ORGANISER, "Принять")
    await cluster.presses(SECOND_ORGANISER, "Принять")
    assert await cluster.rows("SELECT status, votes FROM organisations") == [("confirmed", 1)]
    assert await _active_mandates(cluster) == [(DIRECTOR, 1)]


async def test_registered_inn_does_not_reveal_the_organisation_name(cluster: World) -> None:
    await start_and_consent(cluster, users.STRANGER)
    await cluster.presses(users.STRANGER, "Подать заявку")
    reply = await cluster.says(users.STRANGER, MAKER.inn)
    assert "уже в кластере" in reply
    assert "Обь-Имплант" not in reply


async def test_an_accepted_claim_keeps_offers_and_needs(cluster: World) -> None:
    header = ("Название", "Предложения", "Потребности")
    await upload_spreadsheet(cluster, make_xlsx(header, (MAKER.short_name, "Протезы", "Титан")))
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    await _claim_organisation(cluster)
    assert "Вид заявки: Заявка на уже известную организацию" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "Принять")
    await cluster.presses(SECOND_ORGANISER, "Принять")
    assert await _active_mandates(cluster) == [(DIRECTOR, 1)]
    assert await cluster.rows("SELECT offers, needs FROM organisations") == [("Протезы", "Титан")]
