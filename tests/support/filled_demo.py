"""The data that the shipped command leaves after its first start, filled once for a test run."""

from __future__ import annotations

import os
import tarfile
from functools import partial
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.config.settings import allowed_env_names
from tests.support import fork_server
from tests.support.bot_process import free_port, wait_for_exit, wait_until
from tests.support.run_cache import build_once
from tests.support.shipped_demo import LOGGED_PROBLEM


async def copy_filled_demo(folder: Path, language: str) -> None:
    """Create `folder`/data, so that a sandbox which starts there need not fill its demo."""
    content = await build_once(f"filled demo {language}", partial(_fill, language))
    with tarfile.open(fileobj=BytesIO(content)) as archive:
        # Debian's Python 3.11.2 has no filters, and newer ones warn unless one is chosen.
        archive.extraction_filter = getattr(tarfile, "tar_filter", None)
        archive.extractall(folder)


async def _fill(language: str) -> bytes:
    """Start and stop the sandbox in an empty folder, and return its data as a tar archive."""
    inherited = {name: os.environ[name] for name in os.environ.keys() - allowed_env_names()}
    with TemporaryDirectory() as name:
        log = Path(name, "log")
        log.touch()
        process = fork_server.start(
            *(fork_server.exec_cli, "sandbox", "--language", language),
            folder=log.parent,
            environment=inherited | {"HTTP_PORT": str(free_port())},
            output=log,
        )
        try:
            await wait_until(lambda: "is open" in log.read_text() or not process.is_alive())
        finally:
            process.terminate()
        assert await wait_for_exit(process) == 0, log.read_text()
        assert not LOGGED_PROBLEM.search(log.read_text()), log.read_text()
        content = BytesIO()
        with tarfile.open(fileobj=content, mode="w") as archive:
            archive.add(Path(name, "data"), arcname="data")
    return content.getvalue()
