"""A cluster with only Telegram does not load libraries that it may never use."""

from __future__ import annotations

import asyncio
import os
import sys
from datetime import UTC, datetime
from pathlib import Path

from starlette.applications import Starlette

from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from tests.bench.startup import TOKEN, bot_environment
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

DEFERRED_LIBRARIES = {
    "aiosmtplib",
    "aiosql",
    "docx",
    "email_validator",
    "icalendar",
    "imap_tools",
    "jinja2",
    "lxml",
    "matplotlib",
    "psycopg",
    "python_calamine",
    "segno",
    "vobject",
    "xlsxwriter",
}


async def test_deferred_libraries_are_not_imported_at_start(tmp_path: Path):
    bot_api = BotApi(FakeTelegram(now=lambda: datetime.now(UTC), token=TOKEN))
    imported = set()
    async with bot_api.open(), serve_asgi(Starlette(routes=bot_api.routes)) as api_url:
        process = await asyncio.create_subprocess_exec(
            *(sys.executable, "-X", "importtime", "-m", "bot", "run"),
            cwd=tmp_path,
            env=os.environ | {"PYTHONPATH": str(ROOT)} | bot_environment(api_url),
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        try:
            async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
                while "The bot is online" not in (line := await read_line(process)):
                    imported.add(line.rpartition("|")[2].strip().partition(".")[0])
        finally:
            process.kill()
            await process.communicate()
            bot_api.close()

    assert "telegram" in imported
    assert imported & DEFERRED_LIBRARIES == set()


async def read_line(process: asyncio.subprocess.Process) -> str:
    assert process.stdout
    line = await process.stdout.readline()
    assert line, "the bot exited"
    return line.decode()
