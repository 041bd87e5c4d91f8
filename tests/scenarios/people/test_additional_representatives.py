"""A second representative joins a known organisation, and the vote is handed over."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, join, seat_organisers
from tests.support.world import World

MAKER = 2


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world with one accepted organisation, represented by the applicant."""
    await seat_organisers(world)
    await accepted(world, users.participant(MAKER))
    return world


async def test_a_known_inn_offers_to_join_and_the_voting_representative_admits(
    cluster: World,
) -> None:
    sent = await join(cluster, users.participant(MAKER))
    assert "Заявка представителя отправлена на проверку: ООО «Обь-Имплант»" in sent
    card = cluster.screen(users.APPLICANT)
    assert "ООО «Обь-Имплант»\nНовый представитель организации." in card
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


async def test_whoever_votes_for_the_organisation_decides_and_organisers_see_who_that_is(
    cluster: World,
) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.says(users.ORGANISER, "/applications")
    card = await cluster.presses(users.ORGANISER, "ООО «Обь-Имплант», представитель")
    assert "Решает основной представитель организации: Борис Заречный, +7" in card
    assert cluster.labels(users.ORGANISER) == ["Карточка участника", "Меню"]


async def test_a_voting_representative_who_is_too_late_sees_what_became_of_it(
    cluster: World,
) -> None:
    await join(cluster, users.participant(MAKER))
    card = cluster.messages(users.APPLICANT)[-1]["message_id"]
    await cluster.presses(users.COLLEAGUE, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    cluster.telegram.press_label(users.APPLICANT, card, "Принять")
    await cluster.settle()
    assert "отозвана" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives") == [(1,)]


async def test_the_voting_representative_asks_and_hears_the_reply(cluster: World) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Задать вопрос")
    await cluster.says(users.APPLICANT, "Вы из какого отдела?")
    await cluster.presses(users.COLLEAGUE, "Ответить")
    await cluster.says(users.COLLEAGUE, "Из отдела развития")
    assert "Из отдела развития" in cluster.screen(users.APPLICANT)


async def test_a_voting_representative_refuses_with_a_reason(cluster: World) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Отклонить")
    await cluster.says(users.APPLICANT, "Не наш сотрудник")
    await cluster.presses(users.APPLICANT, "Отклонить заявку")
    assert "Не наш сотрудник" in cluster.screen(users.COLLEAGUE)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives") == [(1,)]


async def test_a_representative_of_another_organisation_can_admit_nobody(cluster: World) -> None:
    cluster.telegram.add_person("Чужой", person_id=777)
    await accepted(cluster, users.participant(4), person=777)
    await join(cluster, users.participant(MAKER))
    [(number,)] = await cluster.rows("SELECT MAX(id) FROM applications")
    anything = cluster.messages(777)[-1]["message_id"]
    for tag in ("da", "dk", "dr", "dx", "do", "ds"):
        cluster.telegram.press(777, anything, f"{tag}:{number}")
    await cluster.settle()
    assert await cluster.rows(f"SELECT status FROM applications WHERE id = {number}") == [("sent",)]
    assert "Игорь" not in str(cluster.messages(777))


async def test_whoever_acts_for_an_organisation_adds_another_from_its_card(
    cluster: World,
) -> None:
    await cluster.says(users.APPLICANT, "/menu")
    assert "Подать заявку" not in cluster.labels(users.APPLICANT)
    assert "ООО «Обь-Имплант»" in await cluster.presses(users.APPLICANT, "Моя организация")
    await cluster.presses(users.APPLICANT, "Добавить организацию")
    own = await cluster.says(users.APPLICANT, users.participant(MAKER).inn)
    assert "Ваша организация уже участник кластера" in own
    assert "Стать представителем" not in cluster.labels(users.APPLICANT)


async def test_the_vote_is_handed_over_and_everybody_of_the_organisation_learns_it(
    cluster: World,
) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    await cluster.says(users.APPLICANT, "/organisation")
    await cluster.presses(users.APPLICANT, "Представители: 2", "Игорь Напарник")
    await cluster.presses(users.APPLICANT, "Передать роль")
    await cluster.presses(users.APPLICANT, "Да, предложить роль")
    await cluster.presses(users.COLLEAGUE, "Стать основным")
    assert "Основной представитель теперь — Игорь Напарник" in cluster.screen(users.APPLICANT)
    assert "Основной представитель теперь — Игорь Напарник" in cluster.screen(users.COLLEAGUE)
    assert await cluster.rows(
        "SELECT CAST(i.address AS BIGINT)"
        " FROM representatives r JOIN identities i ON i.person_id = r.person_id"
        " WHERE r.is_voting = 1"
    ) == [(users.COLLEAGUE,)]
    [(last,)] = await cluster.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 1")
    assert '"act":"vote handed over"' in str(last)


async def test_a_deputy_cannot_take_the_vote(cluster: World) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    newest = cluster.messages(users.COLLEAGUE)[-1]["message_id"]
    for organisation, representative in ((1, 1), (1, 2), (1, 3), (2, 1)):
        data = f"gv:{organisation}:{representative}"
        cluster.telegram.press(users.COLLEAGUE, newest, data)
        await cluster.settle()
    assert await cluster.rows("SELECT person_id FROM representatives WHERE is_voting = 1") == [(3,)]


async def test_when_the_voting_representative_is_forgotten_the_eldest_colleague_votes(
    cluster: World,
) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    await cluster.says(users.APPLICANT, "/forget")
    await cluster.presses(users.APPLICANT, "Да, стереть")
    told = cluster.screen(users.COLLEAGUE)
    assert "Основной представитель теперь — Игорь Напарник" in told


async def test_organisers_are_told_when_nobody_acts_for_an_organisation_any_more(
    cluster: World,
) -> None:
    await cluster.says(users.APPLICANT, "/forget")
    await cluster.presses(users.APPLICANT, "Да, стереть")
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "ООО «Обь-Имплант»" in cluster.screen(organiser)
        assert "никто не представляет" in cluster.screen(organiser)


async def test_joining_goes_on_after_a_restart_in_the_middle(cluster: World) -> None:
    await enter(cluster, users.COLLEAGUE)
    await cluster.presses(users.COLLEAGUE, "Подать заявку")
    await cluster.says(users.COLLEAGUE, users.participant(MAKER).inn)
    await cluster.presses(users.COLLEAGUE, "Стать представителем")
    await cluster.says(users.COLLEAGUE, "Игорь Напарник")
    again = await cluster.restart()
    assert "Рабочий телефон" in await again.says(users.COLLEAGUE, "Главный врач")
    await again.app.close()
