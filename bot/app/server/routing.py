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
        """Route all further requests to these clusters and this health app."""
        self._health = health
        self._only: Supervisor | None = None
        self._by_host: dict[str, Supervisor] = {}
        self._by_webhook: dict[tuple[str, str], Supervisor] = {}
        # Where addresses coincide, a cluster with valid settings replaces one without.
        for cluster in sorted(clusters, key=_has_valid_settings):
            if cluster.is_only:
                self._only = cluster
            if host := host_name(cluster.config.public_url):
                self._by_host[host] = cluster
            self._by_webhook[webhook_address(cluster.config.webhook_url)] = cluster
        webhook_hosts = {host for host, _path in self._by_webhook}
        hosts = self._by_host.keys() | webhook_hosts
        self._public_hosts = {host for host in hosts if host and not is_loopback(host)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            app = self._find_app(Request(scope))
        else:
            app = self._health
        await app(scope, receive, send)

    def _find_app(self, request: Request) -> ASGIApp:
        host = host_name(f"//{request.headers.get('host', '')}")
        path = request.scope["path"]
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


def _has_valid_settings(cluster: Supervisor) -> bool:
    return cluster.config.settings is not None
