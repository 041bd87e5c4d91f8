"""The environment and resource limits of the child processes that handle files."""

from __future__ import annotations

import os
import resource
import time
from pathlib import Path

MEMORY = 1024**3
SECONDS_OF_WORK = 30

_KNOWN = ("PATH", "LANG", "LC_ALL", "TMPDIR")
_MODEST = 5
"""A lower priority than the bot's, so that replies to users come first."""


def surroundings() -> dict[str, str]:
    """Return a minimal environment for a child process, without any secrets."""
    known = {name: os.environ[name] for name in _KNOWN if name in os.environ}
    root = str(Path(__file__).parents[2])
    return known | {"PYTHONPATH": root, "PYTHONDONTWRITEBYTECODE": "1"}


def keep_within_limits() -> None:
    """Limit this process to 1 GiB of memory and 30 more CPU seconds; call before each task.

    Also disables core dumps and lowers the priority.
    """
    _, most = resource.getrlimit(resource.RLIMIT_CPU)
    until = int(time.process_time()) + SECONDS_OF_WORK
    resource.setrlimit(resource.RLIMIT_CPU, (until, most))
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    os.setpriority(os.PRIO_PROCESS, 0, max(os.getpriority(os.PRIO_PROCESS, 0), _MODEST))
