"""Serves the fake Bot API over HTTP."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from urllib.parse import unquote

from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from bot.sandbox.telegram.fake import FakeTelegram, error_response
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Upload, bad_request
from bot.sandbox.telegram.polling import LongPolling
from bot.sandbox.telegram.webhook import WebhookSender

MAX_BODY_BYTES = 55 * 1024 * 1024


class BotApi:
    """HTTP endpoints of the fake. Add `routes` to an app and run it inside `open()`."""

    def __init__(self, telegram: FakeTelegram) -> None:
        self.telegram = telegram
        self.polling = LongPolling(telegram)
        self.routes = [
            Route("/bot{token}/{method}", self.handle_call, methods=["GET", "POST"]),
            Route("/file/bot{token}/{path:path}", self.download_file, methods=["GET"]),
        ]

    @asynccontextmanager
    async def open(self, _: object = None) -> AsyncIterator[None]:
        """Deliver webhook updates while the context is open; usable as an ASGI lifespan."""
        async with asyncio.TaskGroup() as tasks:
            webhook_task = tasks.create_task(WebhookSender(self.telegram).run())
            yield
            self.close()
            webhook_task.cancel()

    def close(self) -> None:
        """End waiting long polls. Call it before stopping the server, which waits for them."""
        self.polling.release()

    async def handle_call(self, request: Request) -> Response:
        """Check the token and execute the Bot API method named in the URL."""
        method = request.path_params["method"]
        try:
            self.telegram.check_token(request.path_params["token"])
            values, files = await _parse_request(request)
        except BotApiError as error:
            return _http_response(error_response(error))
        is_disconnected = request.is_disconnected
        result = await self.polling.call(method, values, files, is_disconnected=is_disconnected)
        await asyncio.sleep(result.delay)
        return _http_response(result)

    async def download_file(self, request: Request) -> Response:
        """Serve the file at a `file_path` given by getFile."""
        try:
            stored = self.telegram.get_file(**request.path_params)
        except BotApiError as error:
            return _http_response(error_response(error))
        return Response(stored.content, media_type="application/octet-stream")


def create_bot_api_app(telegram: FakeTelegram) -> Starlette:
    """Return an ASGI app that serves only the fake Bot API."""
    api = BotApi(telegram)
    return Starlette(routes=api.routes, lifespan=api.open)


class TruncatedResponse(Response):
    """Simulates a connection that breaks in the middle of a response."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:  # noqa: ARG002
        """Send only the headers; the server then closes the connection."""
        headers = [(b"content-type", b"application/json"), (b"content-length", b"1000")]
        await send({"type": "http.response.start", "status": 200, "headers": headers})


async def _parse_request(request: Request) -> tuple[dict[str, object], dict[str, Upload]]:
    """Return (parameters, uploads) from the query string and a JSON or form body."""
    if int(request.headers.get("content-length") or 0) > MAX_BODY_BYTES:
        raise BotApiError(413, "Request Entity Too Large")
    values: dict[str, object] = dict(request.query_params)
    content_type = request.headers.get("content-type", "").partition(";")[0].strip().lower()
    if content_type == "application/json":
        return values | await _parse_json_body(request), {}
    if content_type in {"application/x-www-form-urlencoded", "multipart/form-data"}:
        form_values, files = await _parse_form_body(request)
        return values | form_values, files
    return values, {}


def _http_response(result: ApiResponse) -> Response:
    if result.lost:
        return TruncatedResponse()
    return JSONResponse(result.body, status_code=result.status)


async def _parse_json_body(request: Request) -> dict[str, object]:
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


async def _parse_form_body(request: Request) -> tuple[dict[str, object], dict[str, Upload]]:
    values: dict[str, object] = {}
    files: dict[str, Upload] = {}
    try:
        async with request.form(max_fields=1000, max_files=20) as form:
            for name, part in form.multi_items():
                if isinstance(part, UploadFile):
                    mime = part.content_type or "application/octet-stream"
                    files[name] = Upload(
                        _decode_name(part.filename or "file"), await part.read(), mime
                    )
                else:
                    values[name] = part
    except HTTPException:
        raise bad_request("Failed to parse multipart/form-data") from None
    return values, files


def _decode_name(name: str) -> str:
    """Percent-decode the name of an upload; one that is then not UTF-8 becomes "file"."""
    try:
        return unquote(name, errors="strict")
    except UnicodeDecodeError:
        return "file"
