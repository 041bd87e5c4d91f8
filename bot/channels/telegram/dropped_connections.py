"""Finds out within seconds that the line has silently dropped its connections.

A long poll is silent anyway, so the system probes its connection and ends it if the probes go
unanswered. The client then distrusts the connections of the other calls, and polls again.

Only polls are probed, because only they can be repeated without harm: a message whose connection
was ended by mistake would be sent twice. Such a call waits for its time-out instead. Nothing is
probed behind a proxy, with a webhook, or on a system without `TCP_USER_TIMEOUT`.
"""

from __future__ import annotations

from typing import Any
from weakref import WeakSet

from aiohttp import ClientRequest, ClientTimeout, TCPConnector
from aiohttp.connector import Connection
from aiohttp.tracing import Trace

from bot.lib.platform_support import enable_tcp_probes, read_round_trip_seconds

PROBE_INTERVAL_SECONDS = 1
SILENCE_TIMEOUT_SECONDS = 3
"""Allows two probes, and leaves time to connect again and reply within five seconds."""
SILENCE_TIMEOUT_ROUND_TRIPS = 8
"""A slow line gets longer, because new connections after a false alarm would cost it more."""


class ProbingConnector(TCPConnector):
    """The direct connections of polls, which the system ends when the server falls silent."""

    is_probing = False
    """Whether the system has agreed to probe the latest connection."""

    async def connect(
        self,
        req: ClientRequest,
        traces: list[Trace],
        timeout: ClientTimeout,  # noqa: ASYNC109 - aiohttp's signature
    ) -> Connection:
        """Start probing only after the handshakes, which may take longer on a bad line."""
        connection = await super().connect(req, traces, timeout)
        if connection.transport and (tcp_socket := connection.transport.get_extra_info("socket")):
            slow_line_seconds = SILENCE_TIMEOUT_ROUND_TRIPS * read_round_trip_seconds(tcp_socket)
            seconds = max(SILENCE_TIMEOUT_SECONDS, slow_line_seconds)
            self.is_probing = enable_tcp_probes(tcp_socket, PROBE_INTERVAL_SECONDS, seconds)
        return connection


class RenewableConnector(TCPConnector):
    """The direct connections of other calls, which can be replaced without disturbing a call."""

    def __init__(self, **options: Any) -> None:  # noqa: ANN401 - those of aiohttp
        super().__init__(**options)
        self._used: WeakSet[object] = WeakSet()
        self._retired: WeakSet[object] = WeakSet()

    def retire_connections(self) -> None:
        """Give none of the present connections to another call. Calls in progress go on."""
        self._retired.update(self._used)

    async def connect(
        self,
        req: ClientRequest,
        traces: list[Trace],
        timeout: ClientTimeout,  # noqa: ASYNC109 - aiohttp's signature
    ) -> Connection:
        """Return an idle connection that is not retired, or else a new one."""
        connection = await super().connect(req, traces, timeout)
        while connection.protocol in self._retired:
            connection.close()
            connection = await super().connect(req, traces, timeout)
        self._used.add(connection.protocol)
        return connection


DirectConnector = type[ProbingConnector] | type[RenewableConnector]
