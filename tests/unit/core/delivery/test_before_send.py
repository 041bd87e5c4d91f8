"""Hooks that drop, refresh or combine queued messages just before they are sent."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.core.delivery.outbox import OutboxWorker
from bot.sandbox.telegram.faults import Fault
from bot.ui.feature import Feature
from bot.ui.rendered import RenderedScreen
from bot.ui.request import Context
from bot.ui.screen import Screen, Text, screen
from storage.sqlite import open_database
from tests.support.outbox import APP_CONTEXT, START_TIME, OutboxHarness

ANN, BORIS = 101, 102


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxHarness]:
    database = await open_database(tmp_path / "veche.db")
    yield OutboxHarness(database, tmp_path / "veche.db")
    await database.close()


async def test_obsolete_message_is_dropped_and_the_next_is_sent(outbox: OutboxHarness) -> None:
    def is_wanted(_context: Context, _person_id: int, key: str) -> bool:
        return key != "Проголосуйте"

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker(
        app_context=replace(APP_CONTEXT, features=Feature(before_send={"reminder": is_wanted}))
    )
    await outbox.enqueue(ann, "Проголосуйте", kind="reminder")
    await outbox.enqueue(ann, "Итоги", kind="reminder")
    await worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Итоги"]
    assert await outbox.rows("SELECT state, reason FROM outbox WHERE id = 1") == [
        ("expired", "obsolete")
    ]


async def test_hook_runs_per_recipient_with_store_access(outbox: OutboxHarness) -> None:
    def is_russian(context: Context, person_id: int, _key: str) -> bool:
        return context.store.people.get(person_id).language == "ru"

    ann, boris = await outbox.add_person(ANN), await outbox.add_person(BORIS, language="en")
    worker = outbox.new_worker(
        app_context=replace(APP_CONTEXT, features=Feature(before_send={"news": is_russian}))
    )
    for person in (ann, boris):
        await outbox.enqueue(person, "Новость")
    await worker.deliver_due()
    assert (outbox.delivered_texts(ANN), outbox.delivered_texts(BORIS)) == (["Новость"], [])


async def test_failing_hook_does_not_block_the_message(outbox: OutboxHarness) -> None:
    def fails(_context: Context, _person_id: int, _key: str) -> bool:
        raise ZeroDivisionError

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker(
        app_context=replace(APP_CONTEXT, features=Feature(before_send={"news": fails}))
    )
    await outbox.enqueue(ann, "Новость", expires_at=outbox.clock.now() + timedelta(minutes=1))
    await worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Новость"]


async def test_refreshed_text_is_sent_and_saved(outbox: OutboxHarness) -> None:
    def refresh(context: Context, _person_id: int, _key: str) -> Screen | bool:
        is_late = context.now >= START_TIME + timedelta(days=1)
        return screen(Text("menu-tasks")) if is_late else True

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker(
        app_context=replace(APP_CONTEXT, features=Feature(before_send={"reminder": refresh}))
    )
    await outbox.enqueue(ann, "Сегодня срок", kind="reminder")
    outbox.clock.seconds += 24 * 3600
    await worker.deliver_due()
    [received] = outbox.delivered_texts(ANN)
    assert received != "Сегодня срок"
    [(body,)] = await outbox.rows("SELECT body FROM outbox")
    assert RenderedScreen.from_json(body).html == received


def make_digest_worker(outbox: OutboxHarness) -> OutboxWorker:
    def make_digest(_context: Context, _person_id: int, keys: Sequence[str]) -> Screen:
        return screen(Text.of("error-notice", code=", ".join(keys), kind=""))

    def is_open(_context: Context, _person_id: int, key: str) -> bool:
        return key != "закрыто"

    app_context = replace(
        APP_CONTEXT,
        features=Feature(before_send={"reminder": is_open}, digests={"reminder": make_digest}),
    )
    return outbox.new_worker(app_context=app_context)


async def test_reminders_for_one_person_are_combined_into_a_digest(outbox: OutboxHarness) -> None:
    worker = make_digest_worker(outbox)
    ann, boris = await outbox.add_person(ANN), await outbox.add_person(BORIS)
    for key in ("первое", "закрыто", "второе"):
        await outbox.enqueue(ann, key, kind="reminder")
    await outbox.enqueue(ann, "Итоги")
    await outbox.enqueue(boris, "одно", kind="reminder")
    await worker.deliver_due()
    digest, results = outbox.delivered_texts(ANN)
    assert "первое, второе" in digest
    assert results == "Итоги"
    assert outbox.delivered_texts(BORIS) == ["одно"]
    assert await outbox.states() == ["sent", "expired", "sent", "sent", "sent"]


async def test_unconfirmed_digest_is_resent_as_a_digest(outbox: OutboxHarness) -> None:
    worker = make_digest_worker(outbox)
    ann = await outbox.add_person(ANN)
    for key in ("первое", "второе"):
        await outbox.enqueue(ann, key, kind="reminder")
    outbox.telegram.faults.add(Fault("lost", method="sendMessage"))
    await worker.deliver_due()
    outbox.clock.seconds += 10
    await worker.deliver_due()
    first, repeat = outbox.delivered_texts(ANN)
    assert first in repeat
    assert repeat.startswith("Повтор")
    assert await outbox.states() == ["sent", "sent"]
