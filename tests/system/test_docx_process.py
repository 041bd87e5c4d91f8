"""Word files are written in a process apart: whatever happens to it, the files come."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from datetime import date
from select import select

import pytest

from bot.reports import docx_process
from bot.reports.docx_model import Document, paragraph
from bot.reports.docx_process import DocxProcess, WorkerProcess
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

TOLD = Document((paragraph("Протокол"),), "Протокол", "Кластер", "ru-RU", date(2026, 12, 17))
BOT = """
from bot.papers.scribe import Writer
print(Writer.begin().process.pid, flush=True)
input()
"""


def test_a_file_comes_also_when_its_writer_was_killed():
    office = DocxProcess()
    first = office.render(TOLD)
    os.kill(office._worker.process.pid, signal.SIGKILL)
    assert office.render(TOLD) == first == docx_process.render_docx(TOLD)
    office._worker.kill()


def test_a_writer_that_hangs_is_ended(monkeypatch):
    monkeypatch.setattr(docx_process, "DOCX_TIMEOUT_SECONDS", 0)
    writer = WorkerProcess.spawn()
    os.kill(writer.process.pid, signal.SIGSTOP)
    with pytest.raises((OSError, EOFError)):
        writer.render(TOLD)
    writer.kill()


def test_a_killed_bot_leaves_no_writer_behind():
    pipe = subprocess.PIPE
    with subprocess.Popen([sys.executable, "-c", BOT], cwd=ROOT, stdin=pipe, stdout=pipe) as bot:
        writer = os.pidfd_open(int(bot.stdout.readline()))
        bot.kill()
    assert select([writer], [], [], HANG_TIMEOUT_SECONDS)[0]
    os.close(writer)
