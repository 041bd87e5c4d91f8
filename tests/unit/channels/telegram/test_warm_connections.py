"""A reply finds open connections, and never one that a router has had time to forget."""

from __future__ import annotations

import asyncio
import runpy
from collections.abc import AsyncIterator
from urllib.parse import urlsplit

import pytest

from bot.channels.telegram import client, request, startup
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import POLL_SECONDS, RETRY_DELAY_SECONDS, get_updates
from bot.runtime.delivery.channel import DeliveryError
from tests.bench.stub_api import StubApi, serve_stub_api
from tests.support.slow_line import SlowLine, serve_line
from tests.support.stub_http_server import HELLO, TOKEN, StubHttpServer


class Clock:
    """The time of the event loop and of aiohttp's pool. Only the test moves it."""

    seconds = 0.0


@pytest.fixture
async def clock() -> AsyncIterator[Clock]:
    """Stop the time, and restore the time limits that other tests have extended."""
    clock = Clock()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(asyncio.get_running_loop(), "time", lambda: clock.seconds)
        patch.setattr("aiohttp.connector.monotonic", lambda: clock.seconds)
        for module, name in ((client, "POLL_GRACE_SECONDS"), (request, "READ_TIMEOUT_SECONDS")):
            patch.setattr(module, name, runpy.run_path(str(module.__file__))[name])
        yield clock


@pytest.fixture
async def line(clock: Clock) -> AsyncIterator[SlowLine]:
    async with serve_stub_api(StubApi()) as api, serve_line(urlsplit(api.url).port or 0) as line:
        yield line


@pytest.fixture
async def bot(line: SlowLine) -> AsyncIterator[TelegramSender]:
    sender = TelegramSender(client.create_client(TOKEN, api_url=f"http://127.0.0.1:{line.port}"))
    yield sender
    await sender.close()


async def stay_idle(sender: TelegramSender, clock: Clock, seconds: float) -> None:
    """Let at least this time pass while the bot keeps its connections warm."""
    ends_at = clock.seconds + seconds

    async def skip_pause(stop: asyncio.Event, pause: float) -> None:
        clock.seconds += pause
        if clock.seconds >= ends_at:
            stop.set()

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(startup, "wait_for_event", skip_pause)
        await startup.keep_connections_warm(sender, asyncio.Event())


async def answer_press(sender: TelegramSender) -> None:
    await asyncio.gather(sender.answer_callback("1"), sender.edit_text(7, 1, HELLO))


async def run_into_timeout(call: asyncio.Task[object], line: SlowLine, clock: Clock) -> None:
    await line.has_lost_data.wait()
    while not call.done():
        clock.seconds += 0.01
        await asyncio.sleep(0)
    with pytest.raises(DeliveryError, match="timed out"):
        await call


@pytest.mark.parametrize("quiet_seconds", [1, 120])
async def test_press_beside_a_notice_needs_no_new_connection(
    quiet_seconds: int, bot: TelegramSender, line: SlowLine, clock: Clock
) -> None:
    await stay_idle(bot, clock, quiet_seconds)
    assert len(line.connections) == 3
    await asyncio.gather(answer_press(bot), bot.send(8, HELLO))
    assert len(line.connections) == 3


async def test_warming_goes_on_after_a_failure(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.responses += [None] * 2 * client.WARM_CONNECTIONS
    await stay_idle(sender, Clock(), 2 * startup.WARM_INTERVAL_SECONDS)
    assert not server.responses


async def test_no_connection_is_used_after_25_silent_seconds(
    bot: TelegramSender, line: SlowLine, clock: Clock
) -> None:
    await answer_press(bot)
    clock.seconds += 25
    await answer_press(bot)
    assert len(line.connections) == 4
    assert POLL_SECONDS <= 25


async def test_many_dead_connections_cost_one_hang(
    bot: TelegramSender, line: SlowLine, clock: Clock
) -> None:
    await asyncio.gather(*(bot.send(chat, HELLO) for chat in range(1, 6)))
    line.forget_connections()
    await run_into_timeout(asyncio.create_task(bot.send(7, HELLO)), line, clock)
    await answer_press(bot)
    assert len(line.connections) == 5 + 2


@pytest.mark.parametrize("seconds_into_poll", [0, POLL_SECONDS])
async def test_reply_after_a_dead_poll_does_not_hang_too(
    seconds_into_poll: int, bot: TelegramSender, line: SlowLine, clock: Clock
) -> None:
    await get_updates(bot, None, 0)
    line.forget_connections()
    poll = asyncio.create_task(get_updates(bot, None, POLL_SECONDS))
    await line.has_lost_data.wait()
    clock.seconds += seconds_into_poll
    await answer_press(bot)
    line.forget_connections()

    await run_into_timeout(poll, line, clock)
    clock.seconds += RETRY_DELAY_SECONDS
    await answer_press(bot)
    assert len(line.connections) == 1 + 2 + 2
    assert clock.seconds < 45


async def test_poll_does_not_wait_for_calls_that_fill_their_pool(
    bot: TelegramSender, line: SlowLine
) -> None:
    chats = range(1, client.MAX_CALL_CONNECTIONS + 10)
    await asyncio.gather(*(bot.send(chat, HELLO) for chat in chats))
    line.forget_connections()
    stuck = asyncio.gather(*(bot.send(chat, HELLO) for chat in chats), return_exceptions=True)
    await line.has_lost_data.wait()
    assert await get_updates(bot, None, 0) == ()
    await bot.close()
    await stuck
