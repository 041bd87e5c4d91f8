"""Renders Word files in a child process, so that the bot stays responsive.

python-docx needs about 0.1 s for a set of minutes, and would hold the GIL if run in a thread.
"""

from __future__ import annotations

import subprocess
import sys
from dataclasses import dataclass
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from threading import Lock, Thread, Timer

import structlog

from bot.reports.docx_model import Document
from bot.reports.process_limits import surroundings

PATIENCE = 10
"""The limit per attempt. A busy machine needs about one second, and a user is waiting."""

TRIES = 2

log = structlog.get_logger("veche.papers")


class DocxError(Exception):
    """Every attempt to render a document crashed or timed out."""


@dataclass(frozen=True)
class Writer:
    """A running `docx_writer` process, which exits by itself when idle."""

    process: subprocess.Popen[bytes]
    line: Connection

    @classmethod
    def begin(cls) -> Writer:
        ours, theirs = Pipe()
        with theirs:
            number = theirs.fileno()
            process = subprocess.Popen(  # noqa: S603 - the command has no user input
                [sys.executable, "-m", "bot.reports.docx_writer", str(number)],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                env=surroundings(),
                pass_fds=[number],
                start_new_session=True,  # Ctrl-C must reach only the bot
            )
        Thread(target=process.wait, daemon=True).start()  # reap the child when it exits
        return cls(process, ours)

    def write(self, told: Document) -> bytes:
        """Return the DOCX bytes, killing the process after DOCX_TIMEOUT_SECONDS.

        Raises OSError or EOFError if the process dies or is killed.
        """
        late = Timer(PATIENCE, self.process.kill)
        late.start()
        try:
            self.line.send(told)
            return self.line.recv_bytes()
        finally:
            late.cancel()

    def end(self) -> None:
        self.process.kill()
        self.line.close()


class DocxProcess:
    """Renders one document at a time in a worker process that it starts on demand."""

    def __init__(self) -> None:
        self._turn = Lock()
        self._writer: Writer | None = None

    def write(self, told: Document) -> bytes:
        """Render a DOCX file in the worker process. Blocks: call it from a thread.

        Raises:
            DocxError: After two attempts that crash or exceed DOCX_TIMEOUT_SECONDS.
        """
        with self._turn:
            for _ in range(TRIES):
                writer = self._at_work()
                try:
                    return writer.write(told)
                except (OSError, EOFError):
                    log.warning("a Word file was not finished")  # the child prints its traceback
                    writer.end()
                    self._writer = None
        raise DocxError(told.title)

    def _at_work(self) -> Writer:
        if self._writer is None or self._writer.process.poll() is not None:
            self._writer = Writer.begin()
        return self._writer


write = DocxProcess().write
