"""Joining a registered organisation as another representative, and vote handover."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import (
    admit_organisation,
    apply_as_representative,
    register_organisers,
)
from tests.support.world import World

MAKER = 2


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """One accepted organisation, represented by the applicant."""
    await register_organisers(world)
    await admit_organisation(world, users.participant(MAKER))
    return world


async def test_voting_representative_admits_a_colleague(
    cluster: World,
) -> None:
    receipt = await apply_as_representative(cluster, users.participant(MAKER))
    assert "Заявка представителя отправлена на проверку: ООО «Обь-Имплант»" in receipt
    card = cluster.screen(users.APPLICANT)
    assert "Вид заявки: Новый представитель" in card
    assert card.count("ООО «Обь-Имплант»") == 1
    assert "Игорь Напарник" in card
    assert "Меню" in cluster.labels(users.APPLICANT)
    assert "Все заявки" not in cluster.labels(users.APPLICANT)

    assert "Итог: принята" in await cluster.presses(users.APPLICANT, "Принять")
    assert "теперь вы представляете организацию ООО «Обь-Имплант»" in cluster.screen(
        users.COLLEAGUE
    )
    await cluster.presses(users.COLLEAGUE, "Моя организация")
    people = await cluster.presses(users.COLLEAGUE, "Представители: 2")
    assert people.index("Борис Заречный") < people.index("Игорь Напарник")
    assert "Заместитель" in people


async def test_organisers_see_who_decides_on_a_colleague(
    cluster: World,
) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    await cluster.says(users.ORGANISER, "/applications")
    card = await cluster.presses(users.ORGANISER, "ООО «Обь-Имплант», представитель")
    assert "Решает основной представитель организации: Борис Заречный, +7" in card
    assert cluster.labels(users.ORGANISER) == ["Карточка участника", "Меню"]


async def test_accepting_a_withdrawn_application_shows_its_status(
    cluster: World,
) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    card = cluster.messages(users.APPLICANT)[-1]["message_id"]
    await cluster.presses(users.COLLEAGUE, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    cluster.telegram.press_label(users.APPLICANT, card, "Принять")
    await cluster.settle()
    assert "отозвана" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives") == [(1,)]


async def test_voting_representative_can_question_the_applicant(cluster: World) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Задать вопрос")
    await cluster.says(users.APPLICANT, "Вы из какого отдела?")
    await cluster.presses(users.COLLEAGUE, "Ответить")
    await cluster.says(users.COLLEAGUE, "Из отдела развития")
    assert "Из отдела развития" in cluster.screen(users.APPLICANT)


async def test_voting_representative_rejects_with_a_reason(cluster: World) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Отклонить")
    await cluster.says(users.APPLICANT, "Не наш сотрудник")
    await cluster.presses(users.APPLICANT, "Отклонить заявку")
    assert "Не наш сотрудник" in cluster.screen(users.COLLEAGUE)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives") == [(1,)]


async def test_other_organisations_cannot_admit_a_representative(cluster: World) -> None:
    cluster.telegram.add_person("Чужой", person_id=777)
    await admit_organisation(cluster, users.participant(4), person=777)
    await apply_as_representative(cluster, users.participant(MAKER))
    [(application_id,)] = await cluster.rows("SELECT MAX(id) FROM applications")
    message_id = cluster.messages(777)[-1]["message_id"]
    for tag in ("da", "dk", "dr", "dx", "do", "ds"):
        cluster.telegram.press(777, message_id, f"{tag}:{application_id}")
    await cluster.settle()
    assert await cluster.rows(f"SELECT status FROM applications WHERE id = {application_id}") == [
        ("sent",)
    ]
    assert "Игорь" not in str(cluster.messages(777))


async def test_adding_own_organisation_again_does_not_offer_to_join(
    cluster: World,
) -> None:
    await cluster.says(users.APPLICANT, "/menu")
    assert "Подать заявку" not in cluster.labels(users.APPLICANT)
    assert "ООО «Обь-Имплант»" in await cluster.presses(users.APPLICANT, "Моя организация")
    await cluster.presses(users.APPLICANT, "Добавить организацию")
    reply = await cluster.says(users.APPLICANT, users.participant(MAKER).inn)
    assert "Ваша организация уже участник кластера" in reply
    assert "Стать представителем" not in cluster.labels(users.APPLICANT)


async def test_deputy_cannot_take_the_vote(cluster: World) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    message_id = cluster.messages(users.COLLEAGUE)[-1]["message_id"]
    for organisation, representative in ((1, 1), (1, 2), (1, 3), (2, 1)):
        data = f"gv:{organisation}:{representative}"
        cluster.telegram.press(users.COLLEAGUE, message_id, data)
        await cluster.settle()
    assert await cluster.rows("SELECT person_id FROM representatives WHERE is_voting = 1") == [(3,)]


async def test_vote_passes_to_a_colleague_when_its_holder_is_erased(
    cluster: World,
) -> None:
    await apply_as_representative(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    await cluster.says(users.APPLICANT, "/forget")
    await cluster.presses(users.APPLICANT, "Да, стереть")
    notice = cluster.screen(users.COLLEAGUE)
    assert "Основной представитель теперь — Игорь Напарник" in notice


async def test_organisers_are_notified_when_the_last_representative_leaves(
    cluster: World,
) -> None:
    await cluster.says(users.APPLICANT, "/forget")
    await cluster.presses(users.APPLICANT, "Да, стереть")
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "ООО «Обь-Имплант»" in cluster.screen(organiser)
        assert "никто не представляет" in cluster.screen(organiser)


async def test_joining_survives_a_restart(cluster: World) -> None:
    await start_and_consent(cluster, users.COLLEAGUE)
    await cluster.presses(users.COLLEAGUE, "Подать заявку")
    await cluster.says(users.COLLEAGUE, users.participant(MAKER).inn)
    await cluster.presses(users.COLLEAGUE, "Стать представителем")
    await cluster.says(users.COLLEAGUE, "Игорь Напарник")
    restarted = await cluster.restart()
    assert "Рабочий телефон" in await restarted.says(users.COLLEAGUE, "Главный врач")
    await restarted.app.close()
