"""What people keep as a document is never edited away by what they press under it."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.application_form import kept
from tests.support.steps.ballots import FIRST, call, seat_voters, vote
from tests.support.steps.people import accepted, apply, seat_organisers
from tests.support.world import World

MAKER = FIRST + 2
OLGA = users.ORGANISER


@pytest.fixture
async def voted(world: World) -> str:
    """A ballot in which one organisation has voted; returns its receipt."""
    await seat_voters(world, 2, 3)
    await call(world)
    return await vote(world, MAKER, "За")


async def test_the_receipt_of_a_vote_stays_when_the_menu_is_opened(
    world: World, voted: str
) -> None:
    assert "Квитанция № 1-1" in voted
    assert "Квитанция" not in await world.presses(MAKER, "Меню")
    again = await world.restart()
    try:
        before = len(again.messages(MAKER))
        await again.presses(MAKER, "Голосования", "Меню")
        assert len(again.messages(MAKER)) == before, "one navigates in one message"
        assert voted in kept(again, MAKER)
    finally:
        await again.app.close()


async def test_the_number_of_a_receipt_is_found_again(world: World, voted: str) -> None:
    assert "Квитанция № 1-1" in voted
    card = await world.presses(MAKER, "Меню", "Голосования", "Соглашение")
    assert "«За». Квитанция № 1-1" in card
    history = await world.presses(MAKER, "Меню", "Моя организация", "История")
    assert "голос «За» в голосовании № 1 «Соглашение об участии», квитанция № 1-1" in history


async def test_a_second_tap_changes_nothing_about_the_receipt(world: World) -> None:
    await seat_voters(world, 2, 3)
    await call(world)
    await world.presses(MAKER, "За")
    newest = world.messages(MAKER)[-1]["message_id"]
    for _ in range(2):
        world.telegram.press_label(MAKER, newest, "Подтвердить голос")
    await world.settle()
    await world.presses(MAKER, "Меню")
    assert kept(world, MAKER).count("Квитанция № 1-1") == 1


async def test_a_second_tap_below_a_document_brings_no_second_answer(
    world: World, voted: str
) -> None:
    newest = world.messages(MAKER)[-1]["message_id"]
    before = len(world.messages(MAKER))
    for _ in range(2):
        world.telegram.press_label(MAKER, newest, "Меню")
    await world.settle()
    assert len(world.messages(MAKER)) == before + 1
    world.clock.tick(seconds=5)
    world.telegram.press_label(MAKER, newest, "Меню")
    await world.settle()
    assert len(world.messages(MAKER)) == before + 2, "later it is asked for again"
    assert voted in kept(world, MAKER)


async def test_a_notice_and_a_welcome_stay(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    welcome = world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, "Меню")
    assert welcome in kept(world)


async def test_the_question_comes_below_what_one_is_asked_about(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    card = world.screen(OLGA)
    await world.presses(OLGA, "Задать вопрос")
    assert card in kept(world, OLGA)
    await world.says(OLGA, "Где ваш участок?")
    asked = world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, "Ответить")
    assert "Где ваш участок?" in asked
    assert asked in kept(world)


async def test_a_card_says_what_a_colleague_decided_however_late_it_is_renewed(
    world: World,
) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    assert "Принять" in world.labels(OLGA)
    await world.presses(users.SECOND_ORGANISER, "Принять")
    world.clock.tick(hours=3)
    await world.settle()
    [card] = [m for m in world.messages(OLGA) if "Заявка № 1" in m["text"]]
    assert "Итог: принята" in card["text"]
    assert "Задать вопрос" not in str(card["buttons"])


async def test_a_decided_card_says_so_in_its_place(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    before = len(world.messages(OLGA))
    assert "принята" in await world.presses(OLGA, "Принять")
    assert len(world.messages(OLGA)) == before
    await world.presses(OLGA, "Все заявки")
    assert "Итог: принята" in kept(world, OLGA)
