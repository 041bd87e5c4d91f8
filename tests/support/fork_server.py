"""Starts subprocesses from a fork server that has already imported the product.

Each has its own files, sockets and signals, but saves about 1.5 s of imports.
"""

from __future__ import annotations

import multiprocessing
import os
import sys
from collections.abc import Callable, Mapping
from importlib import import_module
from multiprocessing.context import ForkServerProcess
from pathlib import Path

from bot.cli.main import main
from tests.support.paths import ROOT

PRELOAD = "tests.support.preload"
COLD_START_SCRIPT = """
import runpy
from tests.support import sandbox_date
from tests.support.timeouts import PRODUCT_TIMEOUTS, extend_timeouts
extend_timeouts(*PRODUCT_TIMEOUTS)
sandbox_date.install()
runpy.run_module("bot", run_name="__main__", alter_sys=True)
"""

_SERVER = multiprocessing.get_context("forkserver")
_SERVER.set_forkserver_preload([PRELOAD])


def start(
    target: Callable[..., object],
    *arguments: object,
    folder: Path,
    environment: Mapping[str, str],
    output: Path,
    errors: Path | None = None,
) -> ForkServerProcess:
    """Run `target(*arguments)` in a new process; its result becomes the exit code.

    The process works in `folder` and has only the given environment variables. Its stdout is
    appended to `output`, and so is stderr unless `errors` is given.
    """
    setup = (folder, dict(environment), output, errors or output)
    process = _SERVER.Process(target=_run_child, args=(setup, target, arguments), daemon=True)
    process.start()
    return process


def run_cli(*argv: str) -> int:
    """Run the command line in the current process and return the exit code."""
    return main(argv)


def exec_cli(*argv: str) -> None:
    """Replace the current process with a new interpreter that runs `bot`, to test a cold start."""
    command = (sys.executable, "-c", COLD_START_SCRIPT, *argv)
    os.execve(sys.executable, command, os.environ | {"PYTHONPATH": str(ROOT)})


def _run_child(
    setup: tuple[Path, Mapping[str, str], Path, Path],
    target: Callable[..., object],
    arguments: tuple[object, ...],
) -> None:
    folder, environment, *files = setup
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    for descriptor, path in enumerate(files, start=1):
        with path.open("ab") as file:
            os.dup2(file.fileno(), descriptor)
    # The fork server ignores an ImportError in its preload. This import raises it again.
    import_module(PRELOAD)
    sys.exit(target(*arguments))
