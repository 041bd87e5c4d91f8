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

from storage.database import DatabaseUnavailableError

SECRET_HEADER = "X-Telegram-Bot-Api-Secret-Token"  # noqa: S105 - a header name, not a secret
MAX_BODY_BYTES = 1024 * 1024

RawUpdate = dict[str, Any]


class WebhookRequestError(Exception):
    """An invalid request, with the HTTP status to respond with."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def webhook_route(
    path: str, *, secret: str, accept: Callable[[RawUpdate], Awaitable[None]]
) -> Route:
    """Return a POST route that checks `secret` and passes each update to `accept`.

    `accept` must return only after the commit. If it raises DatabaseUnavailableError, the response
    is 503 and Telegram retries. Invalid requests get a 4xx status.
    """

    async def receive(request: Request) -> Response:
        try:
            update = await _read_update(request, secret=secret)
        except WebhookRequestError as error:
            return PlainTextResponse(f"{error}\n", error.status)
        try:
            await accept(update)
        except DatabaseUnavailableError:
            return PlainTextResponse("busy\n", 503, headers={"Retry-After": "2"})
        return PlainTextResponse("kept\n")

    return Route(path, receive, methods=["POST"], max_body_size=MAX_BODY_BYTES)


async def _read_update(request: Request, *, secret: str) -> RawUpdate:
    """Check the secret first, so that an unauthenticated body is never read."""
    _check_headers(request.headers, secret=secret)
    try:
        update = json.loads(await request.body())
    except ClientDisconnect:
        raise WebhookRequestError(400, "incomplete") from None
    except (ValueError, RecursionError):
        raise WebhookRequestError(400, "not JSON") from None
    if not isinstance(update, dict) or type(update.get("update_id")) is not int:
        raise WebhookRequestError(400, "not an update")
    return update


def _check_headers(headers: Headers, *, secret: str) -> None:
    provided = headers.getlist(SECRET_HEADER)
    if len(provided) != 1 or not hmac.compare_digest(provided[0].encode(), secret.encode()):
        raise WebhookRequestError(403, "forbidden")
    if headers.get("Content-Type", "").partition(";")[0].strip().lower() != "application/json":
        raise WebhookRequestError(415, "application/json only")
