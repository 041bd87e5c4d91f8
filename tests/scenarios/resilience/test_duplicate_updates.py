"""The same update five times, double taps, two people at once: one outcome each."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import pytest
from telegram import Update

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.application_form import kept, walk_to, walk_to_review
from tests.support.steps.people import accepted, apply, join, seat_organisers
from tests.support.world import World

ME = users.APPLICANT
EFFECTS = (
    "people",
    "consents",
    "organisations",
    "organisation_history",
    "representatives",
    "applications",
    "organisers",
    "drafts",
    "journal",
    "counters",
)


async def effects(world: World) -> dict[str, list[tuple[object, ...]]]:
    """Return everything that people have caused, without when a draft was last touched."""
    return {
        **{t: await world.rows(f"SELECT * FROM {t}") for t in EFFECTS},
        "deliveries": await world.rows("SELECT person_id, kind, about FROM deliveries"),
    }


async def arrived(world: World) -> Sequence[Update]:
    """Take what waits for the bot from Telegram without confirming it."""
    return await world.app.telegram_sender.call_api(lambda client: client.get_updates(timeout=0))


async def five_times(world: World, *, at_once: bool) -> None:
    """Bring what waits five times, side by side or one after another."""
    batch = await arrived(world)
    assert batch
    if at_once:
        await asyncio.gather(*(world.app.update_receiver.accept(u) for u in list(batch) * 5))
    else:
        for update in list(batch) * 5:
            await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()


def forget(world: World) -> None:
    """Let the process know no more than after a restart of which updates it took."""
    world.app.update_receiver._seen_updates.clear()


def press(world: World, person: int, label: str, *, times: int = 1) -> None:
    """Press a button of the newest message that has it, without waiting for the answer."""
    message = world._with_button(person, label)
    for _ in range(times):
        world.telegram.press_label(person, message, label)


@pytest.mark.parametrize("at_once", [True, False], ids=["side by side", "in a row"])
async def test_a_sent_application_delivered_five_times_is_sent_and_answered_once(
    world: World, at_once: bool
) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    press(world, ME, "Отправить")
    again = await arrived(world)
    await five_times(world, at_once=at_once)
    assert await world.rows("SELECT id, status FROM applications") == [(1, "sent")]
    assert "отправлена на проверку" in world.screen(ME)
    forget(world)
    for update in again:
        await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    assert "Заявка № 1: на проверке" in world.screen(ME), "a repeat shows how things are"
    await world.settle()
    cards = [m for m in world.messages(users.ORGANISER) if "Заявка № 1" in m["text"]]
    assert len(cards) == 1


@pytest.mark.parametrize("at_once", [True, False], ids=["side by side", "in a row"])
async def test_an_answer_delivered_five_times_answers_one_question(
    world: World, at_once: bool
) -> None:
    await walk_to(world, "address")
    world.telegram.say(ME, "Новосибирск")
    await five_times(world, at_once=at_once)
    assert "Шаг 5 из 11" in world.screen(ME)
    assert "Шаг 6 из 11" not in kept(world)
    await world.settle()
    assert "Шаг 6 из 11" in await world.says(ME, "Поставщик")


async def test_every_step_of_a_registration_delivered_twice_has_its_effects_once(
    world: World,
) -> None:
    """Walk through the whole story; after each act Telegram brings its updates once more."""
    await seat_organisers(world)
    steps = [
        lambda: world.telegram.start(ME),
        lambda: press(world, ME, "Согласен(на)"),
        lambda: press(world, ME, "Подать заявку"),
        lambda: world.telegram.say(ME, users.participant(2).inn),
        lambda: world.telegram.say(ME, "/cancel"),
        lambda: press(world, ME, "Продолжить"),
        lambda: press(world, ME, "Позже"),
        lambda: world.telegram.say(ME, "/language"),
        lambda: press(world, ME, "English"),
        lambda: world.telegram.say(ME, "/language"),
        lambda: press(world, ME, "Русский"),
    ]
    for step in steps:
        await _twice(world, step)
    await world.says(ME, "/menu")
    await world.presses(ME, "Подать заявку", "Начать заново", "Да, начать заново", "Позже")
    await world.says(ME, "/menu")
    await walk_to_review(world)
    for step in [
        lambda: press(world, ME, "Отправить"),
        lambda: press(world, users.ORGANISER, "Задать вопрос"),
        lambda: world.telegram.say(users.ORGANISER, "Где вы?"),
        lambda: press(world, ME, "Ответить"),
        lambda: world.telegram.say(ME, "В Бердске"),
        lambda: press(world, users.ORGANISER, "Карточка заявки"),
        lambda: press(world, users.ORGANISER, "Вернуть на доработку"),
        lambda: world.telegram.say(users.ORGANISER, "Исправьте адрес"),
        lambda: press(world, ME, "Исправить"),
        lambda: world.telegram.press_label(
            ME, world._with_button(ME, "Отправить заявку"), "Исправить"
        ),
        lambda: press(world, ME, "Адрес"),
        lambda: world.telegram.say(ME, "633000, г. Бердск"),
        lambda: world.telegram.say(ME, "/menu"),
        lambda: press(world, ME, "Продолжить"),
        lambda: press(world, ME, "Отправить"),
        lambda: press(world, users.SECOND_ORGANISER, "Принять"),
        lambda: world.telegram.say(ME, "/forget"),
        lambda: press(world, ME, "Да, стереть"),
    ]:
        await _twice(world, step)


async def _twice(world: World, step: object) -> None:
    assert callable(step)
    step()
    batch = await arrived(world)
    await world.settle()
    before = await effects(world)
    world.clock.tick(seconds=1)
    forget(world)
    for update in batch:
        await world.app.update_receiver.accept(update)
    await world.settle()
    assert await effects(world) == before


@pytest.mark.parametrize("at_once", [True, False], ids=["side by side", "in a row"])
async def test_a_start_delivered_five_times_gets_one_greeting(world: World, at_once: bool) -> None:
    world.telegram.start(users.STRANGER)
    await five_times(world, at_once=at_once)
    assert await world.rows("SELECT value FROM counters") == [(1,)]
    [greeting] = world.messages(users.STRANGER)
    assert "находит партнёров" in greeting["text"]


async def test_a_double_tap_on_send_sends_once_and_shows_the_application(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    press(world, ME, "Отправить", times=2)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(1,)]
    assert "Заявка № 1: на проверке" in world.screen(ME)
    assert "Эта кнопка устарела" in world.alert(ME)


@pytest.mark.parametrize(
    ("label", "words"),
    [
        ("Принять", "Итог: принята"),
        ("Задать вопрос", "Что спросить у заявителя?"),
        ("Вернуть на доработку", "Что исправить в заявке?"),
        ("Отклонить", "Почему вы отклоняете заявку?"),
    ],
)
async def test_twenty_taps_on_a_decision_are_one(world: World, label: str, words: str) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    press(world, users.ORGANISER, label, times=20)
    await world.settle()
    assert words in world.screen(users.ORGANISER)
    entries = await world.rows("SELECT COUNT(*) FROM journal")
    assert entries == [(4 if label == "Принять" else 3,)]
    welcomes = kept(world).count("Организация подтверждена")
    assert welcomes == (1 if label == "Принять" else 0)


@pytest.mark.parametrize("label", ["Согласен(на)", "Не согласен(на)"])
async def test_a_double_tap_on_the_consent_is_one(world: World, label: str) -> None:
    await world.starts(ME)
    press(world, ME, label, times=2)
    await world.settle()
    agreed = label == "Согласен(на)"
    assert await world.rows("SELECT COUNT(*) FROM consents") == [(int(agreed),)]
    assert ("пока без организации" in world.screen(ME)) == agreed


async def test_double_taps_in_the_form_answer_one_question(world: World) -> None:
    await walk_to(world, "cluster_role")
    press(world, ME, "Поставщик", times=2)
    await world.settle()
    assert "Шаг 6 из 11" in world.screen(ME)
    assert "Эта кнопка устарела" in world.alert(ME)
    press(world, ME, "Назад", times=2)
    await world.settle()
    assert "Шаг 5 из 11" in world.screen(ME)


async def test_double_taps_on_withdrawing_handing_over_and_erasing_are_one_each(
    world: World,
) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await join(world, users.participant(2))
    await world.presses(ME, "Принять")
    await world.says(ME, "/organisation")
    await world.presses(ME, "Представители", "Игорь Напарник", "Передать роль")
    press(world, ME, "Да, предложить роль", times=2)
    await world.settle()
    assert "Роль уже предложена" in world.alert(ME)
    press(world, users.COLLEAGUE, "Стать основным", times=2)
    await world.settle()
    assert "больше не действует" in world.alert(users.COLLEAGUE)
    voting = await world.rows("SELECT person_id FROM representatives WHERE is_voting = 1")
    assert len(voting) == 1
    await world.says(ME, "/forget")
    press(world, ME, "Да, стереть", times=2)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM people WHERE erased_at IS NOT NULL") == [(1,)]


async def test_two_people_send_the_same_inn_at_once_and_organisers_see_both(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await enter(world, users.COLLEAGUE)
    await walk_to_review(world, person=users.COLLEAGUE)
    for person in (ME, users.COLLEAGUE):
        press(world, person, "Отправить")
    await world.settle()
    for person in (ME, users.COLLEAGUE):
        assert "Заявка отправлена на проверку: ООО «Обь-Имплант»" in world.screen(person)
    assert "с этим ИНН ждёт ещё заявка № 1" in world.screen(users.ORGANISER)


async def test_an_inn_that_got_registered_while_the_form_was_filled_leads_to_joining(
    world: World,
) -> None:
    await seat_organisers(world)
    await walk_to_review(world, person=users.COLLEAGUE)
    await accepted(world, users.participant(2))
    answer = await world.presses(users.COLLEAGUE, "Отправить")
    assert "ИНН 5499000025 уже в кластере" in answer
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(1,)]
    assert "Стать представителем" in world.labels(users.COLLEAGUE)
    review = await world.presses(users.COLLEAGUE, "Представитель нам неизвестен")
    assert "Проверьте ответы" in review, "nothing of the form is lost"


async def test_updates_that_come_out_of_order_are_each_taken(world: World) -> None:
    await enter(world, ME)
    world.telegram.say(ME, "/help")
    world.telegram.start(users.STRANGER)
    batch = await arrived(world)
    for update in reversed(batch):
        await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    assert "Как здесь всё устроено" in world.screen(ME)
    assert "находит партнёров" in world.screen(users.STRANGER)
