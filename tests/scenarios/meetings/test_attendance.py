"""The day of a meeting: registration, the quorum as it grows, the closing, the minutes."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    PEOPLE,
    PLACE,
    TITLE,
    approve,
    call,
    card,
    gather,
    run,
    texts,
)
from tests.support.steps.people import accepted
from tests.support.world import World

MORNING = datetime(2026, 3, 16, 2, 30, tzinfo=UTC)  # 09:30, half an hour before
CLOSED = "Собрание завершено, регистрация закрыта"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The morning of a meeting; both participants have replied."""
    await gather(world)
    await call(world)
    await world.presses(users.APPLICANT, "Буду очно")
    await world.presses(PEOPLE[CERAMICS], "Буду онлайн")
    world.clock.moment = MORNING
    return world


async def _open(world: World) -> str:
    await run(world)
    return await world.presses(users.ORGANISER, "Открыть регистрацию")


async def test_organisations_register_the_quorum_grows_and_the_minutes_are_written(
    cluster: World,
) -> None:
    roll = await _open(cluster)
    assert "Зарегистрировано 0 из 2 участников с правом голоса (0 %). Кворума нет" in roll
    assert "Регистрация на собрание открыта" in cluster.screen(users.APPLICANT)

    here = await cluster.presses(users.APPLICANT, "Я на месте")
    assert "ООО «Обь-Имплант»: регистрация принята" in here
    assert "Зарегистрировано 1 из 2 участников с правом голоса (50 %). Кворум есть." in here
    await cluster.presses(PEOPLE[OBSERVER], "Я на связи")
    assert "Зарегистрировано 1 из 2" in await cluster.presses(users.ORGANISER, "Обновить")
    assert "✓ ООО «Обь-Имплант»: очно" in cluster.labels(users.ORGANISER)
    ticked = await cluster.presses(users.ORGANISER, "Ждём: ООО «Приобская биокерамика»")
    assert "Зарегистрировано 2 из 2 участников с правом голоса (100 %). Кворум есть." in ticked
    assert "✓ ООО «Приобская биокерамика»: онлайн" in cluster.labels(users.ORGANISER)

    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    assert minutes.startswith(f"ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.\n{TITLE}")
    assert PLACE in minutes
    assert "Присутствовали участники с правом голоса: 2 (очно — 1, дистанционно — 1)" in minutes
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно; устав" in minutes
    assert "Вера Полевая, Главный инженер; дистанционно; доверенность №" in minutes
    assert "Приглашённые без права голоса\nМинпромторг НСО (демо) — " in minutes
    assert "Зарегистрировано 2 из 2" in minutes
    assert "2. СЛУШАЛИ: О создании кластера — ЦКР" in minutes
    await approve(cluster)
    for person in PEOPLE.values():
        assert "Утверждён протокол № 1" in cluster.screen(person)
        assert "Вера Полевая" in await cluster.presses(person, "Протокол")


