"""A process that opens the demo, reads lines such as "member /roadmap", and times those pages.

It also runs in the checkout of the previous release, so it imports only what that one has too.
"""

from __future__ import annotations

import asyncio
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx
import structlog

from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.support.demo import open_demo
from tests.support.web_client import telegram_user_browser


async def time_page(client: httpx.AsyncClient, path: str) -> float:
    """Return the milliseconds of processor time from the request to the whole HTML."""
    started_at = time.process_time()
    response = await client.get(path)
    duration = time.process_time() - started_at
    assert response.status_code == httpx.codes.OK, f"{path}: {response.status_code}"
    assert response.url.path != "/login", path
    return 1000 * duration


async def main() -> None:
    structlog.configure(logger_factory=structlog.ReturnLoggerFactory())  # stdout is for the times
    with TemporaryDirectory() as folder:
        async with open_demo(Path(folder)) as world:
            browsers = {
                "member": await telegram_user_browser(world, load_participants()[1].person),
                "organiser": await telegram_user_browser(world, ORGANISERS[0]),
            }
            for line in sys.stdin:
                role, path = line.split()
                print(await time_page(browsers[role].client, path), flush=True)


if __name__ == "__main__":
    asyncio.run(main())
