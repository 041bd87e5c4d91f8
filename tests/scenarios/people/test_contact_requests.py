"""One organisation asks another to get in touch, and its people decide about their contacts."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import seat, seat_voters
from tests.support.steps.people import accepted, own_file, seat_organisers
from tests.support.world import World

ASKER, MAKER, COLLEAGUE, OBSERVER = 502, 507, 607, 524
CONTACT = "+7 383 000-00-01, org@example.org"
WORDS = "Нужна упаковка для 400 эндопротезов в месяц"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Two participants and an observer; for one of them two people act."""
    await seat_voters(world, 2, 7, 24)
    await seat(world, 7, COLLEAGUE)
    return world


async def ask(world: World, person: int = ASKER, number: int = 7, words: str = WORDS) -> str:
    """Find a participant and ask its people to get in touch."""
    await world.says(person, "/participants", users.participant(number).inn)
    await world.presses(person, "Попросить связаться")
    return await world.says(person, words)


async def test_a_contact_goes_out_by_the_press_of_its_owner(cluster: World) -> None:
    assert "Просьба передана всем, кто представляет ООО «СтериУпак»" in await ask(cluster)
    for person in (MAKER, COLLEAGUE):
        asked = cluster.screen(person)
        assert asked.startswith("ООО «Обь-Имплант» просит связаться. Дадите свой контакт?")
        assert WORDS in asked
        assert "Эндопротезы крупных суставов" in asked
        assert f"получит: Человек {person}, Директор, {CONTACT}" in asked
    assert CONTACT not in str(cluster.messages(ASKER))

    given = await cluster.presses(MAKER, "Дать мой контакт")
    assert "Контакт передан: Человек 502, ООО «Обь-Имплант»" in given
    got = cluster.screen(ASKER)
    assert "ООО «СтериУпак» ждёт вашего звонка или письма" in got
    assert f"Человек 507, Директор\n{CONTACT}" in got

    assert "Контакт передан" in await cluster.presses(COLLEAGUE, "Дать мой контакт")
    assert "Человек 607" not in str(cluster.messages(ASKER))
    card = await cluster.says(ASKER, "/participants", "стерилизация")
    assert f"Вам дали контакт: Человек 507, Директор, {CONTACT}" in card
    assert "Знакомств: 1" in await cluster.says(users.ORGANISER, "/participants")


async def test_not_now_is_told_and_may_be_thought_over(cluster: World) -> None:
    await ask(cluster)
    await cluster.presses(MAKER, "Не сейчас")
    assert "сейчас связаться не получится" in cluster.screen(ASKER)
    assert "Спросить организаторов" in cluster.labels(ASKER)
    await cluster.presses(MAKER, "Дать мой контакт")
    assert CONTACT in cluster.screen(ASKER)


async def test_who_asks_twice_reads_when_it_was(cluster: World) -> None:
    await ask(cluster)
    cluster.clock.tick(days=3)
    again = await cluster.says(ASKER, "/participants", "стерилизация")
    assert "Вы просили связаться: 2 марта 2026 г." in again
    assert "Попросить связаться" not in cluster.labels(ASKER)
    card = cluster.messages(ASKER)[-1]["message_id"]
    cluster.telegram.press(ASKER, card, "ya:2")  # as from an older card
    await cluster.settle()
    assert "уже просила ООО «СтериУпак» связаться: 2 марта 2026 г." in cluster.alert(ASKER)
    cluster.clock.tick(days=28)
    assert "Просьба передана" in await ask(cluster)


async def test_without_words_and_from_the_desk_after_a_restart(cluster: World) -> None:
    await cluster.says(ASKER, "/participants", "стерилизация")
    await cluster.presses(ASKER, "Попросить связаться")
    again = await cluster.restart()
    assert "Просьба передана" in await again.presses(ASKER, "Пропустить")
    assert "ООО «Обь-Имплант» просит связаться" in await again.says(MAKER, "/desk")
    assert "Дадите свой контакт?" in await again.presses(MAKER, "Ответить на просьбу")
    await again.presses(MAKER, "Дать мой контакт")
    assert CONTACT in again.screen(ASKER)
    assert "просит связаться" not in await again.says(COLLEAGUE, "/desk")
    await again.app.close()


