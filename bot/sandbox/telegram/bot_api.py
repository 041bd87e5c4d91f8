"""The Bot API over HTTP: methods, files, long polling, and pushing to a webhook."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from bot.sandbox.telegram.fake import Telegram, refusal_answer
from bot.sandbox.telegram.models import Answer, RefusedError, Upload, bad_request
from bot.sandbox.telegram.polling import Polling
from bot.sandbox.telegram.webhook import Pusher

LARGEST_BODY = 55 * 1024 * 1024


class BotApi:
    """The bot's door to a stand-in; put `routes` into an application and run it inside `open()`."""

    def __init__(self, telegram: Telegram) -> None:
        self.telegram = telegram
        self.polling = Polling(telegram)
        self.routes = [
            Route("/bot{token}/{method}", self.call, methods=["GET", "POST"]),
            Route("/file/bot{token}/{path:path}", self.file, methods=["GET"]),
        ]

    @asynccontextmanager
    async def open(self, _: object = None) -> AsyncIterator[None]:
        """Push updates to the webhook while inside; an application may take it as its lifespan."""
        async with asyncio.TaskGroup() as tasks:
            pushing = tasks.create_task(Pusher(self.telegram).run())
            yield
            self.close()
            pushing.cancel()

    def close(self) -> None:
        """Let waiting polls go; call it before the server is told to stop, or it waits for them."""
        self.polling.release()

    async def call(self, request: Request) -> Response:
        method = request.path_params["method"]
        try:
            self.telegram.check_token(request.path_params["token"])
            values, files = await read_call(request)
        except RefusedError as refused:
            return response(refusal_answer(refused))
        is_gone = request.is_disconnected
        answer = await self.polling.answer(method, values, files, is_gone=is_gone)
        await asyncio.sleep(answer.delay)
        return response(answer)

    async def file(self, request: Request) -> Response:
        """Give the bytes of a file that getFile has named."""
        try:
            stored = self.telegram.get_file(**request.path_params)
        except RefusedError as refused:
            return response(refusal_answer(refused))
        return Response(stored.content, media_type="application/octet-stream")


def bot_api(telegram: Telegram) -> Starlette:
    """Return an application that is nothing but the Bot API."""
    api = BotApi(telegram)
    return Starlette(routes=api.routes, lifespan=api.open)


class BrokenOff(Response):
    """A connection that breaks in the middle of an answer: the header promises more than comes."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:  # noqa: ARG002
        """Send the header and stop; the server then closes the connection."""
        headers = [(b"content-type", b"application/json"), (b"content-length", b"1000")]
        await send({"type": "http.response.start", "status": 200, "headers": headers})


async def read_call(request: Request) -> tuple[dict[str, object], dict[str, Upload]]:
    """Return the values and the files of a call, from the query and from any kind of body."""
    if int(request.headers.get("content-length") or 0) > LARGEST_BODY:
        raise RefusedError(413, "Request Entity Too Large")
    values: dict[str, object] = dict(request.query_params)
    kind = request.headers.get("content-type", "").partition(";")[0].strip().lower()
    if kind == "application/json":
        return values | await _json_values(request), {}
    if kind in {"application/x-www-form-urlencoded", "multipart/form-data"}:
        given, files = await _form_values(request)
        return values | given, files
    return values, {}


def response(answer: Answer) -> Response:
    if answer.lost:
        return BrokenOff()
    return JSONResponse(answer.body, status_code=answer.status)


async def _json_values(request: Request) -> dict[str, object]:
    body = await request.body()
    if not body:
        return {}
    try:
        values = json.loads(body)
    except ValueError:
        raise bad_request("Can't parse JSON object") from None
    if not isinstance(values, dict):
        raise bad_request("Object expected")
    return values


async def _form_values(request: Request) -> tuple[dict[str, object], dict[str, Upload]]:
    values: dict[str, object] = {}
    files: dict[str, Upload] = {}
    try:
        async with request.form(max_fields=1000, max_files=20) as form:
            for name, part in form.multi_items():
                if isinstance(part, UploadFile):
                    mime = part.content_type or "application/octet-stream"
                    files[name] = Upload(part.filename or "file", await part.read(), mime)
                else:
                    values[name] = part
    except HTTPException:
        raise bad_request("Failed to parse multipart/form-data") from None
    return values, files
