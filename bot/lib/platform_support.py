"""Everything that differs between Linux, macOS and Windows. No other module asks which it is.

Only Linux is supported as a server. The other two run the demo and a trial, without the
protections that they lack: see docs/limits.en.md.
"""

from __future__ import annotations

import io
import mimetypes
import os
import signal
import socket
import ssl
import struct
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from multiprocessing import connection, reduction
from typing import TYPE_CHECKING

import certifi

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

_WEB_MEDIA_TYPES = {
    ".css": "text/css",
    ".html": "text/html",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
}
_TCP_INFO_ROUND_TRIP = struct.Struct("68xI")
"""The field `tcpi_rtt`, in microseconds. Source: `struct tcp_info` in linux/tcp.h."""


def prepare_process() -> None:
    """Give macOS and Windows the defaults of Linux. Call it before any command."""
    if sys.platform != "linux":
        # Windows writes to a file or a pipe in a code page, which may have no Cyrillic.
        for stream in (sys.stdout, sys.stderr):
            if isinstance(stream, io.TextIOWrapper):
                stream.reconfigure(encoding="utf-8", errors=stream.errors)
        # Its registry may call a script "text/plain", and a browser would not run that.
        for extension, media_type in _WEB_MEDIA_TYPES.items():
            mimetypes.add_type(media_type, extension)
        # Python from python.org has no root certificates on macOS, and a new Windows has few.
        if ssl.get_default_verify_paths().cafile is None and "SSL_CERT_DIR" not in os.environ:
            os.environ.setdefault("SSL_CERT_FILE", certifi.where())


def read_round_trip_seconds(tcp_socket: socket.socket) -> float:
    """Return the round trip of a connection as Linux has measured it; elsewhere 0."""
    if sys.platform == "linux":
        with suppress(OSError, struct.error):
            info = tcp_socket.getsockopt(
                socket.IPPROTO_TCP, socket.TCP_INFO, _TCP_INFO_ROUND_TRIP.size
            )
            return float(_TCP_INFO_ROUND_TRIP.unpack(info)[0]) / 1_000_000
    return 0


def enable_tcp_probes(
    tcp_socket: socket.socket, interval_seconds: int, timeout_seconds: float
) -> bool:
    """Have the system probe a quiet connection, and end it if the peer acknowledges nothing.

    Returns False, and nothing is probed, if the system lacks an option or refuses it. Only Linux
    has TCP_USER_TIMEOUT. Source: tcp(7).
    """
    options = {
        "TCP_KEEPIDLE": interval_seconds,
        "TCP_KEEPINTVL": interval_seconds,
        "TCP_USER_TIMEOUT": round(1000 * timeout_seconds),
    }
    try:
        for name, value in options.items():
            tcp_socket.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)
        tcp_socket.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    except (AttributeError, OSError):
        return False
    return True


