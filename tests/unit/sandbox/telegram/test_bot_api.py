"""The fake Bot API over HTTP: encodings, files, long polling and network faults."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator

import httpx
import pytest
from starlette.applications import Starlette
from telegram import Bot
from telegram.error import Conflict, NetworkError
from telegram.request import HTTPXRequest

from bot.sandbox.telegram.bot_api import BotApi, create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Person
from tests.support.bot_process import wait_until
from tests.support.fake_telegram import TOKEN
from tests.support.http_server import serve_asgi
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


@pytest.fixture
async def address(telegram: FakeTelegram) -> AsyncIterator[str]:
    async with serve_asgi(create_bot_api_app(telegram)) as address:
        yield address


@pytest.fixture
async def http(address: str) -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(
        base_url=f"{address}/bot{TOKEN}", timeout=HANG_TIMEOUT_SECONDS
    ) as client:
        yield client


def transport() -> HTTPXRequest:
    return HTTPXRequest(
        connect_timeout=HANG_TIMEOUT_SECONDS,
        read_timeout=HANG_TIMEOUT_SECONDS,
        write_timeout=HANG_TIMEOUT_SECONDS,
        media_write_timeout=HANG_TIMEOUT_SECONDS,
        pool_timeout=HANG_TIMEOUT_SECONDS,
    )


@pytest.fixture
async def bot(address: str) -> AsyncIterator[Bot]:
    client = Bot(
        TOKEN,
        base_url=f"{address}/bot",
        base_file_url=f"{address}/file/bot",
        request=transport(),
        get_updates_request=transport(),
    )
    async with client:
        yield client


KEYBOARD = {"inline_keyboard": [[{"text": "Да", "callback_data": "yes"}]]}


@pytest.mark.parametrize("encoding", ["query", "urlencoded", "multipart", "json"])
async def test_parameters_are_accepted_in_four_encodings(
    telegram: FakeTelegram, anna: Person, http: httpx.AsyncClient, encoding: str
) -> None:
    keyboard_json = json.dumps(KEYBOARD)
    values = {"chat_id": str(anna.id), "text": "Да & нет?", "reply_markup": keyboard_json}
    if encoding == "query":
        response = await http.get("/SENDmessage", params=values)
    elif encoding == "urlencoded":
        response = await http.post("/sendMessage", data=values)
    elif encoding == "multipart":
        parts = {name: (None, value) for name, value in values.items()}
        response = await http.post("/sendMessage", files=parts)
    else:
        body = {"chat_id": anna.id, "text": "Да & нет?", "reply_markup": KEYBOARD}
        response = await http.post("/sendMessage", json=body)
    assert response.status_code == 200, response.text
    message = telegram.history(anna.id)[-1]
    assert message["text"] == "Да & нет?"
    assert message["buttons"] == [[{"text": "Да", "data": "yes"}]]


async def test_file_can_be_referenced_by_an_attach_url(
    anna: Person, http: httpx.AsyncClient
) -> None:
    values = {"chat_id": str(anna.id), "document": "attach://scan"}
    files = {"scan": ("скан.pdf", b"%PDF", "application/pdf")}
    response = await http.post("/sendDocument", data=values, files=files)
    assert response.json()["result"]["document"]["file_name"] == "скан.pdf"


@pytest.mark.parametrize(
    ("body", "content_type"),
    [(b"{", "application/json"), (b"[1]", "application/json"), (b"--", "multipart/form-data")],
)
async def test_malformed_body_returns_400(
    http: httpx.AsyncClient, body: bytes, content_type: str
) -> None:
    response = await http.post("/getMe", content=body, headers={"Content-Type": content_type})
    assert (response.status_code, response.json()["ok"]) == (400, False)


@pytest.mark.parametrize(
    ("path", "status", "description"),
    [
        ("/bot5000000:AAanother/getMe", 401, "Unauthorized"),
        ("/botnonsense/getMe", 404, "Not Found"),
        (f"/bot{TOKEN}/getPigeon", 404, "Not Found"),
        (f"/bot{TOKEN}/sendPoll", 501, "Not Implemented: the fake does not support sendPoll"),
        (f"/file/bot{TOKEN}/documents/file_9.pdf", 404, "Not Found"),
        ("/file/bot5000000:AAanother/documents/file_1.pdf", 401, "Unauthorized"),
    ],
)
async def test_bad_token_method_or_file_returns_its_error_status(
    address: str, path: str, status: int, description: str
) -> None:
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        response = await client.get(address + path)
    assert response.status_code == status
    assert response.json() == {"ok": False, "error_code": status, "description": description}


async def test_file_is_served_at_a_percent_encoded_path(
    telegram: FakeTelegram, anna: Person, address: str
) -> None:
    message = telegram.send_file(anna.id, "мой скан.pdf", b"%PDF-1.7", mime="application/pdf")
    stored = telegram.find_file(message.content["document"]["file_id"])
    assert stored is not None
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        escaped = TOKEN.replace(":", "%3A")
        response = await client.get(f"{address}/file/bot{escaped}/{stored.path}")
    assert response.content == b"%PDF-1.7"


async def test_real_client_sends_downloads_and_polls(
    telegram: FakeTelegram, anna: Person, bot: Bot
) -> None:
    sent = await bot.send_document(anna.id, "Протокол".encode(), filename="протокол № 1.txt")
    assert sent.document is not None
    file = await bot.get_file(sent.document.file_id)
    assert bytes(await file.download_as_bytearray()).decode() == "Протокол"
    poll = asyncio.create_task(bot.get_updates(timeout=30))
    telegram.say(anna.id, "Привет")
    updates = await poll
    assert updates[0].message is not None
    assert updates[0].message.text == "Привет"


async def test_second_poll_ends_the_first_with_a_conflict(
    telegram: FakeTelegram, anna: Person, http: httpx.AsyncClient, bot: Bot
) -> None:
    first = asyncio.create_task(http.post("/getUpdates", data={"timeout": "30"}))
    while not telegram.poll_count:
        await asyncio.sleep(0)
    second = asyncio.create_task(bot.get_updates(timeout=30))
    response = await first
    assert response.status_code == 409
    assert response.json()["description"] == (
        "Conflict: terminated by other getUpdates request; "
        "make sure that only one bot instance is running"
    )
    telegram.say(anna.id, "Привет")
    assert len(await second) == 1


async def test_setting_a_webhook_ends_a_poll(telegram: FakeTelegram, bot: Bot) -> None:
    poll = asyncio.create_task(bot.get_updates(timeout=30))
    while not telegram.poll_count:
        await asyncio.sleep(0)
    await bot.set_webhook("https://veche.ru/hook")
    with pytest.raises(Conflict, match="terminated by setWebhook"):
        await poll


@pytest.mark.parametrize(("kind", "accepted"), [("lost", 1), ("drop", 0)])
async def test_injected_fault_breaks_the_connection(
    telegram: FakeTelegram, anna: Person, bot: Bot, kind: str, accepted: int
) -> None:
    telegram.faults.add(Fault(kind))  # type: ignore[arg-type]
    with pytest.raises(NetworkError, match="RemoteProtocolError"):
        await bot.send_message(anna.id, "x")
    assert len(telegram.accepted_messages) == accepted
    await bot.send_message(anna.id, "и снова на связи")


async def test_slow_call_sends_the_message_before_it_responds(
    telegram: FakeTelegram, anna: Person, bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    delay_seconds, real_sleep = 77, asyncio.sleep
    delay_started, delay_ended = asyncio.Event(), asyncio.Event()

    async def sleep(seconds: float) -> None:
        if seconds == delay_seconds:
            delay_started.set()
            await delay_ended.wait()
        else:
            await real_sleep(seconds)

    monkeypatch.setattr(asyncio, "sleep", sleep)
    telegram.faults.add(Fault("slow", seconds=delay_seconds))
    call = asyncio.create_task(bot.send_message(anna.id, "x"))
    await wait_until(lambda: delay_started.is_set() or call.done())
    assert not call.done()
    assert len(telegram.accepted_messages) == 1
    delay_ended.set()
    assert (await call).text == "x"


async def test_closing_the_api_ends_a_waiting_poll(telegram: FakeTelegram) -> None:
    api = BotApi(telegram)
    application = Starlette(routes=api.routes)
    async with (
        serve_asgi(application) as address,
        httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client,
    ):
        poll = asyncio.create_task(
            client.post(f"{address}/bot{TOKEN}/getUpdates", data={"timeout": "50"})
        )
        while not telegram.poll_count:
            await asyncio.sleep(0)
        api.close()
        assert (await poll).json() == {"ok": True, "result": []}
