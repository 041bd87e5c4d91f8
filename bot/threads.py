"""Run blocking functions on threads so that every failure reaches the caller."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from functools import partial
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


def call_for_future(function: Callable[[], T]) -> T:
    """Call a function whose result or exception will be put into an asyncio future.

    Raises RuntimeError in place of StopIteration. In Python 3.11 a future rejects that exception
    and stays pending, so its caller would wait forever.
    """
    try:
        return function()
    except StopIteration as error:
        raise RuntimeError("a function on a thread raised StopIteration") from error


async def run_in_thread(function: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
    """Like `asyncio.to_thread`, but StopIteration is raised as RuntimeError."""
    return await asyncio.to_thread(call_for_future, partial(function, *args, **kwargs))  # noqa: TID251
