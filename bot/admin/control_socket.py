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

SOCKET = "control"
SECONDS_TO_ASK = 5.0
SECONDS_TO_ANSWER = 30.0
"""Longer than a transaction waits for the database lock."""

LONGEST_LINE = 64 * 1024 * 1024
"""An import of thousands of participants arrives as a single line."""

LONGEST_PATH = 100
"""A Unix socket address is limited to 104-108 bytes, depending on the system."""

Json = dict[str, Any]
Answer = Callable[[Json], Awaitable[Json]]


def hand_over(folder: Path, asked: Json) -> Json | None:
    """Send a command to the bot using this data folder, and return its response.

    Returns None if no bot is listening. Raises FatalError if access is denied or no response
    arrives; in the latter case the command may have been executed.
    """
    with _address(folder) as address, socket.socket(socket.AF_UNIX) as line:
        line.settimeout(SECONDS_TO_ANSWER)
        try:
            line.connect(address)
        except (FileNotFoundError, ConnectionRefusedError):
            return None
        except PermissionError:
            raise FatalError(
                f"{folder} belongs to the bot's user: type this as that user"
            ) from None
        with suppress(OSError), line.makefile("rwb") as stream:
            stream.write(_line(asked))
            stream.flush()
            if said := stream.readline():
                return dict(json.loads(said))
    raise FatalError("the bot did not answer: look whether it was done, and type this again")


@asynccontextmanager
async def listening(folder: Path, answer: Answer) -> AsyncIterator[None]:
    """Pass incoming commands to `handler` for the duration of the block.

    The caller must hold the data folder's lock. The socket file is removed on exit.
    """
    with closing(_bound(folder)) as door:
        server = await asyncio.start_unix_server(
            partial(_serve, answer), sock=door, limit=LONGEST_LINE
        )
        try:
            yield
        finally:
            (folder / SOCKET).unlink(missing_ok=True)
            server.close()


async def _serve(
    answer: Answer, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> None:
    with suppress(TimeoutError, ValueError, OSError):  # drop malformed or slow requests
        async with asyncio.timeout(SECONDS_TO_ASK):
            asked = dict(json.loads(await reader.readline()))
        writer.write(_line(await answer(asked)))
        await writer.drain()
    writer.close()


def _line(said: Json) -> bytes:
    return json.dumps(said).encode() + b"\n"


def _bound(folder: Path) -> socket.socket:
    (folder / SOCKET).unlink(missing_ok=True)  # may be left over from a killed process
    door = socket.socket(socket.AF_UNIX)
    with _address(folder) as address:
        door.bind(address)
    (folder / SOCKET).chmod(0o600)
    return door


@contextmanager
def _address(folder: Path) -> Iterator[str]:
    """Yield the socket's path, shortened through /proc/self/fd if it is too long."""
    path = str(folder / SOCKET)
    if len(os.fsencode(path)) <= LONGEST_PATH:
        yield path
        return
    handle = os.open(folder, os.O_RDONLY)
    try:
        yield f"/proc/self/fd/{handle}/{SOCKET}"
    finally:
        os.close(handle)
