"""A python-telegram-bot transport that calls the fake Telegram without sockets."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import IO
from urllib.parse import unquote, urlsplit

import aiohttp
from telegram.error import NetworkError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.sandbox.telegram.fake import FakeTelegram, error_response
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Upload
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

    async def initialize(self) -> None:
        """Do nothing: there is no connection to open."""

    async def shutdown(self) -> None:
        """End a waiting poll."""
        self._polling.release()

    async def do_request(
        self,
        url: str,
        method: str,  # noqa: ARG002 - GET and POST are the same to the Bot API
        request_data: RequestData | None = None,
        read_timeout: object = BaseRequest.DEFAULT_NONE,
        write_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - no socket
        connect_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - no socket
        pool_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - no pool
    ) -> tuple[int, bytes]:
        """Serve a Bot API call or file download from the fake; return (status, body)."""
        prefix, token, name = _split_url(url)
        await asyncio.sleep(0)
        try:
            if prefix == "file":
                return 200, self._telegram.get_file(token, name).content
            self._telegram.check_token(token)
        except BotApiError as error:
            return _encode_response(error_response(error))
        values = request_data.json_parameters if request_data else {}
        response = await self._polling.call(name, values, _read_uploads(request_data))
        await self._simulate_network(response, self._timeout_seconds(read_timeout))
        return _encode_response(response)

    async def _simulate_network(self, response: ApiResponse, timeout_seconds: float) -> None:
        if response.delay:
            await self._sleep(min(response.delay, timeout_seconds))
        if response.delay > timeout_seconds:
            raise TimedOut from aiohttp.SocketTimeoutError
        if response.unreachable:
            raise _network_error(aiohttp.ConnectionTimeoutError("All connection attempts failed"))
        if response.lost:
            raise _network_error(aiohttp.ServerDisconnectedError("Server disconnected"))

    def _timeout_seconds(self, timeout: object) -> float:
        if isinstance(timeout, int | float):
            return timeout
        return float("inf") if timeout is None else self._read_timeout


def _network_error(cause: aiohttp.ClientError) -> NetworkError:
    error = NetworkError(f"{type(cause).__name__}: {cause}")
    error.__cause__ = cause
    return error


def _split_url(url: str) -> tuple[str, str, str]:
    """Return (prefix, token, method or file path); the prefix is "file" for downloads."""
    before, _, after = unquote(urlsplit(url).path).partition("/bot")
    token, _, name = after.partition("/")
    return before.rpartition("/")[2], token, name


def _read_uploads(request_data: RequestData | None) -> dict[str, Upload]:
    parts = request_data.multipart_data if request_data else {}
    return {name: _read_upload(*part) for name, part in parts.items()}


def _read_upload(name: str, content: bytes | IO[bytes], mime: str) -> Upload:
    return Upload(name, content if isinstance(content, bytes) else content.read(), mime)


def _encode_response(response: ApiResponse) -> tuple[int, bytes]:
    return response.status, json.dumps(response.body, ensure_ascii=False).encode()
