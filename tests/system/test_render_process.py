"""The DOCX worker process: crashes, limits and clean-up."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from datetime import date
from select import select

import pytest
from structlog.testing import capture_logs

from bot.lib.reports import render_process
from bot.lib.reports.docx_model import Document, paragraph
from bot.lib.reports.render_process import RenderProcess, WorkerProcess
from tests.support.child_tasks import misbehave
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

DOCUMENT = Document((paragraph("Протокол"),), "Протокол", "Кластер", "ru-RU", date(2026, 12, 17))
PARENT_SCRIPT = """
from bot.lib.reports.render_process import WorkerProcess
print(WorkerProcess.spawn().process.pid, flush=True)
input()
"""


def test_document_is_rendered_after_the_worker_is_killed():
    renderer = RenderProcess()
    first = renderer.render(DOCUMENT)
    os.kill(renderer._worker.process.pid, signal.SIGKILL)
    assert renderer.render(DOCUMENT) == first == render_process.render(DOCUMENT)
    renderer._worker.kill()


def test_hung_worker_is_killed(monkeypatch):
    monkeypatch.setattr(render_process, "HANG_TIMEOUT_SECONDS", 0)
    worker = WorkerProcess.spawn()
    os.kill(worker.process.pid, signal.SIGSTOP)
    with pytest.raises((OSError, EOFError)):
        worker.render(DOCUMENT)
    worker.kill()


class EndlessDocument:
    """Keeps the processor of whoever unpickles it busy for ever."""

    def __reduce__(self) -> tuple[object, ...]:
        return misbehave, (b"cpu",)


def test_processor_time_is_limited_and_the_next_document_is_rendered(monkeypatch):
    renderer = RenderProcess()
    with monkeypatch.context() as patch, capture_logs() as logs:
        patch.setattr(render_process, "MAX_CPU_SECONDS", 0)
        with pytest.raises(render_process.RenderError):
            renderer.render(EndlessDocument())
    assert "processor time" in logs[0]["reason"]
    assert renderer.render(DOCUMENT) == render_process.render(DOCUMENT)
    renderer._worker.kill()


def test_worker_exits_when_its_parent_is_killed():
    pipe = subprocess.PIPE
    with subprocess.Popen(
        [sys.executable, "-c", PARENT_SCRIPT], cwd=ROOT, stdin=pipe, stdout=pipe
    ) as bot:
        worker_pidfd = os.pidfd_open(int(bot.stdout.readline()))
        bot.kill()
    assert select([worker_pidfd], [], [], HANG_TIMEOUT_SECONDS)[0]
    os.close(worker_pidfd)
