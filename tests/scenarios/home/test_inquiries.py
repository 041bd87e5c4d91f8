"""Whatever people write reaches somebody: as a reply, or with one press."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter, requisites_of
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.announcements import (
    ANNA,
    BORIS,
    BOSS,
    NEWS,
    SECOND,
    address,
    gather,
    rewords,
)
from tests.support.steps.live_cards import pass_time
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World

WHERE, READY = "А куда приходить?", "Мы готовы"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Анна has got an announcement."""
    await gather(world)
    await address(world)
    await world.presses(BOSS, "Отправить сейчас")
    return world


async def replies(world: World, person: int, words: str, text: str) -> str:
    """Reply to the newest message with these words, as Telegram's «Ответить» does."""
    to = next(m for m in reversed(world.messages(person)) if words in m["text"])
    world.telegram.say(person, text, reply_to=to["message_id"])
    await world.settle()
    return world.screen(person)


async def test_what_answers_no_question_goes_to_the_organisers_with_one_press(
    cluster: World,
) -> None:
    offer = await cluster.says(ANNA, WHERE)
    assert offer == f"Передать организаторам?\n{WHERE}"
    assert WHERE not in cluster.screen(BOSS), "nobody reads it before the press"
    assert "Сообщение № 1 передано" in await cluster.presses(ANNA, "Передать организаторам")
    for organiser in (BOSS, SECOND):
        assert WHERE in cluster.screen(organiser)
    await cluster.presses(BOSS, "Ответить")
    await cluster.says(BOSS, "Красный проспект, 1")
    assert "Красный проспект, 1" in cluster.screen(ANNA)
    assert f"Вы писали:\n{WHERE}" in cluster.screen(ANNA)


async def test_a_thought_in_several_messages_goes_together_and_once(cluster: World) -> None:
    await cluster.says(ANNA, "Здравствуйте!", WHERE)
    offer = cluster.messages(ANNA)[-1]["message_id"]
    for _ in range(2):
        cluster.telegram.press(ANNA, offer, "qp:1")
        await cluster.settle()
    assert f"Здравствуйте!\n{WHERE}" in cluster.screen(BOSS)
    assert await cluster.rows("SELECT COUNT(*) FROM inquiries") == [(1,)]


async def test_the_words_wait_for_the_press_through_a_restart(cluster: World) -> None:
    await cluster.says(ANNA, WHERE)
    again = await cluster.restart()
    await again.presses(ANNA, "Передать организаторам")
    assert WHERE in again.screen(BOSS)
    await again.app.close()


async def test_a_reply_to_an_announcement_reaches_the_organisers_at_once(cluster: World) -> None:
    assert "передано организаторам" in await replies(cluster, ANNA, NEWS, READY)
    card = cluster.screen(BOSS)
    assert READY in card
    assert "О чём: объявление № 1" in card
    assert f"В ответ на:\n№ 1. {NEWS}" in card or NEWS in card
    assert "Объявление № 1 отправлено" in await cluster.presses(BOSS, "К объявлению")


async def test_a_message_that_needs_no_answer_is_marked_as_read(cluster: World) -> None:
    await replies(cluster, ANNA, NEWS, READY)
    assert "Ответ не понадобился" in await cluster.presses(BOSS, "Прочитано")
    assert "прочитали ваше сообщение № 1" in cluster.screen(ANNA)
    assert "сообщение № 1" not in await cluster.says(SECOND, "/desk")


async def test_a_reply_is_no_answer_to_the_form_that_is_open(cluster: World) -> None:
    await cluster.says(ANNA, "/organisation")
    assert "ИНН" in await cluster.presses(ANNA, "Добавить организацию")
    assert "передано организаторам" in await replies(cluster, ANNA, NEWS, READY)
    assert READY in cluster.screen(BOSS)
    assert "цифр" in await cluster.says(ANNA, "54"), "the question still takes its answer"


