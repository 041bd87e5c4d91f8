"""The in-process transport between python-telegram-bot and the fake Telegram."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest
from telegram import Bot, InputFile
from telegram.error import (
    BadRequest,
    Conflict,
    Forbidden,
    InvalidToken,
    NetworkError,
    RetryAfter,
    TimedOut,
)

from bot.channels.telegram.failures import classify_error
from bot.runtime.delivery.channel import SendOutcome
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.in_process import InProcessRequest
from bot.sandbox.telegram.models import Person
from tests.support.fake_telegram import TOKEN
from tests.support.presses import press_label


async def no_sleep(_: float) -> None:
    """Skip the delay of a slow response."""


@pytest.fixture
async def bot(telegram: FakeTelegram) -> AsyncIterator[Bot]:
    requests = [InProcessRequest(telegram, sleep=no_sleep) for _ in range(2)]
    async with Bot(TOKEN, request=requests[0], get_updates_request=requests[1]) as client:
        yield client


async def test_message_and_callback_round_trip(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    button = {"inline_keyboard": [[{"text": "Да", "callback_data": "yes"}]]}
    sent = await bot.send_message(
        anna.id, "<b>Да</b>?", parse_mode="HTML", api_kwargs={"reply_markup": button}
    )
    press_label(telegram, anna.id, sent.message_id, "Да")
    update = (await bot.get_updates())[0]
    assert update.callback_query is not None
    await update.callback_query.answer("Учтено", show_alert=True)
    await update.callback_query.edit_message_text("Принято")
    assert telegram.history(anna.id)[-1]["text"] == "Принято"
    assert telegram.alerts(anna.id)[-1]["text"] == "Учтено"


async def test_files_are_uploaded_and_downloaded(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    document = InputFile("Протокол".encode(), filename="протокол № 1.txt")
    sent = await bot.send_document(anna.id, document, caption="Протокол")
    assert sent.document is not None
    assert sent.document.file_name == "протокол   1.txt"
    telegram.send_file(anna.id, "скан.pdf", b"%PDF-1.7", mime="application/pdf")
    update = (await bot.get_updates())[-1]
    assert update.message is not None
    assert update.message.document is not None
    file = await update.message.document.get_file()
    assert bytes(await file.download_as_bytearray()) == b"%PDF-1.7"


async def test_api_errors_raise_the_clients_exceptions(
    telegram: FakeTelegram, anna: Person, ivan: Person, bot: Bot
) -> None:
    with pytest.raises(BadRequest, match="Message is too long"):
        await bot.send_message(anna.id, "я" * 4097)
    with pytest.raises(Forbidden, match="initiate"):
        await bot.send_message(ivan.id, "x")
    telegram.faults.add(Fault("429", retry_after=3))
    with pytest.raises(RetryAfter):
        await bot.send_message(anna.id, "x")
    telegram.faults.add(Fault("500"))
    with pytest.raises(NetworkError, match="Internal Server Error"):
        await bot.send_message(anna.id, "x")


async def test_wrong_token_is_rejected(telegram: FakeTelegram) -> None:
    client = Bot("5000000:AAanother-token", request=InProcessRequest(telegram))
    with pytest.raises(InvalidToken):
        await client.initialize()


@pytest.mark.parametrize(("kind", "accepted"), [("lost", 1), ("drop", 0)])
async def test_lost_response_and_dropped_call_raise_the_same_error(
    telegram: FakeTelegram, anna: Person, bot: Bot, kind: str, accepted: int
) -> None:
    telegram.faults.add(Fault(kind))  # type: ignore[arg-type]
    with pytest.raises(NetworkError) as raised:
        await bot.send_message(anna.id, "x")
    assert classify_error(raised.value).outcome is SendOutcome.MAYBE_SENT
    assert len(telegram.accepted_messages) == accepted


async def test_unreachable_server_sends_nothing(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    telegram.faults.add(Fault("unreachable"))
    with pytest.raises(NetworkError) as raised:
        await bot.send_message(anna.id, "x")
    assert classify_error(raised.value).outcome is SendOutcome.NOT_SENT
    assert telegram.accepted_messages == []


async def test_response_slower_than_the_read_timeout_times_out(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    telegram.faults.add(Fault("slow", seconds=4))
    await bot.send_message(anna.id, "x")
    telegram.faults.add(Fault("slow", seconds=6))
    with pytest.raises(TimedOut) as raised:
        await bot.send_message(anna.id, "y")
    assert classify_error(raised.value).outcome is SendOutcome.MAYBE_SENT
    assert len(telegram.accepted_messages) == 2


async def test_poll_waits_for_the_first_update(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    poll = asyncio.create_task(bot.get_updates(timeout=30))
    for _ in range(5):
        await asyncio.sleep(0)
    telegram.say(anna.id, "Привет")
    assert [u.message.text for u in await poll if u.message] == ["Привет"]


async def test_second_poll_ends_the_first_with_a_conflict(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    second_client = Bot(
        TOKEN, request=InProcessRequest(telegram), get_updates_request=InProcessRequest(telegram)
    )
    first = asyncio.create_task(bot.get_updates(timeout=30))
    for _ in range(5):
        await asyncio.sleep(0)
    second = asyncio.create_task(second_client.get_updates(timeout=30))
    with pytest.raises(Conflict, match="terminated by other getUpdates"):
        await first
    telegram.say(anna.id, "Привет")
    assert len(await second) == 1


async def test_poll_ends_when_the_client_shuts_down(telegram: FakeTelegram, anna: Person) -> None:
    request = InProcessRequest(telegram)
    poll = asyncio.create_task(Bot(TOKEN, get_updates_request=request).get_updates(timeout=30))
    for _ in range(5):
        await asyncio.sleep(0)
    await request.shutdown()
    assert await poll == ()
