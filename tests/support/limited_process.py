"""Spares the tests from starting a child process for a file that one has already read."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from copy import deepcopy
from importlib import import_module

from bot.lib.limited_process import run_limited
from bot.lib.plugins import PLUGINS_DIR

_RESULTS: dict[bytes, object] = {}


async def run_limited_once(
    function: Callable[..., object], *arguments: object, **limits: int
) -> object:
    """Like `run_limited`, but remember the result of each call. Failures are not remembered."""
    key = pickle.dumps((function, arguments, limits))
    if key not in _RESULTS:
        _RESULTS[key] = await run_limited(function, *arguments, **limits)
    return deepcopy(_RESULTS[key])


def install() -> None:
    """Replace `run_limited` in the plug-ins, which call it from modules named `process`."""
    for path in PLUGINS_DIR.rglob("process.py"):
        package = ".".join(path.parent.relative_to(PLUGINS_DIR).parts)
        import_module(f"bot.plugins.{package}.process").run_limited = run_limited_once
