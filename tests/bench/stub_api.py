"""A fast Bot API stub for benchmarks. Unlike the fake Telegram, it validates nothing."""

from __future__ import annotations

import asyncio
import json
import re
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

HEAD_END = b"\r\n\r\n"
METHOD = re.compile(rb"^\w+ /bot[^/ ]+/(\w+)")
CONTENT_LENGTH = re.compile(rb"content-length: *(\d+)", re.IGNORECASE)
OFFSET, POLL_TIMEOUT, CHAT_ID, CALLBACK_QUERY_ID = (
    re.compile(rb'\b%b(?:=|": "?)(\d+)' % name)  # in a form or in JSON
    for name in (b"offset", b"timeout", b"chat_id", b"callback_query_id")
)
MAX_UPDATES_PER_POLL = 100

Update = dict[str, Any]
BOT_USER = {"id": 4200000000, "is_bot": True, "first_name": "Bench", "username": "bench_bot"}


class StubApi:
    """Serves queued updates to one bot and tracks its replies."""

    def __init__(self) -> None:
        self._pending_updates: list[Update] = []
        self._poll: HttpConnection | None = None
        self._edited: set[bytes] = set()
        self._answered: set[bytes] = set()
        self._expected_replies = 0
        self._polling = asyncio.Event()
        self._done = asyncio.Event()
        self._sent = asyncio.Semaphore(0)
        self.sent_count = 0

    async def wait_for_poll(self) -> None:
        """Wait until the bot is blocked in a long poll."""
        await self._polling.wait()

    async def wait_for_messages(self, count: int) -> None:
        """Wait for `count` sent messages beyond those that earlier calls waited for."""
        for _ in range(count):
            await self._sent.acquire()

    async def time_callbacks(self, updates: Sequence[Update]) -> float:
        """Deliver callbacks; return the seconds until each has an answer and an edit.

        Each callback must come from a different chat.
        """
        self._edited.clear()
        self._answered.clear()
        self._done.clear()
        self._pending_updates, self._expected_replies = [], len(updates)
        started_at = time.perf_counter()
        self.push_updates(updates)
        await self._done.wait()
        return time.perf_counter() - started_at

    def push_updates(self, updates: Sequence[Update]) -> None:
        """Queue updates and complete the pending long poll, if any."""
        self._pending_updates.extend(updates)
        if self._poll is not None:
            self._poll.send_result(self._finish_poll())

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        """Respond to a Bot API call. A long poll is held until there are updates."""
        match method.lower():
            case b"getupdates":
                self._handle_poll(connection, body)
            case b"editmessagetext":
                chat = extract(CHAT_ID, body)
                connection.send_result(_message_json(int(chat)))
                self._record_reply(self._edited, chat)
            case b"answercallbackquery":
                connection.send_result(b"true")
                self._record_reply(self._answered, extract(CALLBACK_QUERY_ID, body))
            case b"getme":
                connection.send_result(json.dumps(BOT_USER).encode())
            case b"sendmessage":
                connection.send_result(_message_json(int(extract(CHAT_ID, body))))
                self._sent.release()
                self.sent_count += 1
            case _:
                connection.send_result(b"true")

    def _record_reply(self, seen: set[bytes], key: bytes) -> None:
        seen.add(key)
        if len(self._edited) == len(self._answered) == self._expected_replies:
            self._done.set()

    def _handle_poll(self, connection: HttpConnection, body: bytes) -> None:
        offset, seconds = int(extract(OFFSET, body)), int(extract(POLL_TIMEOUT, body))
        self._pending_updates = [u for u in self._pending_updates if u["update_id"] >= offset]
        if self._pending_updates or not seconds:
            connection.send_result(self._finish_poll())
            return
        self._poll = connection
        self._polling.set()
        asyncio.get_running_loop().call_later(seconds, self._expire_poll, connection)

    def _expire_poll(self, connection: HttpConnection) -> None:
        if self._poll is connection:
            connection.send_result(self._finish_poll())

    def on_disconnect(self, connection: HttpConnection) -> None:
        if self._poll is connection:
            self._poll = None

    def _finish_poll(self) -> bytes:
        self._poll = None
        self._polling.clear()
        return json.dumps(self._pending_updates[:MAX_UPDATES_PER_POLL]).encode()


