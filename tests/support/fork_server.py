"""Processes of the product that begin at once: forked from one that has imported all of it.

Each is a process like any other, with files, sockets and signals of its own. What is spared is the
second and a half that Python takes to import everything.
"""

from __future__ import annotations

import multiprocessing
import os
import sys
from collections.abc import Callable, Mapping
from importlib import import_module
from multiprocessing.context import ForkServerProcess
from pathlib import Path

from bot.cli import main
from tests.support.paths import ROOT

PRELOAD = "tests.support.preload"

_SERVER = multiprocessing.get_context("forkserver")
_SERVER.set_forkserver_preload([PRELOAD])


def start(
    work: Callable[..., object],
    *arguments: object,
    folder: Path,
    environment: Mapping[str, str],
    output: Path,
    errors: Path | None = None,
) -> ForkServerProcess:
    """Let a new process do some work; what it writes is added to these files."""
    place = (folder, dict(environment), output, errors or output)
    process = _SERVER.Process(target=_work, args=(place, work, arguments), daemon=True)
    process.start()
    return process


def veche(*words: str) -> int:
    """Do what `python -m bot` does."""
    return main(words)


def python_veche(*words: str) -> None:
    """Become `python -m bot`, from its first line on."""
    program = (sys.executable, "-m", "bot", *words)
    os.execve(sys.executable, program, os.environ | {"PYTHONPATH": str(ROOT)})


def _work(
    place: tuple[Path, Mapping[str, str], Path, Path],
    work: Callable[..., object],
    arguments: tuple[object, ...],
) -> None:
    folder, environment, *files = place
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    for number, path in enumerate(files, start=1):
        with path.open("ab") as file:
            os.dup2(file.fileno(), number)
    # The fork server ignores an ImportError in its preload. This import raises it again.
    import_module(PRELOAD)
    sys.exit(work(*arguments))
