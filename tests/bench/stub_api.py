"""A Bot API stub for benchmarks. Unlike the fake Telegram, it is fast and validates nothing."""

from __future__ import annotations

import asyncio
import itertools
import json
import re
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import parse_qsl

HEAD_END = b"\r\n\r\n"
METHOD = re.compile(rb"^\w+ /bot[^/ ]+/(\w+)")
CONTENT_LENGTH = re.compile(rb"content-length: *(\d+)", re.IGNORECASE)
OFFSET, POLL_TIMEOUT, CHAT_ID, MESSAGE_ID, CALLBACK_QUERY_ID = (
    re.compile(rb'\b%b(?:=|": ?"?)(-?\d+)' % name)  # in a form or in JSON
    for name in (b"offset", b"timeout", b"chat_id", b"message_id", b"callback_query_id")
)
MAX_UPDATES_PER_POLL = 100
SCREEN_TIMEOUT_SECONDS = 60
CHAT_LIMIT = (1.0, 3.0)
"""(messages per second, burst size) for one chat."""
BOT_USER = {"id": 4200000000, "is_bot": True, "first_name": "Bench", "username": "bench_bot"}
FIXED_RESULTS: dict[bytes, object] = {
    b"getme": BOT_USER,
    b"getmycommands": [],
    b"getmydescription": {"description": ""},
    b"getmyshortdescription": {"short_description": ""},
    b"getchatmenubutton": {"type": "commands"},
}

Json = dict[str, Any]


