"""Webhook delivery by the fake Telegram: secret token, order and retries."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass, field

import pytest
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Person
from bot.sandbox.telegram.webhook import WebhookSender
from tests.support.http_server import serve_asgi


@dataclass
class Receiver:
    """A webhook endpoint that records updates and returns prepared responses."""

    address: str = ""
    bodies: list[Json] = field(default_factory=list)
    secrets: list[str | None] = field(default_factory=list)
    responses: list[Response] = field(default_factory=list)
    received: asyncio.Queue[Json] = field(default_factory=asyncio.Queue)
    release_slow: asyncio.Event | None = None
    """If given, updates whose text starts with «долго» block until this is set."""

    async def handle(self, request: Request) -> Response:
        body = await request.json()
        self.bodies.append(body)
        self.secrets.append(request.headers.get("X-Telegram-Bot-Api-Secret-Token"))
        self.received.put_nowait(body)
        if self.release_slow is not None and body["message"]["text"].startswith("долго"):
            await self.release_slow.wait()
        return self.responses.pop(0) if self.responses else Response()

    async def next_text(self) -> str:
        return str((await self.received.get())["message"]["text"])


@pytest.fixture
async def receiver(telegram: FakeTelegram) -> AsyncIterator[Receiver]:
    receiver = Receiver()
    application = Starlette(routes=[Route("/hook", receiver.handle, methods=["POST"])])
    async with serve_asgi(application) as address:
        receiver.address = f"{address}/hook"
        delivery_task = asyncio.create_task(WebhookSender(telegram).run())
        yield receiver
        delivery_task.cancel()
        await asyncio.gather(delivery_task, return_exceptions=True)


def set_webhook(telegram: FakeTelegram, receiver: Receiver) -> None:
    params = {"url": receiver.address, "secret_token": "s3cret_-"}
    assert telegram.call("setWebhook", params).status == 200


async def wait_until_delivered(telegram: FakeTelegram) -> None:
    while telegram.data.updates:
        await asyncio.sleep(0)


async def test_update_is_delivered_once_with_the_secret(
    telegram: FakeTelegram, anna: Person, receiver: Receiver
) -> None:
    telegram.say(anna.id, "до вебхука")
    set_webhook(telegram, receiver)
    telegram.say(anna.id, "после")
    assert [await receiver.next_text() for _ in range(2)] == ["до вебхука", "после"]
    await wait_until_delivered(telegram)
    assert receiver.secrets == ["s3cret_-"] * 2


async def test_failed_delivery_is_retried(
    telegram: FakeTelegram, anna: Person, receiver: Receiver
) -> None:
    receiver.responses = [Response(status_code=500)]
    set_webhook(telegram, receiver)
    telegram.say(anna.id, "ещё раз")
    assert [await receiver.next_text() for _ in range(2)] == ["ещё раз"] * 2
    await wait_until_delivered(telegram)
    assert receiver.bodies[0] == receiver.bodies[1]
    info = telegram.call("getWebhookInfo", {}).body["result"]
    assert info["last_error_message"] == (
        "Wrong response from the webhook: 500 Internal Server Error"
    )


async def test_slow_update_blocks_only_the_same_persons_updates(
    telegram: FakeTelegram, anna: Person, ivan: Person, receiver: Receiver
) -> None:
    receiver.release_slow = asyncio.Event()
    set_webhook(telegram, receiver)
    telegram.say(anna.id, "долго")
    telegram.say(anna.id, "потом")
    telegram.say(ivan.id, "сразу")
    assert {await receiver.next_text() for _ in range(2)} == {"долго", "сразу"}
    assert receiver.received.empty()
    receiver.release_slow.set()
    assert await receiver.next_text() == "потом"


async def test_deleting_the_webhook_returns_updates_to_polling(
    telegram: FakeTelegram, anna: Person, receiver: Receiver
) -> None:
    receiver.responses = [Response(status_code=503, headers={"Retry-After": "2"})]
    set_webhook(telegram, receiver)
    telegram.say(anna.id, "не взято")
    await receiver.next_text()
    telegram.call("deleteWebhook", {})
    assert len(telegram.call("getUpdates", {}).body["result"]) == 1


async def test_connection_failure_is_recorded_as_the_last_error(
    telegram: FakeTelegram, anna: Person, receiver: Receiver
) -> None:
    params = {"url": "http://127.0.0.1:9/hook"}
    telegram.call("setWebhook", params)
    telegram.say(anna.id, "есть кто?")
    while not telegram.data.webhook.last_error_message:
        await asyncio.sleep(0)
    assert telegram.data.webhook.last_error_message == "Connection refused"
