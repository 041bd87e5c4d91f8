"""Finds the cluster that an HTTP request is meant for."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.app.server.supervisor import Supervisor
from bot.config.clusters import host_name, webhook_address
from bot.config.validators import RESERVED_PATHS, is_loopback

NOT_FOUND = PlainTextResponse("Not Found", 404)


class ClusterRouter:
    """Routes by host name and, for webhooks, by path. Without CLUSTERS_DIR any host will do.

    `health` describes all clusters, so it is not served under the public name of any of them.
    """

    def __init__(self, clusters: Sequence[Supervisor], health: ASGIApp) -> None:
        self.update(clusters, health)

    def update(self, clusters: Sequence[Supervisor], health: ASGIApp) -> None:
        """Route the following requests to these."""
        self._health = health
        self._only = next((cluster for cluster in clusters if cluster.is_only), None)
        # Where addresses coincide, a cluster with valid settings replaces one without.
        clusters = sorted(clusters, key=lambda cluster: cluster.config.settings is not None)
        self._by_host = {host_name(each.config.public_url): each for each in clusters}
        self._by_host.pop("", None)
        self._by_webhook = {webhook_address(each.config.webhook_url): each for each in clusters}
        hosts = {*self._by_host, *(host for host, _ in self._by_webhook)}
        self._public_hosts = {host for host in hosts if host and not is_loopback(host)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_request = scope["type"] == "http"
        app = self._find_app(Request(scope)) if is_request else self._health
        await app(scope, receive, send)

    def _find_app(self, request: Request) -> ASGIApp:
        host, path = host_name(f"//{request.headers.get('host', '')}"), request.scope["path"]
        if path == "/healthz" and "domain" in request.query_params:
            # Caddy asks this before it obtains a certificate; see deploy/Caddyfile.
            is_ours = host_name(f"//{request.query_params['domain']}") in self._public_hosts
            return self._health if is_ours else NOT_FOUND
        if path in RESERVED_PATHS:
            is_hidden = host in self._public_hosts and path != "/healthz"
            return NOT_FOUND if is_hidden else self._health
        webhook = self._by_webhook.get((host, path))
        if webhook and webhook.config.settings:  # a file added later may claim the whole host
            return webhook
        return self._only or self._by_host.get(host) or webhook or NOT_FOUND
