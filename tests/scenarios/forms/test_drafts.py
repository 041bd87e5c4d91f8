"""A form left in the middle: its draft is kept, offered again, and goes on where it stood."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.application_form import kept, walk_to, walk_to_review
from tests.support.steps.people import seat_organisers
from tests.support.world import World

ME = users.APPLICANT


@pytest.mark.parametrize("command", ["/start", "/menu", "/help", "/cancel", "/mydata", "/nonsense"])
async def test_a_command_leaves_the_form_and_the_menu_leads_back_to_the_same_question(
    world: World, command: str
) -> None:
    asked = await walk_to(world, "address")
    await world.says(ME, command)
    assert "вас ни о чём не спрашивали" in await world.says(ME, "630000")
    menu = await world.says(ME, "/menu")
    assert "Черновик ждёт: заявка организации" in menu
    assert await world.presses(ME, "Продолжить") == asked
    assert "Шаг 5 из 11" in await world.says(ME, "630000, г. Новосибирск")


async def test_cancel_says_that_the_draft_is_kept(world: World) -> None:
    await walk_to(world, "address")
    assert "Отменено" in await world.says(ME, "/cancel")
    assert "Черновик ждёт" in world.screen(ME)
    asked = await world.presses(ME, "Продолжить")
    assert "Шаг 4 из 11" in asked
    left = await world.presses(ME, "Позже")
    assert "Ответы сохранены в черновике: шаг 4 из 11" in left
    assert await world.presses(ME, "Продолжить") == asked


async def test_the_draft_is_kept_in_english_too(world: World) -> None:
    foreigner = users.FOREIGNER
    await world.starts(foreigner)
    await world.presses(foreigner, "I agree", "Apply")
    asked = await world.says(foreigner, "5499000025")
    assert "Step 2 of 11" in asked
    assert "draft" in await world.says(foreigner, "/cancel")
    assert await world.presses(foreigner, "Continue") == asked


async def test_registration_begun_again_offers_the_draft(world: World) -> None:
    asked = await walk_to(world, "address")
    await world.says(ME, "/menu")
    offered = await world.presses(ME, "Подать заявку")
    assert "неотправленный черновик: заявка организации" in offered
    assert "на шаге 4 из 11" in offered
    assert world.labels(ME) == ["Продолжить", "Начать заново", "Удалить черновик"]
    assert await world.presses(ME, "Продолжить") == asked


async def test_a_restart_in_the_middle_is_not_noticed(world: World) -> None:
    await walk_to(world, "address")
    again = await world.restart()
    try:
        assert "Шаг 5 из 11" in await again.says(ME, "630000, г. Новосибирск")
        await again.presses(ME, "Назад")
        assert "Шаг 4 из 11" in again.screen(ME)
    finally:
        await again.app.close()


async def test_what_was_written_while_the_bot_was_away_is_answered_when_it_returns(
    world: World,
) -> None:
    await walk_to(world, "name")
    await world.app.close()
    world.telegram.say(ME, "Анна Демидова")
    world.telegram.say(ME, "Директор")
    again = await World.open(world.settings, clock=world.clock, telegram=world.telegram)
    try:
        await again.settle()
        assert "Шаг 8 из 9" in again.screen(ME)
    finally:
        await again.app.close()


async def test_beginning_anew_asks_first_and_forgets_the_answers(world: World) -> None:
    asked = await walk_to(world, "address")
    await world.says(ME, "/start")
    sure = await world.presses(ME, "Подать заявку", "Начать заново")
    assert "Все ответы этого черновика будут удалены" in sure
    assert await world.presses(ME, "Продолжить") == asked
    await world.says(ME, "/start")
    await world.presses(ME, "Подать заявку", "Начать заново")
    assert "Пришлите ИНН" in await world.presses(ME, "Да, начать заново")
    assert "ОГРН и КПП" in await world.says(ME, "5499000025")
    assert users.participant(2).full_name not in str(await world.rows("SELECT answers FROM drafts"))


async def test_a_button_of_a_forgotten_draft_answers_nothing_in_the_new_one(world: World) -> None:
    await walk_to(world, "cluster_role")
    choices = world.messages(ME)[-1]
    world.clock.tick(minutes=1)
    await world.says(ME, "/menu")
    await world.presses(ME, "Подать заявку", "Начать заново", "Да, начать заново", "Позже")
    await world.says(ME, "/menu")
    asked = await walk_to(world, "specialisation")
    supplier = next(b for row in choices["buttons"] for b in row if "Поставщик" in b["text"])
    world.telegram.press(ME, choices["message_id"], supplier["data"])
    await world.settle()
    assert "Эта кнопка устарела" in world.alert(ME)
    assert [m["text"] for m in world.messages(ME)].count(asked) == 2


async def test_back_leads_through_the_questions_and_keeps_the_answers(world: World) -> None:
    asked = await walk_to(world, "address")
    assert "Название с правовой формой" in await world.presses(ME, "Назад")
    assert "ОГРН и КПП" in await world.presses(ME, "Назад")
    assert await world.says(ME, users.participant(2).ogrn) == asked, "the rest is kept"


async def test_an_answer_one_came_back_to_is_shown_and_may_be_kept(world: World) -> None:
    asked = await walk_to(world, "name")
    await world.presses(ME, "Назад")
    assert users.participant(2).specialisation in world.screen(ME)
    assert await world.presses(ME, "Оставить как есть") == asked
    await world.says(ME, "Анна Демидова, директор", "+7 383 000-00-02")
    assert "+7 383 000-00-02" in await world.presses(ME, "Назад")
    assert "Рабочая почта" in await world.says(ME, "Оставить как есть")


async def test_a_form_left_before_its_first_answer_leaves_no_draft(world: World) -> None:
    await walk_to(world, "inn")
    left = await world.presses(ME, "Позже")
    assert "ответов ещё не было" in left
    assert "Черновик ждёт" not in left
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]
    assert world.labels(ME)[0] == "Подать заявку"


async def test_the_first_question_has_no_way_back_and_a_required_one_no_skip(world: World) -> None:
    asked = await walk_to(world, "inn")
    assert world.labels(ME) == ["Позже"]
    message = world.messages(ME)[-1]
    version = message["buttons"][0][0]["data"].partition(":")[2]
    for data, words in (
        (f"fb:{version}", "Это первый вопрос"),
        (f"fs:{version}", "Этот вопрос пропустить нельзя"),
        (f"fc:{version}:scan", "Теперь этот вопрос не задаётся"),
        (f"fa:{version}:5499000026", ""),
    ):
        world.telegram.press(ME, message["message_id"], data)
        await world.settle()
        assert world.alert(ME).startswith(words)
        assert world.screen(ME).endswith(asked)
    assert "контрольное число не сходится" in world.screen(ME)


async def test_several_lines_are_changed_before_sending(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Исправить", "Краткое название")
    await world.says(ME, "ООО «Ромашка»")
    await world.presses(ME, "Исправить", "Роль в кластере", "Наука")
    await world.presses(ME, "Исправить", "Телефон")
    review = await world.says(ME, "8 383 000-00-77 доб. 5")
    for line in (
        "Краткое название: ООО «Ромашка»",
        "Роль в кластере: Наука",
        "Телефон: +7 383 000-00-77, доб. 5",
    ):
        assert line in review
    assert await world.presses(ME, "Исправить", "Адрес") != review
    assert await world.presses(ME, "Оставить как есть") == review
    assert "№ 1" in await world.presses(ME, "Отправить")


async def test_a_press_of_the_first_step_at_the_fifth_shows_where_the_form_is(
    world: World,
) -> None:
    await walk_to(world, "kpp")
    third = world.messages(ME)[-1]
    before = [b["data"] for row in third["buttons"] for b in row]
    await world.presses(ME, "Пропустить")
    asked = await world.says(ME, "Кооператив «Ромашка»")
    for data in before:
        world.telegram.press(ME, third["message_id"], data)
        await world.settle()
        assert "Эта кнопка устарела" in world.alert(ME)
    assert next(m for m in world.messages(ME) if m["message_id"] == third["message_id"])[
        "text"
    ].endswith(asked)
    assert "Адрес организации" in await world.presses(ME, "Другая")


async def test_an_answer_is_corrected_in_its_message_while_the_form_is_open(world: World) -> None:
    asked = await walk_to(world, "specialisation")
    written = world.telegram.say(ME, "имплантаты")
    await world.settle()
    world.telegram.edit(ME, written.message_id, "протезы")
    await world.settle()
    assert "Шаг 7 из 11" in world.screen(ME) != asked
    assert "протезы" in str(await world.rows("SELECT answers FROM drafts"))
    await world.says(ME, "/menu")
    before = len(world.messages(ME))
    world.telegram.edit(ME, written.message_id, "костыли")
    await world.settle()
    assert len(world.messages(ME)) == before
    assert "костыли" not in str(await world.rows("SELECT answers FROM drafts"))


async def test_a_press_at_the_review_of_an_application_sent_long_ago_shows_it(
    world: World,
) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    review = world.messages(ME)[-1]
    await world.presses(ME, "Отправить", "Меню")
    send = next(b["data"] for row in review["buttons"] for b in row if "Отправить" in b["text"])
    world.telegram.press(ME, review["message_id"], send)
    await world.settle()
    assert "Эта кнопка устарела" in world.alert(ME)
    assert "Заявка № 1: на проверке" in world.screen(ME)
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(1,)]


async def test_two_drafts_of_one_person_do_not_disturb_each_other(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить")
    mine = await walk_to(world, "address", person=users.ORGANISER, who=users.participant(3))
    await world.presses(users.ORGANISER, "Отклонить")
    assert "Почему вы отклоняете" in kept(world, users.ORGANISER)
    await world.says(users.ORGANISER, "не по адресу")
    assert "Итог: отклонена" in await world.presses(users.ORGANISER, "Отклонить заявку")
    await world.says(users.ORGANISER, "/menu")
    assert await world.presses(users.ORGANISER, "Продолжить") == mine


async def test_a_reason_written_too_late_shows_the_decision(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить")
    await world.presses(users.ORGANISER, "Отклонить")
    await world.presses(users.SECOND_ORGANISER, "Принять")
    late = await world.says(users.ORGANISER, "не подходит")
    assert "Заявка уже принята" in late
    assert "Итог: принята" in late
    assert "Что сделать с этим текстом?" in await world.says(users.ORGANISER, "а всё же")
    assert "отклонена" not in world.screen(ME)


async def test_a_reply_written_after_the_decision_shows_the_decision(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить")
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Где ваш участок?")
    await world.presses(ME, "Ответить")
    await world.presses(users.SECOND_ORGANISER, "Принять")
    late = await world.says(ME, "В Бердске")
    assert "Вопроса, который ждёт ответа, сейчас нет" in late
    assert "Заявка № 1: принята" in late


async def test_a_question_given_up_leads_back_to_the_card(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить")
    await world.presses(users.ORGANISER, "Вернуть на доработку")
    assert "Заявка № 1" in await world.presses(users.ORGANISER, "Отмена")
    await enter(world, users.STRANGER)
    assert "Что сделать с этим текстом?" in await world.says(users.ORGANISER, "без причины")


async def test_a_draft_that_was_left_can_be_deleted(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    await world.says(ME, users.participant(3).inn)
    assert "Ответы сохранены в черновике" in await world.says(ME, "отмена")
    assert "Удалить черновик: заявка организации?" in await world.presses(ME, "Удалить черновик")
    assert "Черновик удалён" in await world.presses(ME, "Да, удалить")
    assert "Продолжить" not in world.labels(ME)
