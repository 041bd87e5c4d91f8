"""The environment and resource limits of the child processes that handle files."""

from __future__ import annotations

import os
import resource
import time
from pathlib import Path

MAX_MEMORY_BYTES = 1024**3
MAX_CPU_SECONDS = 30

_INHERITED_VARIABLES = ("PATH", "LANG", "LC_ALL", "TMPDIR")
_NICENESS = 5
"""A lower priority than the bot's, so that replies to users come first."""


def child_environment() -> dict[str, str]:
    """Return a minimal environment for a child process, without any secrets."""
    inherited = {name: os.environ[name] for name in _INHERITED_VARIABLES if name in os.environ}
    root = str(Path(__file__).parents[2])
    return inherited | {"PYTHONPATH": root, "PYTHONDONTWRITEBYTECODE": "1"}


def apply_resource_limits() -> None:
    """Limit this process to 1 GiB of memory and 30 more CPU seconds; call before each task.

    Also disables core dumps and lowers the priority.
    """
    _, hard_limit = resource.getrlimit(resource.RLIMIT_CPU)
    soft_limit = int(time.process_time()) + MAX_CPU_SECONDS
    resource.setrlimit(resource.RLIMIT_CPU, (soft_limit, hard_limit))
    resource.setrlimit(resource.RLIMIT_AS, (MAX_MEMORY_BYTES, MAX_MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    os.setpriority(os.PRIO_PROCESS, 0, max(os.getpriority(os.PRIO_PROCESS, 0), _NICENESS))