class HttpConnection(asyncio.Protocol):
    """A minimal HTTP/1.1 server connection without pipelining."""

    def __init__(self, stub: StubApi) -> None:
        self._stub = stub
        self._buffer = b""

    def connection_made(self, transport: Any) -> None:
        self._transport = transport

    def connection_lost(self, error: Exception | None) -> None:
        self._stub.on_disconnect(self)

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        head, end, body = self._buffer.partition(HEAD_END)
        if end and len(body) >= int(extract(CONTENT_LENGTH, head)):
            self._buffer = b""
            self._stub.handle_call(self, extract(METHOD, head), body)

    def send_result(self, result: bytes) -> None:
        self._write("200 OK", b'{"ok":true,"result":' + result + b"}")

    def send_retry_after(self, seconds: int) -> None:
        error = {"ok": False, "error_code": 429, "parameters": {"retry_after": seconds}}
        error["description"] = f"Too Many Requests: retry after {seconds}"
        self._write("429 Too Many Requests", json.dumps(error).encode())

    def _write(self, status: str, body: bytes) -> None:
        head = f"HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {len(body)}"
        self._transport.write(head.encode() + HEAD_END + body)


@asynccontextmanager
async def serve_stub_api(stub: StubApi | None = None) -> AsyncIterator[tuple[StubApi, str]]:
    """Serve the given stub or a new one on loopback; yield (stub, base URL)."""
    stub = stub or StubApi()
    loop = asyncio.get_running_loop()
    server = await loop.create_server(lambda: HttpConnection(stub), "127.0.0.1", 0)
    try:
        yield stub, f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    finally:
        server.close()


def start_update(update_id: int, account: int) -> Update:
    return command_update(update_id, account, "/start")


def command_update(update_id: int, account: int, text: str) -> Update:
    person = {"id": account, "is_bot": False, "first_name": "Анна", "language_code": "ru"}
    return {
        "update_id": update_id,
        "message": {
            "message_id": 1,
            "from": person,
            "chat": {"id": account, "first_name": "Анна", "type": "private"},
            "date": 1_764_000_000,
            "text": text,
            "entities": [
                {"offset": 0, "length": len(text.partition(" ")[0]), "type": "bot_command"}
            ],
        },
    }


def callback_update(update_id: int, account: int, data: str) -> Update:
    person = {"id": account, "is_bot": False, "first_name": "Анна", "language_code": "ru"}
    button = {"text": "Подтвердить", "callback_data": data}
    return {
        "update_id": update_id,
        "callback_query": {
            "id": f"{update_id}",
            "from": person,
            "chat_instance": f"{account}",
            "data": data,
            "message": {
                "message_id": 1,
                "from": BOT_USER,
                "chat": {"id": account, "first_name": "Анна", "type": "private"},
                "date": 1_764_000_000,
                "text": "Голосование № 1 «О названии»\n\nПодтвердите голос «За».",
                "entities": [{"offset": 0, "length": 28, "type": "bold"}],
                "reply_markup": {"inline_keyboard": [[button]]},
            },
        },
    }


def _message_json(chat: int) -> bytes:
    return json.dumps(
        {
            "message_id": 1,
            "from": BOT_USER,
            "chat": {"id": chat, "first_name": "Anna", "type": "private"},
            "date": 1_764_000_000,
            "edit_date": 1_764_000_001,
            "text": "Accepted",
        }
    ).encode()


def extract(pattern: re.Pattern[bytes], text: bytes) -> bytes:
    """Return the first group of the first match, or b"0" if there is none."""
    match = pattern.search(text)
    return match[1] if match else b"0"
