"""Server-sent events that notify the sandbox page of changes."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator

import httpx
import pytest

from tests.support.sandbox_api import chat_texts, get_chat, post_action
from tests.support.scripted_bot import IVAN, SandboxHarness, serve_sandbox
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


async def next_changes(lines: AsyncIterator[str]) -> list[dict[str, object]]:
    async for line in lines:
        if line.startswith("data: "):
            return list(json.loads(line.removeprefix("data: ")))
    pytest.fail("the stream has ended")


async def test_stream_reports_each_change_once_and_ends_on_shutdown():
    demo = SandboxHarness()
    async with (
        serve_sandbox(demo) as address,
        httpx.AsyncClient(base_url=address, timeout=HANG_TIMEOUT_SECONDS) as page,
        page.stream("GET", "/sandbox/events") as stream,
    ):
        assert stream.headers["content-type"].startswith("text/event-stream")
        lines = stream.aiter_lines()
        assert await anext(lines) == "retry: 1000"
        demo.telegram.say(IVAN, "раз")
        demo.telegram.say(IVAN, "два")
        changes = await next_changes(lines)
        assert {"kind": "message", "person_id": None, "chat_id": IVAN} in changes
        assert len(changes) == len({json.dumps(change) for change in changes})
        assert ": still here" in [line async for line in _until_idle(lines)]
        demo.streams.close()
        assert [line async for line in lines if line.startswith("data")] == []
    assert demo.telegram.change_listeners == []


async def _until_idle(lines: AsyncIterator[str]) -> AsyncIterator[str]:
    async for line in lines:
        yield line
        if line.startswith(":"):
            return


async def test_reset_clears_the_chats_and_emits_an_event():
    demo = SandboxHarness()
    demo.telegram.say(IVAN, "до")
    async with (
        serve_sandbox(demo) as address,
        httpx.AsyncClient(base_url=address, timeout=HANG_TIMEOUT_SECONDS) as page,
    ):
        async with page.stream("GET", "/sandbox/events") as stream:
            lines = stream.aiter_lines()
            await anext(lines)
            await post_action(page, "/reset")
            assert "reset" in [change["kind"] for change in await next_changes(lines)]
        assert chat_texts(await get_chat(page, IVAN)) == []
