"""The fork server from which system tests start their processes."""

from __future__ import annotations

from pathlib import Path

from tests.support import fork_server
from tests.support.bot_process import wait_for_exit


async def test_the_preload_module_imports_without_errors(tmp_path: Path) -> None:
    output = tmp_path / "output.txt"
    process = fork_server.start(print, "started", folder=tmp_path, environment={}, output=output)
    exit_code = await wait_for_exit(process)
    assert output.read_text() == "started\n"
    assert exit_code == 0
