"""Has Word files written in a process apart, so that nobody who presses a button waits for them.

python-docx takes a tenth of a second for minutes, and only one thread of a process runs Python.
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
"""Seconds that a file may take: a busy machine needs one, and somebody waits for it."""

TRIES = 2

log = structlog.get_logger("veche.papers")


class DocxError(Exception):
    """A file could not be written, although it was begun again."""


@dataclass(frozen=True)
class Writer:
    """A process that writes one file after another, and ends when nobody wants one for a while."""

    process: subprocess.Popen[bytes]
    line: Connection

    @classmethod
    def begin(cls) -> Writer:
        ours, theirs = Pipe()
        with theirs:
            number = theirs.fileno()
            process = subprocess.Popen(  # noqa: S603 - our own program
                [sys.executable, "-m", "bot.reports.docx_writer", str(number)],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                env=surroundings(),
                pass_fds=[number],
                start_new_session=True,  # Ctrl-C is for the bot
            )
        Thread(target=process.wait, daemon=True).start()  # else it would stay as a zombie
        return cls(process, ours)

    def write(self, told: Document) -> bytes:
        """Return the file; raises OSError or EOFError when the process has ended."""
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
    """Writes one file at a time; a writer that dies or hangs costs a second try."""

    def __init__(self) -> None:
        """Begin without a process: the first file brings it."""
        self._turn = Lock()
        self._writer: Writer | None = None

    def write(self, told: Document) -> bytes:
        """Return the file; raises NotWritten."""
        with self._turn:
            for _ in range(TRIES):
                writer = self._at_work()
                try:
                    return writer.write(told)
                except (OSError, EOFError):
                    log.warning("a Word file was not finished")  # what Python says stands above
                    writer.end()
                    self._writer = None
        raise DocxError(told.title)

    def _at_work(self) -> Writer:
        if self._writer is None or self._writer.process.poll() is not None:
            self._writer = Writer.begin()
        return self._writer


write = DocxProcess().write
