"""Functions for `run_limited`, in a module that is quick to import."""

from __future__ import annotations

import os
import resource
import signal
import time
from pathlib import Path


def describe(content: bytes, options: object = None) -> dict[str, object]:
    return {"size": len(content), "options": options, "environment": [*os.environ]}


def session_and_group(_content: bytes) -> tuple[int, int]:
    return os.getsid(0), os.getpgrp()


def outlast_processor_limit(_content: bytes) -> str:
    """Stay off the processor for longer than its limit, as on a busy machine."""
    cpu_seconds, _ = resource.getrlimit(resource.RLIMIT_CPU)
    time.sleep(cpu_seconds + 1)
    return "done"


def misbehave(content: bytes) -> object:
    while content == b"cpu":
        pass
    if content == b"wait":
        signal.pause()
    return "x" * int(content)


def get_signal_once(signal_number: int, marker: str) -> str:
    """Get the signal in the middle of the first call, which creates the file `marker`."""
    if not Path(marker).exists():
        Path(marker).touch()
        signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
        signal.raise_signal(signal_number)
    return "done"


def refuse_memory_limit() -> bytes:
    """Refuse that limit from now on, as macOS does. Return the limit of processor time."""
    set_limit = resource.setrlimit

    def set_other_limit(kind: int, limits: tuple[int, int]) -> None:
        if kind == resource.RLIMIT_AS:
            raise ValueError("current limit exceeds maximum limit")
        set_limit(kind, limits)

    resource.setrlimit = set_other_limit
    return b"%d" % resource.getrlimit(resource.RLIMIT_CPU)[0]
