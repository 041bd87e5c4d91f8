"""The personal task list and its action buttons."""

from __future__ import annotations

from datetime import date

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps import ballots, meetings
from tests.support.steps.people import (
    admit_organisation,
    add_colleague,
    register_organisers,
    submit_application,
)
from tests.support.world import World


async def test_organiser_accepts_an_application_from_tasks(world: World) -> None:
    await register_organisers(world)
    assert "по заявке" not in await world.says(users.ORGANISER, "/desk")
    await submit_application(world, users.participant(2))
    tasks = await world.says(users.ORGANISER, "/desk")
    assert "решить по заявке № 1: ООО «Обь-Имплант»\nСрок: 4 марта, 18:00" in tasks
    await world.presses(users.ORGANISER, "Заявка № 1", "Принять")
    assert "по заявке" not in await world.says(users.ORGANISER, "/desk")


async def test_tasks_is_the_first_menu_button(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await world.says(users.APPLICANT, "/menu")
    assert world.labels(users.APPLICANT)[0] == "Мои задачи"
    assert "Сейчас от вас ничего не нужно" in await world.presses(users.APPLICANT, "Мои задачи")


async def test_applicant_tasks_include_questions_corrections_and_drafts(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Какой у вас адрес?")
    assert "ответить на вопрос по заявке № 1" in await world.says(users.APPLICANT, "/desk")
    await world.presses(users.APPLICANT, "Ответить")
    await world.says(users.APPLICANT, "Новосибирск")
    await world.says(users.ORGANISER, "/desk")
    await world.presses(users.ORGANISER, "Заявка № 1", "Вернуть на доработку")
    await world.says(users.ORGANISER, "Уточните адрес")
    assert "исправить и отправить снова заявку № 1" in await world.says(users.APPLICANT, "/desk")
    await world.presses(users.APPLICANT, "Исправить", "Исправить", "Адрес")
    assert "черновик" not in await world.says(users.APPLICANT, "/desk"), "nothing was changed yet"
    await world.presses(users.APPLICANT, "Исправить", "Исправить", "Адрес")
    await world.says(users.APPLICANT, "630000, г. Новосибирск")
    tasks = await world.says(users.APPLICANT, "/desk")
    assert "черновик: заявка организации" in tasks
    assert "Продолжить" in world.labels(users.APPLICANT)
    await world.presses(users.APPLICANT, "Удалить", "Да, удалить")
    assert "черновик" not in await world.says(users.APPLICANT, "/desk")


async def test_draft_can_be_deleted_from_tasks(world: World) -> None:
    await register_organisers(world)
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    assert "черновик" not in await world.says(users.ORGANISER, "/desk"), "it was only opened"
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    await world.says(users.ORGANISER, "Совет кластера")
    assert "черновик: созыв собрания" in await world.says(users.ORGANISER, "/desk")
    assert world.labels(users.ORGANISER)[1:3] == ["Продолжить", "Удалить"]
    await world.presses(users.ORGANISER, "Удалить", "Да, удалить")
    assert "черновик" not in await world.says(users.ORGANISER, "/desk")


async def test_voting_representative_sees_requests_to_join(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    assert "решить по заявке № 2" in await world.says(users.APPLICANT, "/desk")
    await world.presses(users.APPLICANT, "Заявка № 2", "Принять")
    assert "Сейчас от вас ничего не нужно" in await world.says(users.COLLEAGUE, "/desk")


async def test_user_without_an_organisation_has_no_task_list(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    assert "недоступна" in await world.says(users.STRANGER, "/desk")
    assert "Мои задачи" not in world.labels(users.STRANGER)


async def test_observer_tasks_include_meetings_but_not_ballots(world: World) -> None:
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await ballots.open_ballot(world)
    observer = meetings.REPRESENTATIVES[meetings.OBSERVER]
    tasks = await world.says(observer, "/desk")
    assert meetings.TITLE in tasks
    assert ballots.TITLE not in tasks
    assert ballots.TITLE in await world.says(users.APPLICANT, "/desk")


async def test_excluded_member_loses_tasks_and_their_buttons(
    world: World,
) -> None:
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await ballots.open_ballot(world)
    await world.says(users.APPLICANT, "/desk")
    old_message = world.messages(users.APPLICANT)[-1]
    participant = users.participant(meetings.MANUFACTURER)
    await world.says(users.ORGANISER, f"/participants {participant.short_name}")
    await world.presses(users.ORGANISER, "Предложить исключить")
    await world.says(users.ORGANISER, "Прекратила деятельность", participant.inn)
    await world.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    for button in (b for row in old_message["buttons"] for b in row if b.get("data")):
        world.telegram.press(users.APPLICANT, old_message["message_id"], button["data"])
        await world.settle()
        assert ballots.QUESTION not in world.screen(users.APPLICANT)
        assert "За" not in world.labels(users.APPLICANT)
    assert meetings.TITLE not in await world.says(users.APPLICANT, "/desk")


async def test_expired_power_of_attorney_hides_the_ballot_task(world: World) -> None:
    await register_organisers(world)
    await ballots.add_representative(world, 3, 503)
    await ballots.add_representative(world, 2, 502, until=date(2026, 3, 2))
    await ballots.open_ballot(world)
    world.clock.tick(days=1)
    assert ballots.TITLE not in await world.says(502, "/desk")
    assert ballots.TITLE in await world.says(503, "/desk")
    await world.presses(502, "За")
    assert "2 марта 2026 г." in world.alert(502)
    assert "Внесите новую кнопкой «Доверенность»" in world.alert(502)
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(0,)]