async def test_two_who_ask_each_other_at_once_both_get_an_answer(cluster: World) -> None:
    for person, word in ((ASKER, "стерилизация"), (MAKER, "эндопротезы")):
        await cluster.says(person, "/participants", word)
        await cluster.presses(person, "Попросить связаться")
    await cluster.says(ASKER, "Нужна упаковка")
    await cluster.says(MAKER, "Нужны заказы")
    assert "Нужны заказы" in cluster.screen(ASKER)
    assert "Нужна упаковка" in str(cluster.messages(MAKER))
    await cluster.presses(ASKER, "Дать мой контакт")
    await cluster.presses(MAKER, "Дать мой контакт")
    for person in (ASKER, MAKER):
        assert "ждёт вашего звонка или письма" in str(cluster.messages(person))
    assert "Знакомств: 1" in await cluster.says(users.ORGANISER, "/participants")


async def test_who_is_asked_and_asks_back_answers_instead(cluster: World) -> None:
    await ask(cluster)
    await cluster.says(MAKER, "/participants", "эндопротезы")
    assert "Дадите свой контакт?" in await cluster.presses(MAKER, "Попросить связаться")


async def test_where_the_bot_can_write_to_nobody_the_organisers_help(cluster: World) -> None:
    await ask(cluster)
    cluster.telegram.block(MAKER)
    cluster.telegram.block(COLLEAGUE)
    cluster.clock.tick(minutes=16)
    await cluster.settle()
    told = cluster.screen(ASKER)
    assert "ООО «СтериУпак» сейчас не получает сообщений" in told
    assert "Спросить организаторов" in cluster.labels(ASKER)
    card = await cluster.says(OBSERVER, "/participants", "стерилизация")
    assert "Эта организация сейчас не получает сообщений" in card
    assert "Попросить связаться" not in cluster.labels(OBSERVER)


async def test_a_stranger_answers_and_asks_nothing(cluster: World) -> None:
    await ask(cluster)
    await cluster.starts(users.STRANGER)
    for person in (users.STRANGER, OBSERVER, ASKER):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("yg:1", "yn:1", "yr:1"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
    cluster.telegram.press(
        users.STRANGER, cluster.messages(users.STRANGER)[-1]["message_id"], "ya:1"
    )
    await cluster.settle()
    assert await cluster.rows("SELECT answered_at FROM acquaintances") == [(None,)]
    assert WORDS not in str(cluster.messages(OBSERVER))


async def test_who_is_erased_gets_no_contact(cluster: World) -> None:
    await ask(cluster)
    await cluster.says(ASKER, "/forget")
    await cluster.presses(ASKER, "Да, стереть")
    assert "Просьба уже не действует" in await cluster.presses(MAKER, "Дать мой контакт")
    assert await cluster.rows("SELECT words, is_made FROM acquaintances") == [("", 0)]
    assert "просит связаться" not in await cluster.says(MAKER, "/desk")


async def test_requests_and_searches_stand_in_the_file_of_what_is_kept(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await seat(world, 7, MAKER)
    await world.says(users.APPLICANT, "/participants", "упаковка")
    await ask(world, users.APPLICANT)
    kept = await own_file(world, users.APPLICANT)
    assert "упаковка" in kept
    assert f"ООО «Обь-Имплант» просит ООО «СтериУпак» связаться. Слова: {WORDS}" in kept


async def test_in_english(cluster: World) -> None:
    await cluster.says(MAKER, "/language")
    await cluster.presses(MAKER, "English")
    await ask(cluster)
    assert "would like you to get in touch. Share your contact details?" in cluster.screen(MAKER)
    given = await cluster.presses(MAKER, "Share my contact details")
    assert "Contact details have been sent to Человек 502" in given
