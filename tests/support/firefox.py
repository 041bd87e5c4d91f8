"""Drives a headless Firefox through Marionette, the remote protocol that is built into it.

Playwright needs a patched Firefox of its own, and Debian has no geckodriver. A message is its
length, a colon and a JSON array: [0, id, command, parameters] or [1, id, error, result].
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.support.bot_process import free_port
from tests.support.programs import require_program
from tests.support.timeouts import HANG_TIMEOUT_MS

_RETRY_SECONDS = 0.2


@dataclass(frozen=True)
class Firefox:
    reader: asyncio.StreamReader
    writer: asyncio.StreamWriter

    async def receive(self) -> Any:
        length = await self.reader.readuntil(b":")
        return json.loads(await self.reader.readexactly(int(length[:-1])))

    async def call(self, command: str, **parameters: object) -> Any:
        """Run a WebDriver command, such as "Navigate", and return its value."""
        message = json.dumps([0, 1, f"WebDriver:{command}", parameters]).encode()
        self.writer.write(b"%d:%s" % (len(message), message))
        _type, _id, error, result = await self.receive()
        assert error is None, error
        return result.get("value")

    async def evaluate(self, script: str) -> Any:
        """Run the body of a function in the page. A promise that it returns is awaited."""
        return await self.call("ExecuteScript", script=script, args=[])

    async def click(self, selector: str) -> None:
        element = await self.call("FindElement", using="css selector", value=selector)
        [element_id] = element.values()
        await self.call("ElementClick", id=element_id)


@asynccontextmanager
async def open_firefox(profile: Path) -> AsyncIterator[Firefox]:
    """Start Firefox with a new profile in this folder."""
    port = free_port()
    profile.mkdir()
    (profile / "user.js").write_text(f'user_pref("marionette.port", {port});')
    command = [require_program("firefox-esr"), "--headless", "--marionette", "--profile", profile]
    process = await asyncio.create_subprocess_exec(*command, env={"HOME": str(profile)})
    try:
        firefox = await _connect(process, port)
        with closing(firefox.writer):
            await firefox.receive()  # the greeting
            await firefox.call("NewSession", timeouts={"script": HANG_TIMEOUT_MS})
            yield firefox
    finally:
        with suppress(ProcessLookupError):
            process.terminate()
        await process.wait()


async def _connect(process: asyncio.subprocess.Process, port: int) -> Firefox:
    while True:
        assert process.returncode is None, "Firefox has stopped"
        with suppress(ConnectionRefusedError):
            return Firefox(*await asyncio.open_connection("127.0.0.1", port))
        await asyncio.sleep(_RETRY_SECONDS)
