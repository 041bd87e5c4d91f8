"""Pasting requisites and correcting answers in the application form."""

from __future__ import annotations

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.application_form import fill_application, fill_application_until
from tests.support.world import World

APPLICANT, MAKER = users.APPLICANT, users.participant(2)
REQUISITES = (
    f"{MAKER.full_name}\nИНН: {MAKER.inn}\nКПП: {MAKER.kpp}\nОГРН: {MAKER.ogrn}\n"
    f"Юридический адрес: {MAKER.address}\nГенеральный директор: Заречный Борис Петрович\n"
    "Телефон: +7 383 000-00-02\nE-mail: nina@example.org"
)


async def test_value_typed_at_review_updates_the_matching_field(world: World) -> None:
    await fill_application(world)
    assert "Почта: right@example.org" in await world.says(APPLICANT, "right@example.org")
    assert "+7 383 000-00-99" in await world.says(APPLICANT, "8 383 000-00-99")
    error_reply = await world.says(APPLICANT, "нина@example.org")
    assert "смешаны русские и латинские буквы" in error_reply
    assert "Почта: right@example.org" in error_reply


async def test_requisites_can_be_pasted_at_a_later_question(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, "Подать заявку")
    assert "ОГРН и КПП" in await world.says(APPLICANT, MAKER.inn)
    summary = await world.says(APPLICANT, REQUISITES)
    assert "Проверьте, что прочитано" in summary
    assert MAKER.address in summary
    assert "Роль организации" in await world.presses(APPLICANT, "Всё верно")


async def test_parsed_contact_details_can_be_corrected(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, "Подать заявку")
    assert "nina@example.org" in await world.says(APPLICANT, REQUISITES)
    assert "anna@example.org" in await world.says(APPLICANT, "anna@example.org")
    await world.presses(APPLICANT, "Исправить")
    assert {"ФИО", "Телефон", "Почта"} <= set(world.labels(APPLICANT))
    await world.presses(APPLICANT, "Почта")
    summary = await world.says(APPLICANT, "vera@example.org")
    assert "Проверьте, что прочитано" in summary
    assert "vera@example.org" in summary


async def test_pasted_requisites_resume_a_saved_draft(world: World) -> None:
    await fill_application_until(world, "ogrn")
    await world.presses(APPLICANT, "Позже")
    summary = await world.says(APPLICANT, REQUISITES)
    assert "Проверьте, что прочитано" in summary
    assert MAKER.ogrn in summary
