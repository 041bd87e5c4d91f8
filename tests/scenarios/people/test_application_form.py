"""A newcomer fills in the application as people do: by pasting, by typing over, in any order."""

from __future__ import annotations

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.application_form import walk_to, walk_to_review
from tests.support.world import World

ME, MAKER = users.APPLICANT, users.participant(2)
CARD = (
    f"{MAKER.full_name}\nИНН: {MAKER.inn}\nКПП: {MAKER.kpp}\nОГРН: {MAKER.ogrn}\n"
    f"Юридический адрес: {MAKER.address}\nГенеральный директор: Заречный Борис Петрович\n"
    "Телефон: +7 383 000-00-02\nE-mail: nina@example.org"
)


async def test_the_right_answer_typed_at_the_review_corrects_its_line(world: World) -> None:
    await walk_to_review(world)
    assert "Почта: right@example.org" in await world.says(ME, "right@example.org")
    assert "+7 383 000-00-99" in await world.says(ME, "8 383 000-00-99")
    wrong = await world.says(ME, "нина@example.org")
    assert "смешаны русские и латинские буквы" in wrong
    assert "Почта: right@example.org" in wrong


async def test_requisites_are_read_wherever_a_line_of_them_is_asked_for(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    assert "ОГРН и КПП" in await world.says(ME, MAKER.inn)
    read = await world.says(ME, CARD)
    assert "Проверьте, что прочитано" in read
    assert MAKER.address in read
    assert "Роль организации" in await world.presses(ME, "Всё верно")


async def test_all_that_was_read_can_be_corrected(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    assert "nina@example.org" in await world.says(ME, CARD)
    assert "anna@example.org" in await world.says(ME, "anna@example.org")
    await world.presses(ME, "Исправить")
    assert {"ФИО", "Телефон", "Почта"} <= set(world.labels(ME))
    await world.presses(ME, "Почта")
    read = await world.says(ME, "vera@example.org")
    assert "Проверьте, что прочитано" in read
    assert "vera@example.org" in read


async def test_requisites_pasted_while_a_draft_waits_continue_it(world: World) -> None:
    await walk_to(world, "ogrn")
    await world.presses(ME, "Позже")
    read = await world.says(ME, CARD)
    assert "Проверьте, что прочитано" in read
    assert MAKER.ogrn in read
