"""Sharing the renderer between people."""

from __future__ import annotations

import asyncio
from threading import Event

from bot.framework.screen import LazyFile
from bot.lib.address import telegram_address
from bot.runtime.inbound.reply import render_download
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


async def test_twelve_downloads_of_one_member_do_not_delay_another_person():
    may_finish, started = Event(), []

    def render_slowly() -> bytes:
        started.append(True)
        may_finish.wait(HANG_TIMEOUT_SECONDS)
        return b"slow"

    slow, quick = LazyFile("a.docx", render_slowly), LazyFile("b.docx", lambda: b"quick")
    downloads = asyncio.gather(*(render_download(slow, telegram_address(1)) for _ in range(12)))
    await asyncio.sleep(0)
    assert await render_download(quick, telegram_address(2)) == b"quick"
    assert len(started) <= 1
    may_finish.set()
    assert await downloads == [b"slow"] * 12
