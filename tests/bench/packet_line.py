"""Two network namespaces, and a line between them that delays and drops IP packets.

Unlike the relay of `tests/support/slow_line.py`, it acknowledges nothing, so TCP meets
real losses. It needs no privileges where users may make namespaces and open /dev/net/tun.
"""

from __future__ import annotations

import asyncio
import os
import random
import socket
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

CLIENT_ADDRESS = "192.0.2.1"
SERVER_ADDRESS = "192.0.2.2"
"""Both are reserved for examples (RFC 5737), and exist only inside the namespaces."""
NO_NAMESPACES = (
    "This benchmark cannot run here: it needs network namespaces (`unshare --user --net`), "
    "/dev/net/tun and `ip` (Debian: apt install iproute2)."
)
MAX_PACKET_BYTES = 65535
IPV4_WITHOUT_OPTIONS = 0x45
"""The first byte of such a packet. The systems send nothing else but IPv6's own messages."""
TCP_PORTS = slice(20, 24)
TCP_FLAGS_OFFSET = 33
SYN = 0x02


@dataclass(frozen=True)
class Namespace:
    pid: int
    device: int
    """The descriptor through which its packets leave and arrive."""
    listener: socket.socket


class PacketLine:
    """Carries packets like a router that passes only the connections whose start it has seen."""

    def __init__(
        self, client: Namespace, server: Namespace, round_trip_seconds: float, seed: int
    ) -> None:
        self.listener = server.listener
        """A socket at SERVER_ADDRESS, for the server."""
        self.client_prefix = (
            "nsenter",
            f"--target={client.pid}",
            "--user",
            "--net",
            "--preserve-credentials",
        )
        """Runs the command that follows it at the client's end."""
        self.loss = 0.0
        """The share of packets that are lost at random, in each direction."""
        self.is_open = True
        self._delay_seconds = round_trip_seconds / 2
        self._chance = random.Random(seed)
        self._connections: set[frozenset[bytes]] = set()

    def forget_connections(self) -> None:
        """Silently drop all further packets of the open connections. New connections work."""
        self._connections.clear()

    def carry(self, source: Namespace, target: Namespace) -> None:
        """Take a waiting packet, and deliver it after half a round trip unless it is dropped."""
        packet = os.read(source.device, MAX_PACKET_BYTES)
        if packet[0] != IPV4_WITHOUT_OPTIONS or self._chance.random() < self.loss:
            return
        ports = packet[TCP_PORTS]
        connection = frozenset([ports[:2], ports[2:]])
        if packet[TCP_FLAGS_OFFSET] == SYN:
            self._connections.add(connection)
        if connection in self._connections:
            loop = asyncio.get_running_loop()
            loop.call_later(self._delay_seconds, self._deliver, packet, target)

    def _deliver(self, packet: bytes, target: Namespace) -> None:
        if self.is_open:
            os.write(target.device, packet)


@asynccontextmanager
async def open_packet_line(round_trip_seconds: float, seed: int) -> AsyncIterator[PacketLine]:
    """Make the namespaces and join them. Raises RuntimeError if this machine does not allow it."""
    loop = asyncio.get_running_loop()
    async with (
        _open_namespace(CLIENT_ADDRESS, SERVER_ADDRESS) as client,
        _open_namespace(SERVER_ADDRESS, CLIENT_ADDRESS) as server,
    ):
        line = PacketLine(client, server, round_trip_seconds, seed)
        loop.add_reader(client.device, line.carry, client, server)
        loop.add_reader(server.device, line.carry, server, client)
        try:
            yield line
        finally:
            line.is_open = False
            loop.remove_reader(client.device)
            loop.remove_reader(server.device)


@asynccontextmanager
async def _open_namespace(address: str, peer_address: str) -> AsyncIterator[Namespace]:
    script = Path(__file__).with_name("namespace.py")
    ours, theirs = socket.socketpair()
    with theirs:
        process = await asyncio.create_subprocess_exec(
            *("unshare", "--user", "--map-root-user", "--net"),
            *(sys.executable, "-I", script, address, peer_address),
            stdin=theirs,
            env={"PATH": f"{os.environ['PATH']}:/usr/sbin"},
        )
    try:
        _, descriptors, _, _ = await asyncio.to_thread(socket.recv_fds, ours, 16, 2)
        if not descriptors:
            raise RuntimeError(NO_NAMESPACES)
        device, listener_descriptor = descriptors
        with os.fdopen(device, "rb"), socket.socket(fileno=listener_descriptor) as listener:
            yield Namespace(process.pid, device, listener)
    finally:
        ours.close()
        await process.wait()
