"""A typo is corrected in one's own message, as everybody does in Telegram."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    BORIS,
    BOSS,
    NEWS,
    address,
    gather,
    rewords,
    write,
)
from tests.support.steps.live_cards import pass_time
from tests.support.world import World

RIGHT = "Собрание переносится на субботу. Просим подтвердить участие."
LATEST = "Собрание переносится на воскресенье."


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


async def test_before_it_is_sent_the_announcement_takes_the_correction(cluster: World) -> None:
    await write(cluster)
    assert await rewords(cluster, NEWS, RIGHT) == f"Объявление № 1\n\n{RIGHT}"
    assert "Дальше: кому" in cluster.labels(BOSS)
    await cluster.presses(BOSS, "Дальше: кому", "Все участники")
    assert (await rewords(cluster, RIGHT, LATEST)).endswith(LATEST)
    await cluster.presses(BOSS, "К объявлению", "Отправить сейчас")
    assert cluster.screen(ANNA) == cluster.screen(BORIS) == f"Объявление № 1\n\n{LATEST}"


async def test_only_the_newest_text_can_be_pressed(cluster: World) -> None:
    await write(cluster)
    await cluster.presses(BOSS, "Изменить текст")
    assert await cluster.says(BOSS, RIGHT) == f"Объявление № 1\n\n{RIGHT}"
    shown = [m for m in cluster.messages(BOSS) if m["text"].startswith("Объявление № 1")]
    assert [bool(m["buttons"]) for m in shown] == [False, True]
    await cluster.presses(BOSS, "Дальше: кому")
    await rewords(cluster, RIGHT, LATEST)
    shown = [m for m in cluster.messages(BOSS) if m["text"].startswith("Объявление № 1")]
    assert [bool(m["buttons"]) for m in shown] == [False, False, True]


async def test_the_text_of_a_planned_one_is_changed_from_its_card(cluster: World) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Назначить время")
    await cluster.says(BOSS, "03.03.2026 10:00")
    assert "Изменить текст" in cluster.labels(BOSS)
    await cluster.presses(BOSS, "Изменить текст")
    assert (await cluster.says(BOSS, RIGHT)).endswith(RIGHT)
    assert "будет отправлено: 3 марта" in await cluster.presses(BOSS, "К объявлению")
    await pass_time(cluster, days=1)
    assert cluster.screen(ANNA).endswith(RIGHT)


async def test_what_was_looked_at_before_the_correction_is_not_sent(cluster: World) -> None:
    await address(cluster)
    card = cluster._with_button(BOSS, "Отправить сейчас")
    data = str(cluster.messages(BOSS)[-1]["buttons"][0][0]["data"])
    await rewords(cluster, NEWS, RIGHT)
    cluster.telegram.press(BOSS, card, data)
    await cluster.settle()
    assert "изменились, пока вы смотрели" in cluster.alert(BOSS)
    assert "Собрание" not in cluster.screen(ANNA)


async def test_a_planned_one_goes_out_as_corrected_after_a_restart(cluster: World) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Назначить время")
    await cluster.says(BOSS, "03.03.2026 10:00")
    again = await cluster.restart()
    assert (await rewords(again, NEWS, RIGHT)).endswith(RIGHT)
    again.clock.tick(days=1)
    await again.settle()
    assert again.screen(ANNA).endswith(RIGHT)
    await again.app.close()


async def test_after_it_was_sent_one_press_corrects_every_copy(
    cluster: World,
) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас")
    offer = await rewords(cluster, NEWS, RIGHT)
    assert "уже отправлено с прежним текстом" in offer
    assert RIGHT in offer
    assert cluster.screen(ANNA).endswith(NEWS)
    assert "У получивших (2)" in offer
    await cluster.presses(BOSS, "Да, исправить")
    assert cluster.screen(ANNA).endswith(RIGHT)
    assert "исправлено" in cluster.screen(BORIS)

    assert LATEST in await rewords(cluster, RIGHT, LATEST)
    await cluster.presses(BOSS, "Да, исправить")
    assert cluster.screen(ANNA).endswith(LATEST)


async def test_the_message_of_a_correction_can_be_corrected_too(cluster: World) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас", "Исправить текст")
    await cluster.says(BOSS, RIGHT)
    await rewords(cluster, RIGHT, LATEST)
    await cluster.presses(BOSS, "Да, исправить")
    assert cluster.screen(ANNA).endswith(LATEST)


async def test_a_correction_that_does_not_fit_leaves_everything_as_it_was(cluster: World) -> None:
    await write(cluster)
    said = await rewords(cluster, NEWS, "ж" * 3901)
    assert "Сократите его на 1 знак" in said
    assert "Объявление № 1 осталось прежним" in said
    assert (await cluster.presses(BOSS, "К объявлению", "Показать текст")).endswith(NEWS)


async def test_a_change_that_nobody_sees_is_not_answered(cluster: World) -> None:
    await write(cluster)
    before = len(cluster.messages(BOSS))
    await rewords(cluster, NEWS, NEWS)
    assert len(cluster.messages(BOSS)) == before


async def test_a_withdrawn_one_is_not_corrected(cluster: World) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас", "Отозвать", "Да, отозвать")
    await pass_time(cluster, seconds=5)
    assert "отозвано, исправлять нечего" in await rewords(cluster, NEWS, RIGHT)


async def test_who_is_no_organiser_any_more_changes_nothing(cluster: World) -> None:
    await write(cluster)
    await cluster.says(BOSS, "/organisers")
    await cluster.presses(BOSS, "Уйти из организаторов", "Да, уйти")
    before = len(cluster.messages(BOSS))
    await rewords(cluster, NEWS, RIGHT)
    assert len(cluster.messages(BOSS)) == before
    assert await cluster.rows("SELECT html FROM announcements") == [(NEWS,)]


async def test_a_refused_answer_is_corrected_in_its_own_message(world: World) -> None:
    await enter(world, ANNA)
    await world.presses(ANNA, "Подать заявку")
    wrong, right = "5499000", users.participant(2).inn
    asked = await world.says(ANNA, wrong)
    assert "ИНН" in asked
    await rewords(world, wrong, right, person=ANNA)
    assert "ОГРН и КПП" in world.screen(ANNA)


async def test_an_answer_given_before_is_corrected_and_the_form_goes_on(world: World) -> None:
    await enter(world, ANNA)
    await world.presses(ANNA, "Подать заявку")
    first, second = users.participant(2).inn, users.participant(3).inn
    asked = await world.says(ANNA, first)
    corrected = await rewords(world, first, second, person=ANNA)
    assert corrected == f"Исправленный ответ принят.\n\n{asked}"
    [(answers,)] = await world.rows("SELECT answers FROM drafts")
    assert second in str(answers)
    assert first not in str(answers)


async def test_the_messages_of_a_writer_who_is_forgotten_go_too(cluster: World) -> None:
    await write(cluster)
    assert NEWS in str(await cluster.rows("SELECT written FROM announcement_messages"))
    await cluster.says(BOSS, "/forget")
    await cluster.presses(BOSS, "Да, стереть")
    assert await cluster.rows("SELECT * FROM announcement_messages") == []