async def test_everybody_who_promised_is_registered_together(cluster: World) -> None:
    roll = await _open(cluster)
    assert "Обещали быть и ещё не отмечены: 2." in roll
    assert cluster.labels(users.ORGANISER)[:4] == [
        "Все, кто обещал: 2",
        "Ждём: ООО «Обь-Имплант»",
        "Ждём: ООО «Приобская биокерамика»",
        "Отметить: Минпромторг НСО (демо)",
    ]
    sure = await cluster.presses(users.ORGANISER, "Все, кто обещал")
    assert "ООО «Обь-Имплант»: Борис Заречный, очно" in sure
    assert "ООО «Приобская биокерамика»: Вера Полевая, онлайн" in sure
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]
    await cluster.presses(users.APPLICANT, "Я на месте")
    done = await cluster.presses(users.ORGANISER, "Отметить: 2")
    assert "Зарегистрировано 2 из 2" in done
    assert cluster.labels(users.ORGANISER)[0] == "✓ ООО «Обь-Имплант»: очно"
    newest = cluster.messages(users.APPLICANT)[-1]["message_id"]
    for data in ("uv:1", "uw:1"):
        cluster.telegram.press(users.APPLICANT, newest, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(users.APPLICANT)


async def test_the_next_thing_to_do_is_the_first_button(cluster: World) -> None:
    def first() -> str:
        return cluster.labels(users.ORGANISER)[0]

    await cluster.settle()
    assert first() == "Открыть регистрацию", "the day begins with a reminder"
    await card(cluster, users.ORGANISER)
    assert first() == "Вести собрание"
    await cluster.presses(users.ORGANISER, "Вести собрание")
    assert first() == "Открыть регистрацию"
    await cluster.presses(users.ORGANISER, "Открыть регистрацию", "Вести собрание")
    assert first() == "Регистрация"
    for person, here in ((users.APPLICANT, "Я на месте"), (PEOPLE[CERAMICS], "Я на связи")):
        await cluster.presses(person, here)
        assert here not in cluster.labels(person)
    await run(cluster)
    assert first() == "Решить вопрос сейчас"
    await cluster.presses(users.ORGANISER, "Решить вопрос сейчас", "О создании кластера")
    await cluster.says(users.ORGANISER, "Создать кластер")
    await run(cluster)
    assert first() == "Открыть голосование 2: О создании кластера"
    await cluster.presses(users.ORGANISER, "Открыть голосование 2")
    await run(cluster)
    assert first() == "Голоса из зала"
    for person in (users.APPLICANT, PEOPLE[CERAMICS]):
        await cluster.presses(person, "За", "Подтвердить голос")
    await run(cluster)
    assert first() == "Закрыть голосование"


async def test_a_registration_opened_too_early_asks_first_and_is_taken_back(
    cluster: World,
) -> None:
    cluster.clock.tick(minutes=-75)
    asked = await _open(cluster)
    assert "До начала ещё 1 ч 45 мин. Открыть регистрацию сейчас?" in asked
    assert "Об этом сразу узнают: 3 человека" in asked
    assert "Регистрация на собрание открыта" not in cluster.screen(users.APPLICANT)

    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert "Регистрация на собрание открыта" in cluster.screen(users.APPLICANT)
    back = await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "Регистрация снова закрыта" in back
    assert {"Изменить", "Отменить собрание", "Кто не ответил"} <= {*cluster.labels(users.ORGANISER)}
    await cluster.presses(users.APPLICANT, "Я на месте")
    assert "Регистрация ещё не открыта" in cluster.alert(users.APPLICANT)

    cluster.clock.moment = MORNING
    await _open(cluster)
    told = [text for text in texts(cluster, users.APPLICANT) if "собрание открыта" in text]
    assert len(told) == 2, "people are told of the second opening too"
    await cluster.presses(users.APPLICANT, "Я на месте")
    await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "Отменить открытие уже нельзя" in cluster.alert(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "Обновить")
    assert "Отменить открытие" not in cluster.labels(users.ORGANISER)


async def test_organisers_are_reminded_again_after_an_opening_was_taken_back(
    cluster: World,
) -> None:
    await _open(cluster)
    await cluster.presses(users.ORGANISER, "Отменить открытие")
    cluster.clock.tick(minutes=31)
    await cluster.settle()
    assert "должно было начаться, а регистрация не открыта" in cluster.screen(users.ORGANISER)


async def test_registration_does_not_open_before_the_day(cluster: World) -> None:
    cluster.clock.tick(days=-1)
    await run(cluster)
    assert "Открыть регистрацию" not in cluster.labels(users.ORGANISER)
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, newest, "uo:1")
    await cluster.settle()
    assert "Регистрация открывается в день собрания: 16 марта" in cluster.alert(users.ORGANISER)
    newest = cluster.messages(users.APPLICANT)[-1]["message_id"]
    cluster.telegram.press(users.APPLICANT, newest, "ui:1:1:in_person")
    await cluster.settle()
    assert "Регистрация ещё не открыта" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_a_second_press_registers_nobody_twice(cluster: World) -> None:
    await _open(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте", "Я на месте")
    await cluster.presses(users.ORGANISER, "Обновить")
    assert await cluster.rows("SELECT organisation_id FROM attendance") == [(1,)]
    acts = [
        row for row in await cluster.rows("SELECT entry FROM journal") if "registered" in str(row)
    ]
    assert len(acts) == 1


async def test_a_tick_is_taken_back_and_stays_on_record(cluster: World) -> None:
    await _open(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте")
    await cluster.presses(users.ORGANISER, "Обновить", "ООО «Обь-Имплант»: очно")
    assert "Зарегистрировано 0 из 2" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.APPLICANT, "Я на месте")
    assert "Зарегистрировано 1 из 2" in cluster.screen(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(2,)]


async def test_who_was_admitted_after_the_opening_does_not_move_the_quorum(
    cluster: World,
) -> None:
    await _open(cluster)
    cluster.telegram.add_person("Поздний", person_id=777)
    await accepted(cluster, users.participant(4), person=777)
    shown = await card(cluster, 777)
    assert "из 2 участников" in shown
    await cluster.presses(777, "Я на месте")
    assert "Список участников собрания составлен" in cluster.alert(777)


async def test_an_authority_that_has_run_out_is_not_enough(cluster: World) -> None:
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE representatives SET proxy_until = '2026-03-15' WHERE authority = 'proxy'"
    )
    await _open(cluster)
    await cluster.presses(PEOPLE[CERAMICS], "Я на связи")
    assert "действовала по 15 марта 2026 г. включительно" in cluster.alert(PEOPLE[CERAMICS])
    await cluster.presses(users.ORGANISER, "Ждём: ООО «Приобская биокерамика»")
    assert "нет действующих полномочий" in cluster.alert(users.ORGANISER)