async def test_an_answer_typed_too_late_leads_back_to_its_form(cluster: World) -> None:
    await cluster.says(ANNA, "/organisation")
    await cluster.presses(ANNA, "Добавить организацию")
    asked = await cluster.says(ANNA, users.participant(3).inn)
    await cluster.says(ANNA, "/menu")
    assert "Черновик ждёт: заявка организации" in await cluster.says(ANNA, "ООО «Ромашка»")
    assert await cluster.presses(ANNA, "Продолжить") == asked


async def test_an_organiser_answers_by_replying(cluster: World) -> None:
    await replies(cluster, ANNA, NEWS, WHERE)
    assert "Ответ: Ольга Секретарёва" in await replies(cluster, BOSS, WHERE, "Вход со двора")
    assert "Вход со двора" in cluster.screen(ANNA)
    assert "передано организаторам" in await replies(cluster, ANNA, "Вход со двора", "Спасибо!")
    assert "О чём: объявление № 1" in cluster.screen(BOSS)


async def test_the_questions_stand_where_people_look(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    for place in ("/menu", "/help", "/organisation"):
        await world.says(ANNA, place)
        assert "Спросить организаторов" in world.labels(ANNA)
    await world.presses(ANNA, "Спросить организаторов")
    await world.says(ANNA, "Когда решите?")
    assert "О чём: заявка № 1" in world.screen(BOSS)
    assert "Состояние: на проверке" in await world.presses(BOSS, "К заявке")
    await world.presses(BOSS, "Принять")
    welcome = next(m for m in world.messages(ANNA) if "Добро пожаловать" in m["text"])
    assert "Спросить организаторов" in str(welcome["buttons"])


async def test_pictures_and_voice_messages_are_answered_with_what_to_do(cluster: World) -> None:
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    assert "напишите текстом" in cluster.screen(ANNA)
    await cluster.sends_file(ANNA, "photo.jpg", b"JFIF", mime="image/jpeg", as_photo=True)
    assert "напишите текстом" in cluster.screen(ANNA)


async def test_nothing_of_a_stranger_is_kept_and_they_learn_how_to_be_heard(world: World) -> None:
    await seat_organisers(world)
    answer = await world.says(users.STRANGER, WHERE)
    assert "как только вы согласитесь на обработку данных" in answer
    assert await world.rows("SELECT COUNT(*) FROM unaddressed") == [(0,)]
    await enter(world, users.STRANGER)
    await world.says(users.STRANGER, WHERE)
    await world.presses(users.STRANGER, "Передать организаторам")
    assert "Степан Прохожий, пока без организации" in world.screen(BOSS)


async def test_an_organiser_makes_an_announcement_of_what_was_just_typed(cluster: World) -> None:
    await pass_time(cluster, hours=2)
    assert "Что сделать с этим текстом?" in await cluster.says(BOSS, READY)
    assert cluster.labels(BOSS)[:2] == ["Сделать объявлением", "Другим организаторам"]
    await rewords(cluster, READY, "Мы готовы начать")
    assert (
        await cluster.presses(BOSS, "Сделать объявлением") == "Объявление № 2\n\nМы готовы начать"
    )
    await cluster.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")
    assert "Мы готовы начать" in cluster.screen(ANNA)


async def test_an_organiser_passes_a_text_on_to_the_others(cluster: World) -> None:
    await pass_time(cluster, hours=2)
    await cluster.says(BOSS, READY)
    await cluster.presses(BOSS, "Другим организаторам")
    assert READY in cluster.screen(SECOND)


async def test_the_only_organiser_is_not_offered_to_write_to_nobody(world: World) -> None:
    await enter(world, BOSS)
    await world.says(BOSS, WHERE)
    assert world.labels(BOSS) == ["Сделать объявлением", "Меню"]


async def test_a_text_is_passed_on_as_it_was_corrected(cluster: World) -> None:
    await cluster.says(ANNA, WHERE)
    assert "А во сколько?" in await rewords(cluster, WHERE, "А во сколько?", person=ANNA)
    await cluster.presses(ANNA, "Передать организаторам")
    assert "А во сколько?" in cluster.screen(BOSS)
    assert WHERE not in cluster.screen(BOSS)


async def test_whoever_changes_a_question_that_was_sent_learns_once_that_it_stands(
    cluster: World,
) -> None:
    await cluster.presses(ANNA, "Спросить организаторов")
    await cluster.says(ANNA, WHERE)
    said = await rewords(cluster, WHERE, READY, person=ANNA)
    assert "Правка не учтена: это сообщение уже отправлено (сообщение организаторам)" in said
    assert cluster.labels(ANNA) == ["Написать ещё", "Меню"]
    seen = len(cluster.messages(ANNA))
    await rewords(cluster, READY, WHERE, person=ANNA)
    assert len(cluster.messages(ANNA)) == seen
    await cluster.presses(ANNA, "Написать ещё")
    await cluster.says(ANNA, READY)
    assert READY in cluster.screen(BOSS)


async def test_whoever_changes_an_application_that_was_sent_sees_what_can_be_done(
    world: World,
) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await apply(world, who)
    said = await rewords(world, requisites_of(who), "г. Омск", person=ANNA)
    assert "Правка не учтена: это сообщение уже отправлено (заявка организации)" in said
    assert who.address in said
    assert {"Отозвать заявку", "Спросить организаторов"} <= set(world.labels(ANNA))


async def test_own_questions_are_read_again_with_their_answers(cluster: World) -> None:
    for text in (WHERE, READY):
        await cluster.presses(ANNA, "Спросить организаторов")
        await cluster.says(ANNA, text)
    first = next(m for m in cluster.messages(BOSS) if WHERE in m["text"])
    cluster.telegram.press_label(BOSS, first["message_id"], "Ответить")
    await cluster.settle()
    await cluster.says(BOSS, "Красный проспект, 1")
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Спросить организаторов")
    listed = await cluster.presses(ANNA, "Мои сообщения")
    assert listed.index(READY) < listed.index(WHERE), "the newest comes first"
    assert f"«{WHERE}» — есть ответ" in listed
    assert f"«{READY}» — ждёт ответа" in listed
    card = await cluster.presses(ANNA, WHERE)
    assert "Красный проспект, 1" in card
    assert "Секретарёва" not in card, "the answer speaks for all organisers"


async def test_nobody_reads_the_questions_of_others(cluster: World) -> None:
    await cluster.presses(ANNA, "Спросить организаторов")
    await cluster.says(ANNA, WHERE)
    cluster.telegram.press(BORIS, cluster.messages(BORIS)[-1]["message_id"], "qi:1")
    await cluster.settle()
    assert WHERE not in cluster.screen(BORIS)


async def test_whose_consent_is_withdrawn_leaves_no_words_behind(cluster: World) -> None:
    await cluster.says(ANNA, WHERE)
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    assert await cluster.rows("SELECT COUNT(*) FROM unaddressed") == [(0,)]


async def test_only_the_last_of_several_messages_goes_on(cluster: World) -> None:
    await cluster.says(ANNA, "Это не вам", WHERE)
    await cluster.presses(ANNA, "Передать только последнее")
    assert WHERE in cluster.screen(BOSS)
    assert "Это не вам" not in cluster.screen(BOSS)


@pytest.mark.parametrize(
    ("written", "opened"),
    [("собрание?", "/meetings"), ("Голосования", "/ballots"), ("участники", "/participants")],
)
async def test_who_writes_the_name_of_a_section_is_led_there(
    cluster: World, written: str, opened: str
) -> None:
    by_command = await cluster.says(ANNA, opened)
    assert await cluster.says(ANNA, written) == by_command
    assert "Передать организаторам" not in cluster.labels(ANNA)


async def test_the_menu_leaves_what_waits_for_a_press_its_buttons(cluster: World) -> None:
    await cluster.says(ANNA, WHERE)
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Передать организаторам")
    assert WHERE in cluster.screen(BOSS)
