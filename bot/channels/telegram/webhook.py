"""HTTP endpoint that receives Telegram updates."""

from __future__ import annotations

import hmac
import json
from collections.abc import Awaitable, Callable
from typing import Any

from starlette.datastructures import Headers
from starlette.requests import ClientDisconnect, Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from bot.channels.telegram.decode import is_update, load_first_update
from storage.database import DatabaseUnavailableError

SECRET_HEADER = "X-Telegram-Bot-Api-Secret-Token"  # noqa: S105 - a header name, not a secret
MAX_BODY_BYTES = 1024 * 1024

RawUpdate = dict[str, Any]


def webhook_route(
    path: str, *, secret: str, accept: Callable[[RawUpdate], Awaitable[None]]
) -> Route:
    """Return a POST route that checks `secret` and passes each update to `accept`.

    `accept` must return only after the commit. If it raises DatabaseUnavailableError, the response
    is 503 and Telegram retries. Invalid requests get a 4xx status. An unreadable update gets 200,
    or Telegram would repeat it and hold back the ones after it.
    """

    async def receive(request: Request) -> Response:
        if rejection := _header_error(request.headers, secret):
            return rejection  # an unauthenticated body is never read
        try:
            update = json.loads(await request.body())
        except ClientDisconnect:
            return PlainTextResponse("incomplete\n", 400)
        except (ValueError, RecursionError):
            update = load_first_update(await request.body())
        if not is_update(update):
            return PlainTextResponse("not an update\n", 400)
        try:
            await accept(update)
        except DatabaseUnavailableError:
            return PlainTextResponse("busy\n", 503, headers={"Retry-After": "2"})
        return PlainTextResponse("ok\n")

    return Route(path, receive, methods=["POST"], max_body_size=MAX_BODY_BYTES)


def _header_error(headers: Headers, secret: str) -> Response | None:
    """Return an error response unless the secret and the content type are right."""
    provided = headers.getlist(SECRET_HEADER)
    if len(provided) != 1 or not hmac.compare_digest(provided[0].encode(), secret.encode()):
        return PlainTextResponse("forbidden\n", 403)
    if headers.get("Content-Type", "").partition(";")[0].strip().lower() != "application/json":
        return PlainTextResponse("application/json only\n", 415)
    return None
