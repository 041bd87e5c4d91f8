"""What is kept about a person is shown to them, and goes when they say so."""

from __future__ import annotations

from bot.sandbox.demo.cluster import enter
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.steps.announcements import ANNA, BOSS, gather
from tests.support.steps.ballots import call, vote
from tests.support.steps.live_cards import pass_time
from tests.support.steps.people import accepted, apply, own_file, seat_organisers
from tests.support.world import World


async def test_everything_kept_about_a_person_comes_as_a_file_that_they_can_read(
    world: World,
) -> None:
    await seat_organisers(world)
    who = users.participant(3)
    await accepted(world, who)
    assert "В файле всё, что о вас хранится" in await world.says(users.APPLICANT, "/mydata")
    read = await own_file(world, users.APPLICANT)
    assert f"Имя: {who.name}" in read
    assert f"Номер учётной записи Telegram: {users.APPLICANT}" in read
    assert "Согласие на обработку персональных данных, версия 2026-11" in read
    assert "org03@example.org" in read
    assert who.full_name in read
    for code in ("{", "null", "&amp;", "\\n", "accepted", "buttons"):
        assert code not in read


async def test_the_file_says_how_one_voted_and_replied(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(3))
    await call(world)
    await vote(world, users.APPLICANT, "За")
    read = await own_file(world, users.APPLICANT)
    assert f"{users.participant(3).short_name}: За, 2 марта 2026 г." in read
    assert "Что вы сообщали о вехах" not in read


async def test_the_file_has_only_what_was_sent_and_still_stands(world: World) -> None:
    await gather(world)
    kept, waits, stopped, withdrawn = "Субботник в мае", "Ждёт утра", "Не то", "Секретно"
    await announce(world, kept)
    await announce(world, withdrawn)
    await world.presses(BOSS, "Отозвать", "Да, отозвать")
    await pass_time(world, minutes=1)
    world.telegram.faults.add(Fault("429", method="sendmessage", chat_id=ANNA, retry_after=600))
    await announce(world, stopped)
    await world.presses(BOSS, "Остановить", "Да, остановить")
    await pass_time(world, hours=11)
    await world.says(BOSS, "/announce", waits)
    await world.presses(BOSS, "Дальше: кому", "Все участники", "Отправить после тихих часов")
    read = await own_file(world, ANNA)
    assert kept in read
    assert "Объявление № 2 отозвано" in read
    for text in (waits, stopped, withdrawn):
        assert text not in read


async def announce(world: World, text: str) -> None:
    await world.says(BOSS, "/announce", text)
    await world.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")


async def test_an_english_reader_gets_the_file_in_english(world: World) -> None:
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, "/language")
    await world.presses(users.STRANGER, "English")
    assert "What is kept about you" in await own_file(world, users.STRANGER)


async def test_erasure_asks_first_and_leaves_no_personal_trace(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(3))
    asked = await world.says(users.APPLICANT, "/forget")
    assert "Вернуть их будет нельзя" in asked
    assert "Меню" in world.labels(users.APPLICANT)
    done = await world.presses(users.APPLICANT, "Да, стереть")
    assert "ваши данные стёрты" in done

    tables = await world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    kept = [await world.rows(f"SELECT * FROM {table}") for (table,) in tables]
    everything = str(kept)
    for personal in ("Вера", "Полевая", "org03@example.org", "+73830000003"):
        assert personal not in everything
    assert (str(users.APPLICANT),) not in await world.rows("SELECT address FROM identities")
    assert "Приобская биокерамика" in everything
    assert await world.rows("SELECT COUNT(*) FROM consents WHERE withdrawn_at IS NULL") == [(2,)]


async def test_who_was_forgotten_is_a_stranger_again_and_may_come_back(world: World) -> None:
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, "/forget")
    await world.presses(users.STRANGER, "Да, стереть")
    assert "ничего о вас не сохраняем" in await world.says(users.STRANGER, "/menu")
    await enter(world, users.STRANGER)
    assert "пока без организации" in world.screen(users.STRANGER)


async def test_a_waiting_application_is_withdrawn_with_its_applicant(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(3))
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    card = await world.presses(users.ORGANISER, "Принять")
    assert "отозвана" in world.alert(users.ORGANISER)
    assert "Полевая" not in card
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]


async def test_the_last_organiser_cannot_be_forgotten(world: World) -> None:
    await enter(world, users.ORGANISER)
    await world.says(users.ORGANISER, "/forget")
    await world.presses(users.ORGANISER, "Да, стереть")
    assert "Единственный организатор уйти не может" in world.alert(users.ORGANISER)
    await world.says(users.ORGANISER, "/menu")
    assert "Заявки" in world.labels(users.ORGANISER)


async def test_an_old_erase_button_of_before_erases_nobody_twice(world: World) -> None:
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, "/forget")
    message = world.messages(users.STRANGER)[-1]
    data = message["buttons"][0][0]["data"]
    await world.presses(users.STRANGER, "Да, стереть")
    await enter(world, users.STRANGER)
    stranger_rows = await world.rows("SELECT COUNT(*) FROM people WHERE erased_at IS NULL")
    world.telegram.block(users.STRANGER)
    world.telegram.unblock(users.STRANGER)
    world.telegram.press(users.COLLEAGUE, message["message_id"], data)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM people WHERE erased_at IS NULL") == stranger_rows
