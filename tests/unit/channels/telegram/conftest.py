"""Fixtures for tests of the Bot API client."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from tests.support.stub_http_server import TOKEN, StubHttpServer, serve_stub


@pytest.fixture
async def server() -> AsyncIterator[StubHttpServer]:
    async with serve_stub() as server:
        yield server


@pytest.fixture
async def sender(server: StubHttpServer) -> AsyncIterator[TelegramSender]:
    sender = TelegramSender(create_client(TOKEN, api_url=server.url))
    yield sender
    await sender.close()
