"""The child process that writes files: reuse, crashes, limits and clean-up."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from select import select

import pytest
from structlog.testing import capture_logs

from bot.lib import limited_process
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import Document, paragraph
from bot.lib.reports.render_process import RenderProcess
from tests.support.child_tasks import misbehave
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

DOCUMENT = Document((paragraph("Протокол"),), "Протокол", "Кластер", "ru-RU", date(2026, 12, 17))
PARENT_SCRIPT = """
from bot.lib.limited_process import ChildProcess
child = ChildProcess()
print(child.process.pid, flush=True)
input()
"""


@pytest.fixture
def renderer() -> Iterator[RenderProcess]:
    new_renderer = RenderProcess()
    yield new_renderer
    new_renderer._child.close()


def test_one_child_writes_all_files(renderer):
    renderer.render(DOCUMENT)
    child = renderer._child
    renderer.render(DOCUMENT)
    assert renderer._child is child


def test_document_is_rendered_after_the_worker_is_killed(renderer):
    first = renderer.render(DOCUMENT)
    os.kill(renderer._child.process.pid, signal.SIGKILL)
    assert renderer.render(DOCUMENT) == first == render_process.render(DOCUMENT)


def test_hung_worker_is_killed(renderer, monkeypatch):
    renderer.render(DOCUMENT)
    hung = renderer._child.process
    os.kill(hung.pid, signal.SIGSTOP)
    monkeypatch.setattr(limited_process, "HANG_TIMEOUT_SECONDS", 0)
    with pytest.raises(render_process.RenderError):
        renderer.render(DOCUMENT)
    assert hung.returncode == -signal.SIGKILL


def test_processor_time_is_limited_and_the_next_document_is_rendered(renderer, monkeypatch):
    with monkeypatch.context() as patch, capture_logs() as logs:
        patch.setattr(render_process, "MAX_CPU_SECONDS", 0)
        patch.setattr(render_process, "make_file", misbehave)
        with pytest.raises(render_process.RenderError):
            renderer.render(b"cpu")
    assert [log["reason"] for log in logs] == ["SIGXCPU", "SIGXCPU"]
    assert renderer.render(DOCUMENT) == render_process.render(DOCUMENT)


def test_error_of_the_writer_is_printed_for_the_administrator(renderer, capfd):
    with pytest.raises(render_process.RenderError):
        renderer.render(replace(DOCUMENT, title=None))
    assert "docx_writer.py" in capfd.readouterr().err


def test_worker_exits_when_its_parent_is_killed():
    pipe = subprocess.PIPE
    with subprocess.Popen(
        [sys.executable, "-c", PARENT_SCRIPT], cwd=ROOT, stdin=pipe, stdout=pipe
    ) as bot:
        worker_pidfd = os.pidfd_open(int(bot.stdout.readline()))
        bot.kill()
    assert select([worker_pidfd], [], [], HANG_TIMEOUT_SECONDS)[0]
    os.close(worker_pidfd)
