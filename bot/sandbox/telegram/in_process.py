"""A python-telegram-bot transport that calls the fake Telegram without sockets."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from urllib.parse import unquote, urlsplit

from telegram.error import NetworkError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.channels.telegram.failures import NotSentError
from bot.channels.telegram.request import BotApiRequest, UpdatesRequest, check_refusal
from bot.sandbox.telegram.fake import FakeTelegram, error_response
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Json, Upload
from bot.sandbox.telegram.polling import LongPolling


class InProcessRequest(BaseRequest):
    """Pass as `Bot(request=..., get_updates_request=...)`.

    Injected network faults raise the same errors as real ones. `sleep` waits out slow responses.
    """

    def __init__(
        self,
        telegram: FakeTelegram,
        *,
        read_timeout: float = 5.0,
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._telegram = telegram
        self._polling = LongPolling(telegram)
        self._read_timeout = read_timeout
        self._sleep = sleep

    @property
    def read_timeout(self) -> float:
        return self._read_timeout

    @staticmethod
    def parse_json_payload(payload: bytes) -> Json:
        """Parse a response. As over HTTP, whatever the library cannot read is reduced."""
        if payload.startswith(b'{"ok": true, "result": [{"update_id"'):
            return UpdatesRequest.parse_json_payload(payload)
        return BotApiRequest.parse_json_payload(payload)

    async def initialize(self) -> None:
        """Do nothing: there is no connection to open."""

    async def shutdown(self) -> None:
        """End a waiting poll."""
        self._polling.release()

    async def do_request(
        self,
        url: str,
        method: str,
        request_data: RequestData | None = None,
        read_timeout: object = BaseRequest.DEFAULT_NONE,
        *_: object,
        **__: object,
    ) -> tuple[int, bytes]:
        """Serve a Bot API call or file download from the fake; return (status, body)."""
        prefix, _slash, rest = unquote(urlsplit(url).path).partition("/bot")
        token, _slash, name = rest.partition("/")
        await asyncio.sleep(self._telegram.line.round_trip_seconds / 2)
        try:
            if prefix.endswith("/file"):
                return 200, self._telegram.get_file(token, name).content
            self._telegram.check_token(token)
        except BotApiError as error:
            status, body = _encode_response(error_response(error))
            check_refusal(method, status, body)
            return status, body
        if request_data is None:
            request_data = RequestData()
        values = request_data.json_parameters
        response = await self._polling.call(name, values, _read_uploads(request_data))
        if self._telegram.line.round_trip_seconds:
            await asyncio.sleep(self._telegram.line.round_trip_seconds / 2)
        timeout = read_timeout if isinstance(read_timeout, int | float) else self._read_timeout
        if response.delay:
            await self._sleep(min(response.delay, timeout))
        if response.delay > timeout:
            raise TimedOut
        if response.unreachable:
            raise NotSentError("All connection attempts failed")
        if response.lost:
            raise NetworkError("Server disconnected")
        return _encode_response(response)


def _read_uploads(request_data: RequestData) -> dict[str, Upload]:
    uploads = {}
    for field, (file_name, source, mime) in request_data.multipart_data.items():
        content = source if isinstance(source, bytes) else source.read()
        uploads[field] = Upload(file_name, content, mime)
    return uploads


def _encode_response(response: ApiResponse) -> tuple[int, bytes]:
    return response.status, json.dumps(response.body, ensure_ascii=False).encode()
