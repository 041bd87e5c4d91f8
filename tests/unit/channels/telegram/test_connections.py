"""The connections to the Bot API: TLS through proxies, reuse, time limits and error texts."""

from __future__ import annotations

import asyncio
import base64
import io
import ssl
import traceback
from collections.abc import Iterator
from contextlib import AsyncExitStack, closing, suppress
from pathlib import Path
from urllib.parse import quote

import pytest
from telegram import InputFile
from telegram.error import NetworkError

from bot.channels.telegram import connections, request
from bot.channels.telegram.client import create_client
from bot.channels.telegram.failures import NotSentError
from bot.channels.telegram.sender import TelegramSender
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from tests.support.certificate import CERTIFICATE_AND_KEY
from tests.support.stub_http_server import HELLO, TOKEN, StubHttpServer, expect_send_failure

PASSWORD = "пароль@2:/"


class TunnelProxy:
    """An HTTP or SOCKS5 proxy that asks for a password, and then plays the Bot API over TLS."""

    def __init__(self, server: StubHttpServer, tls: ssl.SSLContext) -> None:
        self.credentials: list[str] = []
        self._server = server
        self._tls = tls

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError):
            if await reader.readexactly(1) == b"\x05":
                await self._accept_socks(reader, writer)
            else:
                head = await reader.readuntil(b"\r\n\r\n")
                encoded = head.partition(b"Proxy-Authorization: Basic ")[2].split()[0]
                self.credentials.append(base64.b64decode(encoded).decode())
                writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            await writer.start_tls(self._tls)
            await self._server.handle_connection(reader, writer)

    async def _accept_socks(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        async def read_field() -> str:
            length = (await reader.readexactly(1))[0]
            return (await reader.readexactly(length)).decode()

        await read_field()  # the methods of authentication
        writer.write(b"\x05\x02")
        await reader.readexactly(1)
        self.credentials.append(f"{await read_field()}:{await read_field()}")
        writer.write(b"\x01\x00")
        await reader.readexactly(4)
        await read_field()  # the host
        await reader.readexactly(2)
        writer.write(b"\x05\x00\x00\x01\x00\x00\x00\x00\x00\x00")


@pytest.fixture
def tls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[ssl.SSLContext]:
    """The context of a server called "localhost", which SSL_CERT_FILE tells the bot to trust."""
    certificate = tmp_path / "localhost.pem"
    certificate.write_text(CERTIFICATE_AND_KEY)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    connections.load_certificates.cache_clear()
    yield context
    connections.load_certificates.cache_clear()


@pytest.mark.parametrize("scheme", ["http", "https", "socks5"])
async def test_tls_passes_through_a_proxy_with_a_password(
    scheme: str, server: StubHttpServer, tls: ssl.SSLContext
) -> None:
    proxy = TunnelProxy(server, tls)
    proxy_tls = tls if scheme == "https" else None
    listener = await asyncio.start_server(proxy.serve, "127.0.0.1", 0, ssl=proxy_tls)
    port = listener.sockets[0].getsockname()[1]
    proxy_url = f"{scheme}://me:{quote(PASSWORD, safe='')}@localhost:{port}"
    sender = TelegramSender(create_client(TOKEN, api_url="https://localhost", proxy_url=proxy_url))
    impostor = TelegramSender(
        create_client(TOKEN, api_url="https://other.invalid", proxy_url=proxy_url)
    )
    async with AsyncExitStack() as stack:
        stack.callback(listener.close)
        stack.push_async_callback(sender.close)
        stack.push_async_callback(impostor.close)
        for message_id in (1, 2):
            server.queue_success(message_id)
            assert await sender.send(7, HELLO) == message_id
        assert proxy.credentials == [f"me:{PASSWORD}"], "both calls use one tunnel"
        assert not any("proxy-authorization" in headers for headers in server.headers)

        failure = await expect_send_failure(impostor)
        assert failure.outcome is SendOutcome.NOT_SENT
        if scheme != "https":  # early Python 3.11 loses the cause of a failure of TLS inside TLS
            assert "certificate" in failure.detail


async def test_proxies_in_the_environment_are_ignored(
    server: StubHttpServer, sender: TelegramSender, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("http_proxy", "all_proxy"):
        monkeypatch.setenv(name, "http://127.0.0.1:1")
    monkeypatch.setenv("no_proxy", "")
    server.queue_success(3)
    assert await sender.send(7, HELLO) == 3


async def test_call_that_is_lost_on_a_reused_connection_is_not_repeated(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success()
    await sender.send(7, HELLO)
    server.responses.append(None)
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT
    assert len(server.calls) == 2


async def test_connection_that_the_server_has_closed_is_not_reused(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.closes_after_response = True
    for message_id in (1, 2, 3):
        server.queue_success(message_id)
        assert await sender.send(7, HELLO) == message_id
        for _turn in range(10):  # the event loop learns of the closing
            await asyncio.sleep(0)


async def test_lost_download_is_not_repeated(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    file = {"file_id": "a", "file_unique_id": "a", "file_path": "a.txt"}
    server.queue_response(200, {"ok": True, "result": file})
    server.responses.append(None)
    server.queue_response(200, "content")
    with pytest.raises(DeliveryError):
        await sender.call_api(lambda client: client.read_file("a"))
    assert len(server.calls) == 2


async def test_large_file_with_an_odd_name_is_uploaded(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success()
    file = InputFile(b"x" * 3_000_000, filename='Устав "Лад"\n.txt')
    await sender.call_api(lambda client: client.send_document(7, file))
    body = server.calls[0][1]["raw"]
    assert 'filename="Устав %22Лад%22%0A.txt"' in body
    assert "x" * 3_000_000 in body


async def test_upload_may_take_long_while_it_goes_on(
    server: StubHttpServer, sender: TelegramSender, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    loop = asyncio.get_running_loop()
    real_time = loop.time

    class SlowFile(io.BufferedReader):
        """Moves the event loop's clock on with each piece that is read."""

        seconds = 0.0

        def read(self, size: int | None = -1) -> bytes:
            self.seconds += request.UPLOAD_TIMEOUT_SECONDS / 4
            return super().read(size)

    path = tmp_path / "large.pdf"
    path.write_bytes(b"x" * 5_000_000)
    server.queue_success()
    with SlowFile(io.FileIO(path)) as content:
        monkeypatch.setattr(loop, "time", lambda: real_time() + content.seconds)
        file = InputFile(content, filename=path.name, read_file_handle=False)
        await sender.call_api(lambda client: client.send_document(7, file))
    assert content.seconds > request.UPLOAD_TIMEOUT_SECONDS + request.READ_TIMEOUT_SECONDS


async def test_upload_that_the_server_stops_reading_times_out(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(request, "READ_TIMEOUT_SECONDS", 0.05)
    monkeypatch.setattr(request, "UPLOAD_TIMEOUT_SECONDS", 0.05)
    accepted: asyncio.Queue[asyncio.StreamWriter] = asyncio.Queue()
    listener = await asyncio.start_server(
        lambda _reader, writer: accepted.put_nowait(writer), "127.0.0.1", 0
    )
    url = f"http://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
    client = create_client(TOKEN, api_url=url)
    with pytest.raises(NetworkError, match="timed out") as failure:
        await client.send_document(7, b"x" * 30_000_000)
    assert not isinstance(failure.value, NotSentError)
    writer = await accepted.get()
    writer.transport.abort()
    await client.close_connections()
    listener.close()


@pytest.mark.parametrize("response", [None, b"not HTTP\r\n\r\n", b"HTTP/1.1 200 OK\r\nA"])
async def test_no_error_quotes_the_token(response: bytes | None, server: StubHttpServer) -> None:
    server.responses.append(response)
    server.closes_after_response = True
    client = create_client(TOKEN, api_url=server.url)
    with pytest.raises(NetworkError) as failure:
        await client.get_me()
    await client.close_connections()
    assert failure.value.__context__ is None
    assert TOKEN.partition(":")[2] not in "".join(traceback.format_exception(failure.value))
