"""Answers over a lossy network: a question never stays away, and never comes twice unmarked."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.steps.application_form import walk_to_review
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World


async def test_a_question_whose_fate_nobody_knows_is_asked_again_with_a_mark(world: World) -> None:
    await enter(world, users.STRANGER)
    await world.presses(users.STRANGER, "Подать заявку")
    world.telegram.faults.add(Fault("lost", method="sendmessage", times=1))
    await world.says(users.STRANGER, "5499000018")
    first, second = world.messages(users.STRANGER)[-2:]
    assert "ОГРН" in first["text"]
    assert second["text"].startswith("Повтор")
    assert first["text"] in second["text"]


async def test_an_answer_that_surely_did_not_leave_is_sent_again_unmarked(world: World) -> None:
    await enter(world, users.STRANGER)
    world.telegram.faults.add(Fault("unreachable", method="sendmessage", times=2))
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")
    assert not world.screen(users.STRANGER).startswith("Повтор")


async def test_a_receipt_whose_answer_was_cut_off_by_the_end_comes_by_the_outbox(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    monkeypatch.setattr("bot.channels.telegram.updates.SHUTDOWN_TIMEOUT_SECONDS", 0)
    monkeypatch.setattr(
        world.app.update_receiver, "drain", world.app.update_receiver.shut_down
    )  # as at shutdown
    world.telegram.faults.add(Fault("drop", method="editmessagetext", times=10**9))
    await world.presses(users.APPLICANT, "Отправить")
    assert "отправлена на проверку" not in world.screen(users.APPLICANT)
    world.clock.tick(seconds=21)
    await world.settle()
    assert "отправлена на проверку" in world.screen(users.APPLICANT)


async def test_an_answer_is_not_given_up_while_its_person_can_be_reached(world: World) -> None:
    await enter(world, users.STRANGER)
    world.telegram.faults.add(Fault("429", method="sendmessage", times=7, retry_after=600))
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")
    world.telegram.faults.add(Fault("unreachable", times=20))
    assert "Степан Прохожий" in await world.presses(users.STRANGER, "Меню")


async def test_no_receipt_follows_an_answer_that_got_through(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    world.clock.tick(minutes=5)
    await world.settle()
    sent = [m for m in world.messages(users.APPLICANT) if "отправлена на проверку" in m["text"]]
    assert len(sent) == 1


async def test_a_pause_that_telegram_orders_is_kept_and_the_answer_arrives(world: World) -> None:
    await enter(world, users.STRANGER)
    world.telegram.faults.add(Fault("429", method="sendmessage", times=1, retry_after=3))
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")


async def test_an_old_message_that_cannot_be_edited_is_answered_by_a_new_one(world: World) -> None:
    await enter(world, users.STRANGER)
    before = len(world.messages(users.STRANGER))
    world.telegram.faults.add(
        Fault("400", method="editmessagetext", description="Bad Request: message can't be edited")
    )
    assert "Как здесь всё устроено" in await world.presses(users.STRANGER, "Помощь")
    assert len(world.messages(users.STRANGER)) == before + 1
