"""First contact with the bot: language and consent. No data is saved before consent."""

from __future__ import annotations

from hashlib import sha256

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.world import World

COUNT_NEWCOMERS = "SELECT COUNT(*) FROM people WHERE id NOT IN (SELECT person_id FROM organisers)"


def full_consent_text(world: World, person: int) -> str:
    """Return the text of the expandable quote in the latest message."""
    message = world.messages(person)[-1]
    [quote] = [e for e in message["entities"] if e["type"] == "expandable_blockquote"]
    utf16 = message["text"].encode("utf-16-le")
    start, end = 2 * quote["offset"], 2 * (quote["offset"] + quote["length"])
    return utf16[start:end].decode("utf-16-le")


@pytest.mark.essential
async def test_newcomer_reads_the_consent_and_agrees(world: World) -> None:
    greeting = await world.starts(users.STRANGER)
    assert "Медико-технологический кластер" in greeting
    assert "Согласие на обработку персональных данных" in greeting
    assert "АО «Обской медтехнопарк»" in greeting
    assert "630000, г. Новосибирск, ул. Примерная, д. 1" in greeting
    assert ru("mydata-erase") in greeting
    assert "вносят в список организаторы" in greeting
    assert "В оформленных протоколах и итогах голосований имя сохраняется" in greeting
    assert world.labels(users.STRANGER) == [
        ru("consent-agree"),
        ru("consent-refuse"),
        ru("language-en"),
    ]

    menu = await world.presses(users.STRANGER, ru("consent-agree"))
    assert ru("menu-newcomer") in menu
    assert ru("newcomer-apply") in world.labels(users.STRANGER)


async def test_consent_is_saved_with_version_hash_and_time(world: World) -> None:
    await world.starts(users.STRANGER)
    consent = full_consent_text(world, users.STRANGER)
    await world.presses(users.STRANGER, ru("consent-agree"))
    [(version, language, digest, agreed_at)] = await world.rows(
        "SELECT version, language, sha256, agreed_at FROM consents"
    )
    assert (version, language) == ("2027-06", "ru")
    assert digest == sha256(consent.encode()).hexdigest()
    assert agreed_at == int(world.clock.now().timestamp() * 1_000_000)


async def test_consent_to_an_earlier_version_is_not_asked_again(world: World) -> None:
    await world.starts(users.STRANGER)
    assert "если сервер будет утрачен" in full_consent_text(world, users.STRANGER)
    await world.presses(users.STRANGER, ru("consent-agree"))
    await world.execute("UPDATE consents SET version = '2027-04', sha256 = 'another text'")

    await world.starts(users.STRANGER)

    assert ru("newcomer-apply") in world.labels(users.STRANGER)


async def test_language_defaults_to_telegrams_and_can_be_switched(
    world: World,
) -> None:
    assert "find partners" in await world.starts(users.FOREIGNER)
    assert "находят партнёров" in await world.presses(users.FOREIGNER, en("language-ru"))
    assert "Consent to" in await world.presses(users.FOREIGNER, ru("language-en"))
    menu = await world.presses(users.FOREIGNER, en("consent-agree"))
    assert "Is your organisation in the cluster?" in menu
    assert en("newcomer-apply") in world.labels(users.FOREIGNER)


async def test_declining_consent_saves_nothing(world: World) -> None:
    await world.starts(users.STRANGER)
    answer = await world.presses(users.STRANGER, ru("consent-refuse"))
    assert "ничего нового о вас мы не сохранили" in answer
    for table in ("consents", "drafts", "applications", "outbox"):
        assert await world.rows(f"SELECT COUNT(*) FROM {table}") == [(0,)]
    assert await world.rows(COUNT_NEWCOMERS) == [(0,)]
    greeting = await world.presses(users.STRANGER, ru("consent-read-again"))
    assert "Согласие на обработку персональных данных" in greeting


async def test_messages_before_consent_only_show_the_greeting(
    world: World,
) -> None:
    for text in ("привет", "/menu", "/applications", "/mydata", "/organisation", "/nonsense"):
        assert "соглас" in await world.says(users.STRANGER, text)
    assert await world.rows(COUNT_NEWCOMERS) == [(0,)]


async def test_question_before_consent_shows_the_operators_address(world: World) -> None:
    await world.starts(users.STRANGER)
    answer = await world.says(users.STRANGER, "а куда приходить?")
    assert "Организаторам можно написать, как только вы согласитесь" in answer
    assert "АО «Обской медтехнопарк», 630000, г. Новосибирск, ул. Примерная, д. 1" in answer
    await world.presses(users.STRANGER, ru("consent-agree"))
    assert ru("newcomer-apply") in str(world.messages(users.STRANGER))


async def test_help_is_available_before_consent(world: World) -> None:
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")


async def test_repeated_consent_creates_one_person(world: World) -> None:
    await world.starts(users.STRANGER)
    message = world.messages(users.STRANGER)[-1]
    data = message["buttons"][0][0]["data"]
    for _ in range(5):
        world.telegram.press(users.STRANGER, message["message_id"], data)
    await world.settle()
    assert await world.rows(COUNT_NEWCOMERS) == [(1,)]
    assert await world.rows("SELECT COUNT(*) FROM consents") == [(1,)]


async def test_the_language_can_be_changed_at_any_time(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/language")
    assert "Is your organisation in the cluster?" in await world.presses(
        users.STRANGER, ru("language-en")
    )
    assert "How it works" in await world.says(users.STRANGER, "/help")


async def test_language_choice_survives_a_restart(world: World) -> None:
    await world.starts(users.STRANGER)
    await world.presses(users.STRANGER, ru("language-en"))
    restarted = await world.restart()
    assert "Is your organisation in the cluster?" in await restarted.presses(
        users.STRANGER, en("consent-agree")
    )
    await restarted.app.close()
