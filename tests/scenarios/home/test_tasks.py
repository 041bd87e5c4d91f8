"""My desk: everything that waits for me, each with the button that settles it."""

from __future__ import annotations

from datetime import date

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps import ballots, meetings
from tests.support.steps.people import accepted, apply, join, seat_organisers
from tests.support.world import World


async def test_an_organiser_settles_an_application_from_the_desk(world: World) -> None:
    await seat_organisers(world)
    assert "Сейчас от вас ничего не нужно" in await world.says(users.ORGANISER, "/desk")
    await apply(world, users.participant(2))
    desk = await world.says(users.ORGANISER, "/desk")
    assert "решить по заявке № 1: ООО «Обь-Имплант», до 4 марта 2026 г." in desk
    await world.presses(users.ORGANISER, "Заявка № 1", "Принять")
    assert "Сейчас от вас ничего не нужно" in await world.says(users.ORGANISER, "/desk")


async def test_the_desk_is_the_first_button_of_the_menu(world: World) -> None:
    await seat_organisers(world)
    await world.says(users.ORGANISER, "/menu")
    assert world.labels(users.ORGANISER)[0] == "Мои задачи"
    assert "Сейчас от вас ничего не нужно" in await world.presses(users.ORGANISER, "Мои задачи")


async def test_an_applicant_finds_a_question_a_correction_and_a_draft(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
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
    desk = await world.says(users.APPLICANT, "/desk")
    assert "черновик: заявка организации" in desk
    assert "Продолжить" in world.labels(users.APPLICANT)
    await world.presses(users.APPLICANT, "Удалить", "Да, удалить")
    assert "черновик" not in await world.says(users.APPLICANT, "/desk")


async def test_a_draft_is_deleted_from_the_desk(world: World) -> None:
    await seat_organisers(world)
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    assert "черновик" not in await world.says(users.ORGANISER, "/desk"), "it was only opened"
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    await world.says(users.ORGANISER, "Совет кластера")
    assert "черновик: созыв собрания" in await world.says(users.ORGANISER, "/desk")
    assert world.labels(users.ORGANISER)[:2] == ["Продолжить", "Удалить"]
    await world.presses(users.ORGANISER, "Удалить", "Да, удалить")
    assert "Сейчас от вас ничего не нужно" in await world.says(users.ORGANISER, "/desk")


async def test_a_voting_representative_finds_who_wants_to_join(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await join(world, users.participant(2))
    assert "решить по заявке № 2" in await world.says(users.APPLICANT, "/desk")
    await world.presses(users.APPLICANT, "Заявка № 2", "Принять")
    assert "Сейчас от вас ничего не нужно" in await world.says(users.COLLEAGUE, "/desk")


async def test_who_has_no_organisation_has_no_desk(world: World) -> None:
    await enter(world, users.STRANGER)
    assert "недоступна" in await world.says(users.STRANGER, "/desk")
    assert "Мои задачи" not in world.labels(users.STRANGER)


async def test_an_observer_replies_to_a_meeting_and_has_no_ballot_to_vote_in(world: World) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    await ballots.call(world)
    observer = meetings.PEOPLE[meetings.OBSERVER]
    desk = await world.says(observer, "/desk")
    assert meetings.TITLE in desk
    assert ballots.TITLE not in desk
    assert ballots.TITLE in await world.says(users.APPLICANT, "/desk")


async def test_whose_organisation_was_excluded_has_no_desk_and_an_old_one_leads_nowhere(
    world: World,
) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    await ballots.call(world)
    await world.says(users.APPLICANT, "/desk")
    old = world.messages(users.APPLICANT)[-1]
    who = users.participant(meetings.MAKER)
    await world.says(users.ORGANISER, "/participants", who.short_name)
    await world.presses(users.ORGANISER, "Предложить исключить")
    await world.says(users.ORGANISER, "Прекратила деятельность", who.inn)
    await world.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    for button in (b for row in old["buttons"] for b in row if b.get("data")):
        world.telegram.press(users.APPLICANT, old["message_id"], button["data"])
        await world.settle()
        assert ballots.QUESTION not in world.screen(users.APPLICANT)
        assert "За" not in world.labels(users.APPLICANT)
    assert meetings.TITLE not in await world.says(users.APPLICANT, "/desk")


async def test_whose_power_of_attorney_ran_out_is_told_so_instead_of_voting(world: World) -> None:
    await seat_organisers(world)
    await ballots.seat(world, 3, 503)
    await ballots.seat(world, 2, 502, until=date(2026, 3, 2))
    await ballots.call(world)
    world.clock.tick(days=1)
    assert ballots.TITLE not in await world.says(502, "/desk")
    assert ballots.TITLE in await world.says(503, "/desk")
    await world.presses(502, "За")
    assert "2 марта 2026 г." in world.alert(502)
    assert "Внесите новую кнопкой «Доверенность»" in world.alert(502)
    assert await world.rows("SELECT COUNT(*) FROM votes") == [(0,)]
