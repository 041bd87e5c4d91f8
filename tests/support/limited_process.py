"""Spares the tests from starting a child process for a file that one has already read."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from copy import deepcopy

from bot.lib.limited_process import run_limited

_RESULTS: dict[bytes, object] = {}


async def run_limited_once(function: Callable[..., object], *arguments: object) -> object:
    """Like `run_limited`, but remember the result of each call. Failures are not remembered."""
    key = pickle.dumps((function, arguments))
    if key not in _RESULTS:
        _RESULTS[key] = await run_limited(function, *arguments)
    return deepcopy(_RESULTS[key])
