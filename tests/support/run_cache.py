"""Keeps what is slow to build on disk, so that all workers of one test run build it once."""

from __future__ import annotations

import fcntl
import os
import pickle
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import BinaryIO, TypeVar
from unittest.mock import patch

T = TypeVar("T")

_FOLDER_VARIABLE = "TEST_RUN_FOLDER"


@contextmanager
def open_cache() -> Iterator[None]:
    """Give this process, and those that it starts during the block, an empty cache."""
    with TemporaryDirectory() as folder, patch.dict(os.environ, {_FOLDER_VARIABLE: folder}):
        yield


async def build_once(name: str, build: Callable[[], Awaitable[T]]) -> T:
    """Return a copy of the result of `build`, which must be picklable.

    Blocks while another worker builds under the same name. Outside `open_cache`, as in a
    benchmark, every call builds.
    """
    if _FOLDER_VARIABLE not in os.environ:
        return await build()
    with _open_locked(Path(os.environ[_FOLDER_VARIABLE], name)) as file:
        content = file.read()
        if not content:
            content = pickle.dumps(await build())
            file.write(content)
    return pickle.loads(content)


@contextmanager
def _open_locked(path: Path) -> Iterator[BinaryIO]:
    with path.open("a+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        yield file
