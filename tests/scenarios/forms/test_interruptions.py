"""A question on the screen takes its answer, whatever else was pressed meanwhile."""

from __future__ import annotations

from tests.support import users
from tests.support.steps import meetings
from tests.support.steps.application_form import kept, walk_to, walk_to_review
from tests.support.steps.people import seat_organisers
from tests.support.world import World

ME = users.APPLICANT
OLGA = users.ORGANISER


async def applies_while_olga_is_busy(world: World) -> str:
    """Bring my application to Olga in the middle of a form; returns the question she stands at."""
    await seat_organisers(world)
    await walk_to_review(world)
    asked = await walk_to(world, "address", person=OLGA, who=users.participant(3))
    await world.presses(ME, "Отправить")
    return asked


async def test_a_question_takes_its_answer_after_a_button_of_another_message(world: World) -> None:
    await applies_while_olga_is_busy(world)
    await world.presses(OLGA, "Все заявки")
    assert "Шаг 5 из 11" in await world.says(OLGA, "630000, г. Новосибирск")


async def test_a_review_is_sent_after_a_look_at_something_else(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await walk_to_review(world, person=OLGA, who=users.participant(3))
    await world.presses(ME, "Отправить")
    await world.presses(OLGA, "Все заявки")
    again = await world.restart()
    try:
        await again.presses(OLGA, "Отправить")
        assert await again.rows("SELECT COUNT(*) FROM applications") == [(2,)]
    finally:
        await again.app.close()


async def test_the_newest_question_takes_the_answer_and_then_the_older_one_goes_on(
    world: World,
) -> None:
    await applies_while_olga_is_busy(world)
    await world.presses(OLGA, "Отклонить")
    await world.says(OLGA, "не по адресу")
    assert "отклонена" in await world.presses(OLGA, "Отклонить заявку")
    assert "К начатому" in world.labels(OLGA)
    assert "Шаг 5 из 11" in await world.says(OLGA, "630000, г. Новосибирск")


async def test_the_interrupted_form_is_offered_and_shown_again(world: World) -> None:
    asked = await applies_while_olga_is_busy(world)
    await world.presses(OLGA, "Вернуть на доработку", "Отмена")
    assert await world.presses(OLGA, "К начатому") == asked


async def test_a_form_left_for_the_menu_is_offered_after_a_question_to_the_organisers(
    world: World,
) -> None:
    await seat_organisers(world)
    asked = await walk_to(world, "phone")
    await world.says(ME, "/menu")
    await world.presses(ME, "Спросить организаторов")
    assert "передано организаторам" in await world.says(ME, "Нужна ли печать?")
    assert await world.presses(ME, "К начатому") == asked
    await world.says(ME, "/menu")
    await world.says(ME, "И подпись?")
    await world.presses(ME, "Передать организаторам")
    assert await world.presses(ME, "К начатому") == asked
    assert "почта" in await world.says(ME, "+7 (383) 000-00-01")


async def test_what_is_typed_for_cancel_is_no_answer(world: World) -> None:
    await applies_while_olga_is_busy(world)
    await world.presses(OLGA, "Задать вопрос")
    await world.says(OLGA, "отмена")
    assert "отмена" not in kept(world)
    assert "Шаг 5 из 11" in await world.says(OLGA, "630000, г. Новосибирск")


async def test_a_change_that_was_begun_goes_with_the_meeting(world: World) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    await meetings.run(world)
    await world.presses(OLGA, "Изменить", "Место")
    await world.says(OLGA, "Академгородок")
    assert "изменение собрания" in await world.says(OLGA, "/desk")
    await meetings.run(world, who=users.SECOND_ORGANISER)
    await world.presses(users.SECOND_ORGANISER, "Отменить собрание")
    await world.says(users.SECOND_ORGANISER, "Зал занят")
    await world.presses(users.SECOND_ORGANISER, "Отменить собрание")
    assert "изменение собрания" not in await world.says(OLGA, "/desk")
    assert "Продолжить" not in str(await world.says(OLGA, "/menu")) + str(world.labels(OLGA))


async def test_an_answer_about_a_meeting_that_is_off_is_told_so(world: World) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    await meetings.run(world)
    await world.presses(OLGA, "Изменить", "Место")
    await meetings.run(world, who=users.SECOND_ORGANISER)
    await world.presses(users.SECOND_ORGANISER, "Отменить собрание")
    await world.says(users.SECOND_ORGANISER, "Зал занят")
    await world.presses(users.SECOND_ORGANISER, "Отменить собрание")
    assert "Собрание отменено. Причина: Зал занят" in await world.says(OLGA, "Академгородок")
