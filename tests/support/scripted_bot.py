"""A sandbox with a minimal scripted bot, for testing the chat page without the product."""

from __future__ import annotations

import asyncio
import json
import socket
import struct
import zlib
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

import uvicorn

from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import DemoInfo
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.server import create_sandbox_app
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Upload
from tests.support.http_server import NoSignalsServer
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

if TYPE_CHECKING:
    from collections.abc import AsyncIterator

    from bot.sandbox.demo.hints import Hint

SANDBOX_URL = "http://127.0.0.1:8080"
ANNA, IVAN, MARIA = 1001, 1002, 1003
NOW = datetime(2026, 7, 5, 3, 0, tzinfo=UTC)
MENU_BUTTONS = [
    [("Голосовать", "vote"), ("Помощь", "help")],
    [("Файлы", "files"), ("Молчать", "silent")],
]


def make_png(width: int = 60, height: int = 40) -> bytes:
    """Return a solid green PNG of this size in pixels."""
    rows = b"".join(b"\0" + bytes((20, 120, 90)) * width for _ in range(height))
    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    parts = [(b"IHDR", header), (b"IDAT", zlib.compress(rows)), (b"IEND", b"")]
    return b"\x89PNG\r\n\x1a\n" + b"".join(_png_chunk(kind, part) for kind, part in parts)


def _png_chunk(kind: bytes, part: bytes) -> bytes:
    return struct.pack(">I", len(part)) + kind + part + struct.pack(">I", zlib.crc32(kind + part))


def inline_keyboard(rows: list[list[tuple[str, str]]]) -> dict[str, Any]:
    """Build reply markup from rows of (label, callback data or URL)."""
    return {
        "inline_keyboard": [
            [
                {"text": label, "url" if "://" in target else "callback_data": target}
                for label, target in row
            ]
            for row in rows
        ]
    }


class ScriptedBot:
    """Replies to private messages and callbacks. Needs a running event loop."""

    def __init__(self, telegram: FakeTelegram) -> None:
        self.telegram = telegram
        self.offset = 0
        telegram.update_listeners.append(self._on_update)

    def call(self, method: str, *, files: dict[str, Upload] | None = None, **params: object) -> Any:
        """Call the Bot API and return the result. Any error but 429 fails the test."""
        encoded = {k: v if isinstance(v, str) else json.dumps(v) for k, v in params.items()}
        response = self.telegram.call(method, encoded, files)
        assert response.status in {200, 429}, response.body
        return response.body.get("result")

    def _on_update(self) -> None:
        asyncio.get_running_loop().call_soon(self._handle_updates)

    def _handle_updates(self) -> None:
        for update in self.call("getUpdates", offset=self.offset):
            self.offset = update["update_id"] + 1
            if "callback_query" in update:
                self._handle_callback(update["callback_query"])
            elif update.get("message", {}).get("chat", {}).get("type") == "private":
                self._handle_message(update["message"])

    def _handle_message(self, message: dict[str, Any]) -> None:
        chat, text = message["chat"]["id"], message.get("text", "")
        if text.startswith("/start"):
            reply = f"<b>Здравствуйте!</b> Пароль: {text.removeprefix('/start').strip() or 'нет'}"
            self.call(
                "sendMessage",
                chat_id=chat,
                text=reply,
                parse_mode="HTML",
                reply_markup=inline_keyboard(MENU_BUTTONS),
            )
            return
        for kind in ("contact", "document", "photo", "sticker"):
            text = f"получено: {kind}" if kind in message else text
        self.call("sendMessage", chat_id=chat, text=f"Эхо: {text}")

    def _handle_callback(self, query: dict[str, Any]) -> None:
        chat, query_id, data = query["from"]["id"], query["id"], query["data"]
        if data == "silent":
            return
        if data == "private":
            url = f"https://t.me/{self.telegram.bot_username}?start=card"
            self.call("answerCallbackQuery", callback_query_id=query_id, url=url)
            return
        if data == "help":
            reply = "Обратитесь к организатору."
            self.call(
                "answerCallbackQuery", callback_query_id=query_id, text=reply, show_alert=True
            )
            return
        self.call("answerCallbackQuery", callback_query_id=query_id, text="Принято")
        getattr(self, f"_do_{data}")(chat, query["message"]["message_id"])

    def _do_vote(self, chat: int, message: int) -> None:
        buttons = inline_keyboard([[("За", "yes"), ("Против", "no")]])
        reply = "<i>Открыт опрос</i> «Устав»"
        self.call(
            "editMessageText",
            chat_id=chat,
            message_id=message,
            text=reply,
            parse_mode="HTML",
            reply_markup=buttons,
        )

    def _do_yes(self, chat: int, message: int) -> None:
        self.call("editMessageText", chat_id=chat, message_id=message, text="Ваш голос «за» принят")

    def _do_files(self, chat: int, _message: int) -> None:
        photo = {"photo": Upload("map.png", make_png(), "image/png")}
        self.call("sendPhoto", chat_id=chat, caption="Карта", files=photo)
        document = {"document": Upload("Повестка.txt", "пункт 1".encode(), "text/plain")}
        self.call("sendDocument", chat_id=chat, files=document)


@dataclass
class SandboxHarness:
    """A fake Telegram with three users, its clock and the sandbox web application."""

    clock: SandboxClock = field(default_factory=lambda: SandboxClock(real=lambda: NOW))
    reset_count: int = 0
    bot: ScriptedBot | None = None
    guide: dict[str, Hint] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.telegram = FakeTelegram(now=self.clock.now, token="7000000001:AAsandboxsandbox")
        self.streams = EventStreams(self.telegram, heartbeat_seconds=0.05)
        self.add_users()

    def add_users(self) -> None:
        for person_id, name in ((ANNA, "Анна"), (IVAN, "Иван"), (MARIA, "Мария")):
            self.telegram.add_person(name, last_name="Ким", person_id=person_id)

    async def reset(self, _language: str | None = None) -> None:
        """Delete all chats and recreate the three users."""
        self.reset_count += 1
        self.telegram.data = type(self.telegram.data)()
        self.add_users()

    def app(self) -> Any:
        """Build the sandbox's ASGI application."""
        notes = {ANNA: "Организатор", IVAN: "Новичок"}
        return create_sandbox_app(
            self.telegram,
            self.clock,
            restart=self.reset,
            api=BotApi(self.telegram),
            streams=self.streams,
            demo=DemoInfo(notes, self.guide),
            zone="Asia/Novosibirsk",
        )


@asynccontextmanager
async def serve_sandbox(sandbox: SandboxHarness, *, port: int = 0) -> AsyncIterator[str]:
    """Serve the sandbox on loopback and yield its base URL. Port 0 picks a free port."""
    with socket.create_server(("127.0.0.1", port)) as listener:
        config = uvicorn.Config(sandbox.app(), log_config=None, ws="none", lifespan="on")
        server = NoSignalsServer(config)
        server_task = asyncio.create_task(server.serve(sockets=[listener]))
        yield f"http://127.0.0.1:{listener.getsockname()[1]}"
        sandbox.streams.close()
        server.should_exit = True
        await asyncio.wait_for(server_task, HANG_TIMEOUT_SECONDS)
