"""A poll whose connection breaks is repeated at once, and the other connections are replaced.

The server resets the connection here, which reaches the client as the same kind of error as
unanswered probes. `make bench ARGS=line.drop` drops real packets.
"""

from __future__ import annotations

import asyncio
import runpy
import socket
import struct
from collections import defaultdict
from collections.abc import AsyncIterator

import pytest

from bot.channels.telegram import dropped_connections
from bot.channels.telegram.client import MAX_POLL_REPEATS, WARM_CONNECTIONS, create_client
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import POLL_SECONDS, get_updates
from bot.lib.platform_support import read_round_trip_seconds
from bot.runtime.delivery.channel import DeliveryError
from tests.bench.stub_api import HttpConnection, StubApi, serve_stub_api
from tests.support.stub_http_server import HELLO, MESSAGE_FIELDS, TOKEN, StubHttpServer

pytestmark = pytest.mark.skipif(not hasattr(socket, "TCP_USER_TIMEOUT"), reason="only on Linux")


class BreakingApi(StubApi):
    """Resets the connections of the next polls, and can keep a message's answer back."""

    def __init__(self) -> None:
        super().__init__()
        self.polls_to_reset = 0
        self.holds_messages = False
        self.connections: dict[bytes, list[HttpConnection]] = defaultdict(list)
        """The connection of each call, by method."""

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        self.connections[method].append(connection)
        self._called.set()
        if method == b"getupdates" and self.polls_to_reset:
            self.polls_to_reset -= 1
            no_linger = struct.pack("ii", 1, 0)
            tcp_socket = connection._transport.get_extra_info("socket")
            tcp_socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, no_linger)
            connection._transport.abort()
        elif not (method == b"sendmessage" and self.holds_messages):
            super().handle_call(connection, method, body)


@pytest.fixture
async def api() -> AsyncIterator[BreakingApi]:
    api = BreakingApi()
    async with serve_stub_api(api):
        yield api


@pytest.fixture
async def bot(api: BreakingApi) -> AsyncIterator[TelegramSender]:
    sender = TelegramSender(create_client(TOKEN, api_url=api.url))
    yield sender
    await sender.close()


@pytest.fixture
def probed_sockets(monkeypatch: pytest.MonkeyPatch) -> list[socket.socket]:
    sockets = []
    enable = dropped_connections.enable_tcp_probes

    def record(tcp_socket: socket.socket, *seconds: float) -> bool:
        sockets.append(tcp_socket)
        return enable(tcp_socket, *seconds)

    monkeypatch.setattr(dropped_connections, "enable_tcp_probes", record)
    return sockets


async def test_only_a_poll_is_probed(
    bot: TelegramSender, probed_sockets: list[socket.socket]
) -> None:
    await bot.send(7, HELLO)
    assert probed_sockets == []

    await get_updates(bot, None, 0)
    [poll] = probed_sockets
    assert poll.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
    assert poll.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE) == 1
    assert poll.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL) == 1
    assert read_round_trip_seconds(poll) > 0


@pytest.mark.parametrize(
    ("round_trip_seconds", "timeout_ms"), [(0, 3000), (0.2, 3000), (0.6, 4800)]
)
async def test_slow_line_may_stay_silent_for_longer(
    bot: TelegramSender,
    probed_sockets: list[socket.socket],
    monkeypatch: pytest.MonkeyPatch,
    *,
    round_trip_seconds: float,
    timeout_ms: int,
) -> None:
    shipped = runpy.run_path(dropped_connections.__file__)["SILENCE_TIMEOUT_SECONDS"]
    monkeypatch.setattr(dropped_connections, "SILENCE_TIMEOUT_SECONDS", shipped)
    monkeypatch.setattr(
        dropped_connections, "read_round_trip_seconds", lambda _: round_trip_seconds
    )
    await get_updates(bot, None, 0)
    assert probed_sockets[0].getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT) == timeout_ms


async def test_update_arrives_after_a_drop_and_the_reply_takes_a_new_connection(
    bot: TelegramSender, api: BreakingApi
) -> None:
    await asyncio.gather(*(bot.send(chat, HELLO) for chat in range(1, 10)))
    old_connections = set(api.connections.pop(b"sendmessage"))
    api.polls_to_reset = 1
    api.say(7, "Когда собрание?")

    assert len(await get_updates(bot, None, POLL_SECONDS)) == 1
    await api.wait_until(lambda: len(api.connections[b"getme"]) == WARM_CONNECTIONS)
    await asyncio.gather(*(bot.send(chat, HELLO) for chat in range(1, 10)))
    assert old_connections.isdisjoint(api.connections[b"sendmessage"])


async def test_message_under_way_is_neither_ended_nor_repeated(
    bot: TelegramSender, api: BreakingApi
) -> None:
    api.holds_messages = True
    sending = asyncio.create_task(bot.send(7, HELLO))
    await api.wait_until(lambda: api.connections[b"sendmessage"])
    api.polls_to_reset = 1
    await get_updates(bot, None, 0)

    [connection] = api.connections[b"sendmessage"]
    connection.send_result({"message_id": 5, **MESSAGE_FIELDS})
    assert await sending == 5


async def test_line_that_drops_every_poll_is_reported(
    bot: TelegramSender, api: BreakingApi
) -> None:
    api.polls_to_reset = 100
    with pytest.raises(DeliveryError, match="no answer") as caught:
        await get_updates(bot, None, 0)
    assert len(api.connections[b"getupdates"]) == 1 + MAX_POLL_REPEATS
    assert TOKEN not in caught.value.failure.detail


@pytest.mark.parametrize("option", ["TCP_KEEPIDLE", "TCP_KEEPINTVL", "TCP_USER_TIMEOUT"])
@pytest.mark.parametrize("fault", ["missing", "refused"])
async def test_polls_are_not_probed_without_a_socket_option(
    bot: TelegramSender,
    api: BreakingApi,
    probed_sockets: list[socket.socket],
    monkeypatch: pytest.MonkeyPatch,
    *,
    option: str,
    fault: str,
) -> None:
    if fault == "missing":
        monkeypatch.delattr(socket, option)
    else:
        monkeypatch.setattr(socket, option, 9999)
    assert await get_updates(bot, None, 0) == ()
    assert not probed_sockets[0].getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)

    api.polls_to_reset = 1
    with pytest.raises(DeliveryError):
        await get_updates(bot, None, 0)


@pytest.mark.parametrize("scheme", ["http", "socks5"])
async def test_polls_are_not_probed_behind_a_proxy(
    server: StubHttpServer, probed_sockets: list[socket.socket], scheme: str
) -> None:
    proxy_url = server.url.replace("http", scheme)
    sender = TelegramSender(create_client(TOKEN, api_url="http://api.test", proxy_url=proxy_url))
    server.queue_response(200, {"ok": True, "result": []})
    assert await get_updates(sender, None, 0) == ()
    await sender.close()
    assert probed_sockets == []
