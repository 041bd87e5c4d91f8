"""Hooks that drop or refresh queued messages just before they are sent."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Screen, Text, screen
from tests.support.outbox import START_TIME, OutboxHarness, declare_kind

ANN, BORIS = 101, 102


async def test_obsolete_message_is_dropped_and_the_next_is_sent(
    outbox: OutboxHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    def is_wanted(_context: Context, _person_id: int, subject: Subject) -> bool:
        return subject.id != 1

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker()
    declare_kind(monkeypatch, "checked", is_wanted)
    await outbox.enqueue(ann, "Проголосуйте", kind="checked", key="poll:1:")
    await outbox.enqueue(ann, "Итоги", kind="checked", key="poll:2:")
    await worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Итоги"]
    assert await outbox.rows("SELECT state, reason FROM outbox WHERE id = 1") == [
        ("expired", "obsolete")
    ]


async def test_hook_runs_per_recipient_with_store_access(
    outbox: OutboxHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    def is_russian(context: Context, person_id: int, _subject: Subject) -> bool:
        return context.store.people.get(person_id).language == "ru"

    ann, boris = await outbox.add_person(ANN), await outbox.add_person(BORIS, language="en")
    worker = outbox.new_worker()
    declare_kind(monkeypatch, "checked", is_russian)
    for person in (ann, boris):
        await outbox.enqueue(person, "Новость", kind="checked", key="poll:2:")
    await worker.deliver_due()
    assert (outbox.delivered_texts(ANN), outbox.delivered_texts(BORIS)) == (["Новость"], [])


async def test_failing_hook_does_not_block_the_message(
    outbox: OutboxHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fails(context: Context, person_id: int, _subject: Subject) -> bool:
        return bool(context.store.sql.change("update_person_language", id=person_id, language="?"))

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker()
    declare_kind(monkeypatch, "checked", fails)
    await outbox.enqueue(
        ann,
        "Новость",
        kind="checked",
        key="poll:2:",
        expires_at=outbox.clock.now() + timedelta(minutes=1),
    )
    await worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Новость"]


async def test_refreshed_text_is_sent_and_saved(
    outbox: OutboxHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refresh(context: Context, _person_id: int, _subject: Subject) -> Screen | bool:
        is_late = context.now >= START_TIME + timedelta(days=1)
        return screen(Text("menu-tasks")) if is_late else True

    ann = await outbox.add_person(ANN)
    worker = outbox.new_worker()
    declare_kind(monkeypatch, "checked", refresh)
    await outbox.enqueue(ann, "Сегодня срок", kind="checked", key="poll:2:")
    outbox.clock.seconds += 24 * 3600
    await worker.deliver_due()
    [received] = outbox.delivered_texts(ANN)
    assert received != "Сегодня срок"
    [(body,)] = await outbox.rows("SELECT body FROM outbox")
    assert RenderedScreen.from_json(body).html == received