async def test_a_restart_in_the_middle_loses_no_registration(cluster: World) -> None:
    await _open(cluster)
    await cluster.presses(users.APPLICANT, "Я на месте")
    again = await cluster.restart()
    assert "Зарегистрировано 1 из 2" in await again.presses(users.ORGANISER, "Обновить")
    await again.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await again.presses(PEOPLE[CERAMICS], "Я на связи")
    assert CLOSED in again.alert(PEOPLE[CERAMICS])
    await again.app.close()


async def test_two_closings_make_one_set_of_minutes(cluster: World) -> None:
    await _open(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press_label(users.ORGANISER, newest, "Да, закрыть собрание")
    cluster.telegram.press(users.SECOND_ORGANISER, 1, "uc:1")
    await cluster.settle()
    assert CLOSED in cluster.alert(users.SECOND_ORGANISER)
    assert await cluster.rows("SELECT minutes_year, minutes_number FROM meetings") == [(2026, 1)]


async def test_an_open_or_closed_meeting_is_neither_changed_nor_called_off(cluster: World) -> None:
    await run(cluster)
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    await cluster.presses(users.ORGANISER, "Открыть регистрацию")
    for data in ("th:1", "tx:1", "te:1"):
        cluster.telegram.press(users.ORGANISER, newest, data)
        await cluster.settle()
        assert "Регистрация уже открыта" in cluster.alert(users.ORGANISER)
    assert "Отменить собрание" not in cluster.labels(users.ORGANISER)


async def test_members_run_no_registration(cluster: World) -> None:
    await _open(cluster)
    newest = cluster.messages(users.APPLICANT)[-1]["message_id"]
    for data in ("uo:1", "ue:1", "ub:1", "ul:1:0", "ut:1:0:1", "uu:1:0:1", "uq:1", "uc:1"):
        cluster.telegram.press(users.APPLICANT, newest, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(users.APPLICANT)
    cluster.telegram.press(users.APPLICANT, newest, "ui:1:2:in_person")
    await cluster.settle()
    assert "не представляете" in cluster.alert(users.APPLICANT)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_whoever_lacks_an_authority_is_not_said_to_be_registered(cluster: World) -> None:
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE representatives SET ended_at = 1 WHERE organisation_id = 2"
    )
    await _open(cluster)
    sure = await cluster.presses(users.ORGANISER, "Все, кто обещал")
    assert "Отметить нельзя, действующих полномочий нет:" in sure
    done = await cluster.presses(users.ORGANISER, "Отметить: 1")
    assert "Отмечено: 1. Без действующих полномочий: 1." in done
