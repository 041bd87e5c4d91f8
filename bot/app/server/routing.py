"""Separates the operator's endpoints from the cluster's pages and webhook."""

from __future__ import annotations

from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.app.server.supervisor import Supervisor
from bot.config.settings import Settings
from bot.config.validators import RESERVED_PATHS, host_name, is_loopback

NOT_FOUND = PlainTextResponse("Not Found", 404)
NOT_SERVING = PlainTextResponse("not serving\n", 503)


class HttpRouter:
    """The ASGI app of the process. It hides `/readyz` and `/metrics` under the public host names.

    It also answers two questions of the reverse proxy; see deploy/Caddyfile:

    * `/healthz?domain=NAME`: may it obtain a certificate for this name?
    * `/healthz?serving`: should it send requests here? Unlike `/readyz`, this stays 200 while all
      channels fail, because the website and the webhook must be reachable then too.
    """

    def __init__(self, settings: Settings, supervisor: Supervisor, health: ASGIApp) -> None:
        self._supervisor = supervisor
        self._health = health
        hosts = (host_name(settings.public_url), host_name(settings.webhook_url))
        self._public_hosts = {host for host in hosts if host and not is_loopback(host)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            app = self._find_app(Request(scope))
        else:
            app = self._health
        await app(scope, receive, send)

    def _find_app(self, request: Request) -> ASGIApp:
        path = request.scope["path"]
        if path not in RESERVED_PATHS:
            return self._supervisor
        if path != "/healthz":
            return NOT_FOUND if self._is_public(request.headers.get("host", "")) else self._health
        query = request.query_params
        if "domain" in query and not self._is_public(query["domain"]):
            return NOT_FOUND
        if "serving" in query and self._supervisor.instance is None:
            return NOT_SERVING
        return self._health

    def _is_public(self, host: str) -> bool:
        return host_name(f"//{host}") in self._public_hosts
