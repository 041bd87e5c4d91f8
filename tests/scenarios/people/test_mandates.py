"""A mandate ends at once, with a reason that everybody concerned reads, and can be given back."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, join, own_file, seat_organisers
from tests.support.world import World

MAKER = users.participant(2)
DIRECTOR, DEPUTY = users.APPLICANT, users.COLLEAGUE
BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER
REASON = "Уволен 2 марта"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """An organisation with a director, who votes, and a deputy."""
    await seat_organisers(world)
    await accepted(world, MAKER, person=DIRECTOR)
    await join(world, MAKER, person=DEPUTY)
    await world.presses(DIRECTOR, "Принять")
    return world


async def _end(world: World, who: int, name: str) -> str:
    """Let an organiser end a mandate from the card of the participant."""
    await world.says(who, "/participants", MAKER.short_name)
    await world.presses(who, name, "Прекратить полномочия")
    await world.says(who, REASON)
    return await world.presses(who, "Прекратить полномочия")


async def _acting(world: World) -> list[tuple[object, ...]]:
    return await world.rows(
        "SELECT CAST(i.address AS BIGINT), r.is_voting FROM representatives r"
        " JOIN identities i ON i.person_id = r.person_id WHERE r.ended_at IS NULL ORDER BY r.id"
    )


async def test_the_director_ends_the_mandate_of_a_deputy_and_everybody_reads_why(
    cluster: World,
) -> None:
    await cluster.says(DIRECTOR, "/organisation")
    await cluster.presses(DIRECTOR, "Представители: 2", "Игорь Напарник", "Прекратить полномочия")
    again = await cluster.restart()
    await again.says(DIRECTOR, REASON)
    said = await again.presses(DIRECTOR, "Прекратить полномочия")
    assert "Игорь Напарник больше не представляет организацию ООО «Обь-Имплант»" in said
    assert "Вы больше не представляете организацию ООО «Обь-Имплант»" in again.screen(DEPUTY)
    for person in (DEPUTY, BOSS, SECOND):
        assert REASON in again.screen(person)
    assert "заявитель" in await again.says(DEPUTY, "/menu")
    assert f"Причина: {REASON}" in await own_file(again, DEPUTY)
    assert await _acting(again) == [(DIRECTOR, 1)]

    await again.presses(DIRECTOR, "Вернуть полномочия")
    assert "Игорь Напарник снова представляет" in again.screen(DEPUTY)
    assert await _acting(again) == [(DIRECTOR, 1), (DEPUTY, 0)]
    await again.presses(BOSS, "Вернуть полномочия")
    assert "Возвращать нечего" in again.alert(BOSS)
    await again.app.close()


async def test_the_reason_alone_ends_nothing_and_the_last_question_says_who_is_left(
    cluster: World,
) -> None:
    await cluster.says(BOSS, "/participants", MAKER.short_name)
    await cluster.presses(BOSS, "Борис Заречный", "Прекратить полномочия")
    asked = await cluster.says(BOSS, REASON)
    assert "Борис Заречный, ООО «Обь-Имплант»" in asked
    assert "основным представителем станет Игорь Напарник" in asked
    assert "сразу узнают все представители организации и организаторы" in asked
    await cluster.presses(BOSS, "Назад")
    assert await _acting(cluster) == [(DIRECTOR, 1), (DEPUTY, 0)]

    await _end(cluster, BOSS, "Игорь Напарник")
    await cluster.says(BOSS, "/participants", MAKER.short_name)
    await cluster.presses(BOSS, "Борис Заречный", "Прекратить полномочия")
    assert "действовать и голосовать за организацию будет некому" in await cluster.says(
        BOSS, REASON
    )
    assert await _acting(cluster) == [(DIRECTOR, 1)]


async def test_an_organiser_ends_the_mandate_of_the_director_and_the_vote_goes_on(
    cluster: World,
) -> None:
    await _end(cluster, BOSS, "Борис Заречный")
    assert await _acting(cluster) == [(DEPUTY, 1)]
    assert "Основной представитель теперь — Игорь Напарник" in str(cluster.messages(DEPUTY))

    await cluster.presses(SECOND, "Вернуть полномочия")
    assert await _acting(cluster) == [(DIRECTOR, 1), (DEPUTY, 0)]


async def test_whoever_has_no_say_sees_no_button_and_a_forged_press_does_nothing(
    cluster: World,
) -> None:
    await cluster.says(DEPUTY, "/organisation")
    await cluster.presses(DEPUTY, "Представители: 2", "Борис Заречный")
    assert cluster.labels(DEPUTY) == ["Назад"]
    await enter(cluster, users.STRANGER)
    for person in (DEPUTY, users.STRANGER):
        newest = cluster.messages(person)[-1]["message_id"]
        for data in ("ge:1:1", "gb:1"):
            cluster.telegram.press(person, newest, data)
            await cluster.settle()
        await cluster.says(person, REASON)
    assert await _acting(cluster) == [(DIRECTOR, 1), (DEPUTY, 0)]


async def test_the_last_representative_leaves_and_two_organisers_admit_the_next(
    cluster: World,
) -> None:
    await _end(cluster, BOSS, "Игорь Напарник")
    await _end(cluster, BOSS, "Борис Заречный")
    assert "никто не представляет" in str(cluster.messages(SECOND))
    cluster.telegram.add_person("Новый", person_id=777)
    await join(cluster, MAKER, person=777)
    assert "Её представляют:\n— никто" in cluster.screen(BOSS)
    await cluster.presses(BOSS, "Принять")
    assert await _acting(cluster) == []
    await cluster.presses(SECOND, "Принять")
    assert await _acting(cluster) == [(777, 1)]
