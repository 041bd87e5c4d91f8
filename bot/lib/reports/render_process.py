"""Renders Word files and charts in a child process, so that the bot stays responsive.

In a thread they would hold the GIL. The child is kept between files, because starting one takes
0.2 s, or fifteen times as long as a short Word file, and an archive has up to a hundred files.
"""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from functools import partial

import structlog

from bot.lib.charts.chart import Chart
from bot.lib.limited_process import MAX_CPU_SECONDS, ChildProcess, ProcessFailedError
from bot.lib.reports.docx_model import Document, SignedCopy
from bot.lib.reports.render_worker import make_file

MAX_ATTEMPTS = 2

log = structlog.get_logger("veche.reports")


class RenderError(Exception):
    """Every attempt to render a file crashed or exceeded a limit."""


class RenderProcess:
    """Renders files in the order of their requests, in a child process started on demand.

    An archive asks for one file at a time, so another person's file waits for only one of them.
    """

    def __init__(self) -> None:
        self._queue = ThreadPoolExecutor(1, "render-queue")  # unlike a lock, it is fair
        self._child: ChildProcess | None = None

    def render(self, content: Document | SignedCopy | Chart[str]) -> bytes:
        """Return a document as DOCX, or a chart as PNG. Blocks: call it from a thread.

        Raises:
            RenderError: After two attempts that crash, hang or need too much processor time.
        """
        return self._queue.submit(self._render, content).result()

    def _render(self, content: Document | SignedCopy | Chart[str]) -> bytes:
        for _ in range(MAX_ATTEMPTS):
            if self._child is None or self._child.process.poll() is not None:
                self._child = ChildProcess(prints_errors=True)
            try:
                return self._child.call(partial(make_file, content), MAX_CPU_SECONDS)
            except ProcessFailedError as error:
                log.warning("rendering failed", reason=str(error))
        raise RenderError


render = RenderProcess().render
