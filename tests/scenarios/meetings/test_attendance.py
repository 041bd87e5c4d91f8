"""The day of a meeting: check-in, the quorum and closing."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bot.registry import ALL_FEATURES
from bot.ui.request import Context
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import meeting_ballots
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    PLACE,
    REPRESENTATIVES,
    TITLE,
    approve_minutes,
    message_texts,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import admit_organisation
from tests.support.world import World

MORNING = datetime(2026, 3, 16, 2, 30, tzinfo=UTC)  # 09:30, half an hour before the meeting
CLOSED_REFUSAL = "Собрание завершено, регистрация закрыта"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """The morning of a meeting that both voting participants have just promised to attend."""
    await set_up_members(world)
    await schedule_meeting(world)
    world.clock.current_time = MORNING
    await world.settle()
    await world.presses(users.APPLICANT, "Буду очно")
    await world.presses(REPRESENTATIVES[CERAMICS], "Буду онлайн")
    return world


async def _open_checkin(world: World) -> str:
    await open_meeting_controls(world)
    return await world.presses(users.ORGANISER, "Открыть регистрацию")


async def test_check_ins_count_towards_quorum_and_appear_in_minutes(
    cluster: World,
) -> None:
    roll = await _open_checkin(cluster)
    assert "Зарегистрировано 0 из 2 участников с правом голоса (0 %). Кворума нет" in roll
    assert "Регистрация на собрание открыта" in cluster.screen(users.APPLICANT)

    receipt = await cluster.presses(users.APPLICANT, "Я на месте")
    assert "ООО «Обь-Имплант»: регистрация принята" in receipt
    assert "Зарегистрировано 1 из 2 участников с правом голоса (50 %). Кворум есть." in receipt
    await cluster.presses(REPRESENTATIVES[OBSERVER], "Я на связи")
    assert "Зарегистрировано 1 из 2" in await cluster.presses(users.ORGANISER, "Обновить")
    assert "Снять отметку: ООО «Обь-Имплант»" in cluster.labels(users.ORGANISER)
    updated_roll = await cluster.presses(users.ORGANISER, "Отметить: ООО «Приобская биокерамика»")
    assert (
        "Зарегистрировано 2 из 2 участников с правом голоса (100 %). Кворум есть." in updated_roll
    )
    assert "ООО «Приобская биокерамика» · ✓ онлайн" in cluster.screen(users.ORGANISER)

    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    assert minutes.startswith(f"ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.\n\n{TITLE}")
    assert PLACE in minutes
    assert "Присутствовали участники с правом голоса: 2 (очно — 1, дистанционно — 1)" in minutes
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно" in minutes
    assert "Вера Полевая, Главный инженер; дистанционно; доверенность №" in minutes
    assert "Приглашённые без права голоса\nМинпромторг НСО (демо) — " in minutes
    assert "Зарегистрировано 2 из 2" in minutes
    assert "2. СЛУШАЛИ: О создании кластера — ЦКР" in minutes
    await approve_minutes(cluster)
    for person in REPRESENTATIVES.values():
        assert "Утверждён протокол № 1" in cluster.screen(person)
        assert "Вера Полевая" in await cluster.presses(person, "Протокол")


async def test_everyone_who_promised_to_attend_is_checked_in_at_once(cluster: World) -> None:
    roll = await _open_checkin(cluster)
    assert "Обещали быть и ещё не отмечены: 2." in roll
    assert cluster.labels(users.ORGANISER)[:5] == [
        "Отметить: ООО «Обь-Имплант»",
        "Отметить: ООО «Приобская биокерамика»",
        "Отметить: Минпромторг НСО (демо)",
        "Вести собрание",
        "Все, кто обещал: 2",
    ]
    confirmation = await cluster.presses(users.ORGANISER, "Все, кто обещал")
    assert "ООО «Обь-Имплант»: Борис Заречный, очно" in confirmation
    assert "ООО «Приобская биокерамика»: Вера Полевая, онлайн" in confirmation
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]
    await cluster.presses(users.APPLICANT, "Я на месте")
    receipt = await cluster.presses(users.ORGANISER, "Отметить: 2")
    assert "Зарегистрировано 2 из 2" in receipt
    assert cluster.labels(users.ORGANISER)[0] == "Снять отметку: ООО «Обь-Имплант»"
    last_message_id = cluster.messages(users.APPLICANT)[-1]["message_id"]
    for data in ("uv:1", "uw:1"):
        cluster.telegram.press(users.APPLICANT, last_message_id, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(users.APPLICANT)


async def test_first_button_is_the_next_step_of_the_meeting(cluster: World) -> None:
    def first_label() -> str:
        return cluster.labels(users.ORGANISER)[0]

    await cluster.settle()
    assert first_label() == "Открыть регистрацию", "the day begins with a reminder"
    await open_meeting_card(cluster, users.ORGANISER)
    assert first_label() == "Открыть регистрацию"
    await cluster.presses(users.ORGANISER, "Открыть регистрацию", "Вести собрание")
    cluster.clock.current_time = meeting_ballots.MEETING_START
    assert first_label() == "Регистрация"
    for person, label in (
        (users.APPLICANT, "Я на месте"),
        (REPRESENTATIVES[CERAMICS], "Я на связи"),
    ):
        await cluster.presses(person, label)
        assert label not in cluster.labels(person)
    await open_meeting_controls(cluster)
    assert first_label() == "Дальше"
    await cluster.presses(users.ORGANISER, "Голосовать")
    await cluster.says(users.ORGANISER, "Создать кластер")
    assert first_label() == "Голоса из зала"
    for person in (users.APPLICANT, REPRESENTATIVES[CERAMICS]):
        await cluster.presses(person, "За", "Подтвердить голос")
    await open_meeting_controls(cluster)
    assert first_label() == "Закрыть голосование"


async def test_early_opening_needs_confirmation_and_can_be_undone(
    cluster: World,
) -> None:
    cluster.clock.tick(minutes=-75)
    prompt = await _open_checkin(cluster)
    assert "До начала ещё 1 ч 45 мин. Открыть регистрацию сейчас?" in prompt
    assert "Об этом сразу узнают: 3 человека" in prompt
    assert "Регистрация на собрание открыта" not in cluster.screen(users.APPLICANT)

    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert "Регистрация на собрание открыта" in cluster.screen(users.APPLICANT)
    receipt = await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "Регистрация снова закрыта" in receipt
    assert {"Изменить", "Отменить собрание", "Кто не ответил"} <= {
        *await cluster.all_labels(users.ORGANISER)
    }
    await cluster.presses(users.APPLICANT, "Я на месте")
    assert "Регистрация ещё не открыта" in cluster.alert(users.APPLICANT)

    cluster.clock.current_time = MORNING
    await _open_checkin(cluster)
    notices = [
        text
        for text in message_texts(cluster, REPRESENTATIVES[OBSERVER])
        if "собрание открыта" in text
    ]
    assert len(notices) == 2, "reopening is announced too"
    await cluster.presses(users.ORGANISER, "Ещё")
    await cluster.presses(users.APPLICANT, "Я на месте")
    await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "Отменить открытие уже нельзя" in cluster.alert(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "Обновить")
    assert "Отменить открытие" not in await cluster.all_labels(users.ORGANISER)


async def test_organisers_are_reminded_again_after_opening_is_undone(
    cluster: World,
) -> None:
    await _open_checkin(cluster)
    await cluster.presses(users.ORGANISER, "Отменить открытие")
    cluster.clock.tick(minutes=31)
    await cluster.settle()
    assert "должно было начаться, а регистрация не открыта" in cluster.screen(users.ORGANISER)


async def test_check_in_cannot_open_before_the_meeting_day(cluster: World) -> None:
    cluster.clock.tick(days=-1)
    await open_meeting_controls(cluster)
    assert "Открыть регистрацию" not in cluster.labels(users.ORGANISER)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "uo:1")
    await cluster.settle()
    assert "Регистрация открывается в день собрания: 16 марта" in cluster.alert(users.ORGANISER)
    last_message_id = cluster.messages(users.APPLICANT)[-1]["message_id"]
    cluster.telegram.press(users.APPLICANT, last_message_id, "ui:1:1:in_person")
    await cluster.settle()
    assert "Регистрация ещё не открыта" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_double_press_checks_in_once(cluster: World) -> None:
    await _open_checkin(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте", "Я на месте")
    await cluster.presses(users.ORGANISER, "Обновить")
    assert await cluster.rows("SELECT organisation_id FROM attendance") == [(1,)]
    journal_entries = [
        row for row in await cluster.rows("SELECT entry FROM journal") if "registered" in str(row)
    ]
    assert len(journal_entries) == 1


async def test_undone_check_in_stays_on_record(cluster: World) -> None:
    await _open_checkin(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте")
    await cluster.presses(users.ORGANISER, "Обновить", "Снять отметку: ООО «Обь-Имплант»")
    assert "Зарегистрировано 0 из 2" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.APPLICANT, "Оспорить", "Карточка собрания", "Я на месте")
    assert "Зарегистрировано 1 из 2" in cluster.screen(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(2,)]


async def test_organisation_admitted_after_opening_does_not_affect_quorum(
    cluster: World,
) -> None:
    await _open_checkin(cluster)
    cluster.telegram.add_person("Поздний", person_id=777)
    await admit_organisation(cluster, users.participant(4), person=777)
    screen_text = await open_meeting_card(cluster, 777)
    assert "из 2 участников" in screen_text
    await cluster.presses(777, "Я на месте")
    assert "Список участников собрания составлен" in cluster.alert(777)


async def test_check_ins_survive_restart(cluster: World) -> None:
    await _open_checkin(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте")
    restarted = await cluster.restart()
    assert "Зарегистрировано 1 из 2" in await restarted.presses(users.ORGANISER, "Обновить")
    await restarted.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await restarted.presses(REPRESENTATIVES[CERAMICS], "Я на связи")
    assert CLOSED_REFUSAL in restarted.alert(REPRESENTATIVES[CERAMICS])
    await restarted.app.close()


async def test_concurrent_closings_create_one_set_of_minutes(cluster: World) -> None:
    await _open_checkin(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press_label(users.ORGANISER, last_message_id, "Да, закрыть собрание")
    cluster.telegram.press(users.SECOND_ORGANISER, 1, "uc:1")
    await cluster.settle()
    assert CLOSED_REFUSAL in cluster.alert(users.SECOND_ORGANISER)
    assert await cluster.rows("SELECT minutes_year, minutes_number FROM meetings") == [(2026, 1)]


async def test_open_meeting_cannot_be_edited_or_cancelled(cluster: World) -> None:
    await open_meeting_controls(cluster)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    await cluster.presses(users.ORGANISER, "Открыть регистрацию")
    for data in ("th:1", "tx:1"):
        cluster.telegram.press(users.ORGANISER, last_message_id, data)
        await cluster.settle()
        assert "Регистрация уже открыта" in cluster.alert(users.ORGANISER)
    assert "Отменить собрание" not in cluster.labels(users.ORGANISER)


async def test_members_cannot_manage_check_in(cluster: World) -> None:
    await _open_checkin(cluster)
    last_message_id = cluster.messages(users.APPLICANT)[-1]["message_id"]
    for data in ("uo:1", "ue:1", "ub:1", "ul:1:0", "ut:1:0:1", "uu:1:0:1", "uq:1", "uc:1"):
        cluster.telegram.press(users.APPLICANT, last_message_id, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(users.APPLICANT)
    cluster.telegram.press(users.APPLICANT, last_message_id, "ui:1:2:in_person")
    await cluster.settle()
    assert "не представляете" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_bulk_check_in_skips_organisations_without_a_representative(cluster: World) -> None:
    await cluster.execute("UPDATE listings SET ended_at = 1 WHERE organisation_id = 2")
    await _open_checkin(cluster)
    confirmation = await cluster.presses(users.ORGANISER, "Все, кто обещал")
    assert "Отметьте по одному, действующие полномочия не указаны" in confirmation
    receipt = await cluster.presses(users.ORGANISER, "Отметить: 1")
    assert "Отмечено: 1. Без действующих полномочий: 1." in receipt


@pytest.mark.parametrize("kind", ["meeting called", "meeting changed"])
async def test_opening_check_in_keeps_queued_notices(cluster: World, kind: str) -> None:
    await meeting_ballots.open_check_in_before_start(cluster)
    before_send, app = ALL_FEATURES.before_send[kind], cluster.app
    [(person_id,), *_] = await cluster.rows("SELECT person_id FROM listings")
    assert await app.database.read(
        lambda store: before_send(
            Context(cluster.clock.now(), store, app.context), int(str(person_id)), "1:0"
        )
    )
