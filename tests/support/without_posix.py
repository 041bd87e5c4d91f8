"""Runs commands one after another, without what Windows lacks and with its odd defaults."""

from __future__ import annotations

import mimetypes
import os
import signal
import sys
from importlib import import_module, reload
from unittest.mock import Mock, patch

from bot.lib import platform_support

POSIX_MODULES = ("fcntl", "grp", "pwd", "resource", "termios")
POSIX_NAMES = {
    os: ("chown", "fchmod", "fchown", "geteuid", "getpriority", "getuid", "killpg", "setpriority"),
    signal: ("SIGALRM", "SIGHUP", "SIGKILL", "SIGUSR1", "SIGXCPU", "alarm", "pthread_sigmask"),
}


def _imitate_windows() -> None:
    import_module("click")  # a library makes its own choice by the platform
    sys.modules.update(dict.fromkeys(POSIX_MODULES))
    for module, names in POSIX_NAMES.items():
        for name in names:
            delattr(module, name)
    sys.stdout.reconfigure(encoding="cp1252")
    mimetypes.add_type("text/plain", ".js")
    with (
        patch("multiprocessing.connection.PipeConnection", create=True),
        patch.dict(sys.modules, msvcrt=Mock()),
        patch("sys.platform", "win32"),
    ):
        reload(platform_support)
    platform_support.sys = Mock(platform="win32", stdout=sys.stdout, stderr=sys.stderr)


if __name__ == "__main__":
    _imitate_windows()
    for command in sys.argv[1:]:
        if exit_code := import_module("bot.cli.main").main(command.split()):
            sys.exit(exit_code)
