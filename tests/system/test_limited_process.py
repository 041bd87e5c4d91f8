"""The runner of parsers enforces its limits and keeps secrets from the child."""

from __future__ import annotations

import asyncio
import gc
import os
import shutil
import signal
from base64 import b64decode

import pytest

from bot.channels.email.parser import parse_in_subprocess
from bot.lib import limited_process
from bot.lib.limited_process import (
    ChildProcess,
    LimitExceededError,
    ProcessFailedError,
    StoppedError,
    run_limited,
)
from bot.lib.threads import run_in_thread
from bot.runtime.file_store import MAX_FILE_BYTES
from tests.support.child_tasks import (
    describe,
    get_signal_once,
    misbehave,
    outlast_processor_limit,
    session_and_group,
)
from tests.support.steps.emails import make_email
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


async def test_child_gets_content_and_options_but_no_secrets(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    secrets = {"BOT_TOKEN", "SECRET_KEY", "MAILBOX_URL"}
    for secret in secrets:
        monkeypatch.setenv(secret, "hidden")
    result = await run_limited(describe, b"\n" * 3_000_000, {"name": "Лад\n"})
    assert (result["size"], result["options"]) == (3_000_000, {"name": "Лад\n"})
    assert not secrets & {*result["environment"]}


async def test_each_input_gets_a_child_of_its_own() -> None:
    assert await run_limited(os.getpid) != await run_limited(os.getpid)


async def test_child_has_a_low_priority() -> None:
    assert await run_limited(os.getpriority, os.PRIO_PROCESS, 0) >= 5


def test_child_has_that_priority_while_it_starts() -> None:
    child = ChildProcess()
    try:
        assert os.getpriority(os.PRIO_PROCESS, child.process.pid) >= 5
    finally:
        child.close()


async def test_child_inherits_the_library_path(monkeypatch: pytest.MonkeyPatch) -> None:
    """Some builds of Python cannot start without it."""
    path = os.environ.get("LD_LIBRARY_PATH") or "/opt/python/lib"
    monkeypatch.setenv("LD_LIBRARY_PATH", path)
    assert await run_limited(os.getenv, "LD_LIBRARY_PATH") == path


async def test_child_shares_our_session_for_niceness_but_not_our_group_for_signals() -> None:
    session, group = await run_limited(session_and_group, b"")
    assert session == os.getsid(0)
    assert group != os.getpgrp()


@pytest.mark.parametrize("content", [b"cpu", b"2000000000", b"1000000"])
async def test_processor_time_memory_and_output_are_limited(
    content: bytes, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limited_process, "MAX_OUTPUT_BYTES", 1000)
    with pytest.raises(LimitExceededError):
        await run_limited(misbehave, content, cpu_seconds=1)


async def test_time_without_the_processor_does_not_count() -> None:
    assert await run_limited(outlast_processor_limit, b"", cpu_seconds=1) == "done"


async def test_hung_child_is_killed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limited_process, "HANG_TIMEOUT_SECONDS", 0)
    with pytest.raises(LimitExceededError) as raised:
        await run_limited(misbehave, b"wait")
    assert not isinstance(raised.value, StoppedError), "it would hang again"


@pytest.mark.parametrize("name", ["SIGTERM", "SIGINT", "SIGKILL"])
async def test_input_is_read_although_its_child_is_stopped(name: str, tmp_path) -> None:
    marker = str(tmp_path / "stopped")
    assert await run_limited(get_signal_once, signal.Signals[name], marker) == "done"


async def test_input_whose_every_child_is_killed_counts_as_too_large() -> None:
    """That is what the system does when it has less memory than our limit."""
    with pytest.raises(LimitExceededError):
        await run_limited(signal.raise_signal, signal.SIGKILL)


async def test_exception_is_named_without_the_input(capfd: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(ProcessFailedError, match=r"^ValueError$"):
        await run_limited(misbehave, b"personal data")
    assert "personal data" not in capfd.readouterr().err


async def test_email_with_the_largest_allowed_file_is_within_the_memory_and_output_limits(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("bot.channels.email.parser.BASE_CPU_SECONDS", HANG_TIMEOUT_SECONDS)
    email = make_email("Скан")
    email.add_attachment(bytes(MAX_FILE_BYTES), maintype="application", subtype="pdf")
    parsed = await parse_in_subprocess(bytes(email), authserv_id="")
    assert [len(b64decode(content)) for _, content in parsed.attachments] == [MAX_FILE_BYTES]


async def test_cancelled_call_ends_its_child(monkeypatch: pytest.MonkeyPatch) -> None:
    child = ChildProcess()
    monkeypatch.setattr(limited_process, "ChildProcess", lambda: child)
    task = asyncio.create_task(run_limited(misbehave, b"wait"))
    await asyncio.sleep(0)
    task.cancel()
    await asyncio.wait([task])
    assert await run_in_thread(child.process.wait, HANG_TIMEOUT_SECONDS) == -signal.SIGKILL


@pytest.mark.parametrize("loop_iterations", range(1, 6))
async def test_cancelled_call_closes_no_descriptor_of_other_code(loop_iterations: int) -> None:
    task = asyncio.create_task(run_limited(misbehave, b"wait"))
    for _ in range(loop_iterations):
        await asyncio.sleep(0)
    task.cancel()
    await asyncio.wait([task])
    descriptors = [os.open(os.devnull, os.O_RDONLY) for _ in range(10)]
    del task
    gc.collect()
    for descriptor in descriptors:
        os.close(descriptor)  # raises if it was closed for us


async def test_child_that_dies_before_reading_its_input_is_a_failure(monkeypatch) -> None:
    monkeypatch.setattr("sys.executable", shutil.which("false"))
    with pytest.raises(ProcessFailedError, match=r"^1$"):
        await run_limited(describe, bytes(3_000_000))
