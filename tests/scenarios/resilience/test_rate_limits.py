"""Telegram keeps its limits here: a crowd or a campaign leaves nobody without an answer."""

from __future__ import annotations

import asyncio
from datetime import datetime
from functools import partial
from pathlib import Path

import pytest
from telegram.ext import ExtBot

from bot.address import telegram_address
from bot.core.delivery.rate_limit import RateLimiter
from bot.sandbox.demo.cluster import enter
from bot.sandbox.telegram.faults import Fault
from bot.ui.rendering import RenderedScreen
from storage.database import Database
from storage.outbox import Lane
from storage.store import Store
from tests.support import users
from tests.support.virtual_time import Hours
from tests.support.world import Clock, World, settings_for

CROWD = range(5000, 5300)
ANNA, BORIS, VERA = users.APPLICANT, users.COLLEAGUE, users.STRANGER


class Hall:
    """A cluster whose Telegram refuses what is too much, and time that passes for both."""

    def __init__(self, world: World, hours: Hours) -> None:
        self.world = world
        self.hours = hours

    async def take_in(self) -> None:
        """Decide all that people did; the answers are on their way then."""
        app, offset = self.world.app, 0
        while batch := await app.telegram_sender.call_api(
            partial(ExtBot.get_updates, offset=offset, timeout=0)
        ):
            await asyncio.gather(*map(app.update_receiver.accept, batch))
            offset = batch[-1].update_id + 1

    async def settle(self) -> None:
        await self.take_in()
        await self.hours.pass_until(self.world.app.update_receiver.shut_down())

    def add(self, *people: int) -> None:
        for person in people:
            self.world.telegram.add_person("Гость", person_id=person)

    def refusals(self) -> int:
        return sum(call.status == 429 for call in self.world.telegram.log)

    def got_at(self, person: int) -> datetime:
        """Return when a person got the last message."""
        return next(a.time for a in self.world.telegram.acceptances[::-1] if a.chat_id == person)

    def called_at(self, method: str) -> datetime:
        """Return when the bot made such a call last."""
        log = reversed(self.world.telegram.log)
        return next(call.time for call in log if call.method == method)


@pytest.fixture
async def hall(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Hall:
    clock = Clock()
    hours = Hours(clock.seconds, lambda seconds: clock.tick(seconds=seconds))
    monkeypatch.setattr(Database, "transaction", hours.standing_still(Database.transaction))
    pacing = RateLimiter(28, clock=clock.seconds, sleep=hours.sleep)
    world = await World.open(settings_for(tmp_path), clock=clock, pacing=pacing)
    world.telegram.pacing.on = True
    return Hall(world, hours)


async def test_three_hundred_people_who_press_start_at_once_are_all_greeted(hall: Hall) -> None:
    hall.add(*CROWD)
    began = hall.world.clock.now()
    for person in CROWD:
        hall.world.telegram.start(person)
    await hall.settle()
    assert all("находит партнёров" in hall.world.screen(person) for person in CROWD)
    assert hall.refusals() == 0
    assert max((hall.got_at(person) - began).total_seconds() for person in CROWD) < 12


async def test_impatient_people_in_a_crowd_get_one_greeting(hall: Hall) -> None:
    hall.add(*CROWD)
    for _ in range(3):
        for person in CROWD:
            hall.world.telegram.start(person)
    await hall.settle()
    greetings = [len(hall.world.messages(person)) for person in CROWD]
    assert min(greetings) == 1
    assert sum(greetings) < 1.5 * len(CROWD)
    assert hall.refusals() == 0


async def test_two_chats_that_are_refused_keep_nobody_else_waiting(hall: Hall) -> None:
    hall.add(ANNA, BORIS, VERA)
    for refused in (ANNA, BORIS):
        hall.world.telegram.faults.add(Fault("429", chat_id=refused, retry_after=40))
    began = hall.world.clock.now()
    for person in (ANNA, BORIS, VERA):
        hall.world.telegram.start(person)
    await hall.settle()
    waited = [(hall.got_at(p) - began).total_seconds() for p in (ANNA, BORIS, VERA)]
    assert [round(seconds) for seconds in waited] == [40, 40, 0]


async def test_a_press_is_answered_at_once_while_a_campaign_goes_out(hall: Hall) -> None:
    world = hall.world
    hall.add(VERA, *CROWD)
    for person in CROWD:
        world.telegram.start(person)
    world.telegram.world.updates.clear()
    await hall.hours.pass_until(enter(world, VERA))
    await world.app.database.transaction(lambda store: campaign(store, world.clock.now()))
    sending = asyncio.create_task(world.app.telegram_outbox.deliver_due())
    await hall.hours.pass_until(hall.hours.sleep(2))
    pressed_at = world.clock.now()
    world.telegram.press_label(VERA, world._with_button(VERA, "Помощь"), "Помощь")
    await hall.settle()
    assert "Как здесь всё устроено" in world.screen(VERA)
    assert hall.called_at("answerCallbackQuery") == pressed_at
    assert hall.called_at("editMessageText") == pressed_at
    assert not sending.done()
    await hall.hours.pass_until(sending)
    assert all("важно" in world.screen(person) for person in CROWD)
    assert hall.refusals() == 0


def campaign(store: Store, now: datetime) -> None:
    for account in CROWD:
        person = store.people.add_with_identity(
            telegram_address(account), ref=f"r{account}", name="", language="ru", now=now
        )
        assert person is not None
        store.deliveries.enqueue(
            person.id,
            kind="news",
            key="1",
            body=RenderedScreen("важно").to_json(),
            now=now,
            lane=Lane.BROADCAST,
        )
