"""A socket server with scripted responses that acts as Bot API, HTTP or SOCKS5 proxy."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import parse_qsl

import pytest

from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedScreen
from bot.runtime.delivery.channel import DeliveryError, SendFailure

TOKEN = "123456:AbCdEfGhIjKlMnOpQrStUvWxYz0123456789"
HELLO = RenderedScreen("Здравствуйте")
MESSAGE_FIELDS = {"date": 0, "chat": {"id": 7, "type": "private"}}

RawResponse = bytes | None


class StubHttpServer:
    """Records each request and replies with the next item of `responses`.

    None closes the connection without a reply; b"" stalls until `release` is set.
    """

    def __init__(self) -> None:
        self.responses: list[RawResponse] = []
        self.calls: list[tuple[str, dict[str, Any]]] = []
        self.headers: list[dict[str, str]] = []
        self.socks_targets: list[tuple[str, int]] = []
        self.release = asyncio.Event()
        self.closes_after_response = False
        self.url = ""

    def queue_response(self, status: int, body: object) -> None:
        """Queue a response. A body that is not a string is sent as JSON."""
        text = body if isinstance(body, str) else json.dumps(body)
        payload = text.encode()
        head = f"HTTP/1.1 {status} X\r\nContent-Length: {len(payload)}\r\n\r\n".encode()
        self.responses.append(head + payload)

    def queue_success(self, message_id: int = 1) -> None:
        self.queue_response(
            200, {"ok": True, "result": {"message_id": message_id, **MESSAGE_FIELDS}}
        )

    def queue_error(self, status: int, description: str, **parameters: object) -> None:
        body: dict[str, object] = {"ok": False, "error_code": status, "description": description}
        self.queue_response(status, body | ({"parameters": parameters} if parameters else {}))

    async def handle_connection(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        try:
            first_byte = await reader.readexactly(1)
            if first_byte == b"\x16":
                return  # TLS is not supported
            if first_byte == b"\x05":
                await self._socks_handshake(reader, writer)
                await reader.readexactly(1)
            await self._handle_requests(reader, writer)
        except (asyncio.IncompleteReadError, ConnectionError):
            pass
        finally:
            writer.close()

    async def _socks_handshake(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        await reader.readexactly((await reader.readexactly(1))[0])
        writer.write(b"\x05\x00")
        await reader.readexactly(4)
        name = await reader.readexactly((await reader.readexactly(1))[0])
        self.socks_targets.append((name.decode(), int.from_bytes(await reader.readexactly(2))))
        writer.write(b"\x05\x00\x00\x01\x00\x00\x00\x00\x00\x00")

    async def _handle_requests(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        while head := await reader.readuntil(b"\r\n\r\n"):
            line, *header_lines = head.decode().split("\r\n")
            headers = {k.lower(): v for k, _, v in (h.partition(": ") for h in header_lines)}
            body = await reader.readexactly(int(headers.get("content-length", 0)))
            fields = {"raw": body.decode(errors="replace")}
            if headers.get("content-type") == "application/x-www-form-urlencoded":
                fields = dict(parse_qsl(body.decode()))
            self.headers.append(headers)
            self.calls.append((line.split()[1], fields))
            response = self.responses.pop(0)
            if response is None:
                return
            if not response:
                await self.release.wait()
            writer.write(response)
            await writer.drain()
            if self.closes_after_response:
                return


@asynccontextmanager
async def serve_stub() -> AsyncIterator[StubHttpServer]:
    server = StubHttpServer()
    listener = await asyncio.start_server(server.handle_connection, "127.0.0.1", 0)
    server.url = f"http://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
    yield server
    server.release.set()
    listener.close()


async def expect_send_failure(
    sender: TelegramSender, rendered: RenderedScreen = HELLO
) -> SendFailure:
    """Send a message to chat 7, assert that it fails and return the failure."""
    with pytest.raises(DeliveryError) as caught:
        await sender.send(7, rendered)
    return caught.value.failure
