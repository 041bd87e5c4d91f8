"""Deliveries that edit an earlier message, and the recorded reasons for failures."""

from __future__ import annotations

import pytest

from bot.framework.rendered import RenderedScreen
from bot.sandbox.telegram.faults import Fault
from tests.support.outbox import OutboxHarness

ANN = 101


@pytest.fixture(autouse=True)
async def ann(outbox: OutboxHarness) -> None:
    await outbox.add_person(ANN)


async def deliver_replacement(outbox: OutboxHarness, message_id: int) -> None:
    delivery_id = await outbox.enqueue(1, "Отозвано")
    await outbox.database._writer._driver.execute_fetchall(
        "UPDATE outbox SET replaces_message_id = ? WHERE id = ?", (message_id, delivery_id)
    )
    outbox.clock.seconds += 2
    await outbox.worker.deliver_due()


def visible_texts(outbox: OutboxHarness) -> list[str]:
    return [m["text"] for m in outbox.telegram.history(ANN) if m["from"]["is_bot"]]


async def test_text_is_replaced_in_place(outbox: OutboxHarness) -> None:
    await outbox.enqueue(1, "Объявление")
    await outbox.worker.deliver_due()
    await deliver_replacement(outbox, outbox.telegram.accepted_messages[0].message_id)
    assert visible_texts(outbox) == ["Отозвано"]
    assert await outbox.states() == ["sent", "sent"]


async def test_caption_of_a_file_is_replaced(outbox: OutboxHarness) -> None:
    sent = outbox.telegram.send_file(ANN, "a.pdf", b"%PDF", mime="application/pdf")
    reference = f"document:{sent.content['document']['file_id']}"
    message_id = await outbox.sender.send(ANN, RenderedScreen("Подпись", document=reference))
    await deliver_replacement(outbox, message_id)
    assert visible_texts(outbox) == ["Отозвано"]


async def test_unconfirmed_edit_is_retried_without_a_repeat_mark(outbox: OutboxHarness) -> None:
    await outbox.enqueue(1, "Объявление")
    await outbox.worker.deliver_due()
    outbox.telegram.faults.add(Fault("lost", method="editMessageText"))
    await deliver_replacement(outbox, outbox.telegram.accepted_messages[0].message_id)
    outbox.clock.seconds += 5
    await outbox.worker.deliver_due()
    assert visible_texts(outbox) == ["Отозвано"]
    assert await outbox.states() == ["sent", "sent"]


async def test_replacing_a_missing_message_fails(outbox: OutboxHarness) -> None:
    await deliver_replacement(outbox, 999)
    assert await outbox.states() == ["failed"]
    assert visible_texts(outbox) == []


@pytest.mark.parametrize(
    ("description", "reason"),
    [
        ("Forbidden: bot was blocked by the user", "blocked"),
        ("Forbidden: bot can't initiate conversation with a user", "never started"),
        ("Forbidden: user is deactivated", "unreachable"),
    ],
)
async def test_reason_for_a_403_is_recorded(
    outbox: OutboxHarness, description: str, reason: str
) -> None:
    outbox.telegram.faults.add(Fault("403", method="sendMessage", description=description))
    await outbox.enqueue(1, "Объявление")
    await outbox.worker.deliver_due()
    assert await outbox.rows("SELECT state, reason FROM outbox") == [("failed", reason)]
