"""The Unix socket through which console commands reach the running bot.

Each connection carries one line of JSON in each direction. File permissions are the only access
control.
"""

from __future__ import annotations

import asyncio
import json
import os
import socket
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from bot.config.errors import FatalError

SOCKET_NAME = "control"
REQUEST_TIMEOUT_SECONDS = 5.0
RESPONSE_TIMEOUT_SECONDS = 30.0
"""Longer than a transaction waits for the database lock."""

MAX_LINE_BYTES = 64 * 1024 * 1024
"""An import of thousands of participants arrives as a single line."""

MAX_PATH_BYTES = 100
"""A Unix socket address is limited to 104-108 bytes, depending on the system."""

Json = dict[str, Any]
CommandHandler = Callable[[Json], Awaitable[Json]]


def send_command(folder: Path, command: Json) -> Json | None:
    """Send a command to the bot using this data folder, and return its response.

    Returns None if no bot is listening. Raises FatalError if access is denied or no response
    arrives; in the latter case the command may have been executed.
    """
    with _socket_address(folder) as address, socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(RESPONSE_TIMEOUT_SECONDS)
        try:
            connection.connect(address)
        except (FileNotFoundError, ConnectionRefusedError):
            return None
        except PermissionError:
            raise FatalError(f"{folder} is not accessible: run this as the bot's user") from None
        with suppress(OSError), connection.makefile("rwb") as stream:
            stream.write(_encode_line(command))
            stream.flush()
            if response := stream.readline():
                return dict(json.loads(response))
    raise FatalError("the bot did not answer: check whether the command took effect, then retry")


@asynccontextmanager
async def serve_control_socket(folder: Path, handler: CommandHandler) -> AsyncIterator[None]:
    """Pass incoming commands to `handler` for the duration of the block.

    The caller must hold the data folder's lock. The socket file is removed on exit.
    """
    with closing(_bind_socket(folder)) as listener:
        server = await asyncio.start_unix_server(
            partial(_handle_connection, handler), sock=listener, limit=MAX_LINE_BYTES
        )
        try:
            yield
        finally:
            (folder / SOCKET_NAME).unlink(missing_ok=True)
            server.close()


async def _handle_connection(
    handler: CommandHandler, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> None:
    with suppress(TimeoutError, ValueError, OSError):  # drop malformed or slow requests
        async with asyncio.timeout(REQUEST_TIMEOUT_SECONDS):
            command = dict(json.loads(await reader.readline()))
        writer.write(_encode_line(await handler(command)))
        await writer.drain()
    writer.close()


def _encode_line(payload: Json) -> bytes:
    return json.dumps(payload).encode() + b"\n"


def _bind_socket(folder: Path) -> socket.socket:
    (folder / SOCKET_NAME).unlink(missing_ok=True)  # may be left over from a killed process
    listener = socket.socket(socket.AF_UNIX)
    with _socket_address(folder) as address:
        listener.bind(address)
    (folder / SOCKET_NAME).chmod(0o600)
    return listener


@contextmanager
def _socket_address(folder: Path) -> Iterator[str]:
    """Yield the socket's path, shortened through /proc/self/fd if it is too long."""
    path = str(folder / SOCKET_NAME)
    if len(os.fsencode(path)) <= MAX_PATH_BYTES:
        yield path
        return
    folder_fd = os.open(folder, os.O_RDONLY)
    try:
        yield f"/proc/self/fd/{folder_fd}/{SOCKET_NAME}"
    finally:
        os.close(folder_fd)
