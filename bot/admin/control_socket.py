"""The socket in the data folder by which the console reaches the running bot.

One line of JSON in and one out for each connection. Whoever may open the folder may ask.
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
"""Longer than a transaction waits for the database."""

LONGEST_LINE = 64 * 1024 * 1024
"""A list of many thousand participants is one line."""

LONGEST_PATH = 100
"""A socket's address holds 104 to 108 bytes."""

Json = dict[str, Any]
Answer = Callable[[Json], Awaitable[Json]]


def hand_over(folder: Path, asked: Json) -> Json | None:
    """Return what the running bot answers; None when no bot listens in the folder."""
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
    """Answer the console while inside; the lock of the folder must be ours."""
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
    with suppress(TimeoutError, ValueError, OSError):  # whoever asks no question gets no answer
        async with asyncio.timeout(SECONDS_TO_ASK):
            asked = dict(json.loads(await reader.readline()))
        writer.write(_line(await answer(asked)))
        await writer.drain()
    writer.close()


def _line(said: Json) -> bytes:
    return json.dumps(said).encode() + b"\n"


def _bound(folder: Path) -> socket.socket:
    (folder / SOCKET).unlink(missing_ok=True)  # left by a process that was killed
    door = socket.socket(socket.AF_UNIX)
    with _address(folder) as address:
        door.bind(address)
    (folder / SOCKET).chmod(0o600)
    return door


@contextmanager
def _address(folder: Path) -> Iterator[str]:
    """Yield the address of the socket; a path that is too long leads through the open folder."""
    path = str(folder / SOCKET)
    if len(os.fsencode(path)) <= LONGEST_PATH:
        yield path
        return
    handle = os.open(folder, os.O_RDONLY)
    try:
        yield f"/proc/self/fd/{handle}/{SOCKET}"
    finally:
        os.close(handle)
