"""Scans of powers of attorney and telephones: what is sent instead of being typed."""

from __future__ import annotations

from typing import Any

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.application_form import walk_to
from tests.support.steps.people import seat_organisers
from tests.support.world import World

ME = users.APPLICANT


async def test_a_text_at_the_scan_is_asked_again_as_a_file(world: World) -> None:
    await walk_to(world, "scan")
    answer = await world.says(ME, "скана нет")
    assert "Здесь нужен файл" in answer
    assert "document:AAAA" not in await world.says(ME, "document:AAAA")
    assert "Скан или фото доверенности" in world.screen(ME)
    assert "Рабочий телефон" in await world.presses(ME, "Пропустить")


@pytest.mark.parametrize(
    ("name", "size", "words"),
    [
        ("scan.pdf", 21 * 1024 * 1024, "Файл больше 20 МБ"),
        ("scan.pdf", 0, "Файл пуст"),
        ("scan.exe", 100, "Такой файл не подходит"),
        ("scan", 100, "Такой файл не подходит"),
    ],
)
async def test_a_scan_that_cannot_be_one_is_refused(
    world: World, name: str, size: int, words: str
) -> None:
    await walk_to(world, "scan")
    answer = await world.sends_file(ME, name, bytes(size), mime="application/pdf")
    assert words in answer
    assert "Скан или фото доверенности" in answer


@pytest.mark.parametrize(
    ("name", "as_photo", "kind"),
    [("../../etc/Доверенность.PDF", False, "document"), ("photo.jpg", True, "photo")],
)
async def test_a_scan_reaches_the_organiser_when_asked_for(
    world: World, name: str, as_photo: bool, kind: str
) -> None:
    await seat_organisers(world)
    await walk_to(world, "scan")
    mime = "image/jpeg" if as_photo else "application/pdf"
    await world.sends_file(ME, name, PIXEL, mime=mime, as_photo=as_photo)
    review = await world.says(ME, "+7 383 000-00-02", "org02@example.org")
    assert "Скан доверенности: файл приложен" in review
    await world.presses(ME, "Отправить")
    card = world.screen(users.ORGANISER)
    assert "скан доверенности не приложен" not in card
    shown = await world.presses(users.ORGANISER, "Скан доверенности")
    assert "Скан доверенности к заявке № 1" in shown
    assert world.messages(users.ORGANISER)[-1]["kind"] == kind
    assert "Заявка № 1" in await world.presses(users.ORGANISER, "Карточка заявки")


async def test_somebody_elses_contact_is_refused_and_ones_own_is_taken(world: World) -> None:
    await walk_to(world, "phone")
    answer = await world.shares_contact(ME, "+7 383 000-00-99", of=users.STRANGER)
    assert "Это контакт другого человека" in answer
    assert "Рабочая почта" in await world.shares_contact(ME, "73830000002")
    review = await world.says(ME, "org02@example.org")
    assert "+7 383 000-00-02" in review


async def test_a_contact_at_another_question_is_no_answer(world: World) -> None:
    await walk_to(world, "address")
    assert "Здесь нужен ответ текстом" in await world.shares_contact(ME, "73830000002")


async def test_a_slip_in_a_telephone_is_offered_on_a_key_and_the_key_is_pressed(
    world: World,
) -> None:
    await walk_to(world, "phone")
    offered = await world.says(ME, "+7 383 OOO-OO-O2")
    assert "Похоже, вы имели в виду +7 383 000-00-02" in offered
    assert keys(world)[0] == "+7 383 000-00-02"
    assert "Рабочая почта" in await world.says(ME, keys(world)[0])


async def test_back_and_cancel_are_understood_at_the_telephone_and_take_the_keys_away(
    world: World,
) -> None:
    asked = await walk_to(world, "phone")
    assert keys(world) == ["Отправить мой телефон", "Назад", "Позже"]
    assert "Пропустить нельзя" not in asked
    assert "этот вопрос пропустить нельзя" in (await world.says(ME, "Пропустить")).lower()
    assert "Ваши фамилия" in await world.says(ME, "Назад")
    assert keys(world) == []
    assert world.messages(ME)[-2]["text"] == "Шаг 7 из 9", "the keys go with useful words"
    await world.says(ME, "Анна Демидова, директор")
    assert keys(world)
    menu = await world.says(ME, "отмена")
    assert "Ответы сохранены в черновике: шаг 8 из 9" in world.messages(ME)[-2]["text"]
    assert "Черновик ждёт" in menu
    assert keys(world) == []


async def test_a_reply_to_an_earlier_message_leaves_the_telephone_its_keys(world: World) -> None:
    await seat_organisers(world)
    await enter(world, ME)
    await world.presses(ME, "Спросить организаторов")
    await world.says(ME, "Нужна ли печать?")
    await world.presses(users.ORGANISER, "Ответить")
    await world.says(users.ORGANISER, "Не нужна")
    answer = world.messages(ME)[-1]["message_id"]
    await world.says(ME, "/menu")
    await walk_to(world, "phone")
    world.telegram.say(ME, "Спасибо", reply_to=answer)
    await world.settle()
    assert "передано организаторам" in world.screen(ME)
    assert "Телефон записан" not in world.messages(ME)[-2]["text"]
    assert "почта" in await world.says(ME, "+7 (383) 000-00-01")


async def test_a_command_at_the_telephone_takes_the_keys_away(world: World) -> None:
    await walk_to(world, "phone")
    await world.says(ME, "/menu")
    assert keys(world) == []
    assert "Рабочий телефон" in await world.presses(ME, "Продолжить")
    assert keys(world)


PIXEL = bytes.fromhex(
    "89504e470d0a1a0a0000000d4948445200000001000000010802000000907753de"
    "0000000c4944415408d763f8cfc0000003010100c9fe92ef0000000049454e44ae426082"
)


def keys(world: World, person: int = ME) -> list[str]:
    """Return what the keys under the chat say."""
    keyboard: Any = world.telegram.world.chats[person].keyboard
    return [key["text"] for row in keyboard["rows"] for key in row] if keyboard else []
