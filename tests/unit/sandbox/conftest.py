"""A stand-in whose clock the test holds, and two people: Anna knows the bot, Ivan does not yet."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator, Callable

import httpx
import pytest

from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.models import Answer, Json, Person
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.scripted_bot import OWN, Demo, ScriptedBot

os.environ.setdefault("PTB_TIMEDELTA", "true")  # before telegram is imported: else each 429 warns


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
def telegram(clock: Clock) -> Telegram:
    return Telegram(now=clock, token=TOKEN)


@pytest.fixture
def anna(telegram: Telegram) -> Person:
    person = telegram.add_person("Анна", last_name="Белова", username="anna_belova")
    telegram.start(person.id)
    telegram.call("getUpdates", {"offset": -1})
    telegram.call("getUpdates", {"offset": max(telegram.world.updates) + 1})
    return person


@pytest.fixture
def ivan(telegram: Telegram) -> Person:
    return telegram.add_person("Иван", language_code="en")


@pytest.fixture
def ask(telegram: Telegram) -> Callable[..., Json]:
    """Call a method that must succeed and return its result."""

    def call(method: str, **params: object) -> Json:
        answer = telegram.call(method, params)
        assert answer.status == 200, answer.body
        return answer.body["result"]

    return call


@pytest.fixture
def refused(telegram: Telegram) -> Callable[..., str]:
    """Call a method that must be refused and return Telegram's words."""

    def call(method: str, **params: object) -> str:
        answer: Answer = telegram.call(method, params)
        assert answer.body["ok"] is False, answer.body
        assert answer.body["error_code"] == answer.status
        return answer.body["description"]

    return call


@pytest.fixture
def demo() -> Demo:
    """A demo with a bot that answers."""
    demo = Demo()
    demo.bot = ScriptedBot(demo.telegram)
    return demo


@pytest.fixture
async def page(demo: Demo) -> AsyncIterator[httpx.AsyncClient]:
    """The page's own way to the control, without a socket."""
    transport = httpx.ASGITransport(demo.app(), raise_app_exceptions=False)
    async with httpx.AsyncClient(transport=transport, base_url=OWN) as client:
        yield client
