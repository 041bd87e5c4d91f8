"""Correcting form answers by editing the Telegram message."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    compose_announcement,
    edit_own_message,
    set_up_audience,
)
from tests.support.world import World

EDITED_TEXT = "Собрание переносится на субботу."


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_rejected_answer_can_be_fixed_by_editing(world: World) -> None:
    await start_and_consent(world, ANNA)
    await world.presses(ANNA, "Подать заявку")
    invalid_inn, valid_inn = "5499000", users.participant(2).inn
    prompt = await world.says(ANNA, invalid_inn)
    assert "ИНН" in prompt
    await edit_own_message(world, invalid_inn, valid_inn, person=ANNA)
    assert "Название организации" in world.screen(ANNA)


async def test_editing_an_earlier_answer_updates_the_draft(world: World) -> None:
    await start_and_consent(world, ANNA)
    await world.presses(ANNA, "Подать заявку")
    first_inn, second_inn = users.participant(2).inn, users.participant(3).inn
    prompt = await world.says(ANNA, "ООО «Лад»", first_inn)
    corrected = await edit_own_message(world, first_inn, second_inn, person=ANNA)
    assert corrected == f"Исправленный ответ принят.\n\n{prompt}"
    [(answers,)] = await world.rows("SELECT answers FROM drafts")
    assert second_inn in str(answers)
    assert first_inn not in str(answers)


async def test_edit_at_the_review_changes_what_is_sent(cluster: World) -> None:
    await compose_announcement(cluster)
    assert EDITED_TEXT in await edit_own_message(cluster, ANNOUNCEMENT_TEXT, EDITED_TEXT)
    await cluster.presses(ORGANISER, "Отправить")
    assert cluster.screen(ANNA).startswith(EDITED_TEXT)


async def test_send_button_from_before_an_edit_is_refused(cluster: World) -> None:
    await compose_announcement(cluster)
    review = cluster.messages(ORGANISER)[-1]
    [send] = [b["data"] for row in review["buttons"] for b in row if b["text"] == "Отправить"]
    await edit_own_message(cluster, ANNOUNCEMENT_TEXT, EDITED_TEXT)
    cluster.telegram.press(ORGANISER, review["message_id"], send)
    await cluster.settle()
    assert "устарела" in cluster.alert(ORGANISER)
    assert "Собрание" not in cluster.screen(ANNA)


async def test_overlong_edit_changes_nothing(cluster: World) -> None:
    await compose_announcement(cluster)
    assert "лишних: 1." in await edit_own_message(cluster, ANNOUNCEMENT_TEXT, "ж" * 3801)
    await cluster.presses(ORGANISER, "Оставить как есть", "Отправить")
    assert cluster.screen(ANNA).startswith(ANNOUNCEMENT_TEXT)


async def test_edit_by_a_former_organiser_is_ignored(cluster: World) -> None:
    await compose_announcement(cluster)
    await cluster.says(ORGANISER, "/organisers")
    await cluster.presses(ORGANISER, "Уйти из организаторов", "Да, уйти")
    await edit_own_message(cluster, ANNOUNCEMENT_TEXT, EDITED_TEXT)
    assert EDITED_TEXT not in str(await cluster.rows("SELECT answers FROM drafts"))
