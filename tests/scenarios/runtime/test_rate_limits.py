"""Everyone gets a reply under load when the fake Telegram enforces its rate limits."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from datetime import datetime
from pathlib import Path

import pytest

from bot.framework.rendered import RenderedScreen
from bot.lib.address import telegram_address
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from storage.database import Database
from storage.outbox import Priority
from storage.store import Store
from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.virtual_time import VirtualTime
from tests.support.world import Clock, World, make_settings

CROWD = range(5000, 5300)
ANNA, BORIS, VERA = users.APPLICANT, users.COLLEAGUE, users.STRANGER


class LoadSimulation:
    """A cluster and a rate-limited fake Telegram that share a virtual clock."""

    def __init__(self, world: World, virtual_time: VirtualTime) -> None:
        self.world = world
        self.virtual_time = virtual_time

    async def process_updates(self) -> None:
        """Process all pending updates without waiting for the replies to be delivered."""
        while batch := await self.world.fetch_updates():
            await asyncio.gather(*map(self.world.app.update_receiver.accept, batch))
            self.world._offset = batch[-1].update_id + 1

    async def settle(self) -> None:
        await self.process_updates()
        await self.virtual_time.run_until_complete(self.world.app.update_receiver.shut_down())

    def add_people(self, *people: int) -> None:
        for person in people:
            self.world.telegram.add_person("Гость", person_id=person)

    def count_429_responses(self) -> int:
        return sum(call.status == 429 for call in self.world.telegram.log)

    def last_message_at(self, person: int) -> datetime:
        return next(
            a.time for a in self.world.telegram.accepted_messages[::-1] if a.chat_id == person
        )

    def last_call_at(self, method: str) -> datetime:
        log = reversed(self.world.telegram.log)
        return next(call.time for call in log if call.method == method)


@pytest.fixture
async def simulation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[LoadSimulation]:
    clock = Clock()
    virtual_time = VirtualTime(clock.timestamp, lambda seconds: clock.tick(seconds=seconds))
    monkeypatch.setattr(Database, "transaction", virtual_time.freeze_during(Database.transaction))
    limiter = RateLimiter(28, clock=clock.timestamp, sleep=virtual_time.sleep)
    world = await World.open(make_settings(tmp_path), clock=clock, rate_limiter=limiter)
    world.telegram.rate_limits.enabled = True
    yield LoadSimulation(world, virtual_time)
    await world.close()


async def test_three_hundred_simultaneous_starts_are_all_greeted(
    simulation: LoadSimulation,
) -> None:
    simulation.add_people(*CROWD)
    started_at = simulation.world.clock.now()
    for person in CROWD:
        simulation.world.telegram.start(person)
    await simulation.settle()
    assert all("находят партнёров" in simulation.world.screen(person) for person in CROWD)
    assert simulation.count_429_responses() == 0
    assert (
        max((simulation.last_message_at(person) - started_at).total_seconds() for person in CROWD)
        < 12
    )


async def test_repeated_starts_under_load_mostly_get_one_greeting(
    simulation: LoadSimulation,
) -> None:
    simulation.add_people(*CROWD)
    for _ in range(3):
        for person in CROWD:
            simulation.world.telegram.start(person)
    await simulation.settle()
    greetings = [len(simulation.world.messages(person)) for person in CROWD]
    assert min(greetings) == 1
    assert sum(greetings) < 1.5 * len(CROWD)
    assert simulation.count_429_responses() == 0


async def test_two_rate_limited_chats_do_not_delay_others(simulation: LoadSimulation) -> None:
    simulation.add_people(ANNA, BORIS, VERA)
    for refused in (ANNA, BORIS):
        simulation.world.telegram.faults.add(Fault("429", chat_id=refused, retry_after=40))
    started_at = simulation.world.clock.now()
    for person in (ANNA, BORIS, VERA):
        simulation.world.telegram.start(person)
    await simulation.settle()
    waited = [
        (simulation.last_message_at(p) - started_at).total_seconds() for p in (ANNA, BORIS, VERA)
    ]
    assert [round(seconds) for seconds in waited] == [40, 40, 0]


async def test_callback_is_answered_immediately_during_a_broadcast(
    simulation: LoadSimulation,
) -> None:
    world = simulation.world
    simulation.add_people(VERA, *CROWD)
    for person in CROWD:
        world.telegram.start(person)
    world.telegram.data.updates.clear()
    await simulation.virtual_time.run_until_complete(start_and_consent(world, VERA))
    await world.app.database.transaction(lambda store: queue_broadcast(store, world.clock.now()))
    sending = asyncio.create_task(world.app.telegram_outbox.deliver_due())
    await simulation.virtual_time.run_until_complete(simulation.virtual_time.sleep(2))
    pressed_at = world.clock.now()
    press_label(
        world.telegram,
        VERA,
        world.find_message_with_button(VERA, ru("newcomer-apply")),
        ru("newcomer-apply"),
    )
    await simulation.settle()
    assert "шаг 1" in world.screen(VERA)
    assert simulation.last_call_at("answerCallbackQuery") == pressed_at
    assert simulation.last_call_at("editMessageText") == pressed_at
    assert not sending.done()
    await simulation.virtual_time.run_until_complete(sending)
    assert all("важно" in world.screen(person) for person in CROWD)
    assert simulation.count_429_responses() == 0


def queue_broadcast(store: Store, now: datetime) -> None:
    for account in CROWD:
        person = store.people.add_with_identity(
            telegram_address(account), ref=f"r{account}", name="", language="ru", now=now
        )
        assert person is not None
        store.outbox.enqueue(
            person.id,
            kind="news",
            key="1",
            body=RenderedScreen("важно").to_json(),
            now=now,
            priority=Priority.BROADCAST,
        )