if sys.platform != "win32":
    import fcntl
    import resource

    Connection = connection.Connection

    GROUP_AND_WORLD_BITS = 0o077
    """The bits of a file's mode that give access to somebody other than its owner."""
    HAS_TERMINAL_COLOURS = True
    LIMIT_EXIT_CODES = {-signal.SIGABRT, -signal.SIGKILL, -signal.SIGXCPU, -signal.SIGSEGV}
    """How a child ends when it exceeds a limit."""
    STOP_EXIT_CODES = {-signal.SIGHUP, -signal.SIGINT, -signal.SIGKILL, -signal.SIGTERM}
    """How a child ends when another process stops it."""

    _NICENESS = 5
    """A lower priority than the bot's, so that replies to users come first.

    A child must stay in our session: Linux can share the processor equally between sessions,
    whatever their niceness. Source: sched(7), "The autogroup feature".
    """

    def lock_file(descriptor: int) -> None:
        """Lock a file until it is closed, leaving it readable; raise OSError if it is locked."""
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)

    def restore_owner(path: os.PathLike[str], before: os.stat_result) -> None:
        """Give a file that root has replaced back to its owner."""
        if os.geteuid() == 0:
            os.chown(path, before.st_uid, before.st_gid)

    def allow_rebinding(listener: socket.socket) -> None:
        """Let a restarted server take its port at once."""
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)

    def handle_hangup(loop: AbstractEventLoop, callback: Callable[[], object]) -> None:
        """Call `callback` on SIGHUP, instead of ending the process."""
        loop.add_signal_handler(signal.SIGHUP, callback)

    def raise_open_file_limit(wanted: int) -> None:
        """Let this process open `wanted` files, or as many as its hard limit allows."""
        soft_limit, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
        if 0 < soft_limit < hard_limit:
            limit = max(soft_limit, min(hard_limit, wanted))
            _set_limit(resource.RLIMIT_NOFILE, limit, hard_limit)

    def limit_resources(*, cpu_seconds: int, memory_bytes: int) -> None:
        """Limit this process's total processor time and its memory, and disable core dumps."""
        _, hard_limit = resource.getrlimit(resource.RLIMIT_CPU)
        _set_limit(resource.RLIMIT_CPU, cpu_seconds, hard_limit)
        _set_limit(resource.RLIMIT_AS, memory_bytes, memory_bytes)
        _set_limit(resource.RLIMIT_CORE, 0, 0)

    def limit_heap(size_bytes: int) -> None:
        """Limit the memory that this process allocates, for good. Only Linux enforces it."""
        _set_limit(resource.RLIMIT_DATA, size_bytes, size_bytes)

    def _set_limit(kind: int, soft_limit: int, hard_limit: int) -> None:
        # Linux refuses only if a stricter limit is in force. macOS also refuses ours for memory.
        with suppress(ValueError):
            resource.setrlimit(kind, (soft_limit, hard_limit))

    def start_child(
        command: Sequence[str], pipe: Connection, *, stderr: int | None, env: Mapping[str, str]
    ) -> subprocess.Popen[bytes]:
        """Start a process with a low priority and `pipe` as its stdin. Ctrl-C does not reach it."""
        child = subprocess.Popen(  # noqa: S603 - our own module
            command,
            stdin=pipe.fileno(),
            stdout=subprocess.DEVNULL,
            stderr=stderr,
            env=env,
            process_group=0,
        )
        with suppress(ProcessLookupError):  # it has died already, which its first call will report
            niceness = max(os.getpriority(os.PRIO_PROCESS, child.pid), _NICENESS)
            os.setpriority(os.PRIO_PROCESS, child.pid, niceness)
        return child

    def connect_to_parent() -> Connection:
        """Return a copy of the pipe that `start_child` gave to this process."""
        return Connection(os.dup(sys.stdin.fileno()))

else:
    import msvcrt

    Connection = connection.PipeConnection

    GROUP_AND_WORLD_BITS = 0  # a file's mode says nothing about who can read it
    HAS_TERMINAL_COLOURS = False  # structlog would demand colorama
    LIMIT_EXIT_CODES: set[int] = set()
    STOP_EXIT_CODES: set[int] = set()

    _LOCK_OFFSET_BYTES = 1024

    def lock_file(descriptor: int) -> None:
        """Lock a byte beyond the content, because a locked byte cannot be read."""
        os.lseek(descriptor, _LOCK_OFFSET_BYTES, os.SEEK_SET)
        try:
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        finally:
            os.lseek(descriptor, 0, os.SEEK_SET)

    def restore_owner(path: os.PathLike[str], before: os.stat_result) -> None:
        """Do nothing: a new file gets the rights of its folder."""

    def allow_rebinding(listener: socket.socket) -> None:
        """Do nothing: that is the default, and SO_REUSEADDR would share a port that is taken."""

    def handle_hangup(loop: AbstractEventLoop, callback: Callable[[], object]) -> None:
        """Do nothing: there is no SIGHUP."""

    def raise_open_file_limit(wanted: int) -> None:
        """Do nothing: connections do not count as files."""

    def limit_resources(*, cpu_seconds: int, memory_bytes: int) -> None:
        """Do nothing: Python cannot set such limits here."""

    def limit_heap(size_bytes: int) -> None:
        """Do nothing, as `limit_resources`."""

    def start_child(
        command: Sequence[str], pipe: Connection, *, stderr: int | None, env: Mapping[str, str]
    ) -> subprocess.Popen[bytes]:
        """Start it as on Linux. A pipe has only a handle here, and Popen needs a descriptor."""
        descriptor = msvcrt.open_osfhandle(reduction.duplicate(pipe.fileno()), 0)
        flags = subprocess.CREATE_NEW_PROCESS_GROUP | subprocess.BELOW_NORMAL_PRIORITY_CLASS
        try:
            return subprocess.Popen(  # noqa: S603 - our own module
                command,
                stdin=descriptor,
                stdout=subprocess.DEVNULL,
                stderr=stderr,
                env=env,
                creationflags=flags,
            )
        finally:
            os.close(descriptor)

    def connect_to_parent() -> Connection:
        return Connection(reduction.duplicate(msvcrt.get_osfhandle(sys.stdin.fileno())))
