"""The library's `BaseRequest`, over our own connections.

By itself the library takes any HTTP status for Telegram's verdict, and does not say whether a
failed call was sent. It also fails on a message that Telegram has sent, if it cannot parse one of
its fields.
"""

from __future__ import annotations

import json
from datetime import timedelta
from http import HTTPStatus

from telegram import Message
from telegram.error import NetworkError, RetryAfter
from telegram.request import BaseRequest, RequestData

from bot.channels.telegram.connections import ConnectionPool, Timeouts
from bot.channels.telegram.decode import Json, load_first_update
from bot.channels.telegram.dropped_connections import (
    DirectConnector,
    ProbingConnector,
    RenewableConnector,
)
from bot.channels.telegram.failures import NotSentError, clamp_retry_after

CONNECT_TIMEOUT_SECONDS = 10.0
"""The time to get a free connection and to shake hands with the proxy and the server."""
READ_TIMEOUT_SECONDS = 30.0
UPLOAD_TIMEOUT_SECONDS = 120.0
"""The wait for the answer to an upload, megabytes of which may still be in buffers on the way."""
FILES_NOT_SERVED = (
    "the Bot API server does not serve files (HTTP 404); a self-hosted one needs a web server "
    "in front of it for /file/, and its --local mode is not supported"
)
_EDIT_METHODS = ("/editMessageText", "/editMessageCaption", "/editMessageReplyMarkup")
_EDIT_DONE = b'{"ok": true, "result": true}'
"""Takes the place of an edited message, which nobody reads and the library is slow to parse."""
RAW_ENTITIES = "raw_entities"
"""The key in `Message.api_kwargs` under which a sent message has its entities, as plain JSON.

Only the smoke test reads them, and parsing them takes the library longer than the rest of a call.
"""


class BotApiRequest(BaseRequest):
    """Makes the library's calls, and lets it see only Telegram's own answers."""

    _direct_connector: DirectConnector = RenewableConnector

    def __init__(self, max_connections: int, proxy_url: str) -> None:
        self._pool = ConnectionPool(max_connections, proxy_url, self._direct_connector)

    @property
    def read_timeout(self) -> float:
        return READ_TIMEOUT_SECONDS

    async def initialize(self) -> None:
        """Allow calls again after `shutdown`."""
        self._pool.is_closed = False

    async def shutdown(self) -> None:
        await self._pool.close()

    def retire_connections(self) -> None:
        """Make further calls on new connections."""
        self._pool.retire_connections()

    async def do_request(
        self,
        url: str,
        method: str,
        request_data: RequestData | None = None,
        read_timeout: object = None,
        write_timeout: object = None,
        connect_timeout: object = None,
        pool_timeout: object = None,  # noqa: ARG002 - waiting for the pool is part of connecting
    ) -> tuple[int, bytes]:
        """Return (status, body) of a success or of Telegram's own refusal.

        Raises:
            NotSentError: If no connection was made, a relay or proxy refused the request, or the
                address is not the Bot API's.
            RetryAfter: If Telegram asks us to wait; the delay is between 1 and 900 seconds.
            NetworkError: On any other failure, after which the call may have been executed.
        """
        default_read_timeout = READ_TIMEOUT_SECONDS
        if request_data and request_data.contains_files:
            default_read_timeout = UPLOAD_TIMEOUT_SECONDS
        timeouts = Timeouts(
            connect=_choose_timeout(connect_timeout, CONNECT_TIMEOUT_SECONDS),
            write=_choose_timeout(write_timeout, READ_TIMEOUT_SECONDS),
            read=_choose_timeout(read_timeout, default_read_timeout),
        )
        status, body = await self._pool.fetch(method, url, request_data, timeouts)
        if not HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES:
            check_refusal(method, status, body)
        elif url.endswith(_EDIT_METHODS) and _load_response(body).get("result"):
            return status, _EDIT_DONE
        return status, body

    @staticmethod
    def parse_json_payload(payload: bytes) -> Json:
        """Return a response of the Bot API; raise NetworkError for anything else."""
        response = _load_response(payload)
        match response.get("result"):
            case {"message_id": int()}:
                response["result"] = _without_unreadable_fields(response["result"])
            case [{"message_id": int()}, *_] as album:
                response["result"] = [_without_unreadable_fields(message) for message in album]
        return response


class UpdatesRequest(BotApiRequest):
    """The pool for getUpdates, where one update that Python cannot load must not block the rest."""

    _direct_connector = ProbingConnector

    @staticmethod
    def parse_json_payload(payload: bytes) -> Json:
        try:
            return _load_response(payload)
        except (ValueError, RecursionError):  # a number too long, or nesting too deep, for Python
            if (first := load_first_update(payload)) is None:
                raise
            return {"ok": True, "result": [first]}  # the next poll brings the rest


def _load_response(payload: bytes) -> Json:
    try:
        response = json.loads(payload.decode(errors="replace"))
    except json.JSONDecodeError:
        response = None
    if not isinstance(response, dict) or not isinstance(response.get("ok"), bool):
        raise NetworkError("the response is not from Telegram")
    return response


def _without_unreadable_fields(message: Json) -> Json:
    """Return a sent message in a form that the library accepts, or it would be sent again."""
    message[RAW_ENTITIES] = message.pop("entities", [])
    if _is_readable(message):
        return message
    required = {"message_id": message["message_id"], "date": 0, "chat": {"id": 0, "type": ""}}
    readable = {
        name: value for name, value in message.items() if _is_readable(required | {name: value})
    }
    return required | readable


def _is_readable(message: Json) -> bool:
    try:
        Message.de_json(message)
    except Exception:  # noqa: BLE001 - the library does not validate, so any error is possible
        return False
    return True


def _choose_timeout(requested: object, default: float) -> float:
    """Return the seconds that the caller asked for. Otherwise the library passes a marker."""
    if isinstance(requested, int | float):
        return requested
    return default


def check_refusal(http_method: str, status: int, body: bytes) -> None:
    """Raise unless the library may choose its exception by this status.

    Telegram's own refusal is JSON with "ok": false, the status as "error_code", and a
    "description". Source: Bot API, "Making requests".
    """
    is_download = http_method == "GET"  # every call of a method is a POST
    if is_download and status == HTTPStatus.NOT_FOUND:
        raise NotSentError(FILES_NOT_SERVED)
    try:
        response = json.loads(body)
    except (ValueError, RecursionError):
        response = None
    match response:
        case {"ok": False, "error_code": code, "description": str()} if code == status:
            if status == HTTPStatus.NOT_FOUND:  # the library would blame the token, which gives 401
                raise NotSentError("HTTP 404, so the address in TELEGRAM_API_URL is wrong")
            if status == HTTPStatus.TOO_MANY_REQUESTS:
                seconds = (response.get("parameters") or {}).get("retry_after")
                raise RetryAfter(timedelta(seconds=clamp_retry_after(seconds)))
        case _:
            message = f"HTTP {status} from a relay or proxy, not from Telegram"
            if HTTPStatus.BAD_REQUEST <= status < HTTPStatus.INTERNAL_SERVER_ERROR:
                raise NotSentError(message)
            raise NetworkError(message)
