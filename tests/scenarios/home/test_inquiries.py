"""Turning free messages and quoted replies into inquiries to the organisers."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import requisites_text, start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    edit_own_message,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

QUESTION, STATEMENT = "А куда приходить?", "Мы готовы"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """The members have received an announcement."""
    await set_up_audience(world)
    await send_announcement(world)
    return world


async def reply_to_message(world: World, person: int, fragment: str, text: str) -> str:
    """Reply to the latest message containing `fragment` and return the resulting screen."""
    original = next(m for m in reversed(world.messages(person)) if fragment in m["text"])
    world.telegram.say(person, text, reply_to=original["message_id"])
    await world.settle()
    return world.screen(person)


async def test_free_message_is_forwarded_after_confirmation(
    cluster: World,
) -> None:
    offer = await cluster.says(ANNA, QUESTION)
    assert offer == f"Передать организаторам?\n{QUESTION}"
    assert QUESTION not in cluster.screen(ORGANISER), "not forwarded until confirmed"
    assert "Сообщение № 1 передано" in await cluster.presses(ANNA, "Передать организаторам")
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert QUESTION in cluster.screen(organiser)
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ORGANISER, "Красный проспект, 1")
    assert "Красный проспект, 1" in cluster.screen(ANNA)
    assert f"Вы писали:\n{QUESTION}" in cluster.screen(ANNA)


async def test_double_tap_sends_one_inquiry(cluster: World) -> None:
    await cluster.says(ANNA, "Здравствуйте!", QUESTION)
    offer_id = cluster.messages(ANNA)[-1]["message_id"]
    for _ in range(2):
        cluster.telegram.press(ANNA, offer_id, "qp:1")
        await cluster.settle()
    assert QUESTION in cluster.screen(ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM inquiries") == [(1,)]


async def test_free_message_survives_a_restart(cluster: World) -> None:
    await cluster.says(ANNA, QUESTION)
    restarted = await cluster.restart()
    await restarted.presses(ANNA, "Передать организаторам")
    assert QUESTION in restarted.screen(ORGANISER)
    await restarted.app.close()


async def test_reply_to_an_announcement_is_forwarded_at_once(cluster: World) -> None:
    assert "передано организаторам" in await reply_to_message(
        cluster, ANNA, ANNOUNCEMENT_TEXT, STATEMENT
    )
    card = cluster.screen(ORGANISER)
    assert STATEMENT in card
    assert "О чём: объявление № 1" in card
    assert ANNOUNCEMENT_TEXT in card.partition("В ответ на:")[2]
    assert ANNOUNCEMENT_TEXT in await cluster.presses(ORGANISER, "К объявлению")


async def test_inquiry_can_be_marked_as_read(cluster: World) -> None:
    await reply_to_message(cluster, ANNA, ANNOUNCEMENT_TEXT, STATEMENT)
    assert "Ответ не понадобился" in await cluster.presses(ORGANISER, "Прочитано")
    assert "прочитали ваше сообщение № 1" in cluster.screen(ANNA)
    assert "сообщение № 1" not in await cluster.says(SECOND_ORGANISER, "/desk")


async def test_quoted_reply_does_not_answer_the_open_form(cluster: World) -> None:
    """The organisation in the form and the announcement have the same id."""
    await cluster.says(ANNA, "/organisation")
    await cluster.presses(ANNA, "Изменить", "Адрес")
    assert "передано организаторам" in await reply_to_message(
        cluster, ANNA, ANNOUNCEMENT_TEXT, STATEMENT
    )
    assert STATEMENT in cluster.screen(ORGANISER)
    assert "г. Омск" in await cluster.says(ANNA, "г. Омск")
    assert "Передать организаторам" not in cluster.labels(ANNA), "the form was still open"


async def test_free_message_offers_to_resume_a_draft(cluster: World) -> None:
    await start_and_consent(cluster, users.STRANGER)
    await cluster.presses(users.STRANGER, "Подать заявку")
    prompt = await cluster.says(users.STRANGER, users.participant(3).inn)
    await cluster.says(users.STRANGER, "/menu")
    offer = await cluster.says(users.STRANGER, "ООО «Ромашка»")
    assert "Черновик ждёт: заявка организации" in offer
    assert await cluster.presses(users.STRANGER, "Продолжить") == prompt


async def test_an_organiser_answers_by_replying(cluster: World) -> None:
    await reply_to_message(cluster, ANNA, ANNOUNCEMENT_TEXT, QUESTION)
    assert "Ответ: Ольга Секретарёва" in await reply_to_message(
        cluster, ORGANISER, QUESTION, "Вход со двора"
    )
    assert "Вход со двора" in cluster.screen(ANNA)
    assert "передано организаторам" in await reply_to_message(
        cluster, ANNA, "Вход со двора", "Спасибо!"
    )
    assert "О чём: объявление № 1" in cluster.screen(ORGANISER)


async def test_inquiry_button_is_on_the_main_screens(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    for command in ("/menu", "/help", "/applications"):
        await world.says(ANNA, command)
        assert "Спросить организаторов" in world.labels(ANNA)
    await world.presses(ANNA, "Спросить организаторов")
    await world.says(ANNA, "Когда решите?")
    assert "О чём: Заявка № 1" in world.screen(ORGANISER)
    assert "ждёт решения" in await world.presses(ORGANISER, "К заявке")
    await world.presses(ORGANISER, "Принять")
    welcome = next(m for m in world.messages(ANNA) if "Заявка принята" in m["text"])
    assert "Спросить организаторов" in str(welcome["buttons"])


async def test_photo_or_voice_message_prompts_for_text(cluster: World) -> None:
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    assert "напишите текстом" in cluster.screen(ANNA)
    await cluster.sends_file(ANNA, "photo.jpg", b"JFIF", mime="image/jpeg", as_photo=True)
    assert "напишите текстом" in cluster.screen(ANNA)


async def test_free_message_is_not_saved_before_consent(world: World) -> None:
    await register_organisers(world)
    answer = await world.says(users.STRANGER, QUESTION)
    assert "как только вы согласитесь на обработку данных" in answer
    assert await world.rows("SELECT COUNT(*) FROM unaddressed") == [(0,)]
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, QUESTION)
    await world.presses(users.STRANGER, "Передать организаторам")
    assert "Степан Прохожий, пока без организации" in world.screen(ORGANISER)


async def test_organiser_turns_a_free_message_into_an_announcement(cluster: World) -> None:
    await advance_time(cluster, hours=2)
    assert "Что сделать с этим текстом?" in await cluster.says(ORGANISER, STATEMENT)
    assert cluster.labels(ORGANISER)[:2] == ["Сделать объявлением", "Другим организаторам"]
    await edit_own_message(cluster, STATEMENT, "Мы готовы начать")
    assert "Мы готовы начать" in await cluster.presses(ORGANISER, "Сделать объявлением")
    await cluster.presses(ORGANISER, "Отправить")
    assert "Мы готовы начать" in cluster.screen(ANNA)


async def test_organiser_forwards_a_message_to_other_organisers(cluster: World) -> None:
    await advance_time(cluster, hours=2)
    await cluster.says(ORGANISER, STATEMENT)
    await cluster.presses(ORGANISER, "Другим организаторам")
    assert STATEMENT in cluster.screen(SECOND_ORGANISER)


async def test_lone_organiser_is_not_offered_forwarding(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    await world.execute(
        "UPDATE organisers SET ended_at = since WHERE person_id IN "
        f"(SELECT person_id FROM identities WHERE address = '{SECOND_ORGANISER}')"
    )
    await world.says(ORGANISER, QUESTION)
    assert world.labels(ORGANISER) == ["Сделать объявлением", "Меню"]


async def test_edited_free_message_is_forwarded_with_the_new_text(cluster: World) -> None:
    await cluster.says(ANNA, QUESTION)
    assert "А парковка есть?" in await edit_own_message(
        cluster, QUESTION, "А парковка есть?", person=ANNA
    )
    await cluster.presses(ANNA, "Передать организаторам")
    assert "А парковка есть?" in cluster.screen(ORGANISER)
    assert QUESTION not in cluster.screen(ORGANISER)


async def test_editing_a_submitted_inquiry_warns_once(
    cluster: World,
) -> None:
    await cluster.presses(ANNA, "Спросить организаторов")
    await cluster.says(ANNA, QUESTION)
    reply = await edit_own_message(cluster, QUESTION, STATEMENT, person=ANNA)
    assert "Правка не учтена: это сообщение уже отправлено (сообщение организаторам)" in reply
    assert cluster.labels(ANNA) == ["Написать ещё", "Меню"]
    count_before = len(cluster.messages(ANNA))
    await edit_own_message(cluster, STATEMENT, QUESTION, person=ANNA)
    assert len(cluster.messages(ANNA)) == count_before
    await cluster.presses(ANNA, "Написать ещё")
    await cluster.says(ANNA, STATEMENT)
    assert STATEMENT in cluster.screen(ORGANISER)


async def test_editing_a_submitted_application_shows_the_options(
    world: World,
) -> None:
    await register_organisers(world)
    participant = users.participant(2)
    await submit_application(world, participant)
    reply = await edit_own_message(world, requisites_text(participant), "г. Омск", person=ANNA)
    assert "Правка не учтена: это сообщение уже отправлено (заявка организации)" in reply
    assert participant.address in reply
    assert {"Отозвать заявку", "Спросить организаторов"} <= set(world.labels(ANNA))


async def test_member_can_list_own_inquiries_with_answers(cluster: World) -> None:
    for text in (QUESTION, STATEMENT):
        await cluster.presses(ANNA, "Спросить организаторов")
        await cluster.says(ANNA, text)
    first_card = next(m for m in cluster.messages(ORGANISER) if QUESTION in m["text"])
    cluster.telegram.press_label(ORGANISER, first_card["message_id"], "Ответить")
    await cluster.settle()
    await cluster.says(ORGANISER, "Красный проспект, 1")
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Спросить организаторов")
    listing = await cluster.presses(ANNA, "Мои сообщения")
    assert listing.index(STATEMENT) < listing.index(QUESTION), "the newest comes first"
    assert f"{QUESTION}\nсегодня, 10:00 — есть ответ" in listing
    assert f"{STATEMENT}\nсегодня, 10:00 — ждёт ответа" in listing
    card = await cluster.presses(ANNA, QUESTION)
    assert "Красный проспект, 1" in card
    assert "Секретарёва" not in card, "the answer is anonymous"


async def test_member_cannot_read_another_members_inquiry(cluster: World) -> None:
    await cluster.presses(ANNA, "Спросить организаторов")
    await cluster.says(ANNA, QUESTION)
    cluster.telegram.press(BORIS, cluster.messages(BORIS)[-1]["message_id"], "qi:1")
    await cluster.settle()
    assert QUESTION not in cluster.screen(BORIS)


async def test_erasure_deletes_free_messages(cluster: World) -> None:
    await cluster.says(ANNA, QUESTION)
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    assert await cluster.rows("SELECT COUNT(*) FROM unaddressed") == [(0,)]


async def test_earlier_messages_are_not_forwarded_with_a_new_one(cluster: World) -> None:
    await cluster.says(ANNA, "Это не вам", QUESTION)
    await cluster.presses(ANNA, "Передать организаторам")
    assert QUESTION in cluster.screen(ORGANISER)
    assert "Это не вам" not in cluster.screen(ORGANISER)


@pytest.mark.parametrize(
    ("text", "command"),
    [("собрание?", "/meetings"), ("Голосования", "/ballots"), ("участники", "/participants")],
)
async def test_typing_a_section_name_opens_the_section(
    cluster: World, text: str, command: str
) -> None:
    by_command = await cluster.says(ANNA, command)
    assert await cluster.says(ANNA, text) == by_command
    assert "Передать организаторам" not in cluster.labels(ANNA)


async def test_forward_button_still_works_after_opening_the_menu(cluster: World) -> None:
    await cluster.says(ANNA, QUESTION)
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Передать организаторам")
    assert QUESTION in cluster.screen(ORGANISER)


@pytest.mark.parametrize("yes", ["да", "Да, передайте!", "yes please"])
async def test_typed_yes_sends_the_offered_text(cluster: World, yes: str) -> None:
    assert "Сообщение № 1 передано" in await cluster.says(ANNA, "Когда платить взнос?", yes)
    assert "ничего не изменило" in await cluster.says(ANNA, yes)
    assert await cluster.rows("SELECT text FROM inquiries") == [("Когда платить взнос?",)]


async def test_typed_no_or_a_late_yes_sends_nothing(cluster: World) -> None:
    assert "ничего не отправлено" in await cluster.says(ANNA, QUESTION, "нет, спасибо")
    await advance_time(cluster, hours=1)
    assert "ничего не изменило" in await cluster.says(ANNA, "да")
    assert not await cluster.rows("SELECT 1 FROM inquiries")
    await reply_to_message(cluster, ANNA, QUESTION, "да")
    assert await cluster.rows("SELECT text FROM inquiries") == [(QUESTION,)]


async def test_second_offer_says_what_it_covers_and_the_first_still_works(cluster: World) -> None:
    await cluster.says(ANNA, "Когда платить взнос?")
    first_offer = cluster.messages(ANNA)[-1]["message_id"]
    assert "только это сообщение" in await cluster.says(ANNA, "И можно ли частями?")
    await cluster.presses(ANNA, "Передать организаторам")
    cluster.telegram.press_label(ANNA, first_offer, "Передать организаторам")
    await cluster.settle()
    assert await cluster.rows("SELECT text FROM inquiries ORDER BY id") == [
        ("И можно ли частями?",),
        ("Когда платить взнос?",),
    ]
