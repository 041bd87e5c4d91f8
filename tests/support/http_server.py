"""Serves an ASGI application on a loopback port during a test."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, contextmanager
from typing import Any

import uvicorn


class NoSignalsServer(uvicorn.Server):
    """A uvicorn server that does not replace the test runner's signal handlers."""

    @contextmanager
    def capture_signals(self) -> Any:
        yield


@asynccontextmanager
async def serve_asgi(application: Any, host: str = "127.0.0.1") -> AsyncIterator[str]:
    """Serve an ASGI application on a free port and yield its base URL."""
    with socket.create_server((host, 0)) as listener:
        listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        config = uvicorn.Config(application, log_config=None, ws="none")
        server = NoSignalsServer(config)
        server_task = asyncio.create_task(server.serve(sockets=[listener]))
        try:
            yield f"http://{host}:{listener.getsockname()[1]}"
        finally:
            server.should_exit = True
            await server_task
