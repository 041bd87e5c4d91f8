"""A request class of python-telegram-bot that reaches the stand-in without sockets."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import IO
from urllib.parse import unquote, urlsplit

import aiohttp
from telegram.error import NetworkError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.sandbox.telegram.fake import Telegram, refusal_answer
from bot.sandbox.telegram.models import Answer, RefusedError, Upload
from bot.sandbox.telegram.polling import Polling


class WithoutSockets(BaseRequest):
    """For `Bot(request=…, get_updates_request=…)`; network faults raise the same errors.

    `sleep` passes the time of slow answers.
    """

    def __init__(
        self,
        telegram: Telegram,
        *,
        read_timeout: float = 5.0,
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._telegram = telegram
        self._polling = Polling(telegram)
        self._read_timeout = read_timeout
        self._sleep = sleep

    @property
    def read_timeout(self) -> float:
        return self._read_timeout

    async def initialize(self) -> None:
        """There is nothing to open."""

    async def shutdown(self) -> None:
        """End a waiting poll."""
        self._polling.release()

    async def do_request(
        self,
        url: str,
        method: str,  # noqa: ARG002 - GET and POST are the same to the Bot API
        request_data: RequestData | None = None,
        read_timeout: object = BaseRequest.DEFAULT_NONE,
        write_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - nothing to write to
        connect_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - nor to connect
        pool_timeout: object = BaseRequest.DEFAULT_NONE,  # noqa: ARG002 - no pool
    ) -> tuple[int, bytes]:
        place, token, name = _parts(url)
        await asyncio.sleep(0)
        try:
            if place == "file":
                return 200, self._telegram.get_file(token, name).content
            self._telegram.check_token(token)
        except RefusedError as refused:
            return _written(refusal_answer(refused))
        values = request_data.json_parameters if request_data else {}
        answer = await self._polling.answer(name, values, _files(request_data))
        await self._carry(answer, self._seconds(read_timeout))
        return _written(answer)

    async def _carry(self, answer: Answer, patience: float) -> None:
        """Wait for a slow answer, and raise the network faults that were ordered."""
        if answer.delay:
            await self._sleep(min(answer.delay, patience))
        if answer.delay > patience:
            raise TimedOut from aiohttp.SocketTimeoutError
        if answer.unreachable:
            raise _broken(aiohttp.ConnectionTimeoutError("All connection attempts failed"))
        if answer.lost:
            raise _broken(aiohttp.ServerDisconnectedError("Server disconnected"))

    def _seconds(self, given: object) -> float:
        if isinstance(given, int | float):
            return given
        return float("inf") if given is None else self._read_timeout


def _broken(cause: aiohttp.ClientError) -> NetworkError:
    error = NetworkError(f"{type(cause).__name__}: {cause}")
    error.__cause__ = cause
    return error


def _parts(url: str) -> tuple[str, str, str]:
    """Split …/bot<token>/<method> and …/file/bot<token>/<path>, escaped or not."""
    before, _, after = unquote(urlsplit(url).path).partition("/bot")
    token, _, name = after.partition("/")
    return before.rpartition("/")[2], token, name


def _files(request_data: RequestData | None) -> dict[str, Upload]:
    parts = request_data.multipart_data if request_data else {}
    return {name: _upload(*part) for name, part in parts.items()}


def _upload(name: str, content: bytes | IO[bytes], mime: str) -> Upload:
    return Upload(name, content if isinstance(content, bytes) else content.read(), mime)


def _written(answer: Answer) -> tuple[int, bytes]:
    return answer.status, json.dumps(answer.body, ensure_ascii=False).encode()
