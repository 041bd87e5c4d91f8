"""One list of the silent, wherever an answer is awaited: phone, remind, enter what they said."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps import announcements, ballots, roadmap
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import CERAMICS, MAKER, OBSERVER, PEOPLE, call, card, gather, run
from tests.support.steps.people import apply, own_file, seat_organisers
from tests.support.world import World

BOSS, SECOND, STRANGER = users.ORGANISER, users.SECOND_ORGANISER, users.STRANGER
ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]
MAKER_NAME, CERAMICS_NAME = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


@pytest.fixture
@played_once
async def meeting(world: World) -> World:
    """A meeting is called; the ceramists are out of reach."""
    await gather(world)
    world.telegram.block(TWO)
    await call(world)
    return world


async def press_forged(world: World, person: int, *presses: str) -> None:
    """Press what somebody was never shown; it is always out of date."""
    newest = world.messages(person)[-1]["message_id"]
    for data in presses:
        world.telegram.press(person, newest, data)
        await world.settle()
        assert "устарела" in world.alert(person)
        world.clock.tick(seconds=10)


async def enter(world: World, who: str, answer: str, source: str, *, by: int = BOSS) -> str:
    """Enter an answer that came by another way, from the list of the silent."""
    await world.presses(by, "Отметить ответ", who, answer)
    return await world.says(by, source)


async def test_whom_the_bot_cannot_write_to_stands_first_with_the_telephone(
    meeting: World,
) -> None:
    await run(meeting)
    listed = await meeting.presses(BOSS, "Кто не ответил")
    assert "Не ответили: 3" in listed
    assert "Ответа ждём с 2 марта 2026 г." in listed
    assert (
        f"сообщения до них не доходят\n1. {CERAMICS_NAME}: Вера Полевая, +7 383 000-00-03" in listed
    )


async def test_the_silent_are_reminded_once_an_hour_and_in_the_morning_if_it_is_night(
    meeting: World,
) -> None:
    await run(meeting)
    await meeting.presses(BOSS, "Кто не ответил")
    assert "Его получат 2 человека" in await meeting.presses(BOSS, "Напомнить: 2")
    assert "Напоминаем: ответ нужен до 12 марта" in meeting.screen(ONE)
    await meeting.presses(BOSS, "Напомнить: 2")
    assert "через час" in meeting.alert(BOSS)
    meeting.clock.tick(hours=11)
    assert "Сейчас тихие часы" in await meeting.presses(BOSS, "Напомнить: 2")
    await meeting.presses(PEOPLE[OBSERVER], "Буду онлайн")
    meeting.clock.tick(hours=13)
    await meeting.settle()
    people = (ONE, PEOPLE[OBSERVER])
    reminders = [sum("Напоминаем" in m["text"] for m in meeting.messages(p)) for p in people]
    assert reminders == [2, 1], "who has answered meanwhile is not reminded"


async def test_an_answer_by_telephone_is_told_marked_and_changed_by_the_organisation(
    meeting: World,
) -> None:
    await run(meeting)
    await meeting.presses(BOSS, "Кто не ответил")
    entered = await enter(meeting, MAKER_NAME, "Придут очно", "По телефону")
    assert f"Ответ отмечен. {MAKER_NAME}: «Придут очно», по телефону." in entered
    assert "Организатор отметил ответ вашей организации" in meeting.screen(ONE)
    assert "организатор отметил ваш ответ — «Придут очно», по телефону" in await card(meeting, ONE)
    await run(meeting)
    answered = await meeting.presses(BOSS, "Кто что ответил")
    assert f"Очно: 1\n{MAKER_NAME} — по телефону" in answered
    again = await meeting.restart()
    await again.presses(ONE, "Не смогу")
    assert "ваш ответ — «Не смогу»" in await card(again, ONE)
    await run(again)
    answered = await again.presses(BOSS, "Кто что ответил")
    assert f"Не смогут: 1\n{MAKER_NAME}\n" in f"{answered}\n"
    await again.presses(BOSS, "Кто не ответил", "Отметить ответ")
    assert MAKER_NAME not in again.screen(BOSS), "its own answer stands"
    assert "«Придут очно», по телефону" in await own_file(again, BOSS)
    await again.app.close()


async def test_who_gives_up_entering_is_back_at_the_list(meeting: World) -> None:
    await run(meeting)
    await meeting.presses(BOSS, "Кто не ответил", "Отметить ответ", MAKER_NAME, "Не смогут")
    assert "Не ответили: 3" in await meeting.presses(BOSS, "Отмена")


async def test_of_two_organisers_at_once_the_second_reads_that_it_is_entered(
    meeting: World,
) -> None:
    for organiser in (BOSS, SECOND):
        await run(meeting, who=organiser)
        await meeting.presses(organiser, "Кто не ответил", "Отметить ответ", CERAMICS_NAME)
        await meeting.presses(organiser, "Не смогут")
    await meeting.says(BOSS, "Письмом")
    again = await meeting.restart()
    assert "уже записан" in await again.says(SECOND, "По телефону")
    assert await again.rows("SELECT source FROM meeting_replies") == [("letter",)]
    await again.app.close()


async def test_who_said_that_they_cannot_come_stands_in_the_minutes(meeting: World) -> None:
    await run(meeting)
    await meeting.presses(BOSS, "Кто не ответил")
    await enter(meeting, CERAMICS_NAME, "Не смогут", "сказала директор")
    await hold(meeting, ONE)
    await run(meeting)
    await meeting.presses(BOSS, "Закрыть собрание", "Да, закрыть")
    minutes = "\n".join(m["text"] for m in meeting.messages(BOSS)[-3:])
    assert f"Предупредили, что не придут: {CERAMICS_NAME} — сказала директор" in minutes


async def test_after_the_deadline_organisers_enter_what_has_changed(meeting: World) -> None:
    await meeting.presses(ONE, "Буду очно")
    meeting.clock.tick(days=11)
    await run(meeting)
    listed = await meeting.presses(BOSS, "Кто не ответил")
    assert "Напомнить" not in str(meeting.labels(BOSS))
    assert MAKER_NAME not in listed
    assert "Отметить ответ" in meeting.labels(BOSS)
    entered = await enter(meeting, MAKER_NAME, "Не смогут", "По телефону")
    assert f"{MAKER_NAME}: «Не смогут», по телефону" in entered
    assert "если это не так, сообщите организаторам" in meeting.screen(ONE)


async def test_nobody_else_sees_who_is_silent_or_answers_for_them(meeting: World) -> None:
    await meeting.says(STRANGER, "/start")
    presses = ("so:m:1:0", "sr:m:1", "sc:m:1:0", "sp:m:1:2", "sa:m:1:2:online")
    for person in (STRANGER, ONE, PEOPLE[OBSERVER]):
        await press_forged(meeting, person, *presses)
    assert await meeting.rows("SELECT * FROM meeting_replies") == []


async def test_whoever_does_not_know_of_an_announcement_is_phoned_and_noted(world: World) -> None:
    await announcements.gather(world)
    world.telegram.block(announcements.BORIS)
    await world.settle()
    await announcements.address(world)
    await world.presses(BOSS, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    listed = await world.presses(BOSS, "Кто не ознакомился")
    name = users.participant(announcements.SUPPLIER).short_name
    assert f"сообщения до них не доходят\n1. {name}" in listed
    await world.presses(BOSS, "Отметить ответ", name, "По телефону")
    assert f"{name}: «Знают об объявлении», по телефону" in world.screen(BOSS)
    await world.presses(BOSS, "Назад", "Напомнить: 1", "К объявлению")
    assert "Ознакомились организаций: 1 из 2, из них со слов: 1." in world.screen(BOSS)
    assert "просят подтвердить, что вы ознакомились" in world.screen(announcements.ANNA)
    await world.presses(announcements.ANNA, "Ознакомлен")
    await press_forged(world, announcements.ANNA, "so:a:1:0", "sa:a:1:1:knows")


async def test_who_has_not_voted_is_listed_and_reminded_and_votes_by_themselves(
    world: World,
) -> None:
    await ballots.seat_voters(world, 2, 3)
    await ballots.call(world)
    await ballots.vote(world, 502, "За")
    await world.says(BOSS, "/ballots")
    await world.presses(BOSS, "(идёт)")
    listed = await world.presses(BOSS, "Кто не проголосовал")
    assert "Не ответили: 1\nГолосование № 1" in listed
    assert CERAMICS_NAME in listed
    assert "Отметить ответ" not in world.labels(BOSS)
    await world.presses(BOSS, "Напомнить: 1")
    again = await world.restart()
    assert "голоса ещё нет" in again.screen(503)
    await press_forged(again, 502, "so:b:1:0", "sr:b:1")
    await ballots.vote(again, 503, "За")
    assert "Ответили все" in await again.presses(BOSS, "Напомнить")
    await again.app.close()


async def test_how_far_an_overdue_milestone_is_can_be_said_by_telephone(world: World) -> None:
    world.clock.moment = roadmap.DAY_OF_ASSEMBLY
    await roadmap.made(world)
    world.clock.tick(days=1, hours=4)
    await world.settle()
    await world.says(BOSS, "/roadmap")
    await world.presses(BOSS, "Просроченные: 1")
    listed = await world.presses(BOSS, "Напомнить, отметить ответ")
    assert "Веха № 4 «Общее собрание потенциальных участников» — АО «Обской медтехнопарк»" in listed
    await world.presses(BOSS, "Отметить ответ")
    await world.presses(BOSS, "Выполнена", "По телефону")
    told = world.screen(roadmap.HEAD)
    assert "со слов вашей организации: веха № 4" in told
    assert "со слов ответственного, по телефону" in world.screen(SECOND), "who confirms it is asked"
    await world.presses(roadmap.HEAD, "Веха № 4")
    assert "выполнение ждёт подтверждения" in world.screen(roadmap.HEAD)
    await world.presses(roadmap.HEAD, "Ещё не выполнена")
    assert "выполнение ждёт подтверждения" not in world.screen(roadmap.HEAD)
    assert "со слов ответственного, по телефону" in await world.presses(roadmap.HEAD, "История")
    await press_forged(world, roadmap.HEAD, "so:r:0:0", "sa:r:0:4:done")


async def test_applicants_who_owe_an_answer_are_listed_and_reminded_but_not_answered_for(
    world: World,
) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(BOSS, "Задать вопрос")
    await world.says(BOSS, "Кто подписал доверенность?")
    await world.says(BOSS, "/applications")
    listed = await world.presses(BOSS, "Ждём ответа заявителей")
    assert "Заявка № 1, задан вопрос — " in listed
    assert "+7 " in listed
    assert "Отметить ответ" not in world.labels(BOSS)
    world.clock.tick(hours=1)
    await world.presses(BOSS, "Напомнить: 1")
    asked = [
        m for m in world.messages(users.APPLICANT) if "Кто подписал доверенность?" in m["text"]
    ]
    assert len(asked) == 2
    await press_forged(world, users.APPLICANT, "so:p:0:0", "sr:p:0")


async def test_the_list_speaks_english_too(meeting: World) -> None:
    await meeting.says(BOSS, "/language")
    await meeting.presses(BOSS, "English")
    await meeting.says(BOSS, "/meetings")
    await meeting.presses(BOSS, "Общее собрание", "Run the meeting")
    listed = await meeting.presses(BOSS, "Who has not answered")
    assert "Please phone: messages do not reach them\n1. ООО" in listed
    await meeting.presses(BOSS, "Enter an answer", MAKER_NAME, "Online")
    assert "“Online”, by phone" in await meeting.presses(BOSS, "By phone")
