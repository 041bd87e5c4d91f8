"""Replies are retried over an unreliable network, and possible repeats are marked."""

from __future__ import annotations

import asyncio

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.absentee import send_vote
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import MORE, World

VOTER = VOTER_BASE + 2


async def test_unconfirmed_reply_is_resent_and_marked_as_a_repeat(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.presses(users.STRANGER, ru("newcomer-apply"))
    world.telegram.faults.add(Fault("lost", method="sendmessage", times=1))
    await world.says(users.STRANGER, "5499000018")
    first, second = world.messages(users.STRANGER)[-2:]
    assert "шаг 2 из 5" in first["text"]
    assert second["text"].startswith("Повтор")
    assert first["text"] in second["text"]


async def test_reply_known_to_be_unsent_is_retried_unmarked(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    world.telegram.faults.add(Fault("unreachable", method="sendmessage", times=2))
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")
    assert not world.screen(users.STRANGER).startswith("Повтор")


async def test_receipt_interrupted_by_shutdown_is_sent_by_the_outbox(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await add_voters(world, 2, 3)
    await send_vote(world)
    monkeypatch.setattr("bot.channels.telegram.updates.SHUTDOWN_TIMEOUT_SECONDS", 0)
    monkeypatch.setattr(
        world.app.update_receiver, "drain", world.app.update_receiver.shut_down
    )  # as at shutdown
    world.telegram.faults.add(Fault("drop", method="editmessagetext", times=10**9))
    await world.presses(VOTER, ru("ballot-choice-for"))
    world.telegram.faults.clear()
    assert "Голос принят" not in world.screen(VOTER)
    world.clock.tick(seconds=21)
    await world.settle()
    [(code,)] = await world.rows("SELECT tracking_code FROM votes")
    assert "Голос принят" in world.screen(VOTER)
    assert code in world.screen(VOTER)


async def test_reply_is_retried_through_many_temporary_failures(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    world.telegram.faults.add(Fault("429", method="sendmessage", times=7, retry_after=600))
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")
    world.telegram.faults.add(Fault("unreachable", times=20))
    assert ru("menu-newcomer") in await world.presses(users.STRANGER, ru("menu-button"))


async def test_delivered_receipt_is_not_repeated_by_the_outbox(world: World) -> None:
    await add_voters(world, 2, 3)
    await send_vote(world)
    await world.presses(VOTER, ru("ballot-choice-for"))
    world.clock.tick(minutes=5)
    await world.settle()
    sent = [m for m in world.messages(VOTER) if "код голоса" in m["text"].lower()]
    assert len(sent) == 1


async def test_reply_arrives_after_a_429(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    world.telegram.faults.add(Fault("429", method="sendmessage", times=1, retry_after=3))
    clock = world.app.telegram_outbox._rate_limiter.clock
    started_at = clock()
    assert "Как здесь всё устроено" in await world.says(users.STRANGER, "/help")
    assert clock() - started_at >= 3


async def test_uneditable_message_is_answered_with_a_new_one(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.presses(users.STRANGER, MORE)
    before = len(world.messages(users.STRANGER))
    world.telegram.faults.add(
        Fault("400", method="editmessagetext", description="Bad Request: message can't be edited")
    )
    assert "Как здесь всё устроено" in await world.presses(users.STRANGER, ru("menu-help"))
    assert len(world.messages(users.STRANGER)) == before + 1


@pytest.mark.parametrize("is_apology", [False, True])
async def test_new_message_is_answered_while_an_earlier_reply_keeps_failing(
    world: World, monkeypatch: pytest.MonkeyPatch, is_apology: bool
) -> None:
    await start_and_consent(world, users.STRANGER)
    help_text = await world.says(users.STRANGER, "/help")
    failing_text = help_text[:3]
    if is_apology:
        world.telegram.faults.add(
            Fault("400", text=failing_text, description="CHAT_WRITE_FORBIDDEN")
        )
        failing_text = ru("error-reply-refused", code="")[:20]
    fault = Fault("500", "sendMessage", text=failing_text, times=100)
    world.telegram.faults.add(fault)
    limiter = world.app.telegram_outbox._rate_limiter
    sleep = limiter.sleep
    has_failed_for_long = asyncio.Event()
    has_written_again = asyncio.Event()

    async def sleep_after_next_message(seconds: float) -> None:
        if fault.times <= 90:
            has_failed_for_long.set()
            await has_written_again.wait()
        await sleep(seconds)

    async def say(text: str) -> None:
        world.telegram.say(users.STRANGER, text)
        updates = await world.fetch_updates()
        await world.app.update_receiver.accept(updates[-1])

    monkeypatch.setattr(limiter, "sleep", sleep_after_next_message)
    await say("/help")
    await has_failed_for_long.wait()
    await say("/menu")
    written_at = limiter.clock()
    has_written_again.set()
    await world.app.update_receiver.drain()

    assert ru("newcomer-apply") in world.labels(users.STRANGER)
    assert limiter.clock() - written_at < 10, "simulated seconds"


async def test_failed_command_menu_is_not_logged_as_a_lost_reply(
    world: World, capsys: pytest.CaptureFixture[str]
) -> None:
    world.telegram.faults.add(Fault("500", "setMyCommands"))
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/menu")
    output = capsys.readouterr().out
    assert "command menu not set" in output
    assert "reply not delivered" not in output
