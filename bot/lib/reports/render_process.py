"""Renders Word files and charts in a child process, so that the bot stays responsive.

Each takes 0.1 to 1 s, and would hold the GIL if rendered in a thread.
"""

from __future__ import annotations

import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from threading import Thread, Timer

import structlog

from bot.lib.charts.chart import Chart
from bot.lib.limited_process import HANG_TIMEOUT_SECONDS, MAX_CPU_SECONDS, child_environment
from bot.lib.reports.docx_model import Document

MAX_ATTEMPTS = 2

log = structlog.get_logger("veche.reports")


class RenderError(Exception):
    """Every attempt to render a file crashed or exceeded a limit."""


@dataclass(frozen=True)
class WorkerProcess:
    """A running `render_worker` process, which exits by itself when idle."""

    process: subprocess.Popen[bytes]
    connection: Connection

    @classmethod
    def spawn(cls) -> WorkerProcess:
        parent_end, child_end = Pipe()
        with child_end:
            child_fd = child_end.fileno()
            arguments = [str(child_fd), str(MAX_CPU_SECONDS)]
            process = subprocess.Popen(  # noqa: S603 - the command has no user input
                [sys.executable, "-m", "bot.lib.reports.render_worker", *arguments],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                env=child_environment(),
                pass_fds=[child_fd],
                process_group=0,  # Ctrl-C must reach only the bot
            )
        Thread(target=process.wait, daemon=True).start()  # reap the child when it exits
        return cls(process, parent_end)

    def render(self, content: Document | Chart[str]) -> bytes:
        """Return the file.

        Raises OSError or EOFError if the process dies, uses more than MAX_CPU_SECONDS of processor
        time, or has not answered after HANG_TIMEOUT_SECONDS.
        """
        kill_timer = Timer(HANG_TIMEOUT_SECONDS, self.process.kill)
        kill_timer.start()
        try:
            self.connection.send(content)
            return self.connection.recv_bytes()
        finally:
            kill_timer.cancel()

    def kill(self) -> None:
        self.process.kill()
        self.connection.close()


class RenderProcess:
    """Renders files in the order of their requests, in a worker process started on demand."""

    def __init__(self) -> None:
        self._queue = ThreadPoolExecutor(1, "render-queue")  # unlike a lock, it is fair
        self._worker: WorkerProcess | None = None

    def render(self, content: Document | Chart[str]) -> bytes:
        """Return a document as DOCX, or a chart as PNG. Blocks: call it from a thread.

        Raises:
            RenderError: After two attempts that crash, hang or need too much processor time.
        """
        return self._queue.submit(self._render, content).result()

    def _render(self, content: Document | Chart[str]) -> bytes:
        for _ in range(MAX_ATTEMPTS):
            worker = self._ensure_worker()
            try:
                return worker.render(content)
            except (OSError, EOFError):
                worker.kill()
                log.warning("rendering failed", reason=_describe_exit(worker.process.wait()))
                self._worker = None
        raise RenderError

    def _ensure_worker(self) -> WorkerProcess:
        if self._worker is None or self._worker.process.poll() is not None:
            self._worker = WorkerProcess.spawn()
        return self._worker


def _describe_exit(exit_code: int) -> str:
    if exit_code == -signal.SIGXCPU:
        return f"more than {MAX_CPU_SECONDS} s of processor time"
    return f"the process ended with code {exit_code}"  # it prints its own traceback


render = RenderProcess().render
