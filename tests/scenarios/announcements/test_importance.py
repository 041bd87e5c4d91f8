"""Normal announcements wait for the end of quiet hours; urgent ones are sent at once."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    SUPPLIER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.world import World

TO_FRIDAY_EVENING = {"days": 4, "hours": 10, "minutes": 30}  # 20:30
TO_TUESDAY_NINE = {"days": 3, "hours": 12, "minutes": 30}  # Monday is a public holiday
TUESDAY = "10 марта 2026 г., вторник, 09:00 (НСК)"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


def count_received(world: World, person: int) -> int:
    return sum(ANNOUNCEMENT_TEXT in m["text"] for m in world.messages(person))


async def test_announcement_sent_on_friday_evening_waits_for_a_working_day(cluster: World) -> None:
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    card = await prepare_announcement(cluster)
    assert f"Сейчас тихие часы: объявление уйдёт {TUESDAY}" in card
    assert "Отправить сейчас" not in await cluster.all_labels(ORGANISER)
    sent_card = await cluster.presses(ORGANISER, "Отправить после тихих часов")
    assert f"ждёт конца тихих часов: люди получат его {TUESDAY}" in sent_card
    assert "Доставлено: 0 из 2" in sent_card
    assert "Ждут конца тихих часов: 2" in sent_card
    assert "░" not in sent_card
    assert "Обновить" not in await cluster.all_labels(ORGANISER)
    assert count_received(cluster, ANNA) == count_received(cluster, BORIS) == 0

    restarted = await cluster.restart()
    restarted.clock.tick(**TO_TUESDAY_NINE)
    restarted.clock.tick(minutes=-1)
    await restarted.settle()
    assert count_received(restarted, ANNA) == 0
    restarted.clock.tick(minutes=1)
    await restarted.settle()
    assert count_received(restarted, ANNA) == count_received(restarted, BORIS) == 1
    restarted.clock.tick(seconds=15)
    await restarted.settle()
    assert "Рассылка объявления № 1 завершена" in restarted.screen(ORGANISER)
    assert f"№ 1 отправлено: {TUESDAY}" in await restarted.presses(ORGANISER, "К объявлению")
    await restarted.app.close()


async def test_no_finish_time_is_estimated_during_quiet_hours(cluster: World) -> None:
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Настройки", "Уведомления", "Получать в любое время")
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить после тихих часов")
    cluster.clock.tick(seconds=5)
    await cluster.settle()
    card = await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    assert "Доставлено: 1 из 2" in card
    assert "Ждут конца тихих часов: 1" in card
    assert "Закончится" not in card


async def test_report_job_is_scheduled_after_quiet_hours(cluster: World) -> None:
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить после тихих часов")
    [(due_at, opens_at)] = await cluster.rows(
        "SELECT w.due_at, a.opens_at FROM jobs w, announcements a"
        " WHERE w.kind = 'announcement report' AND w.state = 'waiting'"
    )
    assert due_at == int(str(opens_at)) + 15_000_000


async def test_deferred_announcement_can_be_withdrawn(cluster: World) -> None:
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить после тихих часов")
    await cluster.settle()
    assert count_received(cluster, ANNA) == 0
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    cluster.clock.tick(**TO_TUESDAY_NINE)
    await cluster.settle()
    assert count_received(cluster, ANNA) == count_received(cluster, BORIS) == 0
    assert "отозвано" in cluster.screen(ORGANISER)


async def test_acknowledgement_reminder_respects_quiet_hours(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await cluster.presses(ORGANISER, "Кто не ознакомился")
    await cluster.presses(ORGANISER, "Напомнить")
    reply = next(m["text"] for m in cluster.messages(ORGANISER) if "тихие часы" in m["text"])
    assert f"напоминание уйдёт {TUESDAY}. Его получат 2 человека" in reply
    reminder_text = "просят подтвердить, что вы ознакомились"
    assert reminder_text not in cluster.screen(ANNA)
    cluster.clock.tick(**TO_TUESDAY_NINE)
    await cluster.settle()
    assert reminder_text in cluster.screen(ANNA)


async def test_acknowledging_cancels_deferred_reminder(
    cluster: World,
) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await cluster.presses(ORGANISER, "Кто не ознакомился", "Напомнить")
    await cluster.presses(ANNA, "Ознакомлен")
    cluster.clock.tick(**TO_TUESDAY_NINE)
    await cluster.settle()
    reminder_text = "просят подтвердить, что вы ознакомились"
    assert reminder_text not in str(cluster.messages(ANNA))
    assert reminder_text in cluster.screen(BORIS)


async def test_urgent_announcement_is_sent_at_once_after_confirmation(cluster: World) -> None:
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    card = await cluster.presses(ORGANISER, "Сделать срочным")
    assert "Срочное объявление: придёт сразу, и ночью, и в выходной" in card
    assert "Сейчас тихие часы" not in card
    prompt = await cluster.presses(ORGANISER, "Отправить сейчас")
    assert "Его сразу получат 2 человека, даже ночью и в выходной" in prompt
    assert count_received(cluster, ANNA) == 0
    await cluster.presses(ORGANISER, "Да, отправить сразу")
    assert count_received(cluster, ANNA) == count_received(cluster, BORIS) == 1


async def test_urgent_announcement_can_be_made_normal_again(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Сделать срочным", "Отправить сейчас", "К объявлению")
    assert count_received(cluster, ANNA) == 0
    assert "Обычное объявление" in await cluster.presses(ORGANISER, "Сделать обычным")
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert count_received(cluster, ANNA) == 1


async def test_sending_is_refused_if_importance_changed_since_viewing(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Объявления", "№ 1", "Сделать срочным", "Ещё…")
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert "изменились, пока вы смотрели" in cluster.alert(ORGANISER)
    assert "Срочное объявление" in cluster.screen(ORGANISER)
    assert count_received(cluster, ANNA) == 0
    await cluster.presses(ORGANISER, "Отправить сейчас", "Да, отправить сразу")
    await cluster.presses(SECOND_ORGANISER, "Сделать обычным")
    assert "уже отправлено" in cluster.alert(SECOND_ORGANISER)


async def test_time_scheduled_in_quiet_hours_is_deferred_with_warning(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Назначить время")
    card = await cluster.says(ORGANISER, "07.03.2026 12:00")
    assert f"Назначенное время попадает в тихие часы: люди получат объявление {TUESDAY}" in card
    cluster.clock.tick(days=5, hours=2)
    await cluster.settle()
    assert count_received(cluster, ANNA) == 0
    cluster.clock.tick(days=2, hours=21)
    await cluster.settle()
    assert count_received(cluster, ANNA) == 1


async def test_scheduled_urgent_announcement_ignores_quiet_hours(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Сделать срочным", "Назначить время")
    assert "тихие часы" not in await cluster.says(ORGANISER, "07.03.2026 12:00")
    cluster.clock.tick(days=5, hours=2)
    await cluster.settle()
    assert count_received(cluster, ANNA) == 1


async def test_importance_in_english(cluster: World) -> None:
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, "English")
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await cluster.says(ORGANISER, "/announce")
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    card = await cluster.presses(ORGANISER, "Next: recipients", "All participants")
    assert "the announcement will go out on Tuesday 10 March 2026, 09:00 (UTC+7)" in card
    await cluster.presses(ORGANISER, "Mark as urgent", "Send now")
    assert "2 people will receive it immediately, even at night or at a weekend" in cluster.screen(
        ORGANISER
    )
    await cluster.presses(ORGANISER, "View announcement", "Mark as normal")
    sent_card = await cluster.presses(ORGANISER, "Send after quiet hours")
    assert (
        "is waiting for quiet hours to end: people will receive it on Tuesday 10 March 2026"
        in sent_card
    )


async def test_organisation_excluded_during_quiet_hours_receives_nothing(cluster: World) -> None:
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить после тихих часов")
    supplier = users.participant(SUPPLIER)
    await cluster.says(ORGANISER, f"/participants {supplier.short_name}")
    await cluster.presses(ORGANISER, "Предложить исключить")
    await cluster.says(ORGANISER, "Прекратила деятельность", supplier.inn)
    await cluster.presses(SECOND_ORGANISER, "Подтвердить исключение")
    cluster.clock.tick(**TO_TUESDAY_NINE)
    await cluster.settle()
    cluster.clock.tick(seconds=15)
    await cluster.settle()
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (1, 0)
    assert "Доставлено: 1 из 2" in cluster.screen(ORGANISER)
