"""A TCP relay on loopback that delays what it carries, and can silently forget connections."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from dataclasses import dataclass, field

CHUNK_BYTES = 64 * 1024


@dataclass
class Connection:
    is_forgotten: bool = False
    """Whether everything is discarded, without telling either end."""


@dataclass
class SlowLine:
    """Relays the connections to `port` on to `server_port`."""

    server_port: int
    round_trip_seconds: float
    port: int = 0
    connections: list[Connection] = field(default_factory=list)
    """All that were ever made."""
    has_lost_data: asyncio.Event = field(default_factory=asyncio.Event)

    def forget_connections(self) -> None:
        """Act like a router that has restarted. New connections work."""
        for connection in self.connections:
            connection.is_forgotten = True

    async def relay(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        connection = Connection()
        self.connections.append(connection)
        with closing(writer), suppress(OSError):
            await asyncio.sleep(self.round_trip_seconds)  # TCP's handshake; that of TLS is data
            from_server, to_server = await asyncio.open_connection("127.0.0.1", self.server_port)
            with closing(to_server):
                await asyncio.gather(
                    self._carry(connection, reader, to_server),
                    self._carry(connection, from_server, writer),
                )

    async def _carry(
        self, connection: Connection, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Pass each chunk on half a round trip after it came. An empty one is the end."""
        on_the_way: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

        async def receive() -> None:
            with suppress(OSError):
                while chunk := await reader.read(CHUNK_BYTES):
                    on_the_way.put_nowait((time.monotonic(), chunk))
            on_the_way.put_nowait((time.monotonic(), b""))

        async def deliver() -> None:
            chunk = None
            while chunk != b"":
                sent_at, chunk = await on_the_way.get()
                await asyncio.sleep(sent_at + self.round_trip_seconds / 2 - time.monotonic())
                self._pass_on(connection, chunk, writer)

        await asyncio.gather(receive(), deliver())

    def _pass_on(self, connection: Connection, chunk: bytes, writer: asyncio.StreamWriter) -> None:
        if connection.is_forgotten:
            self.has_lost_data.set()
        elif chunk:
            writer.write(chunk)
        else:
            writer.close()


@asynccontextmanager
async def serve_line(server_port: int, round_trip_seconds: float = 0) -> AsyncIterator[SlowLine]:
    line = SlowLine(server_port, round_trip_seconds)
    tasks: list[asyncio.Task[None]] = []
    listener = await asyncio.start_server(
        lambda *streams: tasks.append(asyncio.create_task(line.relay(*streams))), "127.0.0.1", 0
    )
    line.port = listener.sockets[0].getsockname()[1]
    try:
        yield line
    finally:
        listener.close()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
