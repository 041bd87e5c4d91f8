"""A newcomer presses Start: language, consent, and nothing kept before it."""

from __future__ import annotations

from hashlib import sha256
from pathlib import Path

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.people import seat_organisers
from tests.support.world import World, settings_for


def whole_consent(world: World, person: int) -> str:
    """Return what is folded under the summary."""
    message = world.messages(person)[-1]
    [folded] = [e for e in message["entities"] if e["type"] == "expandable_blockquote"]
    units = message["text"].encode("utf-16-le")
    start, end = 2 * folded["offset"], 2 * (folded["offset"] + folded["length"])
    return units[start:end].decode("utf-16-le")


async def test_a_newcomer_reads_the_consent_and_agrees(world: World) -> None:
    greeting = await world.starts(users.STRANGER)
    assert "Медико-технологический кластер" in greeting
    assert "Согласие на обработку персональных данных" in greeting
    assert "АО «Обской медтехнопарк»" in greeting
    assert "630000, г. Новосибирск, ул. Примерная, д. 1" in greeting
    assert "/forget" in greeting
    assert world.labels(users.STRANGER) == ["Согласен(на)", "Не согласен(на)", "English"]

    menu = await world.presses(users.STRANGER, "Согласен(на)")
    assert "Степан Прохожий, пока без организации" in menu
    assert "Подать заявку" in world.labels(users.STRANGER)


async def test_the_consent_is_kept_with_version_hash_of_its_text_and_time(world: World) -> None:
    await world.starts(users.STRANGER)
    shown = whole_consent(world, users.STRANGER)
    await world.presses(users.STRANGER, "Согласен(на)")
    [(version, language, digest, at)] = await world.rows(
        "SELECT version, language, sha256, agreed_at FROM consents"
    )
    assert (version, language) == ("2026-11", "ru")
    assert digest == sha256(shown.encode()).hexdigest()
    assert at == int(world.clock.now().timestamp() * 1_000_000)


async def test_the_language_is_guessed_from_telegram_and_english_stays_english(
    world: World,
) -> None:
    assert "finds partners" in await world.starts(users.FOREIGNER)
    assert "находит партнёров" in await world.presses(users.FOREIGNER, "Русский")
    assert "Consent to" in await world.presses(users.FOREIGNER, "English")
    menu = await world.presses(users.FOREIGNER, "I agree")
    assert "no organisation yet" in menu
    assert "Apply" in world.labels(users.FOREIGNER)


async def test_refusing_stores_nothing_at_all(world: World) -> None:
    await world.starts(users.STRANGER)
    answer = await world.presses(users.STRANGER, "Не согласен(на)")
    assert "ничего о вас не сохранили" in answer
    for table in ("people", "consents", "drafts", "applications", "deliveries"):
        assert await world.rows(f"SELECT COUNT(*) FROM {table}") == [(0,)]
    again = await world.presses(users.STRANGER, "Прочитать ещё раз")
    assert "Согласие на обработку персональных данных" in again


async def test_a_stranger_who_types_or_presses_without_consent_is_only_greeted(
    world: World,
) -> None:
    for text in ("привет", "/menu", "/applications", "/mydata", "/organisation", "/nonsense"):
        assert "ничего о вас не сохраняем" in await world.says(users.STRANGER, text)
    assert await world.rows("SELECT COUNT(*) FROM people") == [(0,)]


async def test_a_question_before_the_consent_is_answered_with_whom_to_ask(world: World) -> None:
    await world.starts(users.STRANGER)
    answer = await world.says(users.STRANGER, "а куда приходить?")
    assert "Организаторам можно написать, как только вы согласитесь" in answer
    assert "АО «Обской медтехнопарк», 630000, г. Новосибирск, ул. Примерная, д. 1" in answer
    assert world.labels(users.STRANGER) == ["Согласен(на)", "Не согласен(на)", "English"]
    await world.presses(users.STRANGER, "Согласен(на)")
    assert "Подать заявку" in world.labels(users.STRANGER)


async def test_help_is_open_to_everybody(world: World) -> None:
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")


async def test_a_second_press_on_agree_makes_one_person(world: World) -> None:
    await world.starts(users.STRANGER)
    message = world.messages(users.STRANGER)[-1]
    data = message["buttons"][0][0]["data"]
    for _ in range(5):
        world.telegram.press(users.STRANGER, message["message_id"], data)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM people") == [(1,)]
    assert await world.rows("SELECT COUNT(*) FROM consents") == [(1,)]


async def test_without_an_operator_nobody_can_agree_and_is_told_whom_to_ask(tmp_path: Path) -> None:
    world = await World.open(settings_for(tmp_path, operator_name=""))
    world.telegram.add_person("Степан", person_id=users.STRANGER)
    await enter(world, users.STRANGER)
    assert "OPERATOR_NAME" in world.alert(users.STRANGER)
    assert await world.rows("SELECT COUNT(*) FROM people") == [(0,)]
    await world.app.close()


async def test_an_account_of_the_settings_is_an_organiser_once_it_agrees(world: World) -> None:
    await seat_organisers(world)
    assert "Вы — организатор кластера" in world.screen(users.ORGANISER)
    assert "Заявки" in world.labels(users.ORGANISER)
    await world.says(users.ORGANISER, "/menu")
    commands = [c["command"] for c in world.telegram.commands(users.ORGANISER)]
    assert "applications" in commands
    assert "applications" not in [c["command"] for c in world.telegram.commands(users.STRANGER)]


async def test_the_language_can_be_changed_at_any_time(world: World) -> None:
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, "/language")
    assert "no organisation yet" in await world.presses(users.STRANGER, "English")
    assert "How things work" in await world.says(users.STRANGER, "/help")


async def test_the_choice_survives_a_restart_in_the_middle(world: World) -> None:
    await world.starts(users.STRANGER)
    await world.presses(users.STRANGER, "English")
    again = await world.restart()
    assert "no organisation yet" in await again.presses(users.STRANGER, "I agree")
    await again.app.close()
