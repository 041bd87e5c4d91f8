"""Signed HTTP requests, through which console commands reach a cluster's owner in PostgreSQL.

The console asks the owner for a random challenge, then signs it together with the command.
A challenge is accepted once and only by its issuer, so a recorded request cannot be replayed.
"""

from __future__ import annotations

import json
import secrets
from hashlib import sha256
from http import HTTPStatus

import httpx
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot.admin import control_socket
from bot.admin.control_socket import CommandHandler, Json
from bot.config.errors import FatalError
from bot.config.keys import sign_request, verify_request
from bot.config.settings import Settings
from bot.core.inbound.recent_dict import RecentDict

CONSOLE_PATH = "/_console"
CLUSTER_HEADER = "Veche-Console-Cluster"
SIGNATURE_HEADER = "Veche-Console-Signature"
_MAX_CHALLENGES = 100


async def send_command(settings: Settings, owner_url: str, command: Json) -> Json:
    """Send a command to the worker at `owner_url` and return its response.

    Raises FatalError if it is refused or unanswered; in the latter case it may have been executed.
    """
    client = httpx.AsyncClient(timeout=control_socket.RESPONSE_TIMEOUT_SECONDS, trust_env=False)

    async def post(challenge: str, body: bytes) -> Json:
        signature = sign_request(settings, CONSOLE_PATH, [challenge, sha256(body).hexdigest()])
        headers = {CLUSTER_HEADER: settings.cluster_id, SIGNATURE_HEADER: signature}
        response = await client.post(owner_url + CONSOLE_PATH, content=body, headers=headers)
        return dict(response.raise_for_status().json())

    try:
        async with client:
            challenge = (await post("", b""))["challenge"]
            return await post(challenge, json.dumps(command).encode())
    except (httpx.HTTPError, json.JSONDecodeError) as error:
        status = error.response.status_code if isinstance(error, httpx.HTTPStatusError) else None
        if status == HTTPStatus.FORBIDDEN:
            raise FatalError(
                f"the worker at {owner_url} refuses the command: its SECRET_KEY or clock differs"
            ) from None
        raise FatalError(
            f"the worker at {owner_url} did not answer: "
            "check whether the command took effect, then retry"
        ) from None


def console_route(settings: Settings, handler: CommandHandler) -> Route:
    """Return the route that passes signed commands to `handler`, and answers 403 to all else."""
    challenges: RecentDict[str, bool] = RecentDict(_MAX_CHALLENGES)

    async def receive(request: Request) -> Response:
        signed = verify_request(settings, CONSOLE_PATH, request.headers.get(SIGNATURE_HEADER, ""))
        if signed:
            challenge, body_hash = signed
            if not challenge:
                challenge = secrets.token_urlsafe()
                challenges[challenge] = True
                return JSONResponse({"challenge": challenge})
            is_first_use = challenges.pop(challenge, False)
            if is_first_use and sha256(await request.body()).hexdigest() == body_hash:
                return JSONResponse(await handler(await request.json()))
        return PlainTextResponse("forbidden\n", HTTPStatus.FORBIDDEN)

    limit = control_socket.MAX_LINE_BYTES
    return Route(CONSOLE_PATH, receive, methods=["POST"], max_body_size=limit)
