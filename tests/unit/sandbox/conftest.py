"""Fixtures for tests of the fake Telegram and the sandbox's control API."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator, Callable

import httpx
import pytest

from bot.sandbox.telegram.models import ApiResponse, Json, Person
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.scripted_bot import SANDBOX_URL, SandboxHarness, ScriptedBot

os.environ.setdefault("PTB_TIMEDELTA", "true")  # as the bot's client does, or each 429 warns


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
def telegram(clock: Clock) -> ExtendedTelegram:
    return ExtendedTelegram(now=clock, token=TOKEN)


@pytest.fixture
def anna(telegram: ExtendedTelegram) -> Person:
    """A user who has started the bot. Her updates are already acknowledged."""
    person = telegram.add_person("Анна", last_name="Белова", username="anna_belova")
    telegram.start(person.id)
    telegram.call("getUpdates", {"offset": -1})
    telegram.call("getUpdates", {"offset": max(telegram.data.updates) + 1})
    return person


@pytest.fixture
def ivan(telegram: ExtendedTelegram) -> Person:
    """An English-speaking user who has not started the bot."""
    return telegram.add_person("Иван", language_code="en")


@pytest.fixture
def call_api(telegram: ExtendedTelegram) -> Callable[..., Json]:
    """A function that calls a Bot API method, expects success and returns the result."""

    def call(method: str, **params: object) -> Json:
        response = telegram.call(method, params)
        assert response.status == 200, response.body
        return response.body["result"]

    return call


@pytest.fixture
def api_error(telegram: ExtendedTelegram) -> Callable[..., str]:
    """A function that calls a Bot API method, expects an error and returns its text."""

    def call(method: str, **params: object) -> str:
        response: ApiResponse = telegram.call(method, params)
        assert response.body["ok"] is False, response.body
        assert response.body["error_code"] == response.status
        return response.body["description"]

    return call


@pytest.fixture
def demo() -> SandboxHarness:
    """A sandbox with the scripted bot attached."""
    demo = SandboxHarness()
    demo.bot = ScriptedBot(demo.telegram)
    return demo


@pytest.fixture
async def control_api(demo: SandboxHarness) -> AsyncIterator[httpx.AsyncClient]:
    """An in-process HTTP client for the sandbox's control API."""
    transport = httpx.ASGITransport(demo.app(), raise_app_exceptions=False)
    async with httpx.AsyncClient(transport=transport, base_url=SANDBOX_URL) as client:
        yield client