class StubApi:
    """Serves updates to one bot, and records and times its replies."""

    def __init__(self) -> None:
        self.url = ""
        self.sent: list[tuple[float, int, bytes]] = []
        """(`time.perf_counter`, chat, request body) of each accepted sendMessage."""
        self.edited: list[tuple[int, int]] = []
        """(chat, message id) of each edit."""
        self._last_presses: dict[int, tuple[str, int]] = {}
        self._ids = itertools.count(10**9)  # above those that the demo cluster has handled
        self._updates: list[Json] = []
        self._poll: tuple[HttpConnection, asyncio.TimerHandle] | None = None
        self._screens: dict[int, tuple[int, bytes]] = {}
        """Chat -> (message id, request body) of its newest message."""
        self._edits: dict[int, asyncio.Future[float]] = {}
        self._answers: dict[int, asyncio.Future[float]] = {}
        self._called = asyncio.Event()

    def create_connection(self) -> HttpConnection:
        return HttpConnection(self)

    async def wait_until(self, condition: Callable[[], object]) -> None:
        """Return when the condition, which is checked after the bot's calls, is true."""
        while not condition():
            self._called.clear()
            await self._called.wait()

    async def wait_for_poll(self) -> None:
        """Wait until the bot is blocked in a long poll."""
        await self.wait_until(lambda: self._poll)

    def say(self, account: int, text: str) -> None:
        """Deliver a text or a command without arguments."""
        message = _message(account, next(self._ids), text) | {"from": _person(account)}
        if text.startswith("/"):
            message["entities"] = [{"offset": 0, "length": len(text), "type": "bot_command"}]
        self._push({"update_id": next(self._ids), "message": message})

    async def press(self, account: int, data: str, message_id: int = 1) -> float:
        """Press a button; return the milliseconds until it is answered and its message edited.

        Concurrent presses must come from different accounts. The same button is pressed on another
        message each time, since a repeat gets no edit.
        """
        last_data, last_id = self._last_presses.get(account, ("", 0))
        if data == last_data and message_id == last_id:
            message_id += 1
        self._last_presses[account] = data, message_id
        loop, started_at = asyncio.get_running_loop(), time.perf_counter()
        edit = self._edits[account] = loop.create_future()
        answer = self._answers[self._push_press(account, data, message_id)] = loop.create_future()
        return 1000 * (max(await edit, await answer) - started_at)

    async def time_answer(self, account: int, data: str, message_id: int, chat: int) -> float:
        """Press a button in a group or private chat; return the milliseconds to the answer."""
        started_at, answer = time.perf_counter(), asyncio.get_running_loop().create_future()
        self._answers[self._push_press(account, data, message_id, chat)] = answer
        return 1000 * (await answer - started_at)

    async def press_label(self, account: int, label: str) -> None:
        """Wait until the chat's last screen has a button that contains `label`, and press it.

        Raises LookupError if none appears.
        """
        try:
            async with asyncio.timeout(SCREEN_TIMEOUT_SECONDS):
                await self.wait_until(lambda: self._find_button(account, label))
        except TimeoutError:
            raise LookupError(f"no {label!r} among {list(self._buttons(account))}") from None
        data = self._find_button(account, label)
        message_id, _ = self._screens.pop(account)
        self._push_press(account, data, message_id)

    def _find_button(self, account: int, label: str) -> str:
        return next((data for text, data in self._buttons(account).items() if label in text), "")

    def _buttons(self, account: int) -> dict[str, str]:
        """Return the callback data by label."""
        _, body = self._screens.get(account, (0, b""))
        params = json.loads(body) if body.startswith(b"{") else dict(parse_qsl(body.decode()))
        markup = params.get("reply_markup", {})
        rows = (json.loads(markup) if isinstance(markup, str) else markup).get(
            "inline_keyboard", []
        )
        return {button["text"]: button.get("callback_data", "") for row in rows for button in row}

    def _push_press(self, account: int, data: str, message_id: int, chat: int = 0) -> int:
        """Deliver a button press and return the id of its callback query."""
        update_id = next(self._ids)
        message = _message(chat or account, message_id, "Голосование № 1\n\nУтвердить название?")
        # The pressed button has no place on it, so the next press is never a second tap there.
        message["reply_markup"] = {"inline_keyboard": [[{"text": "За", "callback_data": "other"}]]}
        query = {
            "id": str(update_id),
            "from": _person(account),
            "chat_instance": str(account),
            "data": data,
            "message": message,
        }
        self._push({"update_id": update_id, "callback_query": query})
        return update_id

    def _push(self, update: Json) -> None:
        self._updates.append(update)
        asyncio.get_running_loop().call_soon(self._deliver)  # simultaneous updates go together

    def _deliver(self) -> None:
        if self._updates:
            self._finish_poll()

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        """Respond to a call, whose method is in lower case. A long poll waits for updates."""
        match method:
            case b"getupdates":
                self._start_poll(connection, body)
            case b"sendmessage":
                chat = extract_number(CHAT_ID, body)
                self._show(connection, chat, next(self._ids), body)
                self.sent.append((time.perf_counter(), chat, body))
            case b"editmessagetext" | b"editmessagereplymarkup":
                chat = extract_number(CHAT_ID, body)
                self._show(connection, chat, extract_number(MESSAGE_ID, body), body)
                self.edited.append((chat, extract_number(MESSAGE_ID, body)))
                if method == b"editmessagetext":
                    _record_time(self._edits, chat)
            case b"answercallbackquery":
                connection.send_result(True)
                _record_time(self._answers, extract_number(CALLBACK_QUERY_ID, body))
            case _:
                connection.send_result(FIXED_RESULTS.get(method, True))
        self._called.set()

    def _show(self, connection: HttpConnection, chat: int, message_id: int, body: bytes) -> None:
        if message_id >= self._screens.get(chat, (0, b""))[0]:
            self._screens[chat] = message_id, body
        connection.send_result(_message(chat, message_id, "Accepted"))

    def _start_poll(self, connection: HttpConnection, body: bytes) -> None:
        self._finish_poll()
        offset, seconds = extract_number(OFFSET, body), extract_number(POLL_TIMEOUT, body)
        self._updates = [update for update in self._updates if update["update_id"] >= offset]
        self._poll = connection, asyncio.get_running_loop().call_later(seconds, self._finish_poll)
        if self._updates or not seconds:
            self._finish_poll()

    def _finish_poll(self) -> None:
        if self._poll:
            (connection, timer), self._poll = self._poll, None
            timer.cancel()
            connection.send_result(self._updates[:MAX_UPDATES_PER_POLL])


