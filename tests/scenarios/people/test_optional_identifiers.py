"""Joining, adding and importing organisations that have no Russian identifiers."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support.steps.spreadsheets import upload_spreadsheet
from tests.support.users import FOREIGNER, ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

PEOPLE = """SELECT o.short_name, o.inn, p.name, r.email FROM representatives r
    JOIN organisations o ON o.id = r.organisation_id JOIN people p ON p.id = r.person_id
    WHERE r.ended_at IS NULL"""
JOHN = ("Acme Ltd", None, "John Smith", "john@example.org")


async def make_identifiers_optional(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    await world.says(ORGANISER, "/settings")
    await world.presses(ORGANISER, "Сделать необязательными")


async def start_application(world: World) -> None:
    await world.starts(FOREIGNER)
    await world.presses(FOREIGNER, "I agree", "Apply")


async def apply_without_inn(world: World) -> None:
    await make_identifiers_optional(world)
    await start_application(world)
    await world.says(FOREIGNER, "Acme Ltd", "Skip", "John Smith", "john@example.org")
    await world.presses(FOREIGNER, "No, I act directly", "Send application")


async def test_foreign_company_joins_with_a_name_a_person_and_an_email(world):
    await apply_without_inn(world)
    assert "ИНН" not in world.screen(ORGANISER)
    await world.presses(ORGANISER, "Принять")

    assert await world.rows(PEOPLE) == [JOHN]
    assert "Acme Ltd" in await world.says(FOREIGNER, "/organisation")


async def test_short_application_is_corrected_in_the_short_form(world):
    await apply_without_inn(world)
    await world.presses(FOREIGNER, "View application", "Withdraw and edit", "Send application")

    statuses = await world.rows("SELECT status FROM applications ORDER BY id")
    assert statuses == [("withdrawn",), ("sent",)]


async def apply_after_acme(world: World, name: str) -> str:
    await apply_without_inn(world)
    await world.presses(ORGANISER, "Принять")
    await start_and_consent(world, STRANGER)
    await world.presses(STRANGER, "Подать заявку")
    await world.says(STRANGER, name, "Пропустить", "Li Wei", "li@example.org")
    return await world.presses(STRANGER, "Нет, как глава", "Отправить заявку")


async def test_applicant_with_a_participants_name_may_ask_to_join_it(world):
    assert "уже есть Acme Ltd" in await apply_after_acme(world, "ACME, ltd.")
    await world.presses(STRANGER, "Стать представителем", "Отправить заявку")
    await world.presses(FOREIGNER, "Accept")

    assert await world.rows(PEOPLE) == [JOHN, ("Acme Ltd", None, "Li Wei", "li@example.org")]


async def test_different_organisation_with_a_similar_name_applies_to_the_organisers(world):
    await apply_after_acme(world, "АО Acme Ltd")
    await world.presses(STRANGER, "У нас другая организация", "Отправить заявку")
    assert world.screen(ORGANISER).count("Acme Ltd") > world.screen(ORGANISER).count("АО Acme Ltd")
    await world.presses(ORGANISER, "Принять")

    assert "Li Wei" not in str(world.messages(FOREIGNER))
    assert await world.rows(PEOPLE) == [JOHN, ("АО Acme Ltd", None, "Li Wei", "li@example.org")]


async def test_latin_lookalike_does_not_hide_a_participants_name(world):
    await make_identifiers_optional(world)
    await upload_spreadsheet(world, "Название;Контакт\nАльфа;Анна Демидова".encode(), name="a.csv")
    await world.presses(ORGANISER, "Загрузить новые")
    await start_application(world)

    browser = await telegram_user_browser(world, FOREIGNER)
    await browser.opens("/forms/short_application")
    answers = {"name": "Li Wei", "email": "li@example.org", "basis": "head"}

    page = await browser.fills(short_name="\N{LATIN CAPITAL LETTER A}льфа", **answers)
    assert "Альфа is already in the cluster" in page
    await browser.presses("Ours is a different one")
    await browser.fills()
    await world.settle()
    assert "Альфа" in world.screen(ORGANISER)
    assert "Принять" in world.labels(ORGANISER)


async def test_optional_inn_is_still_validated(world):
    await make_identifiers_optional(world)
    await start_application(world)

    assert "check digit" in await world.says(FOREIGNER, "Acme Ltd", "5499000019")


async def test_strict_cluster_tells_an_applicant_without_an_inn_what_to_do(world):
    await start_application(world)
    assert "No INN? Ask the organisers to add you." in world.screen(FOREIGNER)
    assert "We have no INN" not in world.labels(FOREIGNER)
    assert "they can add and invite you" in await world.says(FOREIGNER, "We have no INN")

    await make_identifiers_optional(world)
    assert "Name of the organisation or group" in await world.says(FOREIGNER, "none")


async def test_participant_is_added_by_hand_only_once(world):
    await start_and_consent(world, ORGANISER)
    await world.says(ORGANISER, "/participants")
    for name in ("Acme Ltd", "acme ltd"):
        await world.presses(ORGANISER, "Добавить участника")
        await world.says(ORGANISER, name, "Пропустить", "John Smith, CEO", "john@example.org")
        reply = await world.presses(ORGANISER, "Добавить")

    assert "уже есть" in reply + world.alert(ORGANISER)
    assert await world.rows(PEOPLE) == [JOHN]


@pytest.mark.parametrize(
    "table",
    [
        "Name,Company,Email\nJohn Smith,Acme Ltd,john@example.org",
        "Member,Contact email,Contact name\nAcme Ltd,john@example.org,John Smith",
        "First name,Last name,Organization name,E-mail\nJohn,Smith,Acme Ltd,john@example.org",
    ],
)
async def test_english_list_is_imported(world, table):
    await start_and_consent(world, ORGANISER)
    await upload_spreadsheet(world, table.encode(), name="members.csv")
    await world.presses(ORGANISER, "Загрузить новые")

    assert await world.rows(PEOPLE) == [JOHN]


async def test_applicants_phone_without_a_country_code_is_asked_for_again(world):
    await make_identifiers_optional(world)
    await start_application(world)
    await world.says(FOREIGNER, "Acme Ltd", "Skip", "John Smith", "john@example.org")
    await world.presses(FOREIGNER, "No, I act directly", "Edit", "Phone")

    assert "country code is missing" in await world.says(FOREIGNER, "(415) 555-0123")
    await world.says(FOREIGNER, "+1 (415) 555-0123")
    assert "+1 415-555-0123" in world.screen(FOREIGNER)


async def test_edited_phone_without_a_country_code_is_asked_for_again(world):
    await apply_without_inn(world)
    await world.presses(ORGANISER, "Принять")
    await world.says(FOREIGNER, "/organisation")
    await world.presses(FOREIGNER, "Representatives", "John Smith", "Edit my details", "Phone")

    assert "country code is missing" in await world.says(FOREIGNER, "(415) 555-0123")


async def test_imported_phone_without_a_country_code_is_reported(world):
    await make_identifiers_optional(world)
    table = b"Company,Name,Phone\nAcme,John Smith,(415) 555-0123\nBolt,Li Wei,+1 415 555 0124"

    assert "кодом страны" in await upload_spreadsheet(world, table, name="members.csv")
    await world.presses(ORGANISER, "Загрузить новые")
    assert await world.rows("SELECT phone FROM representatives") == [(None,), ("+14155550124",)]


async def test_working_group_member_is_not_called_its_head(world):
    await apply_without_inn(world)
    await world.presses(ORGANISER, "Принять")
    await world.says(FOREIGNER, "/organisation")
    people = await world.presses(FOREIGNER, "Representatives")

    assert "Directly (head or individual)" in people