class RateLimitedApi(StubApi):
    """Limits sendMessage as Telegram does: to `rate` a second, `burst` at once, and per chat.

    A 429 pauses the chat for a second, and a call during the pause restarts it.
    """

    def __init__(self, rate: float, *, burst: float) -> None:
        super().__init__()
        self._global_bucket = TokenBucket(rate, burst)
        self._chat_buckets = defaultdict(lambda: TokenBucket(*CHAT_LIMIT))
        self._paused_until: dict[int, float] = {}

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        if method != b"sendmessage" or self._admit(extract_number(CHAT_ID, body)):
            super().handle_call(connection, method, body)
        else:
            connection.send_retry_after(1)

    def _admit(self, chat: int) -> bool:
        now = time.perf_counter()
        is_paused = now < self._paused_until.get(chat, 0)
        if not is_paused and self._chat_buckets[chat].take() and self._global_bucket.take():
            return True
        self._paused_until[chat] = now + 1
        return False


class TokenBucket:
    """Refills at `rate` tokens per second, up to `burst`."""

    def __init__(self, rate: float, burst: float) -> None:
        self._rate = rate
        self._capacity = self._tokens = burst
        self._filled_at = time.perf_counter()

    def take(self) -> bool:
        """Take a token if there is one."""
        now = time.perf_counter()
        filled = self._tokens + (now - self._filled_at) * self._rate
        self._tokens, self._filled_at = min(filled, self._capacity), now
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True


class HttpConnection(asyncio.Protocol):
    """A minimal HTTP/1.1 server connection without pipelining."""

    def __init__(self, stub: StubApi) -> None:
        self._stub = stub
        self._buffer = b""

    def connection_made(self, transport: Any) -> None:
        self._transport = transport

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        head, end, body = self._buffer.partition(HEAD_END)
        if end and len(body) >= extract_number(CONTENT_LENGTH, head):
            self._buffer = b""
            self._stub.handle_call(self, METHOD.match(head)[1].lower(), body)

    def send_result(self, result: object) -> None:
        self._write("200 OK", {"ok": True, "result": result})

    def send_retry_after(self, seconds: int) -> None:
        error = {"ok": False, "error_code": 429, "parameters": {"retry_after": seconds}}
        error["description"] = f"Too Many Requests: retry after {seconds}"
        self._write("429 Too Many Requests", error)

    def _write(self, status: str, content: Json) -> None:
        body = json.dumps(content).encode()
        head = f"HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {len(body)}"
        if not self._transport.is_closing():
            self._transport.write(head.encode() + HEAD_END + body)


@asynccontextmanager
async def serve_stub_api(stub: StubApi) -> AsyncIterator[StubApi]:
    """Serve the stub on loopback, and set its `url`."""
    loop = asyncio.get_running_loop()
    server = await loop.create_server(stub.create_connection, "127.0.0.1", 0, backlog=1024)
    stub.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    try:
        yield stub
    finally:
        server.close()


def extract_number(pattern: re.Pattern[bytes], text: bytes) -> int:
    """Return the first group of the first match, or 0 if there is none."""
    match = pattern.search(text)
    return int(match[1]) if match else 0


def _record_time(waiting: dict[int, asyncio.Future[float]], key: int) -> None:
    future = waiting.pop(key, None)
    if future and not future.cancelled():
        future.set_result(time.perf_counter())


def _person(account: int) -> Json:
    return {"id": account, "is_bot": False, "first_name": "Анна", "language_code": "ru"}


def _message(chat: int, message_id: int, text: str) -> Json:
    private, group = {"first_name": "Анна", "type": "private"}, {"title": "Чат", "type": "group"}
    return {
        "message_id": message_id,
        "from": BOT_USER,
        "chat": {"id": chat} | (private if chat > 0 else group),
        "date": int(time.time()),
        "text": text,
    }
